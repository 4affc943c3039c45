/** Marks on the lanes of nodes: deliveries, timers, inputs, crashes, restarts, and changes of state. */
import type { Change, NodeId, Trace, TraceAction } from '../../../../server/wire/trace/trace.js'
import { fittingState, type Measure } from '../../textWidth.js'
import { changesText, eventText, isStateless } from '../../values.js'
import { type Slot, slotOfSteps } from '../reading/slots.js'
import { actsOn } from '../reading/states.js'
import { around, type Box } from './box.js'
import { gutter, type Lanes, type Stretch } from './lanes.js'

export type MarkKind = 'state' | 'delivery' | 'ignored' | 'timer' | 'input' | 'crash' | 'restart' | 'byzantine'

export interface Mark {
  /** Number of the step. */
  readonly step: number
  readonly node: NodeId
  readonly kind: MarkKind
  /** Point where lane and row meet. Arrows point at its centre. */
  readonly x: number
  readonly y: number
  readonly box: Box
  /** New state of the node, cut to the available width. Absent if the state did not change. */
  readonly state?: string
  readonly colour: number
  /** Text beside the mark: the name of the timer, or the input. For a machine without states also what has changed. */
  readonly caption?: string
  /** Shorter caption for little room: what has changed is left out, or named without its values. */
  readonly brief?: string
}

/** Height of a mark, in CSS pixels. */
export const markHeight = 18

export function marksOf(
  trace: Trace,
  slots: readonly Slot[],
  lanes: Lanes,
  stretches: readonly Stretch[],
  yOf: (step: number) => number,
  measure: Measure,
): Mark[] {
  const slotOf = slotOfSteps(slots)
  // New states by slot and node. If a slot has several steps, its last state counts.
  const entered = new Map<number, Map<NodeId, Stretch>>()
  for (const stretch of stretches) {
    const slot = slotOf[stretch.from]
    entered.set(slot, (entered.get(slot) ?? new Map<NodeId, Stretch>()).set(stretch.node, stretch))
  }
  return slots.flatMap(({ kind: rowKind, last: step }, slot) => {
    if (rowKind === 'gap') return []
    const action = rowKind === 'step' && step > 0 ? trace.steps[step - 1].action : undefined
    const acting = action && actsOn(action)
    const entering = entered.get(slot)
    return lanes.lanes.flatMap(({ id, x }): Mark[] => {
      const stretch = entering?.get(id)
      const kind = action && acting === id ? kindOf(action) : 'state'
      if (kind === 'state' && (!stretch || stretch.absent)) return []
      const icon = kind === 'state' || kind === 'delivery' ? 0 : 15
      // If only one node changes its state in the row, the text can use the neighbouring lanes.
      const room = (entering?.size === 1 ? 2 : 1) * lanes.spacing - 8 - icon - 12
      const state = stretch && fittingState(stretch.state, Math.min(room, 200), measure)
      const width = state ? measure(state) + 12 + icon : icon ? markHeight : 9
      const y = yOf(step)
      const plain = around(x, y, width, state || icon ? markHeight : 9)
      const left = Math.max(gutter - 4, Math.min(plain.x, lanes.width - width - 1))
      const own = captionOf(kind, action)
      const changes =
        (action && !stretch && isStateless(trace.initial.nodes[id]) && trace.steps[step - 1].changes[id]) || []
      const caption = [own, changesText(changes)].filter(Boolean).join(' · ')
      return [
        {
          step,
          node: id,
          kind,
          x,
          y,
          box: { ...plain, x: left },
          ...(state && { state }),
          colour: stretch?.colour ?? 0,
          ...(caption && { caption, brief: own || keysOf(changes).join(', ') }),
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
    // An outcome comes from outside the model, as an input does.
    case 'timer':
      return action.isOutcome ? 'input' : 'timer'
    case 'input':
    case 'crash':
    case 'restart':
    case 'byzantine':
      return action.type
    default:
      return 'state'
  }
}

/** Keys of the context that changed. */
const keysOf = (changes: readonly Change[]): string[] => [
  ...new Set(changes.flatMap(({ path }) => /^context\.([^.[]+)/.exec(path)?.[1] ?? [])),
]

function captionOf(kind: MarkKind, action: TraceAction | undefined): string {
  if (kind === 'ignored') return 'ignored'
  if (action?.type === 'event') return action.label ?? ''
  if ((kind === 'timer' || kind === 'input') && action?.type === 'timer') return action.timer
  if (kind === 'input' && action?.type === 'input') return eventText(action.event)
  if (kind === 'crash' && action?.type === 'crash') return action.leaves ? 'leaves' : 'crash'
  if (kind === 'restart' && action?.type === 'restart') return action.joins ? 'joins' : 'restart'
  return kind === 'byzantine' ? 'byzantine' : ''
}
