/** The premises inside a predicate. Its source shows where they are, and its instrumented copy whether they are met. */
import type { AnyFunction } from '../../engine/code/functions.js'
import { functionsReachedBy } from '../../engine/semantics/index.js'
import { type Instrumented, instrumentedOf, type ValueReporter } from '../../engine/traces/index.js'

/** The operand number `index` of `count`, in the conjunction that is the sub-expression `of`. */
export interface Conjunct {
  readonly of: number
  readonly index: number
  readonly count: number
}

export type Condition = (state: never) => boolean

export interface NamedCondition {
  readonly text: string
  readonly conjunct?: Conjunct | undefined
  readonly condition: Condition
}

/** The conditions in `!p || q`, `list.every(q)`, `p ? q : true` and `if (p) return q`. Empty if the source of the function is not known. */
export function implications(predicate: Condition): NamedCondition[] {
  const own = instrumentedOf(predicate)
  if (!own) return []
  const instrumented = withCallbacks(own, [predicate])
  const { rows } = instrumented
  const asked = new Set(
    rows.flatMap(({ kind }, row) => {
      const parts = [...rows.keys()].filter((each) => rows[each].parent === row)
      if (kind !== 'or' || rows[parts[0]]?.kind !== 'not') return []
      return [...rows.keys()].filter((each) => rows[each].parent === parts[0])
    }),
  )
  const when = (at: number, text: string, isMet: IsMet): NamedCondition => ({
    text,
    condition: sometimes(instrumented, isMet),
    conjunct: conjunctAt(rows, at),
  })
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
    ...demandsIn(rows).map(({ text, demands }) => when(demands[0], text, (row) => demands.includes(row))),
  ]
}

/**
 * A function as if the callbacks that it names were written in place.
 * @param path the function, and those whose callback it is
 */
function withCallbacks(own: Instrumented, path: readonly AnyFunction[]): Instrumented {
  const rows = [...own.rows]
  const helpers = own.rows.some(({ callback }) => callback) ? functionsReachedBy([path[0]]) : []
  const inlined = new Map<number, { helper: unknown; make: Instrumented['make']; first: number }>()
  for (const [call, { callback }] of own.rows.entries()) {
    const helper = helpers.find((each) => each.name === callback && !path.includes(each))
    const found = instrumentedOf(helper)
    if (!helper || !found) continue
    const [inner, first] = [withCallbacks(found, [helper, ...path]), rows.length]
    const moved = (row: number) => (row < 0 ? call : first + row)
    for (const { parent, owner, declared, ...row } of inner.rows)
      rows.push({
        ...row,
        parent: moved(parent),
        owner: moved(owner),
        ...(declared !== undefined && { declared: moved(declared) }),
      })
    inlined.set(call, { helper, make: inner.make, first })
  }
  const make = (reporter: ValueReporter) => {
    const n: ValueReporter['n'] = (call, called) => {
      const found = inlined.get(call)
      if (!found || found.helper !== called) return reporter.n(call, called)
      return found.make(reporterOf((row, value) => reporter.v(found.first + row, value))) as ReturnType<typeof n>
    }
    return own.make({ ...reporter, n })
  }
  return { ...own, rows, make }
}

/** A result of a function, or a branch of `?:`, where a literal has no row. */
type Branch = number | boolean

/**
 * The choices between `true` and a demand, whether `?:` or `if` makes them: those of the function, of a callback of
 * `every`, and of an operand of `&&`. A choice that may give `false` tests something without that demand.
 */
function demandsIn(rows: Instrumented['rows']): { text: string; demands: number[] }[] {
  const all = [...rows.keys()]
  const partsOf = (row: number, slot: string) =>
    all.filter((each) => rows[each].parent === row && rows[each].slot === slot)
  const branchesOf = (row: number): Branch[] => {
    const { text, isTrue } = rows[row]
    if (!isTrue) return [text === 'true' || (text !== 'false' && row)]
    const parts = partsOf(row, 'branch')
    const inner = parts.flatMap(branchesOf)
    if (parts.length === 2) return inner
    if (parts.length === 0 || !isTrue.includes(true)) return [false]
    return isTrue[0] ? [true, ...inner] : [...inner, true]
  }
  const conditionsOf = (row: number): number[] => [
    ...partsOf(row, 'condition'),
    ...partsOf(row, 'branch').flatMap(conditionsOf),
  ]
  // In the callback of another method, `true` need not mean that all is well.
  const results = all.filter((row) => rows[row].result && (rows[rows[row].owner]?.kind ?? 'every') === 'every')
  const operands = all.filter((row) => rows[row].kind === 'if' && rows[rows[row].parent]?.kind === 'and')
  const choices = [...Map.groupBy(results, (row) => rows[row].owner).values(), ...operands.map((row) => [row])]
  return choices.flatMap((roots) => {
    const branches = roots.flatMap(branchesOf)
    const demands = branches.filter((each) => typeof each === 'number')
    if (demands.length === 0 || !branches.includes(true) || branches.includes(false)) return []
    const { owner, result } = rows[roots[0]]
    const ofStatements = result ? partsOf(owner, 'condition') : []
    const conditions = [...ofStatements, ...roots.flatMap(conditionsOf)].map((row) => rows[row].text)
    const isChain = demands.length === 1 && branches.length === conditions.length + 1
    if (isChain && branches.at(-1) !== true) return { text: `!(${conditions.join(' || ')})`, demands }
    return { text: isChain && conditions.length === 1 ? conditions[0] : 'the condition for its demand', demands }
  })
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
    const code = [text, ...rows.flatMap((each) => (each.owner === (declared ?? row) ? each.text : []))]
    return kind === 'filter' && isBounded && !/\.(matches|hasTag)\(/.test(String(code)) ? (declared ?? row) : []
  })

type IsMet = (row: number, value: unknown) => boolean

/** Builds a condition that is true if some sub-expression meets a test at least once during a call. */
function sometimes({ make }: Instrumented, isMet: IsMet): Condition {
  let isTrue = false
  const copy = make(
    reporterOf((row, value) => {
      if (isMet(row, value)) isTrue = true
      return value
    }),
  )
  return (state) => {
    isTrue = false
    copy(state)
    return isTrue
  }
}

const reporterOf = (note: ValueReporter['v']): ValueReporter => ({
  v: note,
  c: (row, called, ...given) => note(row, (called as (...given: unknown[]) => unknown)(...given)),
  e: (_, called) => called as (...given: unknown[]) => unknown,
  n: (_, called) => called as (...given: unknown[]) => unknown,
})
