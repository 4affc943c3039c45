/** The premises of a property: what has to occur in some run, or else nothing could violate it. */
import type { AnyStateMachine } from 'xstate'
import { instancesOf } from '../../../protocols/model/forEach.js'
import type { Property, SequentialSpec } from '../../../protocols/model/index.js'
import type { Untested } from '../../common/report/untested.js'
import { unlessThrown } from '../../common/util/errors.js'
import { pure, stateNodes, transitionsOf } from '../../engine/confinement/index.js'
import { awaitsAtStart, baselineOf, type KnownProperty, StatePredicate } from '../../engine/properties/index.js'
import type { Search } from '../../engine/search/index.js'
import { copyOf, isViolation, Views } from '../../engine/semantics/index.js'
import { antecedentOf } from '../../engine/traces/index.js'
import { type Condition, type Conjunct, implications, type NamedCondition, resultTextOf } from './implications.js'

export interface Premise {
  readonly text: string
  /** What a verdict says if it never occurs. */
  readonly absence: Untested
  /** A property that has a run if and only if the premise occurs. Without one, only its own property's search can tell. */
  readonly goal?: Property<never>
  /** Set if only one operand of a conjunction needs it. */
  readonly conjunct?: Conjunct | undefined
  /** Set if only this instance of a `forEach` needs it. */
  readonly instance?: string
  /** Yields often. @returns `undefined` if this search cannot tell */
  occursIn(search: Search, isComplete: boolean): Generator<void, boolean | undefined>
}

/** Of the premises that never occur, those that leave the whole property untested. One tested operand tests `a && b`. */
export const decisiveAmong = (unmet: readonly Premise[]): Premise[] =>
  unmet.filter(({ conjunct: own }) => {
    const untested = unmet.flatMap(({ conjunct }) => (conjunct && conjunct.of === own?.of ? conjunct.index : []))
    return !own || new Set(untested).size === own.count
  })

/** Maximum number of states examined from an incomplete search. */
const maxPartialStates = 100_000

export function premisesOf(name: string, property: KnownProperty): Premise[] {
  const hasMoved = ({ model }: Search) => model.coverage.testedObservers.has(name)
  if (property.kind === 'quiescent')
    return [quiescence, ...(baselineOf([property]) ? ofConditions(name, property) : [])]
  if (property.kind === 'refines') return [noticed('its machine changes', { kind: 'idleObserver' }, hasMoved)]
  if (property.ofOperations) {
    const isAtRisk = (search: Search) => hasMoved(search) || (search.done && onlyReads(property.spec, search))
    return [noticed('a stale read would violate it', { kind: 'noStaleRead' }, isAtRisk)]
  }
  if (property.kind === 'monitor') {
    const isAtRisk = (search: Search) => hasMoved(search) || mayFailAtOnce(property.machine, search)
    return [noticed('its machine changes', { kind: 'idleObserver' }, isAtRisk)]
  }
  return ofConditions(name, property)
}

function ofConditions(name: string, property: KnownProperty): Premise[] {
  return conditionsOf(property).map(({ text, condition, conjunct }) => ({
    ...occurrenceOf(name, property, text, condition),
    conjunct,
  }))
}

type StateTest = Pick<StatePredicate, 'at' | 'knownValue'>

/** The premise that some reachable state meets a condition. @param testIn evaluates the condition in a search */
export function occurrenceOf(
  name: string,
  property: KnownProperty,
  text: string,
  condition: Condition,
  testIn = (views: Views): StateTest => new StatePredicate(name, views, condition),
): Premise {
  return {
    text,
    absence: { kind: 'condition', text },
    goal: { kind: 'reachable', predicate: condition },
    *occursIn(search, isComplete) {
      // A goal left pending by the steps of `from` is checked, even if its condition held only during those steps.
      if (property.demand === 'each' && pure(() => awaitsAtStart(search.model, name))) return true
      if (!search.store.isIndexed) return undefined
      const end = Math.min(search.states.size, isComplete ? Number.POSITIVE_INFINITY : maxPartialStates)
      if (yield* isEverTrue(testIn(new Views(search.model)), search, end)) return true
      // In a reduced search a state stands for others, and the condition may be true in one of those.
      return isComplete && !search.reductions && !search.distributedResult ? false : undefined
    },
  }
}

/** A premise that a search notices by itself. Reductions keep all that observers see. */
const noticed = (text: string, absence: Untested, hasOccurred: (search: Search) => boolean): Premise => ({
  text,
  absence,
  // biome-ignore lint/correctness/useYield: it takes no time
  *occursIn(search, isComplete) {
    return hasOccurred(search) || (isComplete ? false : undefined)
  },
})

/** A resumed search does not know whether an earlier one reached a stuck state, so absence takes a check of its own. */
export const quiescence: Premise = {
  text: 'a state is quiescent',
  absence: { kind: 'noQuiescence' },
  goal: { kind: 'noDeadlock' },
  // biome-ignore lint/correctness/useYield: it takes no time
  *occursIn({ hasJudgedStuck }) {
    return hasJudgedStuck || undefined
  },
}

/** Without writes there is nothing to forget, and the property says that no read makes up a value. */
const onlyReads = (spec: SequentialSpec, { model }: Search): boolean =>
  [...model.coverage.operations.keys()].every((type) => unlessThrown(() => spec.accessOf?.({ type })) === 'read')

/** A monitor that never changes has succeeded if one observation would violate it, or if its guard has judged one. */
function mayFailAtOnce({ root }: AnyStateMachine, { model: { coverage } }: Search): boolean {
  const isInitial = (state: typeof root): boolean =>
    !state.parent ||
    ((state.parent.type === 'parallel' || state.parent.config.initial === state.key) && isInitial(state.parent))
  return stateNodes(root)
    .filter(isInitial)
    .flatMap(transitionsOf)
    .some(
      ({ target, guard, eventType }) =>
        target?.some(isViolation) &&
        (!guard || coverage.emitted.has(eventType) || (eventType.includes('*') && coverage.emitted.size > 0)),
    )
}

/** Yields often. @param end number of the first states that count */
function* isEverTrue(predicate: StateTest, search: Search, end: number): Generator<void, boolean> {
  const { configuration, network } = copyOf(search.successors)
  for (let state = 0; state < end; state++) {
    if (state % 1024 === 1023) yield
    const id = search.states.configuration(state)
    if (predicate.knownValue(id) === false) continue
    search.readState(state, configuration, network)
    // The rest of the property may keep a part from being evaluated here. If that throws, it is no constant at least.
    if (unlessThrown(() => predicate.at(id, configuration, network)) ?? true) return true
  }
  return false
}

/** Unlike a premise, this is worth a note if it does occur. Reductions keep the ends of all runs. */
export function* excusedRunIn(property: object, search: Search): Generator<void, Untested | undefined> {
  const baseline = baselineOf([property])
  if (!baseline) return undefined
  if (!search.store.isIndexed || search.distributedResult) return { kind: 'excusedRun' }
  const views = new Views(search.model)
  const { configuration, network } = copyOf(search.successors)
  const found = new Map<string, Untested>()
  for (let state = 0; state < search.states.size; state++) {
    if (state % 1024 === 1023) yield
    search.readState(state, configuration, network)
    for (const each of pure(() => baseline.excuses(property, views.of(configuration, network))))
      found.set(JSON.stringify(each), each)
  }
  // The same one in every order of the search.
  return found.get([...found.keys()].sort()[0])
}

function conditionsOf(property: KnownProperty): NamedCondition[] {
  const baseline = baselineOf([property])
  if (baseline) return [baseline.premise]
  // A condition puts a `forEach` to the test if it is true for some instance.
  if (property.instances)
    return [...Map.groupBy(instancesOf(property).flatMap(conditionsOf), ({ text }) => text)].map(([text, all]) => ({
      text,
      conjunct: all[0].conjunct,
      condition: (state) => all.some(({ condition }) => condition(state)),
    }))
  if (property.kind === 'converges') {
    const condition: Condition = (state) => {
      const values = property.values(state)
      return values.length > 1 && values.some((value) => value !== undefined)
    }
    return [{ text: 'there are two values, not all undefined', condition }]
  }
  const condition = antecedentOf(property)
  if (condition) return [{ text: resultTextOf(condition) ?? 'its condition', condition }]
  return property.decidedBy === 'state' && !property.decisive ? implications(property.predicate) : []
}
