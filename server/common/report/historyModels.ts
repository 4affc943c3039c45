/** Names of the models against which `judgeHistory` and the `history` command check a history. */

export const historyModels = [
  'register',
  'cas-register',
  'kv',
  'rw-register',
  'list-append',
  'set',
  'counter',
  'bank',
  'mutex',
] as const

/** The object that the clients of a Jepsen history use. */
export type HistoryModel = (typeof historyModels)[number]

export const isolationLevels = ['readCommitted', 'snapshotIsolation', 'serializable', 'strictlySerializable'] as const
