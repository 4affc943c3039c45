/** The copy of a function reports the value of every part of it. Each value must be that of its quotation, evaluated alone. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { compileFunction } from 'node:vm'
import { TraceMap } from '@jridgewell/trace-mapping'
import * as fc from 'fast-check'
import ts from 'typescript'
import { syntaxOf } from '../../../../server/engine/code/functions.js'
import { noteCompiled } from '../../../../server/engine/code/originals.js'
import { type SubExpression, subExpressionsOf } from '../../../../server/engine/traces/explain/subExpressions.js'
import { type FunctionSyntax, instrumenter } from '../../../../server/engine/traces/rules/instrumenter.js'
import { compileFile } from '../../../../server/runtime/execution/compile/compile.js'
import { effort, scaledTest, test, trials } from '../../../effort.js'

/** Argument of the functions. */
interface State {
  readonly a: number
  readonly b: number | undefined
  readonly flag: boolean
  readonly list: readonly { readonly n: number; readonly deep?: { readonly m: number } }[]
}

type Predicate = (state: State) => unknown

/** Exports of a source, compiled as in the kernel. */
function evaluated(source: string): Record<string, Predicate> {
  const folder = mkdtempSync(join(tmpdir(), 'instrumenter-'))
  try {
    const path = join(folder, 'source.ts')
    writeFileSync(path, source)
    const result = compileFile(path, '')
    assert.ok('compiled' in result, JSON.stringify(result))
    const exports = {}
    noteCompiled(path, { map: new TraceMap(result.compiled.map), prefix: 0, uri: 'test:source' })
    compileFunction(result.compiled.code, ['exports'], { filename: path })(exports)
    return exports
  } finally {
    rmSync(folder, { recursive: true })
  }
}

interface Outcome {
  readonly value: unknown
  readonly failed?: true
}

const attempt = (run: () => unknown): Outcome => {
  try {
    return { value: run() }
  } catch {
    return { value: undefined, failed: true }
  }
}

const tableOf = (predicate: Predicate) => subExpressionsOf(predicate, syntaxOf(predicate) as FunctionSyntax)

/** Result of a function's copy, with the values of its rows. The test does not follow calls. */
function resultOfCopy(
  predicate: Predicate,
  state: State,
): { outcome: Outcome; rows: readonly SubExpression[]; values: Map<number, unknown> } {
  const { rows, indexes } = tableOf(predicate)
  const values = new Map<number, unknown>()
  const copy = instrumenter({
    value: (node, value) => indexes.has(node) && values.set(indexes.get(node)!, value),
    helper: () => undefined,
  })(predicate)
  assert.ok(copy, String(predicate))
  return { outcome: attempt(() => copy(state)), rows, values }
}

const { number, truth } = fc.letrec<{ number: string; truth: string }>((tie) => ({
  number: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(
      's.a',
      's.b',
      '2',
      's.list.length',
      's.list[0]?.n',
      's.list.at(-1)?.deep?.m',
      's["a"]',
      's.list[s.a]?.n',
      '-s.a',
      's.b!',
    ),
    fc
      .tuple(tie('number'), fc.constantFrom('+', '-', '*', '%'), tie('number'))
      .map(([l, op, r]) => `(${l} ${op} ${r})`),
    tie('truth').map((condition) => `s.list.filter((x) => x.n > 1 && ${condition}).length`),
    tie('number').map((value) => `double(${value} as number)`),
    tie('number').map((value) => `(${value} ?? 7)`),
    fc.tuple(tie('truth'), tie('number'), tie('number')).map(([c, t, e]) => `(${c} ? ${t} : ${e})`),
    tie('number').map((value) => `new Set(s.list.map((x) => x.n + (${value} ?? 0))).size`),
    tie('number').map((value) => `s.list.reduce((sum, x) => sum + x.n, ${value} as number)`),
    tie('number').map((value) => `({ a: ${value} }).a`),
    tie('number').map((value) => `[...s.list.map((x) => x.n), ${value}].length`),
    tie('number').map((value) => `\`\${${value}}\`.length`),
  ),
  truth: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(
      's.flag',
      'true',
      's.list.some(isLarge)',
      'isLarge(s.list[0]!)',
      's.list?.every?.(isLarge)',
      '"deep" in (s.list[0] ?? {})',
    ),
    fc
      .tuple(tie('number'), fc.constantFrom('<', '<=', '>', '>=', '===', '!=='), tie('number'))
      .map(([l, op, r]) => `${l} ${op} ${r}`),
    fc.tuple(tie('truth'), fc.constantFrom('&&', '||'), tie('truth')).map(([l, op, r]) => `(${l}) ${op} (${r})`),
    tie('truth').map((value) => `!(${value})`),
    fc
      .tuple(fc.constantFrom('some', 'every'), tie('truth'), tie('truth'))
      .map(
        ([method, inner, outer]) => `s.list.${method}(({ n, deep }) => n > 1 || !deep && (${inner})) === (${outer})`,
      ),
  ),
}))

/** An expression, or a block with a constant and a branch. */
const body = fc.oneof(
  truth,
  fc.tuple(truth, number, truth).map(
    ([condition, value, last]) => `{
    const known = ${value}
    const isKnown = (x: number | undefined): boolean => x === known
    if (${condition}) return known !== undefined
    for (const x of s.list) if (x.n > 5) return false
    return isKnown(s.a) || (${last})
  }`,
  ),
)

const state: fc.Arbitrary<State> = fc.record({
  a: fc.integer({ min: -1, max: 3 }),
  b: fc.option(fc.nat(3), { nil: undefined }),
  flag: fc.boolean(),
  list: fc.array(fc.record({ n: fc.nat(6), deep: fc.record({ m: fc.nat(3) }) }, { requiredKeys: ['n'] }), {
    maxLength: 3,
  }),
})

const declared = `
const double = (x: number): number => x * 2
function isLarge(x: { n: number }): boolean { return x.n > 2 }
`
const inText = `const double = (x) => x * 2; const isLarge = (x) => x.n > 2;`

scaledTest('a copy returns the value of its function, and reports the value of each part', async () => {
  let compared = 0
  await fc.assert(
    fc.property(
      fc.array(body, { minLength: 20, maxLength: 20 }),
      fc.array(state, { minLength: 4, maxLength: 4 }),
      (bodies, states) => {
        const sources = bodies.map((text, index) => `export const p${index} = (s: any): unknown => ${text}`)
        const functions = evaluated(declared + sources.join('\n'))
        for (const [index, text] of bodies.entries()) {
          const predicate = functions[`p${index}`]!
          for (const s of states) {
            const { outcome, rows, values } = resultOfCopy(predicate, s)
            assert.deepEqual(
              outcome,
              attempt(() => predicate(s)),
              text,
            )
            for (const [row, value] of values) {
              const { text: part, owner } = rows[row]!
              // Other parts use names of a function around them, so they cannot be evaluated alone.
              if (owner >= 0 || text.startsWith('{')) continue
              compared++
              const plain = ts.transpile(`part = (${part})`, { target: ts.ScriptTarget.ES2022 })
              const apart = attempt(() => new Function('s', `${inText} let part; ${plain}; return part`)(s))
              assert.deepEqual(value, apart.value, `${part} in ${text}`)
            }
          }
        }
      },
    ),
    {
      seed: 20261121,
      numRuns: trials(4),
      endOnFailure: true,
      noDefaultPlugins: true,
      plugins: [fc.defaultReporter({ includeErrorInReport: true })],
    },
  )
  assert.ok(compared >= effort(238, 675), `${compared} parts were compared`)
})

test('parts know their place, the part that contains them, and the list whose elements they are evaluated for', () => {
  const source = `export const p = (s: any) =>
  s.list.every((x: any) => x.n > 1) &&
  !s.flag`
  const rows = tableOf(evaluated(source).p).rows
  assert.deepEqual(
    rows.map(({ kind, text, parent, owner }) => [kind, text, parent, owner]),
    [
      ['and', 's.list.every((x: any) => x.n > 1) && !s.flag', -1, -1],
      ['every', 's.list.every((x: any) => x.n > 1)', 0, -1],
      ['compare', 'x.n > 1', 1, 1],
      ['value', 'x.n', 2, 1],
      ['not', '!s.flag', 0, -1],
      ['value', 's.flag', 4, -1],
    ],
  )
  assert.deepEqual(rows[2]!.at, { uri: 'test:source', line: 1, column: 27, endLine: 1, endColumn: 34 })
  assert.deepEqual(rows[5]!.at, { uri: 'test:source', line: 2, column: 3, endLine: 2, endColumn: 9 })
})

test('code that does not end in one call, or changes its meaning when copied, has no copy', () => {
  const { waits, own } = evaluated(`
export const waits = async (s: any) => s.flag
export function own(this: any) { return this }`)
  const copyOf = instrumenter({ value() {}, helper: () => undefined })
  for (const each of [waits, own]) assert.equal(copyOf(each), undefined)
})
