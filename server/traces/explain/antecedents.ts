/**
 * Vacuity detection: finds conditions, such as `p` in "if `p`, then `q`", that are true in no state. Each is evaluated
 * on the stored states until one satisfies it.
 */

import { instancesOf } from '../../../protocols/model/forEach.js'
import type { Property } from '../../../protocols/model/index.js'
import { isOwedAtStart, type KnownProperty, propertiesOf } from '../../properties/index.js'
import type { Search } from '../../search/index.js'
import { now, pure, tryBriefly } from '../../semantics/index.js'
import { groupBy } from '../../wire/collections.js'
import type { ExplainedExpression } from '../../wire/trace/explanation.js'
import { type Instrumented, instrumentedOf, type ValueReporter } from './instrumented.js'

/** A condition that was true in no state. */
export interface IdleCondition {
  readonly property: string
  /** Source text of the condition. */
  readonly text: string
}

type Condition = (state: never) => boolean

/**
 * Time limit for evaluating all conditions, in milliseconds. Conditions that are undecided by then are not reported.
 */
const timeoutMs = 1000
/** The time limit is checked once per this many states. */
const statesPerTimeCheck = 4096

/**
 * Finds the antecedents of properties that no stored state satisfies.
 * @param from id of the first state to examine
 * @param among conditions to examine. Default: all
 */
export function neverTrueConditions(search: Search, from = 0, among?: readonly IdleCondition[]): IdleCondition[] {
  const end = now() + timeoutMs
  return pure(() =>
    propertiesOf(search.model.protocol).flatMap(([property, declared]) =>
      // What the steps of `from` leave owed is judged, although its condition was true only among them.
      (declared.demand === 'each' && isOwedAtStart(search.model, property) ? [] : conditionsOf(declared))
        .filter(({ text }) => among?.some((each) => each.property === property && each.text === text) ?? true)
        .flatMap(({ text, condition }) =>
          tryBriefly(() => isNeverTrue(search, property, condition, from, end)) ? [{ property, text }] : [],
        ),
    ),
  )
}

/** Is the condition false in all stored states from id `from` on? `false` if time runs out or the condition throws. */
function isNeverTrue(search: Search, property: string, condition: Condition, from: number, end: number): boolean {
  const { states, configurations, networks, model, judge } = search
  const predicate = judge.predicate(property, condition)
  const locals = new Int32Array(model.width)
  const mailboxes = new Int32Array(model.nodes.length)
  try {
    for (let state = from; state < states.size; state++) {
      if (state % statesPerTimeCheck === 0 && now() > end) return false
      const configuration = states.configuration(state)
      const known = predicate.knownValue(configuration)
      if (known === true) return false
      if (known === false) continue
      configurations.read(configuration, locals)
      networks.read(states.network(state), mailboxes)
      if (predicate.at(configuration, locals, mailboxes)) return false
    }
  } catch {
    // The search evaluates a property only until it is decided. In a later state, its condition may throw.
    return false
  }
  return true
}

function conditionsOf(property: KnownProperty): { readonly text: string; readonly condition: Condition }[] {
  // A condition puts a `forEach` to the test if it is true for some instance.
  if (property.instances)
    return [...groupBy(instancesOf(property).flatMap(conditionsOf), ({ text }) => text)].map(([text, all]) => ({
      text,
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
function implications(predicate: Condition): { text: string; condition: Condition }[] {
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
  const when = (text: string, isMet: IsMet) => ({ text, condition: sometimes(instrumented, isMet) })
  const results = [...rows.keys()].filter((row) => rows[row].result && rows[row].owner < 0)
  const hasExits = results.length > 1 && results.slice(0, -1).every((row) => rows[row].text === 'true')
  return [
    ...[...asked].map((wanted) => when(rows[wanted].text, (row, value) => row === wanted && Boolean(value))),
    ...rows.flatMap(({ kind, text, owner }, call) =>
      kind === 'every' && owner < 0 && rows.some((each) => each.owner === call)
        ? when(`${text.split(/\s*\.every\(/)[0]} has an item`, (row) => rows[row].owner === call)
        : [],
    ),
    ...(hasExits && rows[results.at(-1)!].text !== 'false'
      ? [when('the last `return` is reached', (row) => row === results.at(-1))]
      : []),
  ]
}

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

// Functions of a property, by the roles that they have in its explanation.

type AnyFunction = (...given: never[]) => unknown

/** A property's user-written functions, each with its role. Empty if it has none. */
export function functionsOf(property: Property<never>): [ExplainedExpression['role'], AnyFunction][] {
  if (property.instances) return instancesOf(property).flatMap(functionsOf)
  if ('relation' in property) return [[undefined, property.relation]]
  if ('value' in property) return [[undefined, property.value]]
  if ('values' in property) return [[undefined, property.values]]
  if (!('predicate' in property) || property.kind === 'noUnhandledError') return []
  const antecedent = antecedentOf(property)
  if (!antecedent) return [[undefined, property.predicate]]
  const { consequent } = ('implication' in property && property.implication) || { consequent: property.predicate }
  return [
    ['antecedent', antecedent],
    ['consequent', consequent],
  ]
}

/** The condition `p` of `leadsTo(p, q)` and `always(p, q)`; `undefined` if the property has none. */
function antecedentOf(property: Property<never>): ((state: never) => boolean) | undefined {
  if ('antecedent' in property) return property.antecedent
  return 'implication' in property ? property.implication?.antecedent : undefined
}
