/** Checks a protocol's liveness properties on the state graph of a search, or on a prefix of its states. */

import { instancesOf } from '../../../../protocols/model/forEach.js'
import type { Fairness } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import {
  awaitsAtStart,
  fairnessFor,
  type KnownProperty,
  prefixRunsByEnd,
  propertiesOf,
  propertyOf,
  type StatePredicate,
  type StateValue,
} from '../../properties/index.js'
import { ActionKind, copyOf, isRejection, type PrefixRun } from '../../semantics/index.js'
import type { LoopStep, PendingGoalCuts, Recurrence, StoredRun } from '../parts.js'
import { mayPend } from '../plan.js'
import type { Search } from '../search.js'
import { CounterBases } from './counterBases.js'
import { type DeadEnds, findDeadEnds } from './deadEnds.js'
import { hasFairContinuations } from './fairContinuation.js'
import type { StateTest } from './fairGraph.js'
import { FairPaths } from './fairPaths.js'
import type { ChanceDependence, Lasso } from './lasso.js'
import { type MinimalStem, MinimalStems } from './minimalStem.js'
import { isCutByMessageCount, pendingAtBounds } from './pendingAtBounds.js'
import { StateGraph } from './stateGraph.js'
import { StateRandomChoices } from './stateRandomChoices.js'
import { findTrap, type RunToTrap } from './traps.js'
import { type ObserverTests, type ViolatingPaths, violatingPathsOf } from './violatingPaths.js'

/** Fair path that violates a property; see {@link Lasso}. */
export interface FairViolation {
  readonly property: string
  /** Index of the instance of a `forEach` that the path violates; 0 for any other property. */
  readonly instance: number
  readonly stem: readonly number[]
  readonly loop: readonly LoopStep[]
  /** The run that stores the path's states, if the search's own store does not hold them. */
  readonly run?: StoredRun
  /** Steps of the stem; `undefined` unless no equally long stem has fewer faults, or as many faults and fewer nodes. */
  readonly least?: MinimalStem | undefined
  readonly luck?: ChanceDependence | undefined
  readonly mayRestOnTicks?: boolean | undefined
  readonly recurrence?: Recurrence
}

/**
 * Checks the liveness properties on a search's states, and collects the violations. An action that leaves these states
 * still counts as enabled for fairness, so a violation is real even in a partial graph.
 */
export class Liveness {
  readonly violations: FairViolation[] = []
  /** Violations of `alwaysPossible`, by property. */
  readonly traps = new Map<string, RunToTrap & Pick<FairViolation, 'instance' | 'run'>>()
  /** Results of `noDeadEnd`, by property. */
  readonly deadEnds = new Map<string, DeadEnds>()
  /**
   * Properties violated only by loops that take no time while a timer is pending. Such a loop is unfair, but it may be
   * inescapable (a timelock), so the absence of a fair violation proves nothing.
   */
  readonly timelocked: string[] = []
  /** Properties that are neither violated nor proved, because `prematureTimeouts` holds a timer back forever. */
  readonly blockedByTimeouts: string[] = []
  /** Properties that fail with positive probability if random delays are whole ticks, but perhaps not otherwise. */
  readonly violatedOnlyInTicks: string[] = []
  /** For each `eventually` and `leadsTo`, the bounds that truncate a pending goal. Needs a complete search. */
  readonly pendingAtBounds: Map<string, PendingGoalCuts>
  /** Whether all liveness properties have been checked. */
  finished = false

  /** @param size only states numbered below this are checked */
  constructor(
    readonly search: Search,
    readonly size = search.states.size,
  ) {
    this.pendingAtBounds = new Map(search.schedule.debts)
    this.violations.push(...(search.schedule.stuck?.violations.values() ?? []))
  }

  /** Whether any liveness property still lacks a verdict. */
  get isNeeded(): boolean {
    return this.undecided.length > 0
  }

  /** Names of the properties still to check. A complete search rechecks violated properties for a shorter lasso. */
  get undecided(): string[] {
    const { model, findings, livenessViolations, done, schedule } = this.search
    // A bug-finding search that takes turns with other searches checks liveness only on its own runs.
    if (schedule.takesTurns || schedule.debts) return []
    return propertiesOf(model.protocol).flatMap(([name, { kind, decidedBy }]) => {
      const isOfPaths = decidedBy === 'path' ? kind !== 'noUnreachableState' : mayPend(model, name)
      const isDecided = findings.some(({ property }) => property === name) || (livenessViolations.has(name) && !done)
      return isOfPaths && !isDecided ? name : []
    })
  }

  /** Checks the liveness properties that have no verdict yet. Yields often. */
  *run(): Generator<void, void> {
    const { search, size, undecided } = this
    const isOpen = ([name]: readonly [string, ...unknown[]]) => undecided.includes(name)
    const open = forbiddenPaths(search).filter(isOpen)
    const stems = this.isNeeded && search.shortest ? new MinimalStems(search, size) : undefined
    for (const [name, isGoal, instance] of goalsOf(search).filter(isOpen)) {
      const run = yield* findTrap(search, isGoal, stems, size)
      const shown = run && search.shownPath(name, run)
      if (shown && isShorter(shown, this.traps.get(name))) this.traps.set(name, { ...shown, instance })
      if (!run && this.#mayTimeoutsBlock && (yield* findTrap(search, isGoal, undefined, size, false)))
        this.blockedByTimeouts.push(name)
    }
    for (const [name, property] of propertiesOf(search.model.protocol).filter(isOpen))
      if (property.kind === 'noDeadEnd')
        this.deadEnds.set(name, yield* findDeadEnds(search, property.states, stems, size))
    if (open.length > 0) {
      const shifts = yield* CounterBases.of(search, size)
      /** One graph per fairness setting, because the fair components depend on it. */
      const known = new Map<string, { graph: StateGraph; paths: FairPaths; goesOn?: boolean }>()
      const graphFor = (fairness: Fairness, enablesEveryTimer: boolean) =>
        getOrMake(known, JSON.stringify([fairness, enablesEveryTimer]), () => {
          const graph = new StateGraph(search, fairness, shifts, enablesEveryTimer, size)
          const loops =
            fairness.rejections === 'finite' ? new LoopGraph(search, fairness, shifts, enablesEveryTimer, size) : graph
          const chance = { draws: new StateRandomChoices(loops), isFair: fairness.chance === 'fair' }
          return { graph, paths: new FairPaths(loops, stems, graph, chance) }
        })
      function* violationOf([property, forbidden, fairness, instance]: ForbiddenPath, enablesEveryTimer: boolean) {
        const found = graphFor(fairness, enablesEveryTimer)
        const lasso = yield* found.paths.lasso(forbidden)
        return lasso && search.shownPath(property, { property, instance, ...withActions(found.graph, lasso) })
      }
      for (const path of open) {
        const first = yield* violationOf(path, false)
        if (!first && this.#mayTimeoutsBlock) {
          const found = graphFor(path[2], false)
          found.goesOn ??= yield* hasFairContinuations(found.graph)
          if (!found.goesOn) this.blockedByTimeouts.push(path[0])
        }
        if (!first) continue
        const violation = search.model.clock && takesNoTime(first.loop) ? yield* violationOf(path, true) : first
        if (violation && !('run' in violation))
          for (const each of search.reducers) yield* each.verifyLoop?.(violation) ?? []
        if (violation?.mayRestOnTicks) this.violatedOnlyInTicks.push(first.property)
        else if (violation) this.#keepShortestViolation(violation)
        else this.timelocked.push(first.property)
      }
    }
    for (const [name, forbidden] of open) yield* this.#recordPendingAtBounds(name, forbidden)
    this.finished = true
  }

  get #mayTimeoutsBlock(): boolean {
    const { model, done, states } = this.search
    return model.premature !== undefined && done && this.size === states.size
  }

  *#recordPendingAtBounds(name: string, forbidden: ViolatingPaths): Generator<void, void> {
    const { search } = this
    const { model } = search
    const mayBeCut = search.outside > 0 || model.timerBudgets.slots.size > 0
    const isViolated = this.violations.some(({ property }) => property === name)
    if (!forbidden.entered || !search.done || !mayBeCut || isViolated) return
    const graph = new StateGraph(search, {}, undefined, false)
    const truncated = yield* pendingAtBounds(graph, forbidden)
    // A bound on the message count always counts as truncating: past the bound, the `leadsTo` trigger may recur.
    if (propertyOf(model.protocol, name)!.demand === 'each') truncated.isOutside ||= yield* isCutByMessageCount(graph)
    if (search.hasInitialStateOutside && awaitsAtStart(model, name)) truncated.isOutside = true
    // A `forEach` is truncated with a pending goal if any of its instances is.
    const { isOutside = false, timers = [] } = this.pendingAtBounds.get(name) ?? {}
    this.pendingAtBounds.set(name, {
      isOutside: isOutside || truncated.isOutside,
      timers: new Set([...timers, ...truncated.timers]),
    })
  }

  /** Keeps one violation per property: the shortest among the instances of the property's `forEach`. */
  #keepShortestViolation(violation: FairViolation): void {
    const known = this.violations.findIndex(({ property }) => property === violation.property)
    if (known < 0) this.violations.push(violation)
    else if (isShorter(violation, this.violations[known])) this.violations[known] = violation
  }
}

type ViolationStem = Pick<FairViolation, 'stem' | 'least'>

/** Whether `one` has fewer steps than `other`, with ties broken by faults, then nodes. True if there is no `other`. */
function isShorter(one: ViolationStem, other: ViolationStem | undefined): boolean {
  if (!other) return true
  const [a, b] = [one.least, other.least]
  return (one.stem.length - other.stem.length || (a && b ? a.faults - b.faults || a.nodes - b.nodes : 0)) < 0
}

const takesNoTime = (loop: readonly LoopStep[]): boolean =>
  loop.length > 0 && loop.every(({ action }) => action.kind !== ActionKind.tick)

const withActions = (graph: StateGraph, { stem, loop, least, luck, mayRestOnTicks }: Lasso) => ({
  stem,
  least,
  luck,
  mayRestOnTicks,
  loop: loop.map(({ from, edge, to }) => ({ from, action: graph.actionOf(from, edge), to })),
})

/** The goal predicates of the `alwaysPossible` properties, one per instance. */
const goalsOf = (search: Search): [name: string, isGoal: StateTest, instance: number][] =>
  propertiesOf(search.model.protocol).flatMap(([name, property]) =>
    property.kind === 'alwaysPossible'
      ? instancesOf(property).map(({ predicate }, instance): [string, StateTest, number] => [
          name,
          testOf(search, search.judge.predicate(name, predicate)),
          instance,
        ])
      : [],
  )

type ForbiddenPath = [name: string, ViolatingPaths, Fairness, instance: number]

/** The violating paths and the fairness assumptions of each instance of a liveness property. */
const forbiddenPaths = (search: Search): ForbiddenPath[] =>
  propertiesOf(search.model.protocol).flatMap(([name, property]): ForbiddenPath[] => {
    if (!property.demand || property.demand === 'possible') return []
    const observer = search.model.observers.all.findIndex((other) => other.property === name && other.mayPend)
    if (property.decidedBy === 'observations' && observer < 0) return []
    const holds = (predicate: (state: never) => boolean) => testOf(search, search.judge.predicate(name, predicate))
    const numberOf = (value: (state: never) => unknown) => valueIdByState(search, search.judge.value(name, value))
    return instancesOf(property).map((each, instance) => {
      const isPending = pendingFromStart(search, name, each, instance)
      const forbidden = violatingPathsOf(each, holds, numberOf, observerTestsOf(search, observer), isPending)
      return [name, forbidden, fairnessFor(search.model.protocol, property), instance]
    })
  })

/** Returns a test for the states in which a run starts, or its `from` prefix ends, with the goal already pending. */
function pendingFromStart(search: Search, name: string, { demand }: KnownProperty, instance: number): StateTest {
  if (!search.model.prefixRuns) return (state) => demand === 'once' && search.isInitial(state)
  let runs: ReadonlyMap<number, PrefixRun> | undefined
  return (state) => (runs ??= prefixRunsByEnd(search, name, instance)).get(state)?.awaits(name, instance) ?? false
}

/** Adapts a state function to take a state number. @param known the result, if the nodes' states alone determine it */
function byStateNumber<T>(search: Search, of: StateFunction<T>, known: (configuration: number) => T | undefined) {
  const { configuration: locals, network } = copyOf(search.successors)
  return (state: number): T => {
    const configuration = search.states.configuration(state)
    const value = known(configuration)
    if (value !== undefined) return value
    search.readState(state, locals, network)
    return of.at(configuration, locals, network)
  }
}

type StateFunction<T> = { at(configuration: number, locals: Int32Array, network: Int32Array): T }
export const testOf = (search: Search, test: StatePredicate): StateTest =>
  byStateNumber(search, test, (each) => test.knownValue(each))
const valueIdByState = (search: Search, value: StateValue) => byStateNumber(search, value, (each) => value.known(each))

/** Tests that read the state of one observer from a stored global state. */
function observerTestsOf({ states, configurations, model }: Search, observer: number): ObserverTests {
  const configuration = new Int32Array(model.width)
  const read = (state: number) => {
    configurations.read(states.configuration(state), configuration)
    return configuration
  }
  return {
    isPending: (state) => model.observers.pending(observer, read(state)),
    mistake: (state) => model.observers.mistake(observer, read(state)),
  }
}

/** The graph for loops under `rejections: 'finite'`. Rejection edges are cut, so that no loop contains one. */
class LoopGraph extends StateGraph {
  override expand(state: number): number {
    const count = super.expand(state)
    for (let edge = 0; edge < count; edge++) if (isRejection(this.actionAt(edge))) this.targets[edge] = -1
    return count
  }
}
