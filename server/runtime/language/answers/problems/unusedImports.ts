/** Imports that no cell of the notebook uses. */
import ts from 'typescript'
import { usedElsewhere } from '../../affectedCells.js'
import type { LinkedCell } from '../../cell.js'
import { declarationMeantBy } from '../../freeNames.js'
import type { CellProblem } from '../../questions.js'
import { namesDeclaredBy } from '../../scopes.js'
import { isReference, nodesIn } from '../../syntax.js'
import type { NotebookProgram } from '../../types/notebookProgram.js'

/** TypeScript cannot tell, because a cell's module exports all its imports. Its quick fixes need its codes and spans. */
export function unusedImportsOf(program: NotebookProgram, { id, tree, syntax }: LinkedCell): CellProblem[] {
  const imports = tree.statements.filter(ts.isImportDeclaration)
  if (imports.length === 0 || syntax.length > 0) return []
  const elsewhere = usedElsewhere(program.cells).get(id)
  const nodes = nodesIn(tree).flatMap((node) => [node, ...linkedBy(node)])
  const used = new Set(nodes.filter(ts.isIdentifier).filter(isUse).map(declarationMeantBy))
  return imports.flatMap((statement) => {
    const names = namesDeclaredBy(statement)
    const unused = names.filter((name) => !used.has(name) && !elsewhere?.has(name.text) && !name.text.startsWith('_'))
    if (names.length > 1 && unused.length === names.length)
      return hintAt(statement, 6192, 'All imports in import declaration are unused.')
    return unused.map((name) =>
      hintAt(names.length > 1 ? name : statement, 6133, `'${name.text}' is declared but its value is never read.`),
    )
  })
}

/** The nodes within the links of a node's documentation comments. */
const linkedBy = ({ jsDoc = [] }: ts.Node & { jsDoc?: ts.JSDoc[] }): ts.Node[] =>
  jsDoc.flatMap(nodesIn).filter(ts.isJSDocLinkLike).flatMap(nodesIn)

const isUse = (name: ts.Identifier): boolean => isReference(name) || ts.isJSDocLinkLike(name.parent)

const hint = { severity: 'suggestion', unnecessary: true, deprecated: false, related: [] } as const

function hintAt(node: ts.Node, code: number, message: string): CellProblem {
  return { ...hint, start: node.getStart(), end: node.end, code, message }
}

/** Text of a cell, followed by an export of the names that other cells use. */
export function withExports(program: NotebookProgram, { id, text, declarations }: LinkedCell): string {
  const used = usedElsewhere(program.cells).get(id)
  const names = declarations.filter(({ name, exported }) => !exported && used?.has(name))
  return `${text}\nexport { ${names.map(({ name }) => name).join(', ')} }`
}
