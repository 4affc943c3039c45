import { textOf } from '../exercise.js'
import { protocolOf } from '../protocolOf.js'

/** Unique id workload: no id may be issued twice. */
export const uniqueIds = protocolOf({
  name: 'Unique ids',
  count: 3,
  request: () => ({ type: 'generate' }),
  promise: 'no id is given twice',
  fault({ client, node, answer }, earlier) {
    if (answer.id === undefined || answer.id === null) return `${node} gives ${client} no id.`
    const id = textOf(answer.id)
    const taken = earlier.find((one) => one.answer.type === 'generate_ok' && textOf(one.answer.id) === id)
    return taken && `${node} gives ${client} the id ${id}, which ${taken.node} gave ${taken.client} before.`
  },
})
