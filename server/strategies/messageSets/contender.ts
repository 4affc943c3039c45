/** A search of message sets, beside the search of all states. */
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { foundAssumptions, obstacleText, withAssumptions } from '../../common/wire/assumptions.js'
import type { CheckReport } from '../../common/wire/report.js'
import { type Attempt, only, type Proposals } from '../../engine/checker/attempts/attempt.js'
import { unfinished } from '../../engine/checker/attempts/evidence.js'
import { mergeVerdicts } from '../../engine/checker/attempts/merge.js'
import type { Contender, Known, LastTurns } from '../../engine/checker/attempts/scheduler/strategy.js'
import { Turns, waitingIn } from '../../engine/checker/attempts/scheduler/turns.js'
import { alsoHoldsText, moreMessagesText } from '../../engine/checker/sentences.js'
import { pure, TimedOut } from '../../engine/confinement/index.js'
import { isImplied } from '../../engine/properties/index.js'
import { defaultMemory, MessageBound, optionForAllStates, workOf } from '../../engine/search/index.js'
import { noteBeyondProofs } from '../proofs/scope.js'
import { BoundFailure } from '../proofs/work.js'
import { noteForBoth, scopeOf } from './scope.js'
import { SetTask } from './task.js'

export class MessageSets implements Contender {
  readonly #task: SetTask
  readonly turns: Turns[] = []
  #knownScope: readonly string[] | undefined
  /** The bound whose number of messages the sets ignore; `undefined` if their runs stay inside `within`. */
  #lifted: MessageBound | undefined

  constructor(readonly attempt: Attempt) {
    this.#task = new SetTask(attempt.protocol.within)
  }

  scopeIn(): readonly string[] {
    return this.turns[0]?.hasEnded ? [] : this.#scope
  }

  /** They also take the properties that hold, since these may hold with any number of messages. */
  *takeTurn({ hasRun }: Known): Proposals<void> {
    yield* waitingIn(this.turns, () => this.#begin(this.#scope.filter((name) => !hasRun(name)))).give()
  }

  /** If a bound on messages has cut a complete search, the sets try without it. */
  lastTurns({ statistics, properties }: CheckReport): LastTurns | undefined {
    const { evidence, thresholds } = this.attempt
    if (!statistics.complete || statistics.outside === 0 || !evidence.borders.read) return undefined
    const hasRun = (name: string) => properties[name].trace !== undefined
    const share = 5 * thresholds.portion + 2 * workOf(statistics)
    return { share, hasRun, isOpen: () => true, isWanted: () => !this.scopeIn().every(hasRun) }
  }

  #noteObstacles(): void {
    const { attempt } = this
    const { protocol, options } = attempt
    const { obstacles } = attempt.evidence
    const option = optionForAllStates(options)
    if (option) noteForBoth(attempt, `\`${option}\` asks for all states`)
    const beyond = Object.keys(protocol.properties).filter((name) => !this.#scope.includes(name))
    noteForBoth(attempt, obstacleText('property'), beyond)
    noteBeyondProofs(protocol, obstacles)
    if (this.turns.length === 0) return
    noteForBoth(attempt, 'the property depends on the messages in flight, or on the action of a step', [
      ...this.#task.abandoned,
    ])
    if (this.#task.hasDoubtfulCuts) obstacles.note('messageSets', '`within` reads the messages in flight')
    obstacles.note('messageSets', unfinished)
  }

  get #scope(): readonly string[] {
    this.#knownScope ??= pure(() => scopeOf(this.attempt.protocol))
    return this.#knownScope
  }

  #begin(names: readonly string[]): Turns {
    const { attempt } = this
    const { within } = attempt.protocol
    const { reductions, memory = defaultMemory } = attempt.options
    const bound = within && attempt.evidence.borders.read === 'count' ? new MessageBound(within) : undefined
    this.#lifted = bound
    const protocol: Protocol = {
      ...only(attempt.protocol, names),
      ...(bound && { within: (state) => bound.admitsAnyNumber(state) }),
    }
    const symmetry = typeof reductions === 'object' && reductions.symmetry
    const options = { memory: memory / 2, reductions: { symmetry }, task: this.#task }
    return new Turns(attempt, { purpose: 'messageSets', protocol, options }, (error) => {
      if (error instanceof BoundFailure) throw error.cause
      // A machine may fail on a duplicate that the declared network does not have.
      const failure = error instanceof TimedOut ? error.message : 'the check fails'
      noteForBoth(attempt, `${failure} if messages may arrive any number of times`)
      return error instanceof ProtocolError
    })
  }

  get verdicts(): CheckReport['properties'] {
    const { abandoned, hasDoubtfulCuts } = this.#task
    const report = this.turns[0]?.report
    // Reports omit an implied property that is unknown, so `holds` would pass the check although a node may fail.
    const mayFail = [...abandoned].some((name) => isImplied(this.attempt.protocol.properties[name]))
    const coversAll = report?.statistics.complete && !mayFail && !hasDoubtfulCuts
    // `within` may read a message for the first time after its bound was lifted.
    const areRunsValid =
      !this.#lifted || !(this.#lifted.hasReadContents || this.attempt.evidence.borders.read === 'contents')
    return Object.fromEntries(
      Object.entries(report?.properties ?? {}).filter(([name, { trace, proof }]) =>
        trace ? areRunsValid : proof || (coversAll && !abandoned.has(name)),
      ),
    )
  }

  merge(report: CheckReport, isReplaced: boolean): CheckReport {
    if (report.limits.length > 0 && !isReplaced) this.#noteObstacles()
    const decided = this.verdicts
    // A run to an error may be lost, because its search began again or it leaves the bound. Then nothing may hold.
    const mayFail = Object.entries(this.attempt.protocol.properties).some(
      ([name, property]) => isImplied(property) && !decided[name] && report.properties[name].verdict === 'unknown',
    )
    const verdicts = Object.entries(decided).filter(([, { trace }]) => trace || !mayFail)
    if (verdicts.length === 0) return report
    const properties = { ...report.properties }
    for (const [name, found] of verdicts) {
      const known = properties[name]
      if (known.trace || (found.verdict === 'unknown' && !isReplaced)) continue
      const isBeyond = found.trace && this.#lifted
      const text = isBeyond
        ? `${found.text} ${moreMessagesText}`
        : known.verdict === 'holds'
          ? `${known.text} ${alsoHoldsText}`
          : found.text
      properties[name] = { ...found, text, ...((isBeyond || !found.trace) && { anyMessages: true }) }
    }
    const shown = isReplaced ? { ...this.turns[0].report!, limits: [], properties } : report
    return mergeVerdicts(withAssumptions(shown, foundAssumptions(this.turns[0]?.report ?? report)), properties)
  }
}
