/** One over-approximating search (message sets, links or proofs), and which verdicts carry over to the protocol. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../common/wording/assumptions.js'
import { type Attempt, deriveAttempt, withOnlyProperties } from '../../engine/checker/attempts/attempt.js'
import { mergeVerdicts } from '../../engine/checker/attempts/merge.js'
import type { LastTurns } from '../../engine/checker/attempts/portfolio/strategy.js'
import { Turns } from '../../engine/checker/attempts/turns.js'
import { alsoHoldsText, moreMessagesText } from '../../engine/checker/sentences.js'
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
    const bound = within && attempt.evidence.borders.read === 'count' ? new MessageBound(within) : undefined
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

  get verdicts(): CheckReport['properties'] {
    const { abandoned, mayHaveMissedStates } = this.options.task
    const { report } = this.turns
    // Reports omit an unknown implied property, so `holds` would pass the check although a node may fail.
    const mayFail = [...abandoned].some((name) => isImplied(this.attempt.protocol.properties[name]))
    const coversAll = report?.statistics.complete && !mayFail && !mayHaveMissedStates
    // The first read of a message's contents by `within` may come after the limit on messages was lifted.
    const areRunsValid =
      !this.#liftedBound || !(this.#liftedBound.hasReadContents || this.attempt.evidence.borders.read === 'contents')
    return Object.fromEntries(
      Object.entries(report?.properties ?? {}).filter(([name, { trace, proof }]) =>
        trace ? areRunsValid : proof || (coversAll && !abandoned.has(name)),
      ),
    )
  }

  /** See `Strategy.merge`. @param decided the subset of {@link verdicts} to merge into `report` */
  merge(report: CheckReport, isReplaced: boolean, decided = this.verdicts): CheckReport {
    // A trace to a node's error may have been lost in a restart, or lie outside `within`. Then report no `holds`.
    const mayFail = Object.entries(this.attempt.protocol.properties).some(
      ([name, property]) => isImplied(property) && !decided[name] && report.properties[name].verdict === 'unknown',
    )
    const verdicts = Object.entries(decided).filter(([, { trace }]) => trace || !mayFail)
    if (verdicts.length === 0) return report
    const own = this.turns.report!
    const properties = { ...report.properties }
    for (const [name, found] of verdicts) {
      const known = properties[name]
      const addsInformation =
        found.verdict !== 'unknown' || (known.verdict === 'unknown' && !report.statistics.complete)
      if (known.trace || !addsInformation) continue
      const isBeyond = found.trace && this.#liftedBound
      const text = isBeyond
        ? `${found.text} ${moreMessagesText}`
        : known.verdict === 'holds'
          ? `${known.text} ${alsoHoldsText}`
          : found.text
      properties[name] = { ...found, text, ...((isBeyond || !found.trace) && { anyMessages: true }) }
    }
    const shown = isReplaced ? { ...own, limits: [], properties } : report
    const hasOthers = isReplaced && Object.keys(properties).some((name) => !own.properties[name])
    return mergeVerdicts(withAssumptions(shown, foundAssumptions(hasOthers ? report : own)), properties)
  }
}

/**
 * Extra turns without the bound on messages, if that bound truncated an otherwise complete search.
 *
 * @param scope returns the names of the properties that the strategy may still give a verdict
 */
export function turnsWithoutBound(
  { evidence, thresholds }: Attempt,
  { statistics, properties }: CheckReport,
  scope: () => readonly string[],
): LastTurns | undefined {
  if (!statistics.complete || statistics.outside === 0 || !evidence.borders.read) return undefined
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
