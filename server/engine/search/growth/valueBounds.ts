/** Generates a `within` bound that lets each growing value rise a given number of times. */
import { compileFunction } from 'node:vm'
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Growing } from '../../../common/report/estimate.js'
import { baseName, type TriedBound } from '../../../common/report/hints.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { fromJson } from '../../../common/util/json.js'
import { quotedText } from '../../../common/wording/source.js'
import { pure } from '../../confinement/index.js'
import { type Model, Successors } from '../../semantics/index.js'
import { withoutCopies } from './growthFindings.js'
import { eachEntry, pathSegmentsOf, valuesAt } from './sites.js'

/** A smaller variant of the model: the argument to `with`, and its source text without the braces. */
export interface BoundedVariant {
  readonly fields: object
  readonly code: string
}

/** Builds a `within` bound that extends the user's. The bound is compiled from the source that the report suggests. */
export function withinOf(declared: Protocol, all: readonly BoundCondition[]): BoundedVariant | undefined {
  if (all.length === 0) return undefined
  const tests = (owner: string) => all.map(({ member, test }) => `${owner}${member}${test}`).join(' && ')
  const source = (nonNull: string) =>
    declared.within
      ? `(state) => ${baseName}.within${nonNull}(state) && ${tests('state.')}`
      : `({ ${all.map(({ member }) => member).join(', ')} }) => ${tests('')}`
  // Compilation can fail, because the name of a role may be a reserved word.
  const within = unlessThrown(() => compileFunction(`return ${source('')}`, [baseName])(declared))
  return within && { fields: { within }, code: `within: ${source('!')}` }
}

/** One conjunct of a `within`. Its source text is `member` followed by `test`. */
export interface BoundCondition {
  /** The state member that the condition reads: a role's name, or `messages`. */
  readonly member: string
  readonly test: string
}

export class ValueBounds {
  readonly #growing: readonly GrowingValue[]
  readonly #coveredNames: readonly string[]

  /** @param model must already have seen several sizes of each value @param copies see `GrowthFindings.copies` */
  constructor(model: Model, copies: readonly string[], growing: readonly Growing[]) {
    const sources = withoutCopies(growing, copies)
    const start = new Successors(model)
    if (growing.length > 0) pure(() => start.initialise())
    this.#coveredNames = sources.map(({ of }) => of)
    this.#growing = sources.flatMap((each) => growingValueOf(model, start.configuration, copies, each) ?? [])
  }

  /** Whether these bounds were built for all the given values. */
  covers(growing: readonly Growing[], copies: readonly string[]): boolean {
    return withoutCopies(growing, copies).every(({ of }) => this.#coveredNames.includes(of))
  }

  get size(): number {
    return this.#growing.length
  }

  /** Whether nodes start with different values, such as ballots, and so compete even if no value rises. */
  get differAtStart(): boolean {
    return this.#growing.some(({ differsAtStart }) => differsAtStart)
  }

  /** One condition per role, which allows each value to rise `rises` times. */
  conditions(rises: number): BoundCondition[] {
    return [...Map.groupBy(this.#growing, ({ role }) => role)].map(([role, own]) => ({
      member: role,
      test: `.every(({ context }) => ${own.map((site) => site.testUpTo(this.#limitOf(site, rises))).join(' && ')})`,
    }))
  }

  limitsAt(rises: number): TriedBound['limits'] {
    return this.#sizesByName((site) => this.#limitOf(site, rises), Math.min)
  }

  /** The smallest limits that admit the given traces. @returns `undefined` if some value occurs in no trace */
  neededBy(runs: readonly Trace[], rises: number): Required<Pick<TriedBound, 'needed' | 'includesBug'>> | undefined {
    const largest = new Map(this.#growing.map((site) => [site, Math.max(...runs.flatMap((run) => sizesIn(run, site)))]))
    if (![...largest.values()].every(Number.isFinite)) return undefined
    return {
      needed: this.#sizesByName((site) => largest.get(site)!, Math.max),
      includesBug: this.#growing.every((site) => largest.get(site)! <= this.#limitOf(site, rises)),
    }
  }

  /** Related counters share a limit: terms are compared across roles, so the lowest limit would cap them all. */
  #limitOf({ family }: GrowingValue, rises: number): number {
    const related = this.#growing.filter((each) => !family || each.family === family)
    return Math.max(...related.map(({ initialSize, increment }) => initialSize + rises * increment))
  }

  #sizesByName(sizeOf: (site: GrowingValue) => number, join: typeof Math.max): TriedBound['limits'] {
    const named = [...Map.groupBy(this.#growing, ({ name }) => name)]
    return Object.fromEntries(named.map(([name, alike]) => [name, join(...alike.map(sizeOf))]))
  }
}

/** The sizes of a value in all states of a run. */
function sizesIn({ nodes, initial, steps }: Trace, { role, steps: path }: GrowingValue): number[] {
  const ids = nodes.flatMap((node) => (node.role === role ? node.id : []))
  const states = [initial, ...steps].flatMap((step) => ids.flatMap((id) => step.nodes[id] ?? []))
  const values = states.flatMap(({ context }) => valuesAt(fromJson(context), path))
  const sizes = values.flatMap((value) => sizeOf(value) ?? [])
  // A list may have no entries yet.
  return path.includes(eachEntry) ? [0, ...sizes] : sizes
}

interface GrowingValue {
  readonly role: string
  /** Path to the value in the context, and the name of its size in reports. */
  readonly steps: readonly string[]
  readonly name: string
  /** Counters of one family (the same key) share a limit. A copied value has no family: it may copy any counter. */
  readonly family: string | undefined
  /** The largest size in the initial state, and the smallest difference between two sizes. */
  readonly initialSize: number
  readonly increment: number
  readonly differsAtStart: boolean
  testUpTo(limit: number): string
}

const isIdentifier = (name: string): boolean => /^[a-z_$][\w$]*$/i.test(name)

/** @returns `undefined` if no `within` condition can be written for the value */
function growingValueOf(
  model: Model,
  start: Int32Array,
  copies: readonly string[],
  { of, site, unit }: Growing,
): GrowingValue | undefined {
  if (!site?.path || unit === 'age' || !isIdentifier(site.role)) return undefined
  const { role } = site
  const steps = pathSegmentsOf(site.path)
  // Properties may not read the internal record of an async handler's calls.
  if (steps.length > 1 && model.nodes.some((node) => node.role === role && node.kind.isReplayed)) return undefined
  const contextsIn = (locals: typeof model.localStates.all) =>
    locals.filter(({ node }) => model.nodes[node].role === role).map(({ context }) => context)
  const seen = contextsIn(model.localStates.all)
  const valuesIn = (contexts: readonly unknown[], depth = steps.length) =>
    contexts.flatMap((context) => valuesAt(context, steps.slice(0, depth)))
  const sizesOf = (contexts: readonly unknown[]) => valuesIn(contexts).flatMap((value) => sizeOf(value) ?? [])
  const sizes = [...new Set(sizesOf(seen))].sort((one, other) => one - other)
  if (sizes.length === 0) return undefined
  const initial = sizesOf(contextsIn([...start.slice(0, model.nodes.length)].map((at) => model.localStates.all[at])))
  const initialSize = initial.length > 0 ? Math.max(...initial) : sizes[0]
  const increment = sizes.slice(1).reduce((least, size, at) => Math.min(least, size - sizes[at]), sizes.at(-1) || 1)
  const mayLack = (depth: number) => valuesIn(seen, depth).some((value) => value === undefined || value === null)
  const values = valuesIn(seen).filter((value) => sizeOf(value) !== undefined)
  const testFrom = (at: number, holder: string, isOptional: boolean, limit: number): string => {
    const lacks = at > 0 && mayLack(at)
    if (at === steps.length) return `${sizeExpression(holder, values, isOptional || lacks)} <= ${limit}`
    if (steps[at] === eachEntry) {
      const list = isOptional || lacks ? `(${holder} ?? [])` : holder
      return `${list}.every((each) => ${testFrom(at + 1, 'each', false, limit)})`
    }
    const member = isIdentifier(steps[at]) ? `${lacks ? '' : '.'}${steps[at]}` : `[${quotedText(steps[at])}]`
    return testFrom(at + 1, `${holder}${lacks ? '?.' : ''}${member}`, isOptional || lacks, limit)
  }
  const family = unit !== 'value' ? of : copies.includes(of) ? undefined : steps.findLast(isIdentifier)
  const differsAtStart = initial.some((size) => size < initialSize)
  const name = unit === 'value' ? site.path : sizeExpression(site.path, values, false)
  return {
    role,
    steps,
    name,
    family,
    initialSize,
    increment,
    differsAtStart,
    testUpTo: (limit) => testFrom(0, 'context', false, limit),
  }
}

function sizeOf(value: unknown): number | undefined {
  // -1 usually means "none yet", so it does not count as a size.
  if (value === -1) return undefined
  if (typeof value === 'number' || typeof value === 'bigint')
    return Number.isFinite(Number(value)) ? Math.abs(Number(value)) : undefined
  if (typeof value === 'string' || Array.isArray(value)) return value.length
  if (value instanceof Set || value instanceof Map) return value.size
  return typeof value === 'object' && value !== null ? Object.keys(value).length : undefined
}

/** Source text that computes {@link sizeOf} for an expression. @param values the expression's observed values */
function sizeExpression(expression: string, values: readonly unknown[], isOptional: boolean): string {
  const value = values.at(-1)
  if (typeof value === 'number' || typeof value === 'bigint') {
    const number = isOptional ? `(${expression} ?? 0)` : expression
    return values.some((each) => typeof each === 'number' && each < 0) ? `Math.abs(${number})` : number
  }
  const isList = typeof value === 'string' || Array.isArray(value)
  const member = isList ? 'length' : value instanceof Set || value instanceof Map ? 'size' : undefined
  if (!member) return `Object.keys(${expression}${isOptional ? ' ?? {}' : ''}).length`
  return isOptional ? `(${expression}?.${member} ?? 0)` : `${expression}.${member}`
}
