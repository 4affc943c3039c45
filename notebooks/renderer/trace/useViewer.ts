/** State of the viewer of a trace, with everything that the user can do by keys, clicks and buttons. */
import { useMemo, useState } from 'preact/hooks'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import type { ScheduleView } from './diagram/scheduleView.js'
import { keyed } from './navigation/traceKeys.js'
import { type Player, usePlayer } from './navigation/usePlayer.js'
import { type Selection, useSelection } from './navigation/useSelection.js'
import { coneOf } from './reading/options.js'
import { type Reading, readingOf } from './reading/reading.js'

export interface Viewer extends Selection, Mark {
  readonly reading: Reading
  /** Set if the diagram has a column for each run, in place of lanes and arrows. */
  readonly schedule: ScheduleView | undefined
  readonly player: Player
  /** Are the clocks of the nodes shown? */
  readonly clocks: boolean
  /** Is the list of keyboard shortcuts shown? */
  readonly keys: boolean
  /** Selects a row by a click. @param extended did the user hold Shift, to compare two steps? */
  readonly pickRow: (row: number, extended: boolean) => void
  readonly togglePin: () => void
  readonly toggleClocks: () => void
  readonly toggleKeys: () => void
  readonly onKeyDown: (event: KeyboardEvent) => void
}

/** @param at step that the host wants to show; see {@link useSelection} */
export function useViewer(
  protocol: string,
  trace: Trace,
  at: { readonly step: number } | undefined,
  scheduleOf?: (trace: Trace) => ScheduleView,
): Viewer {
  const schedule = useMemo(() => scheduleOf?.(trace), [trace])
  const reading = useMemo(() => readingOf(trace, schedule?.slotsOf), [trace])
  const selection = useSelection(protocol, reading, at)
  const { row, last, back, step, select, selectRow, toggleRow, toggleCausalPast: togglePast } = selection
  const mark = useMark(reading, step)
  const { pinned, pin } = mark
  const player = usePlayer(row, last, back, selectRow)
  const [clocks, showClocks] = useState(false)
  const [keys, showKeys] = useState(false)
  const togglePin = () => pin(pinned === undefined ? step : undefined)
  const toggleClocks = () => showClocks(!clocks)
  const toggleKeys = () => showKeys(!keys)
  const byHand =
    <Place>(go: (to: Place) => void) =>
    (to: Place) => {
      player.stop()
      go(to)
    }
  return {
    ...selection,
    ...mark,
    reading,
    schedule,
    player,
    clocks,
    keys,
    togglePin,
    toggleClocks,
    toggleKeys,
    pickRow: (to, extended) => {
      if (extended && pinned === undefined) pin(step)
      byHand(selectRow)(to)
    },
    onKeyDown: keyed({
      row,
      last,
      step,
      reading,
      player,
      togglePin,
      toggleCausalPast: togglePast,
      toggleClocks,
      toggleKeys,
      select: byHand(select),
      selectRow: byHand(selectRow),
      toggleRow: () => toggleRow(row),
      leave: pinned === undefined ? undefined : () => pin(undefined),
    }),
  }
}

interface Mark {
  /** Number of the marked step; `undefined` if there is none. */
  readonly pinned: number | undefined
  /** The causal chain between the marked step and the selected step; `undefined` if there is none. */
  readonly chain: readonly number[] | undefined
  /** Steps to highlight: those that relate the marked step to the selected one or, with no mark, the causal cone. */
  readonly emphasis: ReadonlySet<number> | undefined
  readonly pin: (step: number | undefined) => void
}

/** The step that the user has marked, to see how it and the selected one are related. */
function useMark({ trace, causality }: Reading, selected: number): Mark {
  const [mark, setMark] = useState<{ readonly trace: Trace; readonly step: number | undefined }>()
  const pinned = mark?.trace === trace ? mark.step : undefined
  const pin = (step: number | undefined) => setMark({ trace, step })
  const chain = useMemo(
    () => (pinned === undefined ? undefined : causality.chain(Math.min(pinned, selected), Math.max(pinned, selected))),
    [causality, pinned, selected],
  )
  const cone = useMemo(() => coneOf(trace), [trace])
  const emphasis = useMemo(
    () => (pinned === undefined ? cone : new Set([pinned, selected, ...(chain ?? [])])),
    [cone, chain, pinned, selected],
  )
  return { pinned, chain, emphasis, pin }
}
