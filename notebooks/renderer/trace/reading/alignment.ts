/** Aligns two traces row by row. Common steps share a row; a step of only one trace appears beside a gap. */
import { aligned, getOrMake } from '../../../../server/common/util/collections.js'
import { eventText } from '../../../../server/common/wording/values.js'
import type { Reading } from './reading.js'
import type { Slot } from './slots.js'

export interface Alignment {
  /** Rows of the left trace. Both sides have the same number of rows. */
  readonly left: readonly Slot[]
  readonly right: readonly Slot[]
  /** Rows with a step on one side only, and rows after which the common nodes have different states. */
  readonly differing: ReadonlySet<number>
}

/** Aligns the traces by a longest common subsequence of their actions. States do not affect the alignment. */
export function alignmentOf(left: Reading, right: Reading): Alignment {
  const slots: { left: Slot[]; right: Slot[] } = { left: [stepSlot(0)], right: [stepSlot(0)] }
  const differing = new Set<number>()
  const texts = [statesTexts(left, right), statesTexts(right, left)]
  if (texts[0][0] !== texts[1][0]) differing.add(0)
  let [i, j] = [0, 0]
  for (const side of aligned(happeningsOf(left), happeningsOf(right))) {
    slots.left.push(side === 'right' ? gapAfter(i) : stepSlot(++i))
    slots.right.push(side === 'left' ? gapAfter(j) : stepSlot(++j))
    if (side !== 'both' || texts[0][i] !== texts[1][j]) differing.add(slots.left.length - 1)
  }
  return { ...slots, differing }
}

const stepSlot = (step: number): Slot => ({ kind: 'step', first: step, last: step })
const gapAfter = (step: number): Slot => ({ kind: 'gap', first: step, last: step })

/** Key of each step's action. Ids of messages are replaced by their contents, because ids differ between traces. */
function happeningsOf({ trace, journeys }: Reading): string[] {
  const messages = new Map(journeys.map(({ message }) => [message.id, message]))
  return trace.steps.map(({ action }) => {
    if (!('message' in action)) return JSON.stringify(action)
    const message = messages.get(action.message)
    const content = message ? `${message.from} ${message.to} ${eventText(message.event)}` : ''
    return JSON.stringify({ ...action, message: content, handled: undefined })
  })
}

/** Key of the states after each step, for the nodes that both traces have. */
function statesTexts({ states }: Reading, other: Reading): string[] {
  const ids = Object.keys(states[0].nodes).filter((id) => other.states[0].nodes[id])
  const known = new Map<object, string>()
  const textOf = (node: object) => {
    return getOrMake(known, node, () => JSON.stringify(node))
  }
  return states.map(({ nodes }) =>
    ids
      .sort()
      .map((id) => textOf(nodes[id]))
      .join(),
  )
}
