import { type Body, type Exercise, textOf } from './exercise.js'
import { extended, type History } from './history.js'

/** What a workload calls the request that adds a value, its field for the value, and the field of a read's answer. */
interface Words {
  readonly add: string
  readonly element: string
  readonly elements: string
}

/** A set to which clients add values. In the end every node must have all confirmed values, and never any other. */
export const growingSet = ({
  add,
  element,
  elements,
}: Words): Omit<Exercise<string, History<number>>, 'name' | 'count' | 'promise'> => ({
  request: ({ draw, unique }): Body => (draw(2) === 0 ? { type: 'read' } : { type: add, [element]: unique }),
  /** The client's own values that a node has confirmed. */
  known: [],
  learn: (known, request, { type }) => (type === `${add}_ok` ? extended(known, request[element]) : known),
  last: {
    request: () => ({ type: 'read' }),
    isSettled: (exchanges, known) =>
      exchanges.every(({ answer }) => {
        const read = new Set([answer[elements]].flat())
        return known.flat(2).every((value) => read.has(value))
      }),
  },
  fault({ node, request, answer, isLast }, earlier, requests) {
    if (request.type !== 'read') return undefined
    const values: unknown = answer[elements]
    if (!Array.isArray(values)) return `${node} answers a read without a list of "${elements}".`
    const read = new Set(values)
    const sent = new Set(requests.map((one) => one[element]))
    const invented = values.find((value) => !sent.has(value))
    if (invented !== undefined) return `${node} has the value ${textOf(invented)}, which nobody has sent.`
    const lost = isLast && earlier.find((one) => one.answer.type === `${add}_ok` && !read.has(one.request[element]))
    return lost
      ? `${node} does not have the value ${lost.request[element]} in the end. ${lost.node} had confirmed it.`
      : undefined
  },
})
