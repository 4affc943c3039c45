import { broadcast } from './broadcast.js'
import { counter, pnCounter } from './counter.js'
import { echo } from './echo.js'
import { gSet } from './gSet.js'
import { linKv } from './linKv.js'
import { log } from './log.js'
import { listAppend, transactions } from './transactions.js'
import { uniqueIds } from './uniqueIds.js'

/**
 * Workloads for programs that speak the Maelstrom protocol. Your program runs as the nodes `n1`, `n2`, ...; the last
 * one is told that it is `n0`.
 *
 * @example await drive(maelstrom.broadcast, { program: { n: ['node', 'broadcast.js'] } })
 */
export const maelstrom = {
  echo,
  uniqueIds,
  broadcast,
  counter,
  log,
  transactions,
  gSet,
  pnCounter,
  linKv,
  listAppend,
} as const
