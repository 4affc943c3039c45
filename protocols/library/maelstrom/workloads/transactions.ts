import { kvMap, listMap } from '../../specifications.js'
import { type Body, type Consistency, type Exercise, textOf } from '../exercise.js'
import { protocolOf } from '../protocolOf.js'

/** A read, a write or an append in a transaction. */
type Operation = readonly [type: 'r' | 'w' | 'append', key: number, value: unknown]

const keys = 5
const maxOperations = 4
/** The keys of lists change after about this many requests, because every read returns a whole list. */
const requestsPerKeys = 100

const isLike =
  (asked: readonly Operation[]) =>
  (done: Operation, at: number): boolean => {
    const [type, key, value] = asked[at]
    return Array.isArray(done) && done[0] === type && done[1] === key && (type === 'r' || done[2] === value)
  }

/** Transactions of reads and of `write`s, each of which has a value of its own. */
function transactionsOf(
  write: 'w' | 'append',
  model: Consistency['model'],
): Pick<Exercise<string>, 'count' | 'request' | 'consistency' | 'fault'> {
  const isList = write === 'append'
  return {
    count: 2,
    request({ draw, unique }) {
      const firstKey = isList ? keys * Math.floor(unique / requestsPerKeys) : 0
      const txn = Array.from({ length: 1 + draw(maxOperations) }, (_, at): Operation => {
        const key = firstKey + draw(keys, 3 * at + 1)
        return draw(2, 3 * at + 2) === 0 ? ['r', key, null] : [write, key, maxOperations * unique + at]
      })
      return { type: 'txn', txn }
    },
    consistency: {
      model,
      operationOf: ({ txn }) =>
        txn.map(([type, key, value]: Operation) =>
          type === 'r' ? { type: 'get', key: `${key}` } : { type: isList ? 'append' : 'put', key: `${key}`, value },
        ),
      resultOf: (_, { txn }: Body) =>
        txn.map(([type, , value]: Operation) => (type === 'r' ? (value ?? (isList ? [] : undefined)) : undefined)),
    },
    fault({ node, request, answer: { txn } }) {
      const isComplete = Array.isArray(txn) && txn.length === request.txn.length && txn.every(isLike(request.txn))
      const isWellFormed =
        isComplete && (!isList || txn.every(([type, , value]) => type !== 'r' || Array.isArray(value ?? [])))
      return isWellFormed ? undefined : `${node} answers ${textOf(request.txn)} with ${textOf(txn)}.`
    },
  }
}

/** Workload `txn-rw-register`, at the isolation level read committed. */
export const transactions = protocolOf({
  name: 'Transactions',
  promise: 'transactions read only what is committed',
  ...transactionsOf('w', ({ readCommitted }) => readCommitted(kvMap())),
})

/** Workload `txn-list-append`, at Maelstrom's default isolation level. */
export const listAppend = protocolOf({
  name: 'Transactions on lists',
  promise: 'transactions are strictly serializable',
  ...transactionsOf('append', ({ strictlySerializable }) => strictlySerializable(listMap())),
})
