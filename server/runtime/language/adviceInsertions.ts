/** Finds where a notebook takes the advice of one of its checks. It only inserts text, and only for the right call. */
import ts from 'typescript'
import type { AdvisedCheck, Insertion, ReportedCheck } from '../../common/editor/advice.js'
import { baseName, extendsBound } from '../../common/report/hints.js'
import { parseCell } from './cells.js'
import { calledName, nodesIn, plainName } from './syntax.js'
import type { NotebookSource } from './types/typeService.js'
import type { TypeService } from './types/typeServiceThread.js'

/** @returns `undefined` if the reports cannot be matched with the calls, as when a loop or a function makes them */
export function reportingCall({ text, report, reports }: ReportedCheck): ts.CallExpression | undefined {
  const { tree } = parseCell({ id: 'cell', text })
  const calls = awaitedCalls(tree, 'check')
  const call = calls[report]
  if (!call || reports !== undefined) return calls.length === reports ? call : undefined
  // Whatever else the cell has awaited so far may have reported, too.
  const awaits = nodesIn(tree).filter((node) => ts.isAwaitExpression(node) && node.pos < call.pos)
  return awaits.length === report + 1 ? call : undefined
}

/** The protocol that a report is about. @returns `undefined` if the call does not show it */
function reportedSubject(reported: ReportedCheck): ts.Expression | undefined {
  const subject = reportingCall(reported)?.arguments[0]
  if (!subject || !reported.row) return subject
  const isListed = ts.isArrayLiteralExpression(subject) && !subject.elements.some(ts.isSpreadElement)
  return isListed ? subject.elements[reported.row.index] : undefined
}

/** A variant gets a new name unless it is given one, and `expect` knows the row of a table by its name. */
function keepingName({ code, row }: AdvisedCheck): string {
  const name = row && JSON.stringify(row.protocol).replace(/^"([^'\\]*)"$/, "'$1'")
  return name ? code.replace('.with({ ', () => `.with({ name: ${name}, `) : code
}

/**
 * A bound belongs in the declaration of the protocol, so that its lenses and all other calls have it too. A check of only
 * some properties keeps it to itself, because it may truncate the runs that decide the others.
 */
function intoDeclaration(cells: NotebookSource['cells'], advised: AdvisedCheck): Insertion[] | undefined {
  const subject = reportedSubject(advised)
  const options = reportingCall(advised)?.arguments[1]
  const [, member] =
    /^\.with\(\{ (within: \(\{.*|prematureTimeouts: \d+(?:, within: \(\{.*)?) \}\)$/.exec(advised.code) ?? []
  const own = cells.findIndex(({ text }) => text === advised.text)
  if (!member || !subject || !ts.isIdentifier(subject) || (options && mayHave(options, 'only'))) return undefined
  const declarations = cells.slice(0, own + 1).flatMap((cell) =>
    parseCell(cell)
      .tree.statements.flatMap((each) => (ts.isVariableStatement(each) ? [...each.declarationList.declarations] : []))
      .flatMap(({ name, initializer }) => (name.getText() === subject.text ? { cell: cell.id, initializer } : [])),
  )
  const { cell, initializer: made } = declarations.at(-1) ?? {}
  const isProtocol = made && ts.isCallExpression(made) && /(^|\.)(protocol|with)$/.test(made.expression.getText())
  const fields = isProtocol ? made.arguments[0] : undefined
  const keys = ['prematureTimeouts', 'within'].filter((key) => member.includes(`${key}: `))
  if (!fields || !ts.isObjectLiteralExpression(fields) || keys.some((key) => mayHave(fields, key))) return undefined
  const last = fields.properties.at(-1)
  if (!last) return undefined
  const [gap] = /(?:\r?\n[ \t]*)?$/.exec(last.getSourceFile().text.slice(last.pos, last.getStart()))!
  const isBefore = last.name && plainName(last.name) === 'properties'
  const [offset, text] = isBefore ? [last.getStart(), `${member},${gap || ' '}`] : [last.end, `,${gap || ' '}${member}`]
  return [{ cell, offset, text }]
}

const mayHave = (object: ts.Expression, key: string): boolean =>
  !ts.isObjectLiteralExpression(object) ||
  object.properties.some(({ name }) => !name || (plainName(name) ?? key) === key)

/** Changes the call of the check. @returns `null` if that is not known */
export function adviceInsertions(advised: AdvisedCheck): Insertion[] | null {
  const subject = reportedSubject(advised)
  const code = keepingName(advised)
  if (!subject || ts.isSpreadElement(subject)) return null
  const around = (before: string, after: string) =>
    subject.getText().includes(after)
      ? []
      : [...(before ? [{ offset: subject.getStart(), text: before }] : []), { offset: subject.end, text: after }]
  if (!extendsBound(code)) return ts.isLeftHandSideExpression(subject) ? around('', code) : around('(', `)${code}`)
  if (ts.isIdentifier(subject) && subject.text !== 'state')
    return around(
      '',
      code.replace(`${baseName}.within`, () => `${subject.text}.within`),
    )
  // The bound runs in every state, so it must not make the protocol again.
  if (subject.getText().includes(code)) return []
  return [
    { offset: subject.getStart(), text: `((${baseName}) => ${baseName}${code})(` },
    { offset: subject.end, text: ')' },
  ]
}

/** A bound is written from the values that a search has seen, but the declared types may allow more. */
function spellingsOf(code: string): string[] {
  const asserted = code.replace(/(?<=\bcontext(?:\.[\w$]+)+)(?<!\.length|\.size|\.every)(?![\w$])/g, '!')
  const untyped = code
    .replaceAll('({ context }) =>', '({ context }: { context: any }) =>')
    .replaceAll('(each) =>', '(each: any) =>')
  return [...new Set([code, asserted, untyped])]
}

/** Changes the declaration of the protocol, or else the call, in the first spelling that adds no type error. */
export async function typedInsertions(
  types: TypeService,
  { uri, path, cells }: NotebookSource,
  advised: AdvisedCheck,
): Promise<Insertion[] | null> {
  const all = spellingsOf(advised.code).map(
    (code) => intoDeclaration(cells, { ...advised, code }) ?? adviceInsertions({ ...advised, code }),
  )
  if (all.some((each) => each?.length === 0)) return []
  const changed = cells.find(({ id, text }) => (all[0]?.[0].cell ? id === all[0][0].cell : text === advised.text))
  const id = changed?.id
  if (!all[0] || all.length === 1 || id === undefined) return all[0]
  const draft = `${uri}#advice`
  const errorsWith = async (insertions: readonly Insertion[]) => {
    const text = insertions.reduceRight(
      (all, { offset, text }) => all.slice(0, offset) + text + all.slice(offset),
      changed!.text,
    )
    types.update({ uri: draft, path, cells: cells.map((cell) => (cell.id === id ? { id, text } : cell)) })
    return ((await types.diagnostics(draft, id)) ?? []).filter(({ severity }) => severity === 'error').length
  }
  try {
    const before = await errorsWith([])
    for (const insertions of all) if ((await errorsWith(insertions!)) <= before) return insertions
    return all[0]
  } finally {
    types.close(draft)
  }
}

/** The expressions that a statement evaluates exactly once. */
function valuesOf(statement: ts.Statement): ts.Expression[] {
  if (ts.isExpressionStatement(statement)) return [statement.expression]
  if (!ts.isVariableStatement(statement)) return []
  return statement.declarationList.declarations.flatMap(({ initializer }) => initializer ?? [])
}

/** The calls of a tool that a cell makes exactly once. Only those that are awaited report in the order of their calls. */
export const awaitedCalls = ({ statements }: ts.SourceFile, tool: string): ts.CallExpression[] =>
  statements.flatMap(valuesOf).flatMap((value) => {
    const call = ts.isAwaitExpression(value) ? value.expression : undefined
    return call && ts.isCallExpression(call) && calledName(call) === tool ? [call] : []
  })
