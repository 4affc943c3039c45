/** One over-approximating search (message sets, links or proofs), and its evidence. */

import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../common/report/report.js'
import { type Attempt, deriveAttempt, withOnlyProperties } from '../../engine/checker/attempts/attempt.js'
import type { LastTurns } from '../../engine/checker/attempts/portfolio/strategy.js'
import { Turns } from '../../engine/checker/attempts/turns.js'
import { type Evidence, proofsOf, runsOf } from '../../engine/checker/gate/evidence.js'
import { moreMessagesText } from '../../engine/checker/sentences.js'
import { TimedOut } from '../../engine/confinement/index.js'
import { isImplied } from '../../engine/properties/index.js'
import { MessageBound, type SearchOptions, workOf } from '../../engine/search/index.js'
import { noteSharedObstacle } from './scope.js'
import type { CoveringTask } from './task.js'

export class CoveringAttempt {
  readonly turns: Turns
  /** The `within` whose limit on messages this search ignores; `undefined` if `within` applies in full. */
  readonly #liftedBound: MessageBound | undefined

  constructor(
    readonly attempt: Attempt,
    readonly names: readonly string[],
    readonly options: SearchOptions & { readonly task: CoveringTask },
    isHarmless: (error: unknown) => boolean,
    shownAs: 'messageSets' | 'proofs' = 'messageSets',
  ) {
    const { within } = attempt.protocol
    const bound = within && attempt.observations.borders.read === 'count' ? new MessageBound(within) : undefined
    this.#liftedBound = bound
    const protocol: Protocol = {
      ...withOnlyProperties(attempt.protocol, names),
      ...(bound && { within: (state) => bound.admitsAnyMessageCount(state) }),
    }
    const inherited = ['states', 'signal', 'progress', 'expect', 'untilViolation'] as const
    this.turns = new Turns(
      deriveAttempt(attempt, { protocol, options, isSpeculative: true, shownAs }, inherited),
      isHarmless,
    )
  }

  get evidence(): Evidence[] {
    const { abandoned, mayHaveMissedStates } = this.options.task
    // Reports omit an unknown implied property, so `holds` would pass the check although a node may fail.
    const mayFail = [...abandoned].some((name) => isImplied(this.attempt.protocol.properties[name]))
    const coversAll = this.turns.report?.statistics.complete && !mayFail && !mayHaveMissedStates
    const proofs = proofsOf(this.turns, { anyMessages: true })
    return [
      ...this.#runs,
      ...proofs.filter(({ property, found }) => found.proof || (coversAll && !abandoned.has(property))),
    ]
  }

  get #runs(): Evidence[] {
    const runs = runsOf(this.turns)
    if (!this.#liftedBound) return runs
    // The first read of a message's contents by `within` may come after the limit on messages was lifted.
    if (this.#liftedBound.hasReadContents || this.attempt.observations.borders.read === 'contents') return []
    return runs.map(({ found, ...run }) => ({
      ...run,
      found: { ...found, text: `${found.text} ${moreMessagesText}`, anyMessages: true },
    }))
  }
}

/**
 * Extra turns without the bound on messages, if that bound truncated an otherwise complete search.
 *
 * @param scope returns the names of the properties that the strategy may still give a verdict
 */
export function turnsWithoutBound(
  { observations, thresholds }: Attempt,
  { statistics, properties }: CheckReport,
  scope: () => readonly string[],
): LastTurns | undefined {
  if (!statistics.complete || statistics.outside === 0 || !observations.borders.read) return undefined
  const hasRun = (name: string) => properties[name].trace !== undefined
  const isOpen = (name: string) => !hasRun(name) && !properties[name].anyMessages
  const maxWork = 5 * thresholds.portion + 2 * workOf(statistics)
  return { maxWork, hasRun, isOpen, isWanted: () => scope().some(isOpen) }
}

/** Records a failure as an obstacle: a machine may fail on a duplicate that the declared network never makes. */
export function noteFailure(attempt: Attempt, error: unknown): void {
  const failure = error instanceof TimedOut ? error.message : 'the check fails'
  noteSharedObstacle(attempt, `${failure} if messages may arrive any number of times`)
}
