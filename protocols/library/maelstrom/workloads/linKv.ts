import type { SequentialSpec } from '../../../model/index.js'
import { type Body, textOf } from '../exercise.js'
import { protocolOf } from '../protocolOf.js'

const keys = 3
/** Few values, so that a `cas` often succeeds. */
const values = 5
/** Result of a `cas` with error 20 or 22. Maelstrom accepts either, whether the key exists or not. */
const mismatch = 'mismatch'

/** Each key is a register that does not exist until it is written. */
const store: SequentialSpec<number | null, Body, unknown> = {
  name: 'store',
  initial: null,
  apply(state, { type, value, expected, to }) {
    if (type === 'write') return { state: value, result: undefined }
    if (type === 'read') return { state, result: state }
    if (state === expected) return { state: to, result: undefined }
    return { state, result: mismatch }
  },
  keyOf: ({ key }) => key,
  accessOf: ({ type }) => (type === 'read' || type === 'write' ? type : undefined),
}

/** Workload `lin-kv`: reads, writes and compare-and-sets must be linearizable. */
export const linKv = protocolOf({
  name: 'Key-value store',
  count: 3,
  // Long enough to elect a leader first.
  workMs: 10_000,
  pauseMs: 50,
  resultCodes: { read: [20], cas: [20, 22] },
  request({ draw }) {
    const [key, value] = [draw(keys, 1), draw(values, 2)]
    return [
      { type: 'read', key },
      { type: 'write', key, value },
      { type: 'cas', key, from_: draw(values, 3), to: value },
    ][draw(3)]
  },
  promise: 'the store is linearizable',
  consistency: {
    model: ({ linearizable }) => linearizable(store),
    operationOf: ({ from_, ...request }) => (request.type === 'cas' ? { ...request, expected: from_ } : request),
    resultOf({ type }, answer) {
      if (answer.type === 'error') return type === 'read' ? null : mismatch
      return type === 'read' ? answer.value : undefined
    },
  },
  fault: ({ node, request, answer }) =>
    request.type === 'read' && answer.value === undefined
      ? `${node} answers ${textOf(request)} without a "value".`
      : undefined,
})
