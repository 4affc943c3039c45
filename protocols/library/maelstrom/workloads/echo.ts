import { same, textOf } from '../exercise.js'
import { protocolOf } from '../protocolOf.js'

/** Echo workload: each node sends back what it receives. */
export const echo = protocolOf({
  name: 'Echo',
  count: 1,
  request: ({ unique }) => ({ type: 'echo', echo: `Please echo ${unique}` }),
  promise: 'the answer has what was asked',
  fault: ({ client, node, request, answer }) =>
    same(request.echo, answer.echo)
      ? undefined
      : `${node} answers ${textOf(request.echo)} of ${client} with ${textOf(answer.echo)}.`,
})
