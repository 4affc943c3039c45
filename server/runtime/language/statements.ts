/** Which top-level statements use which, judged by names alone. Shows whether one error may follow from another. */
import ts from 'typescript'
import { namesDeclaredBy } from './scopes.js'
import { bySyntax, isReference, nodesIn } from './syntax.js'
import { firstParseErrorIn } from './syntaxFault.js'

export const statementAt = ({ statements }: ts.SourceFile, offset: number): ts.Statement | undefined =>
  statements.find(({ end }) => offset <= end) ?? statements.at(-1)

/** A statement, and all those of `files` that declare a name which it uses, directly or indirectly. */
export function withUsedStatements(statement: ts.Statement, files: readonly ts.SourceFile[]): Set<ts.Statement> {
  const declared = files.flatMap((file) => declaredIn(file))
  const used = new Set([statement])
  for (const user of used) {
    const names = namesIn(user)
    for (const each of declared) if (names.has(each.name)) used.add(each.statement)
  }
  return used
}

const declaredIn = bySyntax((file: ts.SourceFile) =>
  file.statements.flatMap((statement) => namesDeclaredBy(statement).map(({ text: name }) => ({ name, statement }))),
)

const namesIn = bySyntax((statement: ts.Statement): ReadonlySet<string> => {
  return new Set(
    nodesIn(statement)
      .filter(ts.isIdentifier)
      .filter(isReference)
      .map(({ text }) => text),
  )
})

/** True for the statement with the first syntax error of its file, and for those after it, which may be fragments. */
export function isUnparsed(statement: ts.Statement): boolean {
  const file = statement.getSourceFile()
  const error = firstParseErrorIn(file)
  if (error === undefined) return false
  // A bracket that closes too early ends the statement before the error.
  const broken = file.statements.findLast(
    (each) => each.getStart() < error && file.getLineAndCharacterOfPosition(each.getStart()).character === 0,
  )
  return statement.pos >= (broken?.pos ?? 0)
}
