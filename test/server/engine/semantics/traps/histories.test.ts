/** Traps for linearizability, the weaker consistency models and the isolation levels: one anomaly each. */
import { kvMap } from '../../../../../protocols/library/index.js'
import { type IsolationLevel, invoke, respond, type WeakPromise } from '../../../../../protocols/model/index.js'
import { type Actions, type Claim, events, node, trap } from '../../../../trap.js'

type Model = 'linearizable' | WeakPromise | IsolationLevel

const begins = (process: string, operation: object): Actions => invoke(operation, { process })
const ends = (process: string, result?: unknown): Actions => respond(result as never, { process })
const fails = (process: string): Actions => respond(undefined, { process, failed: true })
const get = (key = 'x') => ({ type: 'get', key })
const put = (value: number, key = 'x') => ({ type: 'put', key, value })
const writes = (process: string, value: number, key?: string) => [begins(process, put(value, key)), ends(process)]
const reads = (process: string, value: number | undefined, key?: string) => [
  begins(process, get(key)),
  ends(process, value),
]
const commits = (process: string, operations: object[], ...results: unknown[]) => [
  begins(process, operations),
  ends(
    process,
    operations.map((_, at) => results[at]),
  ),
]

/** A run with just this history satisfies some models, and violates others. */
function history(title: string, actions: (Actions | Actions[])[], holds: Model[], violated: Model[]): void {
  const claimOf =
    (model: Model): Claim =>
    (kinds) =>
      kinds[model](kvMap())
  trap(title, {
    nodes: { a: node({ entry: actions.flat() as Actions }) },
    holds: holds.map(claimOf),
    violated: violated.map(claimOf),
    options: { order: 'breadth-first' },
  })
}

history(
  'a stale read',
  [writes('p', 1), reads('q', undefined)],
  ['sequentiallyConsistent', 'serializable'],
  ['linearizable', 'strictlySerializable'],
)

history(
  'a read of a write that fails',
  [begins('p', put(1)), reads('q', 1), fails('p')],
  [],
  ['linearizable', 'readYourWrites', 'readCommitted'],
)

history(
  'an open write that takes effect twice',
  [begins('p', put(1)), reads('q', 1), writes('q', 2), reads('q', 1)],
  [],
  ['linearizable', 'sequentiallyConsistent'],
)

history(
  'an abandoned write that takes effect late',
  [begins('p', put(1)), reads('p', undefined), reads('p', 1)],
  ['linearizable', 'sequentiallyConsistent'],
  [],
)

history(
  'an abandoned write that takes effect twice',
  [begins('p', put(1)), reads('p', 1), writes('p', 2), reads('p', 1)],
  [],
  ['linearizable'],
)

history(
  'an open write that overtakes the one before it',
  [writes('p', 1, 'y'), begins('p', put(1)), reads('q', 1), reads('q', undefined, 'y')],
  ['monotonicReads'],
  ['sequentiallyConsistent', 'causallyConsistent'],
)

history(
  'a read that misses its own write',
  [writes('p', 1), reads('p', undefined)],
  ['monotonicReads'],
  ['readYourWrites', 'causallyConsistent'],
)

history(
  'a read that goes back',
  [writes('p', 1), writes('p', 2), reads('q', 2), reads('q', 1)],
  ['readYourWrites'],
  ['monotonicReads', 'causallyConsistent'],
)

history(
  'a read that goes back after a newer one',
  [writes('p', 1), writes('p', 2), reads('q', 1), reads('q', 2), reads('q', 1)],
  [],
  ['monotonicReads', 'sequentiallyConsistent'],
)

history(
  'an effect without its cause',
  [writes('p', 1), reads('q', 1), writes('q', 1, 'y'), reads('r', 1, 'y'), reads('r', undefined)],
  ['monotonicReads'],
  ['causallyConsistent'],
)

history(
  'two processes that see writes in different orders',
  [writes('p', 1), writes('q', 2), reads('p', 2), reads('q', 1)],
  ['causallyConsistent'],
  ['sequentiallyConsistent'],
)

history(
  'a lost update',
  [commits('p', [get(), put(1)]), commits('q', [get(), put(2)])],
  ['readCommitted'],
  ['snapshotIsolation', 'serializable'],
)

history(
  'write skew',
  [commits('p', [get('y'), put(1)]), commits('q', [get(), put(1, 'y')])],
  ['snapshotIsolation'],
  ['serializable'],
)

history(
  'read skew',
  [commits('p', [put(1), put(1, 'y')]), commits('q', [get(), get('y')], undefined, 1)],
  ['readCommitted'],
  ['snapshotIsolation'],
)

history('a transaction that misses its own write', [commits('p', [put(1), get()])], [], ['readCommitted'])

history(
  'a transaction that reads its own future',
  [commits('p', [get(), put(1)], 1)],
  [],
  ['readCommitted', 'snapshotIsolation'],
)

/** After two writes, the node reads these values in each of its steps. */
function readsForEver(
  title: string,
  writers: [string, string],
  values: (number | undefined)[],
  verdict: 'holds' | 'violated',
): void {
  const entry = writers.flatMap((process, at) => writes(process, at + 1)) as Actions
  trap(title, {
    nodes: { a: node({ entry, on: { go: { actions: values.flatMap((value) => reads('r', value)) as Actions } } }) },
    inputs: { a: events('unbounded', 'go') },
    [verdict]: (({ eventuallyConsistent }) => eventuallyConsistent(kvMap())) satisfies Claim,
  })
}

readsForEver('either of two writers may win', ['p', 'q'], [1], 'holds')
readsForEver('answers that alternate never agree', ['p', 'q'], [1, 2], 'violated')
readsForEver('the initial value is not final', ['p', 'q'], [undefined], 'violated')
readsForEver('an overwritten value is not final', ['p', 'p'], [1], 'violated')
