/**
 * No machine is written twice: two notebooks that need the same one import it, from each other, from a `.ts` file
 * beside them, or from the library. Names do not matter here, because a copy with other names is still a copy.
 */
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { parseNotebook } from '../../../notebooks/format/index.js'
import { fileOf, gallery, originals } from './notebooks.js'

/** Share of the pieces of two machines that both have, from which one counts as a copy of the other. */
const copied = 0.5
/** Machines with fewer words are alike because there is little to say: "it asks, and waits for the answer". */
const fewest = 36
/** Number of words of a piece. */
const length = 6

interface Written {
  readonly where: string
  readonly name: string
  readonly words: readonly string[]
}

const machinesIn = (where: string, text: string): Written[] =>
  variablesIn(ts.createSourceFile('cell.ts', text, ts.ScriptTarget.Latest, true)).flatMap(({ name, initializer }) => {
    const states = initializer && configurationIn(initializer)
    return states ? [{ where, name: name.getText(), words: wordsOf(states) }] : []
  })

function variablesIn(node: ts.Node): ts.VariableDeclaration[] {
  if (ts.isVariableDeclaration(node)) return [node]
  const found: ts.VariableDeclaration[] = []
  ts.forEachChild(node, (child) => void found.push(...variablesIn(child)))
  return found
}

/** Argument of `createMachine`. */
const configurationIn = (node: ts.Node): ts.Node | undefined =>
  ts.isCallExpression(node) && /\bcreateMachine$/.test(node.expression.getText())
    ? node.arguments[0]
    : ts.forEachChild(node, configurationIn)

const keywords = new Set([
  'after',
  'always',
  'actions',
  'entry',
  'exit',
  'guard',
  'initial',
  'on',
  'reenter',
  'states',
  'target',
  'type',
])

/** States and transitions in a form that does not depend on names, nor on what the actions do. */
function wordsOf(node: ts.Node): string[] {
  if (ts.isPropertyAssignment(node) && node.name.getText() === 'context') return []
  if (ts.isArrowFunction(node) || ts.isCallExpression(node)) return ['code']
  if (ts.isIdentifier(node) || ts.isLiteralExpression(node)) return [keywords.has(node.text) ? node.text : 'name']
  if (node.getChildCount() > 0) return node.getChildren().flatMap(wordsOf)
  return /^[{}]|true$/.test(node.getText()) ? [node.getText()] : []
}

function sharedBy(one: Written, other: Written): number {
  const [ours, theirs] = [one, other].map(
    ({ words }) => new Set(words.slice(length - 1).map((_, i) => words.slice(i, i + length).join(' '))),
  )
  const both = [...ours].filter((piece) => theirs.has(piece)).length
  return both / (ours.size + theirs.size - both)
}

const sources = (folder: string) =>
  readdirSync(folder)
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => machinesIn(basename(file), readFileSync(join(folder, file), 'utf8')))

test('no notebook repeats a machine of another notebook or of the library', () => {
  const notebooks = originals.flatMap((name) =>
    parseNotebook(readFileSync(fileOf(name), 'utf8'))
      .cells.filter(({ kind }) => kind === 'code')
      .flatMap(({ text }) => machinesIn(name, text)),
  )
  const parts = fileURLToPath(new URL('../../../../protocols/library/parts', import.meta.url))
  const machines = [...notebooks, ...sources(gallery), ...sources(parts)].filter(({ words }) => words.length >= fewest)
  assert.ok(machines.length > 30, `There are only ${machines.length} machines.`)
  const copies = machines.flatMap((one, i) =>
    machines
      .slice(i + 1)
      .filter((other) => one.where !== other.where && sharedBy(one, other) >= copied)
      .map((other) => `"${one.name}" of ${one.where} is "${other.name}" of ${other.where}`),
  )
  assert.deepEqual(copies, [], 'Import the machine, or move it into protocols/library.')
})
