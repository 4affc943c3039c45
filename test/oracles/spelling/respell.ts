/** Respells a notebook and the files that it imports, without changing what they mean. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import ts from 'typescript'
import { parseNotebook, serializeNotebook } from '../../../notebooks/format/index.js'
import { assigners, constants, mutations } from './assigners.js'
import { branches, connectives, tables } from './expressions.js'
import { functions, implementations } from './functions.js'
import { keys } from './keys.js'
import { rewritten } from './rewriting.js'

/** In the order in which they apply. Each exchanges two spellings, in both directions at once. */
const rules = { keys, constants, mutations, assigners, tables, connectives, branches, implementations, functions }

export type RuleName = keyof typeof rules

/** Some rules replace what others have written, so it takes several runs to try them all. */
export const styles: readonly (readonly RuleName[])[] = [
  ['keys', 'constants', 'tables', 'connectives', 'branches', 'functions'],
  ['assigners', 'implementations'],
  ['mutations'],
]

/**
 * Overwrites the notebook, and the files that it imports from its folder.
 *
 * @returns the name of each rewrite that was made
 */
export function respell(notebook: string, folder: string, chosen: readonly RuleName[]): string[] {
  const files = new Map<string, string[]>()
  const read = (file: string | undefined): void => {
    if (!file?.startsWith(folder) || files.has(file)) return
    files.set(file, codeOf(file))
    for (const text of files.get(file)!)
      for (const { fileName } of ts.preProcessFile(text).importedFiles) read(imported(fileName, file))
  }
  read(notebook)
  const made: string[] = []
  let texts = [...files.values()].flat()
  for (const [name, rule] of Object.entries(rules))
    if (chosen.includes(name as RuleName)) texts = rewritten(texts, rule, (each) => made.push(each))
  for (const [file, { length }] of files) writeFileSync(file, withCode(file, texts.splice(0, length)))
  return made
}

function imported(specifier: string, importer: string): string | undefined {
  if (!specifier.startsWith('.')) return undefined
  const path = resolve(dirname(importer), specifier)
  return [path.replace(/(\.js)?$/, '.ts'), path].find((file) => /\.(md|[jt]s)$/.test(file) && existsSync(file))
}

function codeOf(file: string): string[] {
  const text = readFileSync(file, 'utf8')
  if (!file.endsWith('.md')) return [text]
  return parseNotebook(text).cells.flatMap((cell) => (cell.kind === 'code' ? cell.text : []))
}

/** The text of a file with other code. */
function withCode(file: string, code: string[]): string {
  if (!file.endsWith('.md')) return code[0]
  const notebook = parseNotebook(readFileSync(file, 'utf8'))
  const cells = notebook.cells.map((cell) => (cell.kind === 'code' ? { ...cell, text: code.shift()! } : cell))
  return serializeNotebook({ ...notebook, cells })
}
