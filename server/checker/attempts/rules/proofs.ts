/**
 * If message sets do not end soon, a search for proofs takes turns with them. Its work counts as theirs, so the search
 * of all states loses no turn to it. Either may be endless where the other is not.
 */

import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { awaitedNames, isImplied } from '../../../properties/index.js'
import { NewIncident, obstacleToProofs, ProofTask, type Search, type SetTask } from '../../../search/index.js'
import { TimedOut } from '../../../semantics/index.js'
import { foundAssumptions, withAssumptions } from '../../../wire/assumptions.js'
import type { CheckReport, PropertyReport } from '../../../wire/report.js'
import { type Attempt, type FollowUp, only, type Proposal, type Proposals, type Rule } from '../attempt.js'
import { mergeVerdicts, noteReductions, shownByRun } from '../merge.js'
import { type Obstacles, unfinished } from '../obstacles.js'
import { portion, Turns } from '../turns.js'

/** Work that the sets do alone. Their states grow exponentially with the nodes, while tables do not. */
const headStarts = { fewNodes: 10_000_000, manyNodes: 1_000_000 }
/** In the largest role. */
const maxFewNodes = 3
/**
 * After that, proofs get `first` times the work of the sets until they have done `until`, and then `later` times. They
 * begin with `beside` times if the sets have to go on anyway, for a property that no proof covers.
 */
const shares = { first: 16, beside: 1, until: 200_000_000, later: 0.25 }

export const tryProofs: Rule = (attempt) => new Proofs(attempt, attempt.options.messageSets!)

class Proofs implements FollowUp {
  readonly #task: ProofTask
  readonly #turns: Turns
  #proposal: Proposal | undefined
  /** The properties for which the sets have a run. They lose their runs when they begin again. */
  #found: readonly string[] = []
  /** Were the sets ended because nothing was left for them to decide? */
  #isReplaced = false
  #firstShare = shares.first

  constructor(
    readonly attempt: Attempt,
    readonly sets: SetTask,
  ) {
    this.#task = new ProofTask(sets.within)
    this.#turns = new Turns(this.#task, (error) => {
      if (error instanceof TimedOut) attempt.evidence.obstacles.note('proofs', error.message)
      return isHarmless(error)
    })
  }

  *onPause(search: Search): Proposals<boolean> {
    const { sets } = this
    const task = this.#task
    this.#found = search.findings.map(({ property }) => property)
    if (!task.isOver && task.meter.work < shareOf(search, sets, this.#firstShare)) {
      this.#proposal ??= this.#propose()
      task.skipped = new Set(this.#found)
      task.allowedWork = task.meter.work + portion
      if (this.#proposal) yield* this.#turns.give(this.#proposal)
      // The last turn is free: a search notices an incident only when its slice of time ends.
      if (!task.isOver) sets.proofWork = task.meter.work
    }
    sets.isProving = !task.isOver && sets.proofWork > 0 && sets.proofWork < advanceFor(sets)
    if (!this.#turns.report) return false
    const { protocol, options, evidence } = this.attempt
    const verdicts = this.#verdicts()
    evidence.decidedBySets = Object.keys(verdicts).filter((name) => verdicts[name].proof)
    const hasRun = (name: string) => this.#found.includes(name) || verdicts[name]?.trace
    this.#isReplaced = this.#openNames().every((name) => verdicts[name]) || awaitedNames(protocol).every(hasRun)
    return this.#isReplaced || (options.untilViolation === true && this.#turns.report.verdict === 'violated')
  }

  *onError(error: unknown): Proposals {
    yield* this.#turns.stop()
    throw error
  }

  *onReport(ofSets: CheckReport): Proposals {
    yield* this.#turns.stop()
    const report = this.#turns.report
    const verdicts = this.#verdicts()
    const { evidence } = this.attempt
    for (const [name, { message }] of this.#task.left) evidence.obstacles.note('proofs', decapitalised(message), [name])
    evidence.obstacles.note('proofs', unfinished, Object.keys(this.#proposal?.protocol?.properties ?? {}))
    if (!report || ofSets.statistics.complete || Object.keys(verdicts).length === 0) return ofSets
    // A proof visits no states, so their numbers stay those of the sets.
    const { distinct, generated, depth, configurations, reductions } = ofSets.statistics
    const statistics = { ...report.statistics, distinct, generated, depth, configurations, reductions }
    const shown = this.#isReplaced ? { ...report, statistics, properties: ofSets.properties } : ofSets
    const assumed = withAssumptions(shown, foundAssumptions(this.#isReplaced ? ofSets : report))
    return mergeVerdicts(noteReductions(assumed, report.statistics.reductions!), { ...verdicts, ...shownByRun(ofSets) })
  }

  /** What the sets have abandoned would stop a proof, too. But without the implied property nothing may hold. */
  #openNames(): string[] {
    const { properties } = this.attempt.protocol
    const isAbandoned = (name: string) => this.sets.abandoned.has(name) && !isImplied(properties[name])
    return Object.keys(properties).filter((name) => !this.#found.includes(name) && !isAbandoned(name))
  }

  /** The properties that no proof covers are left to the sets. */
  #propose(): Proposal | undefined {
    const { protocol } = this.attempt
    const open = this.#openNames()
    const provable = open.filter((name) => !obstacleToProofs(only(protocol, [name])))
    if (!awaitedNames(protocol).some((name) => provable.includes(name))) return undefined
    if (provable.length < open.length) this.#firstShare = shares.beside
    return { purpose: 'proofs', protocol: only(protocol, provable), options: { proofs: this.#task } }
  }

  #verdicts(): Record<string, PropertyReport> {
    return Object.fromEntries(
      Object.entries(this.#turns.report?.properties ?? {}).filter(([, { trace, proof }]) => trace || proof),
    )
  }
}

export function noteBeyondProofs(protocol: Protocol, obstacles: Obstacles): void {
  for (const name of Object.keys(protocol.properties)) {
    const obstacle = obstacleToProofs(only(protocol, [name]))
    if (obstacle) obstacles.note('proofs', obstacle, [name])
  }
}

const decapitalised = (sentence: string): string => sentence[0].toLowerCase() + sentence.slice(1)

/**
 * Tables have steps that no run takes. So their failure is no fault of the protocol, and the check begins again only to
 * let a node's error become a goal.
 */
const isHarmless = (error: unknown): boolean =>
  error instanceof NewIncident
    ? error.incidents.some((incident) => incident !== 'error')
    : error instanceof ProtocolError

export const hasManyNodes = ({ nodes }: Protocol): boolean =>
  Object.values(nodes).some(({ count = 1 }) => count > maxFewNodes)

/** Once the sets count copies, a duplicate is known to matter, and a proof is unlikely. */
const advanceFor = ({ counted }: SetTask): number => (counted.size > 0 ? 0 : shares.until)

/** The work that proofs may have done by now. */
function shareOf({ model, schedule }: Search, sets: SetTask, first: number): number {
  const since = schedule.work! - (hasManyNodes(model.protocol) ? headStarts.manyNodes : headStarts.fewNodes)
  return Math.min(first * since, advanceFor(sets) + shares.later * since)
}
