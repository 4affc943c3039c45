/** A random search in place of the full one. */
import type { CheckReport } from '../../common/wire/report.js'
import { type Attempt, restartWith } from '../../engine/checker/attempts/attempt.js'
import { prepared, unprepared } from '../../engine/search/index.js'
import { TooManyStarts } from '../../engine/semantics/index.js'
import { areRunsRuledOut, sampledIn } from './shared.js'

/** With `order: 'hunt'` nobody takes turns, so the sample of a faulty version comes first, in at most a third of the time. */
export async function withSample(attempt: Attempt, search: () => Promise<CheckReport>): Promise<CheckReport> {
  const { order, from, seconds = 0, signal } = attempt.options
  if (order !== 'hunt' || from || attempt.turns || sampledIn(attempt).length === 0) return search()
  const sample = new (await import('./sample.js')).Sample(attempt)
  await sample.takeAllTurns(() => !signal?.aborted && (attempt.clock.secondsLeft ?? 0) >= (2 / 3) * seconds)
  return sample.merge(await search())
}

/** No full search can begin if the initial states are too many to list. A random search draws some of them. */
export function drawStarts(error: unknown, attempt: Attempt): Promise<CheckReport> {
  if (!(error instanceof TooManyStarts) || areRunsRuledOut(attempt)) throw error
  const protocol = prepared(unprepared(attempt.protocol), attempt.declared, ['manyIds', 'freshIds'])
  return restartWith(attempt, protocol, { order: 'hunt', reductions: undefined, storage: undefined })
}
