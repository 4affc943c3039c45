import { areSame, type Body, hasFailed } from '../exercise.js'
import { protocolOf } from '../protocolOf.js'

interface Adds {
  /** Sum of the confirmed adds. */
  readonly sum: number
  /** Deltas of the adds that may or may not have happened. */
  readonly unsure: readonly number[]
}

const none: Adds = { sum: 0, unsure: [] }

function learn(adds: Adds, { type, delta }: Body, answer: Body): Adds {
  if (type !== 'add' || hasFailed(answer)) return adds
  return answer.type === 'add_ok' ? { ...adds, sum: adds.sum + delta } : { ...adds, unsure: [...adds.unsure, delta] }
}

/** The values that the counter may have, in ascending order. */
function sumsOf(all: readonly Adds[]): readonly number[] {
  const sums = new Set([all.reduce((total, { sum }) => total + sum, 0)])
  for (const delta of all.flatMap(({ unsure }) => unsure)) for (const sum of [...sums]) sums.add(sum + delta)
  return [...sums].sort((one, other) => one - other)
}

/** Every node must eventually report the sum of all deltas, which are from `least` to 4. */
const counterFrom = (least: number, name: string) =>
  protocolOf({
    name,
    count: 3,
    request: ({ draw }) => (draw(2) === 0 ? { type: 'read' } : { type: 'add', delta: least + draw(5 - least, 1) }),
    known: none,
    learn,
    last: {
      request: () => ({ type: 'read' }),
      isSettled(exchanges, known) {
        const values = exchanges.map(({ answer }) => answer.value)
        return areSame(values) && sumsOf(known).includes(values[0])
      },
    },
    promise: 'every node has the sum in the end',
    fault({ node, request, answer, isLast }, earlier) {
      if (request.type !== 'read') return undefined
      if (!Number.isInteger(answer.value)) return `${node} answers a read without an integer in "value".`
      if (!isLast) return undefined
      const sums = sumsOf([earlier.reduce((adds, one) => learn(adds, one.request, one.answer), none)])
      if (sums.includes(answer.value)) return undefined
      const range = sums.length === 1 ? sums[0] : `one of ${sums.length} values from ${sums[0]} to ${sums.at(-1)}`
      return `${node} has ${answer.value} in the end. The sum is ${range}.`
    },
  })

/** Workload `g-counter`: a counter that only grows. */
export const counter = counterFrom(0, 'Counter')

/** Workload `pn-counter`: a counter that also shrinks. */
export const pnCounter = counterFrom(-5, 'PN-counter')
