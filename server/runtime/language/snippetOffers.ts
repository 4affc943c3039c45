/** The snippets that fit a place in a cell, each with the changes that declare the names in it. */

import ts from 'typescript'
import { type CompletionItem, CompletionItemKind, InsertTextFormat } from 'vscode-languageserver-types'
import { rangeOfText } from './answers/places.js'
import { orderOfSnippet } from './answers/ranking.js'
import type { LinkedCell } from './cell.js'
import { importInsertion } from './imports.js'
import { type Snippet, snippets } from './snippets.js'
import { nodeAt, plainName } from './syntax.js'

interface Insertion {
  readonly at: number
  readonly text: string
}

/** @param file syntax of the cell's module */
export function snippetsAt(cell: LinkedCell, file: ts.SourceFile, offset: number): CompletionItem[] {
  const node = nodeAt(file, offset)
  const forms = formsAt(node, offset)
  const properties = propertiesAround(node)
  return snippets
    .filter(({ form }) => forms.includes(form))
    .map((snippet): CompletionItem => {
      const { prefix, description, body, xstate = [], kit = [], kind } = snippet
      const imports = [importOf(cell, file, 'xstate', xstate), importOf(cell, file, 'protocol-notebook', kit)].flat()
      const atTop = imports.flatMap(({ at, text }) => (at === 0 ? [text] : []))
      const insertions = [
        ...(atTop.length > 0 ? [{ at: 0, text: atTop.join('') + (cell.imports.length > 0 ? '' : '\n') }] : []),
        ...imports.filter(({ at }) => at > 0),
        ...(kind ? kindOf(properties, kind) : []),
      ]
      const additionalTextEdits = insertions.map(({ at, text }) => ({
        range: rangeOfText(cell.text, { start: at, length: 0 }),
        newText: text,
      }))
      return {
        label: prefix,
        kind: CompletionItemKind.Snippet,
        labelDetails: { description },
        sortText: orderOfSnippet(snippet, properties !== undefined),
        insertText: body,
        insertTextFormat: InsertTextFormat.Snippet,
        additionalTextEdits,
      }
    })
}

function formsAt(node: ts.Node, offset: number): readonly Snippet['form'][] {
  const line = node.getSourceFile().text.slice(0, offset).split('\n').at(-1) ?? ''
  const isInText = ts.isStringLiteralLike(node) || ts.isTemplateExpression(node) || /(?:^|\s)\/[/*]|^\s*\*/.test(line)
  const isAfterDot = /(?<!\.)\.\s*[\w$]*$/.test(line)
  if (isInText || isAfterDot || ts.findAncestor(node, (each) => ts.isTypeNode(each) || ts.isImportDeclaration(each)))
    return []
  const around = ts.isIdentifier(node) ? node.parent : node
  if (ts.isObjectLiteralExpression(around) || ts.isShorthandPropertyAssignment(around)) {
    return /:\s*$/.test(line) ? ['expression'] : ['member']
  }
  if (ts.isSourceFile(around) || ts.isBlock(around) || ts.isExpressionStatement(around))
    return ['statement', 'expression']
  return 'name' in around && around.name === node ? [] : ['expression']
}

/** Imports the names that are not in the cell's scope yet, extending its import of `module` if it has one. */
function importOf(cell: LinkedCell, file: ts.SourceFile, module: string, names: readonly string[]): Insertion[] {
  const isKnown = (name: string) => cell.visible.has(name) || cell.declarations.some((each) => each.name === name)
  const missing = names.filter((name) => !isKnown(name.replace('type ', ''))).join(', ')
  return missing === '' ? [] : [importInsertion(file, module, missing)]
}

const propertiesAround = (node: ts.Node): ts.Expression | undefined =>
  ts.findAncestor(
    node,
    (each): each is ts.PropertyAssignment => ts.isPropertyAssignment(each) && plainName(each.name) === 'properties',
  )?.initializer

/** Adds a property constructor to the parameter of the enclosing `properties: ({ always }) => ...`. */
function kindOf(value: ts.Expression | undefined, kind: string): Insertion[] {
  if (!value || !ts.isFunctionLike(value)) return []
  const pattern = value.parameters[0]?.name
  if (!pattern) return [{ at: value.parameters.pos, text: `{ ${kind} }` }]
  if (!ts.isObjectBindingPattern(pattern) || pattern.elements.some(({ name }) => name.getText() === kind)) return []
  const last = pattern.elements.at(-1)
  return [last ? { at: last.end, text: `, ${kind}` } : { at: pattern.elements.pos, text: ` ${kind} ` }]
}
