/** The selected step of a trace, among the rows that the user's filters leave visible. */
import { useEffect, useMemo, useState } from 'preact/hooks'
import { momentOf } from '../../../../server/common/editor/viewer.js'
import { useHost } from '../../host.js'
import { toggled } from '../../toggled.js'
import { type Options, optionsFor, viewOf } from '../reading/options.js'
import type { Reading } from '../reading/reading.js'
import { slotOfSteps } from '../reading/slots.js'
import type { View } from '../reading/view.js'

export interface Selection {
  readonly options: Options
  readonly setOptions: (options: Options) => void
  readonly view: View
  /** Index of the selected row. */
  readonly row: number
  /** Index of the last row. */
  readonly last: number
  /** Index of the row after which the trace repeats; `undefined` if it ends. */
  readonly back: number | undefined
  /** Number of the selected step. For a row of several steps it is the last of them. */
  readonly step: number
  readonly select: (step: number) => void
  readonly selectRow: (row: number) => void
  /** Shows the steps that a row leaves out, or folds them again. */
  readonly toggleRow: (row: number) => void
  /** Shows only the steps that led to the selected one, or the default steps again. */
  readonly toggleCausalPast: () => void
}

/** @param at step that the host wants to show. Each new object selects the step again. Default: the last one that is shown. */
export function useSelection(protocol: string, reading: Reading, at: { readonly step: number } | undefined): Selection {
  const host = useHost()
  const { trace } = reading
  const [options, setOptions] = useState(() => optionsFor(trace))
  const [known, setKnown] = useState(trace)
  const view = useMemo(() => viewOf(reading, known === trace ? options : optionsFor(trace)), [reading, options])
  const { slots } = view
  const slotOf = useMemo(() => slotOfSteps(slots), [slots])
  const [chosen, setChosen] = useState(trace.shown?.at(-1) ?? trace.steps.length)
  if (known !== trace) {
    setKnown(trace)
    setOptions({ ...options, scope: optionsFor(trace).scope, opened: new Set() })
    setChosen(at?.step ?? trace.steps.length)
  }
  const row = slotOf[Math.min(chosen, trace.steps.length)]
  const step = slots[row].last
  useEffect(() => {
    if (!at) return
    const asked = Math.max(0, Math.min(trace.steps.length, at.step))
    setChosen(asked)
    // If the requested step is inside of a folded row, the row is opened, because it would show a later state.
    const { first, last } = slots[slotOf[asked]]
    if (asked !== last) setOptions({ ...options, opened: new Set([...options.opened, first]) })
  }, [at])
  const select = (to: number) => {
    setChosen(to)
    host.stepSelected?.(momentOf(protocol, trace, to))
  }
  return {
    options,
    setOptions,
    view,
    row,
    step,
    select,
    last: slots.length - 1,
    back: trace.loop === undefined ? undefined : slotOf[trace.loop],
    selectRow: (to) => select(slots[to].last),
    toggleRow: (folded) => setOptions({ ...options, opened: toggled(options.opened, slots[folded].first) }),
    toggleCausalPast: () =>
      setOptions({
        ...options,
        opened: new Set(),
        scope: typeof options.scope === 'number' ? optionsFor(trace).scope : step,
      }),
  }
}
