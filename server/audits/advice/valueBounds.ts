/** Conditions for a `within` that lets the growing values rise a given number of times. */
import { groupBy } from '../../common/wire/collections.js'
import type { Growing } from '../../common/wire/estimate.js'
import { quotedText } from '../../common/wire/text/source.js'
import { pure } from '../../engine/confinement/index.js'
import { eachEntry, stepsOf, valuesAt } from '../../engine/search/growth/sites.js'
import { type Model, Successors } from '../../engine/semantics/index.js'

/** A part of a `within`. Its code is `member` followed by `test`. */
export interface Condition {
  /** A role, or `messages`. */
  readonly member: string
  readonly test: string
}

export class ValueBounds {
  readonly #sites: readonly Site[]

  /** @param copies see `Rises.copies` */
  constructor(model: Model, copies: readonly string[], growing: readonly Growing[]) {
    const start = new Successors(model)
    if (growing.length > 0) pure(() => start.initialise())
    this.#sites = growing.flatMap((each) => siteOf(model, start.configuration, copies, each) ?? [])
  }

  get size(): number {
    return this.#sites.length
  }

  /** Do nodes begin with different values, such as ballots? Then they compete even if no value rises. */
  get differAtStart(): boolean {
    return this.#sites.some(({ differsAtStart }) => differsAtStart)
  }

  /** One for each role. */
  conditions(rises: number): Condition[] {
    // Terms are compared with each other, so a lower bound in one role would keep the others from using theirs.
    const limitOf = ({ family }: Site) =>
      Math.max(
        ...this.#sites.filter((each) => !family || each.family === family).map(({ first, by }) => first + rises * by),
      )
    return [...groupBy(this.#sites, ({ role }) => role)].map(([role, own]) => ({
      member: role,
      test: `.every(({ context }) => ${own.map((site) => site.testUpTo(limitOf(site))).join(' && ')})`,
    }))
  }
}

interface Site {
  readonly role: string
  /** Counters of the same name get the same limit. A copy has no family, because it may be of any counter. */
  readonly family: string | undefined
  /** The largest size in the initial state, and the smallest difference between two sizes. */
  readonly first: number
  readonly by: number
  readonly differsAtStart: boolean
  testUpTo(limit: number): string
}

const isIdentifier = (name: string): boolean => /^[a-z_$][\w$]*$/i.test(name)

/** @returns `undefined` if no condition can be written for it */
function siteOf(
  model: Model,
  start: Int32Array,
  copies: readonly string[],
  { of, site, unit }: Growing,
): Site | undefined {
  if (!site?.path || unit === 'age' || !isIdentifier(site.role)) return undefined
  const { role } = site
  const steps = stepsOf(site.path)
  // The parts of a handler's runs are not for properties to read.
  if (steps.length > 1 && model.nodes.some((node) => node.role === role && node.kind.isReplayed)) return undefined
  const contextsIn = (locals: typeof model.localStates.all) =>
    locals.filter(({ node }) => model.nodes[node].role === role).map(({ context }) => context)
  const seen = contextsIn(model.localStates.all)
  const valuesIn = (contexts: readonly unknown[], depth = steps.length) =>
    contexts.flatMap((context) => valuesAt(context, steps.slice(0, depth)))
  const sizesIn = (contexts: readonly unknown[]) => valuesIn(contexts).flatMap((value) => sizeOf(value) ?? [])
  const sizes = [...new Set(sizesIn(seen))].sort((one, other) => one - other)
  if (sizes.length === 0) return undefined
  const initial = sizesIn(contextsIn([...start.slice(0, model.nodes.length)].map((at) => model.localStates.all[at])))
  const first = initial.length > 0 ? Math.max(...initial) : sizes[0]
  const by = sizes.slice(1).reduce((least, size, at) => Math.min(least, size - sizes[at]), sizes.at(-1) || 1)
  const mayLack = (depth: number) => valuesIn(seen, depth).some((value) => value === undefined || value === null)
  const values = valuesIn(seen).filter((value) => sizeOf(value) !== undefined)
  const testFrom = (at: number, holder: string, isOptional: boolean, limit: number): string => {
    const lacks = at > 0 && mayLack(at)
    if (at === steps.length) return `${sizeText(holder, values, isOptional || lacks)} <= ${limit}`
    if (steps[at] === eachEntry) {
      const list = isOptional || lacks ? `(${holder} ?? [])` : holder
      return `${list}.every((each) => ${testFrom(at + 1, 'each', false, limit)})`
    }
    const member = isIdentifier(steps[at]) ? `${lacks ? '' : '.'}${steps[at]}` : `[${quotedText(steps[at])}]`
    return testFrom(at + 1, `${holder}${lacks ? '?.' : ''}${member}`, isOptional || lacks, limit)
  }
  const family = unit !== 'value' ? of : copies.includes(of) ? undefined : steps.findLast(isIdentifier)
  const differsAtStart = initial.some((size) => size < first)
  return { role, family, first, by, differsAtStart, testUpTo: (limit) => testFrom(0, 'context', false, limit) }
}

function sizeOf(value: unknown): number | undefined {
  // -1 often means "none yet", and is then no size.
  if (value === -1) return undefined
  if (typeof value === 'number' || typeof value === 'bigint')
    return Number.isFinite(Number(value)) ? Math.abs(Number(value)) : undefined
  if (typeof value === 'string' || Array.isArray(value)) return value.length
  if (value instanceof Set || value instanceof Map) return value.size
  return typeof value === 'object' && value !== null ? Object.keys(value).length : undefined
}

/** The code for {@link sizeOf}. @param values those that the expression has had */
function sizeText(expression: string, values: readonly unknown[], isOptional: boolean): string {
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
