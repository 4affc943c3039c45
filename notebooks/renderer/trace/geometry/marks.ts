/** Marks on the lanes of nodes: deliveries, timers, inputs, crashes, restarts, and changes of state. */

import { actionKinds, type NameAbout } from '../../../../server/common/report/actionKinds.js'
import { actionName, actsOn } from '../../../../server/common/report/trace/actions.js'
import type { NodeId, Trace, TraceAction } from '../../../../server/common/report/trace/trace.js'
import { fittingState, type Measure } from '../../textWidth.js'
import { type Note, notesOf } from '../reading/notes.js'
import { type Slot, slotOfSteps } from '../reading/slots.js'
import { transactionNames } from '../reading/transactions.js'
import { around, type Box } from './box.js'
import { gutter, type Lane, type Lanes, type Stretch, takes } from './lanes.js'

export type MarkKind =
  'state' | 'delivery' | 'ignored' | 'timer' | 'input' | 'byzantine' | (TraceAction['type'] & NameAbout<'node'>)

export interface Mark {
  /** Number of the step. */
  readonly step: number
  readonly node: NodeId
  readonly lane: Lane
  readonly kind: MarkKind
  /** Point where lane and row meet. Arrows point at its centre. */
  readonly x: number
  readonly y: number
  readonly box: Box
  /** New state of the node, cut to the available width. Absent if the state did not change. */
  readonly state?: string
  /** Palette index; `undefined` while the node is down, or between its runs. */
  readonly colour: number | undefined
  /** Does a transaction of the trace's cycle begin or end here? Then `state` starts with its name. */
  readonly isInCycle: boolean
  /** Texts beside the mark, the most important first. */
  readonly notes: readonly Note[]
}

/** Height of a mark, in CSS pixels. */
const markHeight = 18

/** Moves a mark from the top of the drawing to its row. */
export const markAt = (mark: Mark, y: number): Mark => ({ ...mark, y, box: { ...mark.box, y: mark.box.y + y } })

/** The marks, all at the top of the drawing: the heights of the rows depend on them. */
export function marksOf(
  trace: Trace,
  slots: readonly Slot[],
  lanes: Lanes,
  stretches: readonly Stretch[],
  measure: Measure,
): Mark[] {
  const slotOf = slotOfSteps(slots)
  // New states by slot and by the x of their lane. If a slot has several steps, its last state counts.
  const entered = new Map<number, Map<number, Stretch>>()
  const names = new Map<Stretch, string>()
  stretches.forEach((stretch, index) => {
    const slot = slotOf[stretch.from]
    const before = stretches[index - 1]
    entered.set(slot, (entered.get(slot) ?? new Map<number, Stretch>()).set(stretch.x, stretch))
    const isNext = before?.x === stretch.x && slots[slot].kind === 'step'
    names.set(stretch, enteredText(stretch.state, isNext ? before.state : undefined))
  })
  const transactions = [...transactionNames(trace)]
  const present = new Map<number, Stretch>()
  return slots.flatMap(({ kind: rowKind, last: step }, slot) => {
    if (rowKind === 'gap') return []
    const action = rowKind === 'step' && step > 0 ? trace.steps[step - 1].action : undefined
    const acting = action && lanes.lanes.find((lane) => lane.id === actsOn(action) && takes(lane, step))
    const entering = entered.get(slot) ?? new Map<number, Stretch>()
    const isAlone = new Set([...entering.keys(), ...(acting ? [acting.x] : [])]).size === 1
    return lanes.lanes.flatMap((lane): Mark[] => {
      const { id, x } = lane
      const stretch = entering.get(x)
      const ended = present.get(x)
      if (stretch) present.set(x, stretch)
      const kind = action && acting === lane ? kindOf(action) : 'state'
      if (rowKind === 'folded' || (kind === 'state' && (!stretch?.state || stretch.absent))) return []
      const icon = kind === 'state' || kind === 'delivery' ? 0 : 15
      // A mark that is alone in its row may extend towards the neighbouring lanes.
      const room = (isAlone ? 1.3 : 1) * lane.width - 4 - icon - 12
      const name =
        action?.type === 'crash' && kind === 'crash'
          ? actionKinds[actionName(action)].words.label()
          : stretch && names.get(stretch)
      const inCycle = transactions.flatMap(([{ process, invoked, responded }, called]) =>
        process === id && (invoked === step || responded === step) ? called : [],
      )
      // Omit the label "up" of a machine without states: the lane already shows that.
      const text = [...inCycle, name !== 'up' && name].filter(Boolean).join(' · ')
      const state = text && fittingState(text, Math.min(room, 200, lanes.width - gutter - icon - 12), measure)
      const width = state ? measure(state) + 12 + icon : icon ? markHeight : 9
      const plain = around(x, 0, width, state || icon ? markHeight : 9)
      const left = Math.max(gutter - 4, Math.min(plain.x, lanes.width - width - 1))
      return [
        {
          step,
          node: id,
          lane,
          kind,
          x,
          y: 0,
          box: { ...plain, x: left },
          ...(state && { state }),
          isInCycle: inCycle.length > 0,
          colour: (stretch?.state ? stretch : ended)?.colour,
          notes: rowKind === 'step' && takes(lane, step) ? notesOf(trace, step, id) : [],
        },
      ]
    })
  })
}

function kindOf(action: TraceAction): MarkKind {
  switch (action.type) {
    case 'deliver':
    case 'duplicate':
      return action.handled ? 'delivery' : 'ignored'
    // This entry of a log only has a text, so it is drawn as a plain mark.
    case 'event':
      return 'delivery'
    // An actor's outcome, such as a settled promise, comes from outside the model, so draw it as an input.
    case 'timer':
      return action.isOutcome ? 'input' : 'timer'
    default:
      return 'node' in action && action.type !== 'lose' ? action.type : 'state'
  }
}

/** Name of a new state. For parallel states, only the regions that have changed are named. */
function enteredText(state: string, before: string | undefined): string {
  const old = before?.split(' | ') ?? []
  const entered = state.split(' | ').filter((path) => !old.includes(path))
  return entered.join(' | ') || state
}
