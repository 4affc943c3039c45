import type { StrategyRow } from '../../../server/engine/checker/attempts/portfolio/strategy.js'
import { strategies } from '../../../server/strategies/index.js'

/** Does some work while the table has other strategies. */
export async function withStrategies<T>(rows: readonly StrategyRow[], work: () => Promise<T>): Promise<T> {
  const table = strategies as StrategyRow[]
  const usual = table.splice(0, table.length, ...rows)
  try {
    return await work()
  } finally {
    table.splice(0, table.length, ...usual)
  }
}
