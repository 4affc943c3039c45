/** Makes slips mechanically, by small edits of a correct cell. */
import ts from 'typescript'
import { type CellSource, parseCell } from '../../../../../server/runtime/language/cells.js'
import { calledName, nodesIn } from '../../../../../server/runtime/language/syntax.js'
import { lineAt } from './underlined.js'

interface Edit {
  readonly start: number
  readonly end: number
  readonly text: string
  /** The code in whose lines the error belongs. Default: the new text. */
  readonly blamed?: ts.Node
}

export interface Mutant extends CellSource {
  readonly change: string
  readonly firstLine: number
  readonly lastLine: number
}

const replace = (node: ts.Node, text: string): Edit => ({ start: node.getStart(), end: node.end, text })

const remove = (node: ts.Node): Edit => ({
  ...replace(node, ''),
  end: node.end + Number(node.getSourceFile().text[node.end] === ','),
})

const misspell = (node: ts.Node): Edit | false =>
  /^'?\w{5}/.test(node.getText()) && replace(node, node.getText().replace(/(\w\w)(\w)/, '$1$2$2'))

const isInLibraryCall = (node: ts.Node): boolean =>
  !!ts.findAncestor(
    node,
    (each) =>
      ts.isCallExpression(each) &&
      /^(?:setup|createMachine|protocol|with|check|simulate|scenario)$/.test(calledName(each)),
  )

/** Keys of XState and of the library. To misspell a key that the author chooses only renames something. */
const fixedKeys =
  /^(?:types|guards?|actions|delays|context|events|initial|states|on|entry|after|always|target|name|nodes|machine|count|durable|network|loss|faults|crash|max|inputs|event|properties|timing|within|expect|only|runs|duration|latency)$/

const isOption = (node: ts.Node): node is ts.PropertyAssignment =>
  ts.isPropertyAssignment(node) && fixedKeys.test(node.name.getText()) && isInLibraryCall(node)

/** For each kind of slip, its edit at a node. */
const edits = {
  'missing key': (node) =>
    isOption(node) &&
    /^(?:initial|name|machine|max|event)$/.test(node.name.getText()) && { ...remove(node), blamed: node.parent },
  'misplaced key': (node) =>
    isOption(node) &&
    ts.isObjectLiteralExpression(node.initializer) &&
    node.initializer.properties.length > 0 &&
    replace(
      node,
      node.initializer
        .getText()
        .slice(1, -1)
        .replace(/,?\s*$/, ''),
    ),
  'wrong shape': (node) =>
    isOption(node) &&
    replace(node.initializer, ts.isNumericLiteral(node.initializer) ? `'${node.initializer.text}'` : '1'),
  'misspelt key': (node) => isOption(node) && misspell(node.name),
  'misspelt member': (node) => ts.isPropertyAccessExpression(node) && misspell(node.name),
  'misspelt function': (node) =>
    ts.isCallExpression(node) && ts.isIdentifier(node.expression) && misspell(node.expression),
  'misspelt string': (node) =>
    isOption(node) &&
    node.name.getText() !== 'name' &&
    ts.isStringLiteral(node.initializer) &&
    misspell(node.initializer),
  'missing import': (node) => ts.isImportSpecifier(node) && remove(node),
  'missing await': (node) =>
    ts.isAwaitExpression(node) && ts.isVariableDeclaration(node.parent) && replace(node, node.expression.getText()),
  'missing bracket': (node) =>
    (ts.isObjectLiteralExpression(node) || ts.isArrayLiteralExpression(node) || ts.isCallExpression(node)) && {
      start: node.end - 1,
      end: node.end,
      text: '',
    },
  'missing comma': (node) =>
    ts.isPropertyAssignment(node) &&
    node !== node.parent.properties.at(-1) && { start: node.end, end: node.end + 1, text: '' },
} satisfies Record<string, (node: ts.Node) => Edit | false>

export type Kind = keyof typeof edits

export const kinds = Object.keys(edits) as Kind[]

export const mutantsOf = (cell: CellSource, kind: Kind): Mutant[] =>
  nodesIn(parseCell(cell).tree).flatMap((node) => {
    const edit: Edit | false = edits[kind](node)
    if (!edit) return []
    const { start, end, blamed } = edit
    const text = cell.text.slice(0, start) + edit.text + cell.text.slice(end)
    return {
      id: cell.id,
      text,
      change: `${cell.text.slice(start, end).split('\n')[0]} → ${text.split('\n')[lineAt(text, start) - 1].trim()}`,
      // A bracket that begins its line is missing after the line above.
      firstLine: lineAt(text, blamed?.getStart() ?? (edit.text ? start : text.slice(0, start).trimEnd().length)),
      lastLine: blamed ? lineAt(cell.text, blamed.end) : lineAt(text, start + edit.text.length),
    }
  })
