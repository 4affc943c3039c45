/**
 * A search in macro steps decides safety with far fewer states, but cannot show the shortest run, nor count the states.
 * So it begins only when the search of all states is large, and then gets most of the work.
 */
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { awaitedNames, isImplied, propertiesOf } from '../../../properties/index.js'
import {
  defaultMemory,
  fitsMacroSteps,
  limitsNetwork,
  MacroStepsRefused,
  MacroTask,
  mayPend,
  NewIncident,
  obstacleToMacroSteps,
  obstacleToProofs,
  ReductionRefused,
  type Search,
  type SearchOptions,
  severalOf,
  workOf,
} from '../../../search/index.js'
import { inputsOf } from '../../../semantics/index.js'
import { foundAssumptions, withAssumptions } from '../../../wire/assumptions.js'
import type { CheckReport } from '../../../wire/report.js'
import { type Attempt, type FollowUp, only, type Proposal, type Proposals, type Rule } from '../attempt.js'
import { noEvidence } from '../evidence.js'
import { mergeVerdicts, noteReductions, shownByRun } from '../merge.js'
import { unfinished } from '../obstacles.js'
import { obstacleToSets, optionForAllStates } from '../setScope.js'
import { isMultiplying, sizeAfter, Turns } from '../turns.js'
import { withVerdictsOf } from '../variantVerdicts.js'
import { renamingsOf } from './chooseReductions.js'
import { hasManyNodes } from './proofs.js'

/**
 * Numbers of states from which macro steps are tried. Up to `shortest`, the search goes on for a shorter run than theirs.
 * Tests set smaller ones.
 */
export const macroSizes = {
  /** In place of a partial-order reduction that was asked for, and saves too little. */
  forPartialOrder: 10_000,
  auto: 100_000,
  /** If the search is about to become huge. */
  multiplying: 250_000,
  large: 5_000_000,
  shortest: 5_000_000,
}
/** They look further ahead than a hunt; see `isMultiplying`. */
const levels = 12
/** Work that they get: `min`, plus a share of what the search does from then on. It is small if the search is needed anyway. */
const budget = { min: 4_000_000, ofAll: 8, ofSome: 0.5 }
/** Work between two looks at the clock. A turn ends only with a level, so this costs nothing. */
const portion = 200_000
/** With fewer renamings, symmetry costs more time than it saves. With more, comparing a predicate may take minutes. */
const renamings = { min: 6, max: 5040 }

export const tryMacroSteps: Rule = (attempt, secondsLeft) => {
  const obstacle = obstacleIn(attempt.options) ?? obstacleToMacroSteps(attempt.protocol)
  if (!obstacle) return new MacroTurns(attempt, secondsLeft)
  attempt.evidence.obstacles.note('macroSteps', obstacle)
  return undefined
}

function obstacleIn(options: SearchOptions): string | undefined {
  const { order = 'breadth-first', complete, depth } = options
  const option = optionForAllStates(options) ?? (complete ? 'complete' : undefined)
  if (option) return `\`${option}\` asks for all states`
  if (depth !== undefined || limitsNetwork(options))
    return 'a limit on the depth or on messages asks about single steps'
  return order === 'breadth-first' ? undefined : 'they need a breadth-first search'
}

/** Number of states from which the author wants a reduction like this one; `undefined` if there is no such wish. */
function askedFrom({ reductions, askedFor }: SearchOptions): number | undefined {
  if (reductions === 'auto') return macroSizes.auto
  const isDropped = askedFor?.partialOrder && !(typeof reductions === 'object' && reductions.partialOrder)
  return isDropped ? macroSizes.forPartialOrder : undefined
}

/** The sets of roles whose nodes may be interchangeable, the best first. The last is empty. */
function symmetriesOf(protocol: Protocol, { reductions }: SearchOptions): (readonly string[])[] {
  const several = severalOf(protocol)
  const asked = typeof reductions === 'object' ? reductions.symmetry : undefined
  // Only the direct expander compares conditions under renamings.
  if (inputsOf(protocol).some(({ when }) => when)) return [[]]
  if (asked !== undefined) return [...(asked ? [asked === true ? several : asked] : []), []]
  const countOf = (roles: readonly string[]) => renamingsOf(protocol, roles)
  const candidates = several.length > 1 ? [several, ...several.map((role) => [role])] : [several]
  const useful = candidates.filter((roles) => countOf(roles) >= renamings.min && countOf(roles) <= renamings.max)
  return [...useful.sort((one, other) => countOf(other) - countOf(one)), []]
}

/** Only a complete search knows that a declared fault never happens. */
function withImpossibleFaults(report: CheckReport, { impossibleFaults, assumed = [] }: CheckReport): CheckReport {
  if (!impossibleFaults || report.statistics.complete) return report
  const named = assumed.filter(({ kind }) => kind === 'impossibleFault')
  return withAssumptions({ ...report, impossibleFaults }, named)
}

interface Running {
  readonly task: MacroTask
  readonly turns: Turns
  readonly proposal: Proposal
}

class MacroTurns implements FollowUp {
  /** Number of states at the next turn, by the options of the search: a retry with other reductions counts anew. */
  readonly #nextTurn = new Map<SearchOptions, number>()
  readonly #symmetries: (readonly string[])[]
  /** The properties that macro steps may still decide; `undefined` before the first turn. */
  #scope: readonly string[] | undefined
  #running: Running | undefined
  #report: CheckReport | undefined
  #work = 0
  /** Of the search of all states, at the first turn. */
  #earlierWork: number | undefined
  /** Was the search of all states ended because nothing was left for it to decide? */
  #isReplaced = false
  /** With many nodes, their head start takes as long as a proof. So a proof has the first turn, if there can be one. */
  #yieldsTurn: boolean

  constructor(
    readonly attempt: Attempt,
    readonly secondsLeft: () => number | undefined,
  ) {
    const { protocol, options } = attempt
    this.#symmetries = symmetriesOf(protocol, options)
    this.#yieldsTurn =
      hasManyNodes(protocol) && !askedFrom(options) && !obstacleToSets(protocol, options) && !obstacleToProofs(protocol)
  }

  pauseAbove({ options }: Attempt): number {
    return this.#nextTurn.get(options) ?? askedFrom(options) ?? macroSizes.multiplying
  }

  *onPause(search: Search, searched: Attempt): Proposals<boolean> {
    const { options, evidence, protocol } = searched
    const { size } = search.states
    if (size <= this.pauseAbove(searched)) return false
    this.#nextTurn.set(options, size * 1.25)
    const isLarge = this.#scope || askedFrom(options) || size > macroSizes.large || isMultiplying(search, levels)
    // Macro steps seldom make a growing network finite, and have no shortest runs.
    if (!isLarge || evidence.isLeftToSets) return false
    if (this.#yieldsTurn) {
      this.#yieldsTurn = false
      return false
    }
    const { hunted = [], decidedBySets = [] } = evidence
    const known = [...search.findings.map(({ property }) => property), ...hunted, ...decidedBySets]
    const open = awaitedNames(protocol).filter((name) => !known.includes(name))
    this.#scope ??= this.#scopeIn(search)
    const work = workOf(search.countsNow())
    // Catching up at once would keep hunts and proofs waiting for many times as long as the check has taken.
    this.#earlierWork ??= work
    yield* this.#takeTurn(work - this.#earlierWork, open, known)
    evidence.macroWork = this.#work
    evidence.awaitsMacroSteps = this.#running !== undefined && open.every((name) => this.#scope!.includes(name))

    const verdicts = Object.entries(this.#verdicts)
    const isOutOfReach = (steps: number) =>
      Math.max(size, sizeAfter(search, steps - search.levelEnds.length)) > macroSizes.shortest
    const decided = verdicts.flatMap(([name, { trace }]) => (!trace || isOutOfReach(trace.steps.length) ? name : []))
    evidence.decidedByMacroSteps = decided
    const isEnough = options.untilViolation && verdicts.some(([, { verdict }]) => verdict === 'violated')
    this.#isReplaced = isEnough || (open.length > 0 && open.every((name) => decided.includes(name)))
    return this.#isReplaced
  }

  *onError(error: unknown): Proposals {
    yield* this.#running?.turns.stop() ?? []
    throw error
  }

  *onReport(full: CheckReport): Proposals {
    if (this.#running) {
      yield* this.#running.turns.stop()
      yield* this.#end(this.#running)
    }
    const isOpen = (name: string) => full.properties[name].verdict === 'unknown'
    const found = Object.fromEntries(Object.entries(this.#verdicts).filter(([name]) => isOpen(name)))
    this.attempt.evidence.decidedByMacroSteps = Object.keys(found)
    if (Object.keys(found).length === 0) return full
    const reduced = this.#report!
    const merged = mergeVerdicts(
      withVerdictsOf(full, [{ without: [], names: Object.keys(found), report: reduced }], isOpen),
      found,
    )
    if (!this.#isReplaced) return withImpossibleFaults(merged, reduced)
    const { properties, warnings, beyondBound } = merged
    const replaced = { ...reduced, limits: [], properties, warnings, beyondBound }
    const fullAbove = full.statistics.distinct
    return noteReductions(mergeVerdicts(withAssumptions(replaced, foundAssumptions(full)), {}), { fullAbove })
  }

  /** What the search has decided. A complete one has also decided that a goal is out of reach within the bound. */
  get #verdicts(): CheckReport['properties'] {
    if (!this.#report) return {}
    return this.#report.statistics.complete ? this.#report.properties : shownByRun(this.#report)
  }

  #scopeIn({ model }: Search): string[] {
    const all = propertiesOf(model.protocol)
    const scope = all.flatMap(([name, property]) => (fitsMacroSteps(property) && !mayPend(model, name) ? name : []))
    const others = all.flatMap(([name]) => (scope.includes(name) ? [] : name))
    this.#note('they keep only invariants, goals, step properties and what nodes emit', others)
    return scope
  }

  /** @param known the properties that other searches have decided */
  *#takeTurn(work: number, open: readonly string[], known: readonly string[]): Proposals<void> {
    const isInScope = (name: string) => this.#scope!.includes(name)
    const allowed = () => budget.min + work * (open.every(isInScope) ? budget.ofAll : budget.ofSome)
    while (!this.#report && open.some(isInScope) && this.#work < allowed() && this.secondsLeft() !== 0) {
      const names = this.#scope!.filter((name) => !known.includes(name))
      const running = (this.#running ??= this.#begin(names, new MacroTask()))
      const { task, turns, proposal } = running
      const before = task.work
      task.allowedWork = task.work + portion
      yield* turns.give(proposal)
      this.#work += task.work - before
      if (task.isOver) yield* this.#end(running)
    }
  }

  #begin(names: readonly string[], task: MacroTask, more: SearchOptions = {}): Running {
    const { protocol, options } = this.attempt
    const [symmetry] = this.#symmetries
    const own = {
      macroSteps: task,
      memory: (options.memory ?? defaultMemory) / 2,
      ...(symmetry.length > 0 && { reductions: { symmetry } }),
    }
    const reduced = only(protocol, names)
    const evidence = noEvidence(reduced)
    const proposal: Proposal = { purpose: 'macroSteps', protocol: reduced, options: { ...own, ...more }, evidence }
    return { task, proposal, turns: new Turns(task, (error) => this.#goOnAfter(error)) }
  }

  /** Which run a search finds depends on its threads. So it is repeated in one, as far as its last finding. */
  *#end({ turns: { report }, proposal }: Running): Proposals<void> {
    this.#running = undefined
    this.#report = report
    if (!report) return
    if (report.limits.length > 0) this.#note(unfinished)
    const sought = Object.keys(shownByRun(report))
    if (sought.length === 0 || this.attempt.options.threads === 1 || this.secondsLeft() === 0) return
    const task = new MacroTask(false, sought)
    task.allowedWork = Number.POSITIVE_INFINITY
    const again = this.#begin(Object.keys(proposal.protocol!.properties), task, { threads: 1 })
    yield* again.turns.give(again.proposal)
    if (again.turns.report) this.#report = mergeVerdicts(report, shownByRun(again.turns.report))
  }

  /** Tries again without the symmetry or the property at fault. @returns `false` if the error ends the check */
  #goOnAfter(error: unknown): boolean {
    // The check begins again only to let a node's error become a violation.
    if (error instanceof NewIncident && error.incidents.every((incident) => incident === 'error')) return false
    if (!(error instanceof MacroStepsRefused || error instanceof ProtocolError || error instanceof NewIncident))
      return false
    if (error instanceof ReductionRefused && this.#symmetries.length > 1) {
      this.attempt.evidence.obstacles.note('symmetry', error.why)
      this.#symmetries.shift()
      return true
    }
    const property = error instanceof MacroStepsRefused ? error.property : undefined
    // Reports omit an implied property that is unknown, so without it a `holds` would hide that a node may fail.
    const isAlone = property !== undefined && !isImplied(this.attempt.protocol.properties[property])
    this.#note(error instanceof MacroStepsRefused ? error.why : error.message, isAlone ? [property] : undefined)
    this.#scope = isAlone ? this.#scope!.filter((name) => name !== property) : []
    return true
  }

  #note(reason: string, names?: readonly string[]): void {
    this.attempt.evidence.obstacles.note('macroSteps', reason, names)
  }
}
