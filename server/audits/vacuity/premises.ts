/** The premises of a property: what has to occur in some run, or else nothing could violate it. */
import type { AnyStateMachine } from 'xstate'
import { instancesOf } from '../../../protocols/model/forEach.js'
import type { Property, SequentialSpec } from '../../../protocols/model/index.js'
import type { Untested } from '../../common/report/untested.js'
import { unlessThrown } from '../../common/util/errors.js'
import { valueText } from '../../common/wording/values.js'
import { pure, stateNodes, transitionsOf } from '../../engine/confinement/index.js'
import { awaitsAtStart, baselineOf, type KnownProperty, StatePredicate } from '../../engine/properties/index.js'
import type { Search } from '../../engine/search/index.js'
import { copyOf, isViolation, type Model, Views } from '../../engine/semantics/index.js'
import { antecedentOf, type Instrumented, instrumentedOf, type ValueReporter } from '../../engine/traces/index.js'
import { firstStatesOf, isAlarm, type Key, keysReadBy, mayWriteKey, raised, valueAt } from './keys.js'

export interface Premise {
  readonly text: string
  /** What a verdict says if it never occurs. */
  readonly absence: Untested
  /** A property that has a run if and only if the premise occurs. Without one, only its own property's search can tell. */
  readonly goal?: Property<never>
  /** Set if only one operand of a conjunction needs it. */
  readonly conjunct?: Conjunct | undefined
  /** Yields often. @returns `undefined` if this search cannot tell */
  occursIn(search: Search, isComplete: boolean): Generator<void, boolean | undefined>
}

/** The operand number `index` of `count`, in the conjunction that is the sub-expression `of`. */
interface Conjunct {
  readonly of: number
  readonly index: number
  readonly count: number
}

type Condition = (state: never) => boolean

interface NamedCondition extends Pick<Premise, 'text' | 'conjunct'> {
  readonly condition: Condition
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
const quiescence: Premise = {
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
  if (condition) return [{ text: textOf(condition), condition }]
  return property.decidedBy === 'state' && !property.decisive ? implications(property.predicate) : []
}

/** The conditions in `!p || q`, `p ? q : true`, `list.every(q)` and `if (!p) return true`. Empty if the source of the function is not known. */
function implications(predicate: Condition): NamedCondition[] {
  const instrumented = instrumentedOf(predicate)
  if (!instrumented) return []
  const { rows } = instrumented
  const asked = new Set(
    rows.flatMap(({ kind }, row) => {
      const parts = [...rows.keys()].filter((each) => rows[each].parent === row)
      if (kind === 'or' && rows[parts[0]]?.kind === 'not')
        return [...rows.keys()].filter((each) => rows[each].parent === parts[0])
      const isElseTrue = kind === 'if' && / : true$/.test(rows[row].text)
      return isElseTrue ? parts.filter((each) => rows[each].slot === 'condition') : []
    }),
  )
  const when = (at: number, text: string, isMet: IsMet): NamedCondition => ({
    text,
    condition: sometimes(instrumented, isMet),
    conjunct: conjunctAt(rows, at),
  })
  const results = [...rows.keys()].filter((row) => rows[row].result && rows[row].owner < 0)
  const hasExits = results.length > 1 && results.slice(0, -1).every((row) => rows[row].text === 'true')
  const exits = rows.flatMap(({ slot, parent, text }) => (slot === 'condition' && parent < 0 ? text : []))
  const noExit = exits.length === results.length - 1 ? `!(${exits.join(' || ')})` : 'no early `return` is taken'
  return [
    ...[...asked].map((wanted) => when(wanted, rows[wanted].text, (row, value) => row === wanted && Boolean(value))),
    ...rows.flatMap(({ kind, text, owner }, call) =>
      kind === 'every' && owner < 0 && rows.some((each) => each.owner === call)
        ? when(call, `${text.split(/\s*\.every\(/)[0]} has an item`, (row) => rows[row].owner === call)
        : [],
    ),
    ...countedIn(rows).map((list) =>
      when(list, `${rows[list].text} has an item`, (row, value) => row === list && Object(value).length > 0),
    ),
    ...(hasExits && rows[results.at(-1)!].text !== 'false'
      ? [when(results.at(-1)!, noExit, (row) => row === results.at(-1))]
      : []),
  ]
}

/** The operand of the outermost `&&` that contains a sub-expression. */
function conjunctAt(rows: Instrumented['rows'], row: number): Conjunct | undefined {
  const chain = [row]
  for (let at = row; at >= 0; chain.unshift(at)) at = rows[at].parent >= 0 ? rows[at].parent : rows[at].owner
  const of = chain.slice(0, -1).find((at) => rows[at]?.kind === 'and')
  if (of === undefined) return undefined
  const operandsOf = (at: number): number[] =>
    rows[at].kind === 'and' ? [...rows.keys()].filter((each) => rows[each].parent === at).flatMap(operandsOf) : [at]
  const operands = operandsOf(of)
  return { of, index: operands.findIndex((each) => chain.includes(each)), count: operands.length }
}

/** The filters in `filter(p).length <= 1`, where one item is allowed. States are left to `ingredientsOf`. */
const countedIn = (rows: Instrumented['rows']): number[] =>
  rows.flatMap(({ parent, declared }, row) => {
    const { kind, text } = rows[declared ?? row]
    const rest = rows[rows[parent]?.parent]?.text.replace(rows[row].text, '') ?? ''
    const isBounded = /^ ?\.length (<= [1-9]|< [2-9]|< \d\d)\d*$/.test(rest)
    return kind === 'filter' && isBounded && !/\.(matches|hasTag)\(/.test(text) ? (declared ?? row) : []
  })

type IsMet = (row: number, value: unknown) => boolean

/** Builds a condition that is true if some sub-expression meets a test at least once during a call. */
function sometimes({ make }: Instrumented, isMet: IsMet): Condition {
  let isTrue = false
  const note = <T>(row: number, value: T): T => {
    if (isMet(row, value)) isTrue = true
    return value
  }
  const reporter: ValueReporter = {
    v: note,
    c: (row, called, ...given) => note(row, (called as (...given: unknown[]) => unknown)(...given)),
    e: (_, called) => called as (...given: unknown[]) => unknown,
    n: (_, called) => called as (...given: unknown[]) => unknown,
  }
  const copy = make(reporter)
  return (state) => {
    isTrue = false
    copy(state)
    return isTrue
  }
}

/** Source text of a function, if it is known. */
function textOf(condition: Condition): string {
  const results = instrumentedOf(condition)?.rows.filter(({ result, owner }) => result && owner < 0) ?? []
  return results.length === 1 ? results[0].text : 'its condition'
}

/** The members of a node's view, or of the state, that may change although no context does. */
const changing = ['matches', 'hasTag', 'value', 'status', 'can', 'children', 'clock', 'messages']

type Contexts = Readonly<Record<string, readonly { readonly up: boolean; readonly context: object }[]>>

/** A safety property about contexts is tested only if some step changes what it reads. That is one of its premises. */
export function changeFor(property: KnownProperty, first: Search): Premise[] {
  const { model } = first
  const { keys, members } = keysReadBy(property, model)
  if (keys.length === 0 || changing.some((name) => members.has(name))) return []
  // Most checks need no premise, and no look at the code of their machines.
  if (!first.reductions?.macroSteps && isChangedIn(model, keys, members)) return []
  const firstValues = ({ role, path }: Key) => firstStatesOf(role, model).map(({ context }) => valueAt(context, path))
  const isVariable = (key: Key) => {
    const [first, ...others] = firstValues(key)
    // If the nodes start with different values, the property judges the code that has computed these.
    if (others.some((other) => !Object.is(other, first))) return false
    // A key that starts empty is no constant, even if its only write is misspelt.
    return raised(first) !== undefined || mayWriteKey(model.protocol.nodes[key.role].machine, key.path[0])
  }
  const name = keys.find((key) => isVariable(key) && !isAlarm(key, property, model))?.path.join('.')
  if (name === undefined) return []
  const starts = keys.map((key) => ({ ...key, texts: firstValues(key).map(valueText) }))
  const hasChanged = (state: Contexts) =>
    starts.some(({ role, path, texts }) =>
      state[role].some(({ up, context }, index) => up && valueText(valueAt(context, path)) !== texts[index]),
    )
  return [
    {
      text: `${name} changes`,
      absence: { kind: 'unchangedKey', name },
      goal: { kind: 'reachable', predicate: hasChanged },
      *occursIn(search, isComplete) {
        yield
        // Macro steps also try steps that no run takes.
        if (isChangedIn(search.model, keys, members)) return search.reductions?.macroSteps ? undefined : true
        return isComplete && !search.distributedResult ? false : undefined
      },
    },
  ]
}

function isChangedIn({ localStates, nodes }: Model, keys: readonly Key[], members: ReadonlySet<string>): boolean {
  const first = nodes.map((_, index) => localStates.all.find(({ node, up }) => node === index && up)?.context)
  for (const { taken, next } of localStates.remembered()) {
    const { node, up, context } = localStates.all[next]
    if (!taken || !up || context === first[node]) continue
    // Equal values of a model are one object.
    const differs = ({ role, path }: Key) =>
      role === nodes[node].role && !Object.is(valueAt(context, path), valueAt(first[node], path))
    if (keys.some(differs) || Object.keys(context).some((key) => members.has(key) && !(key in first[node]!)))
      return true
  }
  return false
}
