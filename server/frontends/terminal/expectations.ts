/** Finds the `expect` options in a cell, and computes the edits that update them. */

import ts from 'typescript'
import { Bindings } from '../../runtime/language/sideEffects/bindings.js'
import { nodesIn, plainName, unwrapped } from '../../runtime/language/syntax.js'

/** Result of a property that the cell does not expect. */
export interface Unexpected {
  readonly property: string
  /** Value that `expect` should have for the property. */
  readonly value: unknown
  /** In a table, the name of the property's protocol. */
  readonly row?: string
}

/** A report of the cell. */
export interface ExpectingReport {
  readonly type: 'check' | 'frontier' | 'simulation'
  /** Position of the call that made the report, from 0; `undefined` if the call is not in this cell. */
  readonly calledAt: { readonly line: number; readonly column: number } | undefined
  readonly unexpected: readonly Unexpected[]
  /** True if the options of the call had expectations. */
  readonly hadExpectations: boolean
}

/** A text replacement. Offsets are UTF-16 units from the start of the cell. */
export interface TextEdit {
  readonly start: number
  readonly end: number
  readonly text: string
}

/** Calls with expectations: the kind of their report, and the index of the argument with the options. */
const calls: { readonly [name: string]: { readonly type: ExpectingReport['type']; readonly options: number } } = {
  check: { type: 'check', options: 1 },
  replay: { type: 'check', options: 2 },
  conforms: { type: 'check', options: 2 },
  frontier: { type: 'frontier', options: 1 },
  simulate: { type: 'simulation', options: 1 },
  drive: { type: 'simulation', options: 1 },
}

/** Reasons why a report's expectations cannot be updated. Each follows the word "because" in a message. */
const reasons = {
  elsewhere: 'the cell does not make the call itself',
  repeated: 'its call is in a loop or a function',
  computed: 'its call does not contain what it expects',
}

/**
 * Edits that make the cell's expectations match the actual results.
 *
 * @returns for each report its edits, or the reason why there are none
 */
export function expectationEdits(text: string, reports: readonly ExpectingReport[]): (TextEdit[] | string)[] {
  if (reports.every(({ unexpected }) => unexpected.length === 0)) return reports.map(() => [])
  const file = ts.createSourceFile('cell.ts', text, ts.ScriptTarget.ESNext, true, ts.ScriptKind.TS)
  const found = callsIn(file)
  return reports.map((report) => {
    if (report.unexpected.length === 0) return []
    const at = report.calledAt && file.getLineStarts()[report.calledAt.line] + report.calledAt.column
    const call = found.findLast(({ node }) => at !== undefined && node.getStart() <= at && at <= node.arguments.pos)
    if (call?.type !== report.type) return reasons.elsewhere
    if (ts.findAncestor(call.node, mayRepeat)) return reasons.repeated
    return new ExpectationWriter(file).edits(call.node, call.options, report) ?? reasons.computed
  })
}

interface Call {
  readonly node: ts.CallExpression
  readonly type: ExpectingReport['type']
  readonly options: number
}

function callsIn(file: ts.SourceFile): Call[] {
  const bindings = new Bindings([file])
  return nodesIn(file).flatMap((node) => {
    if (!ts.isCallExpression(node)) return []
    const callee = ts.isPropertyAccessExpression(node.expression) ? node.expression.name : node.expression
    const name = bindings.importOf(node.expression)?.name ?? callee.getText()
    return Object.hasOwn(calls, name) ? [{ node, ...calls[name] }] : []
  })
}

const mayRepeat = (node: ts.Node): boolean =>
  ts.isIterationStatement(node, false) || ts.isFunctionLike(node) || ts.isClassLike(node)

class ExpectationWriter {
  readonly #quote: string

  constructor(readonly file: ts.SourceFile) {
    this.#quote = file.text.includes('"') && !file.text.includes("'") ? '"' : "'"
  }

  edits(
    call: ts.CallExpression,
    position: number,
    { unexpected, hadExpectations }: ExpectingReport,
  ): TextEdit[] | undefined {
    const all = `{ ${membersOf(unexpected)
      .map((each) => this.#member(each))
      .join(', ')} }`
    if (call.arguments.some(ts.isSpreadElement)) return undefined
    const given = call.arguments[position]
    if (!given) {
      const last = call.arguments.at(-1)
      if (!last || call.arguments.length < position) return undefined
      return [{ start: last.end, end: last.end, text: `, { expect: ${all} }` }]
    }
    const options = unwrapped(given)
    if (!ts.isObjectLiteralExpression(options)) return undefined
    const expect = lastMember(options, 'expect')
    if (expect === 'unknown') return undefined
    // Do not add `expect` if the call gets its expectations from elsewhere, as in `{ ...common }`.
    if (!expect) return hadExpectations ? undefined : [added(options, `expect: ${all}`)]
    const edits = this.#editsIn(expect, unexpected)
    return edits.every((edit) => edit !== undefined) ? joined(edits) : undefined
  }

  /** @returns `undefined` in place of each edit that the text does not allow */
  #editsIn(given: ts.Expression, unexpected: readonly Unexpected[]): (TextEdit | undefined)[] {
    const expected = unwrapped(given)
    if (!ts.isObjectLiteralExpression(expected)) return [undefined]
    return membersOf(unexpected).flatMap((each) => {
      const value = lastMember(expected, each.property)
      if (value === 'unknown') return undefined
      // A new row would replace what a spread says about its other properties.
      if (!value && each.inner && expected.properties.some(ts.isSpreadAssignment)) return undefined
      if (!value) return added(expected, this.#member(each))
      if (each.inner) return this.#editsIn(value, each.inner)
      if (!isWritten(value)) return undefined
      return { start: value.getStart(this.file), end: value.end, text: this.#literal(each.value) }
    })
  }

  #member({ property, value }: Unexpected): string {
    const name = /^[\p{L}_$][\p{L}\p{N}_$]*$/u.test(property) ? property : this.#literal(property)
    return `${name}: ${this.#literal(value)}`
  }

  #literal(value: unknown): string {
    if (typeof value === 'string') {
      const inside = JSON.stringify(value).slice(1, -1)
      return this.#quote === '"' ? `"${inside}"` : `'${inside.replaceAll('\\"', '"').replaceAll("'", "\\'")}'`
    }
    if (Array.isArray(value)) return `[${value.map((each) => this.#literal(each)).join(', ')}]`
    if (typeof value !== 'object' || value === null) return String(value)
    const members = Object.entries(value).map(([property, each]) => this.#member({ property, value: each }))
    return members.length > 0 ? `{ ${members.join(', ')} }` : '{}'
  }
}

/** The members that `expect` needs: one for each property, or in a table one for each row, with its properties inside. */
function membersOf(unexpected: readonly Unexpected[]): (Unexpected & { readonly inner?: readonly Unexpected[] })[] {
  return [...Map.groupBy(unexpected, ({ row }) => row)].flatMap(([row, own]) => {
    if (row === undefined) return own
    const inner = own.map(({ property, value }) => ({ property, value }))
    return [{ property: row, value: Object.fromEntries(inner.map(({ property, value }) => [property, value])), inner }]
  })
}

/** Value of a member; `unknown` if the text does not show it; `undefined` if the object's own text has no such member. */
function lastMember(object: ts.ObjectLiteralExpression, name: string): ts.Expression | 'unknown' | undefined {
  const at = object.properties.findLastIndex((each) => each.name && plainName(each.name) === name)
  const after = object.properties.slice(at + 1)
  if (object.properties.some((each) => each.name && plainName(each.name) === undefined)) return 'unknown'
  if (at < 0) return undefined
  const found = object.properties[at]
  return ts.isPropertyAssignment(found) && !after.some(ts.isSpreadAssignment) ? found.initializer : 'unknown'
}

/** True for literal values, such as `'violated'` and `[{ loss: 1 }]`. */
const isWritten = (value: ts.Expression): boolean =>
  ts.isStringLiteralLike(value) ||
  ts.isNumericLiteral(value) ||
  (ts.isArrayLiteralExpression(value) && value.elements.every(isWritten)) ||
  (ts.isObjectLiteralExpression(value) &&
    value.properties.every((each) => ts.isPropertyAssignment(each) && isWritten(each.initializer)))

/** Adds a member at the end of an object. */
function added({ properties, end }: ts.ObjectLiteralExpression, member: string): TextEdit {
  const last = properties.at(-1)
  return last
    ? { start: last.end, end: last.end, text: `, ${member}` }
    : { start: end - 1, end: end - 1, text: ` ${member} ` }
}

/** Joins edits at the same place, because two members may be added to one object. */
function joined(edits: readonly TextEdit[]): TextEdit[] {
  return [...Map.groupBy(edits, ({ start, end }) => `${start} ${end}`).values()].map((group) =>
    group.reduce((a, b) => ({ ...b, text: `${a.text.trimEnd()}${b.text.startsWith(',') ? '' : ','}${b.text}` })),
  )
}
