/** Finds where a cell takes the advice of one of its checks. It only inserts text, and only at the right call. */
import ts from 'typescript'
import type { AdvisedCheck, Insertion } from '../../common/wire/editor/advice.js'
import { baseName, extendsBound } from '../../common/wire/hints.js'
import { parseCell } from './cells.js'
import { calledName } from './syntax.js'
import type { NotebookSource } from './types/typeService.js'
import type { TypeService } from './types/typeServiceThread.js'

/** @returns `null` if the reports cannot be matched with the calls, as when a loop or a function makes them */
export function adviceInsertions({ text, code, report, reports }: AdvisedCheck): Insertion[] | null {
  const { tree } = parseCell({ id: 'cell', text })
  const calls = awaitedCalls(tree, 'check')
  const subject = calls.length === reports ? calls[report]?.arguments[0] : undefined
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

/** Like {@link adviceInsertions}, in the first spelling that adds no type error to the cell of a notebook. */
export async function typedInsertions(
  types: TypeService,
  { uri, path, cells }: NotebookSource,
  advised: AdvisedCheck,
): Promise<Insertion[] | null> {
  const all = spellingsOf(advised.code).map((code) => adviceInsertions({ ...advised, code }))
  if (all.some((each) => each?.length === 0)) return []
  const id = cells.find(({ text }) => text === advised.text)?.id
  if (!all[0] || all.length === 1 || id === undefined) return all[0]
  const draft = `${uri}#advice`
  const errorsWith = async (insertions: readonly Insertion[]) => {
    const text = insertions.reduceRight(
      (all, { offset, text }) => all.slice(0, offset) + text + all.slice(offset),
      advised.text,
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
