/** Renames a name in its cell, in the cells that use it, and in the files that they import. */

import { posix } from 'node:path'
import ts from 'typescript'
import { listedBy } from '../imports.js'
import type { Asked, DocumentChanges, Renamed, Renaming } from '../questions.js'
import { isName } from '../syntax.js'
import { notebookOf } from '../types/importedNotebooks.js'
import type { CellModule, NotebookProgram } from '../types/notebookProgram.js'
import { documentAt, isOwn, rangeIn, rangeOfText, textOf, within } from './places.js'
import { preferencesOf } from './style.js'

export function prepareRename(
  program: NotebookProgram,
  module: CellModule,
  { offset }: Asked<'prepareRename'>,
): Renaming {
  const at = within(module, offset)
  const info = program.service.getRenameInfo(module.path, at, preferencesOf(program))
  if (!info.canRename) return { refusal: info.localizedErrorMessage }
  const range = rangeIn(module, info.triggerSpan)
  if (!range || info.fileToRename) return { refusal: 'There is nothing to rename here.' }
  const found = occurrencesOf(program, module.path, at)
  return 'refusal' in found ? found : { range, placeholder: info.displayName }
}

export function renamed(program: NotebookProgram, module: CellModule, { offset, to }: Asked<'rename'>): Renamed {
  const ready = prepareRename(program, module, { offset })
  if ('refusal' in ready) return ready
  if (isName(ready.placeholder) && !isName(to)) return { refusal: `'${to}' cannot be a name in TypeScript.` }
  const found = occurrencesOf(program, module.path, within(module, offset))
  if ('refusal' in found) return found
  const changes: { [uri: string]: DocumentChanges } = {}
  for (const { path, span, prefix, suffix } of found.occurrences) {
    const document = documentAt(program, path)
    if (!document) return { refusal: `${path} cannot be read.` }
    const known = (changes[document.uri] ??= { text: document.text, changes: [] })
    known.changes.push({ range: rangeOfText(document.text, span), newText: prefix + to + suffix })
  }
  return { changes }
}

interface Occurrence {
  readonly path: string
  readonly span: ts.TextSpan
  /** Text around the new name that expands a shorthand: `{ name }` becomes `{ name: newName }`. */
  readonly prefix: string
  readonly suffix: string
}

/**
 * All occurrences of a name. TypeScript renames within one file, and writes `as` into imports and exports. This
 * function follows the name to other cells and to the user's files.
 */
function occurrencesOf(
  program: NotebookProgram,
  path: string,
  offset: number,
): { occurrences: Occurrence[] } | { refusal: string } {
  const found = new Map<string, Occurrence>()
  const asked = new Set<string>()
  const waiting = [{ path, offset }]
  for (let next = waiting.pop(); next; next = waiting.pop()) {
    const key = `${next.path}:${next.offset}`
    if (asked.has(key)) continue
    asked.add(key)
    const locations = program.service.findRenameLocations(next.path, next.offset, false, false, preferencesOf(program))
    for (const { fileName, textSpan, prefixText = '', suffixText = '' } of locations ?? []) {
      const cell = program.moduleAt(fileName)?.cell
      if (cell && !isOwn(cell.text, textSpan)) continue
      const name = textOf(program, fileName)?.slice(textSpan.start, textSpan.start + textSpan.length) ?? ''
      if (!cell && !program.isAuthored(fileName)) {
        return { refusal: `'${name}' is declared in ${libraryOf(fileName)}, which cannot be changed.` }
      }
      const place = `${fileName}:${textSpan.start}`
      const beyond = importedDeclarations(program, fileName, textSpan.start)
      if (!found.has(place) || beyond) {
        const prefix = beyond ? '' : prefixText
        const suffix = beyond ? '' : suffixText
        found.set(place, { path: fileName, span: textSpan, prefix, suffix })
      }
      if (beyond) waiting.push({ path: fileName, offset: textSpan.start }, ...beyond)
      if (cell) waiting.push(...inOtherCells(program, cell.id, textSpan.start))
    }
  }
  return { occurrences: [...found.values()] }
}

interface FilePlace {
  readonly path: string
  readonly offset: number
}

/** Places in other cells that declare or use the name at an offset of a cell. */
function inOtherCells(program: NotebookProgram, id: string, offset: number): FilePlace[] {
  const module = program.module(id)
  if (!module) return []
  const use = module.cell.uses.find(({ spans }) => spans.some(({ start }) => start === offset))
  if (use) {
    const declaring = program.module(use.cell)
    const declared = declaring?.cell.declarations.find(({ name }) => name === use.name)
    return declaring && declared ? [{ path: declaring.path, offset: declared.start }] : []
  }
  const declared = module.cell.declarations.find(({ start }) => start === offset)
  if (!declared) return []
  return program.cells.flatMap(({ id: user, uses }) => {
    const span = uses.find(({ name, cell }) => name === declared.name && cell === id)?.spans[0]
    const path = program.module(user)?.path
    return span && path !== undefined ? [{ path, offset: span.start }] : []
  })
}

/**
 * Declarations of the name at an offset in `import { name }` or `export { name }`; `undefined` if no such name is
 * there, or if only a library declares it.
 */
function importedDeclarations(program: NotebookProgram, path: string, offset: number): FilePlace[] | undefined {
  const file = program.program.getSourceFile(path)
  for (const statement of file?.statements ?? []) {
    if (statement.pos > offset || statement.end <= offset) continue
    const specifier = listedBy(statement)?.find((each) => each.name.getStart(file) === offset && !each.propertyName)
    if (!specifier) return undefined
    if (ts.isExportSpecifier(specifier) && !specifier.parent.parent.moduleSpecifier) return []
    return declarationOf(program, specifier)
  }
  return undefined
}

function declarationOf(
  program: NotebookProgram,
  { name }: ts.ImportSpecifier | ts.ExportSpecifier,
): FilePlace[] | undefined {
  const checker = program.program.getTypeChecker()
  const symbol = checker.getSymbolAtLocation(name)
  const target = symbol && symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol
  const places = (target?.declarations ?? []).flatMap((declaration) => {
    const declared = ts.getNameOfDeclaration(declaration)
    const { fileName } = declaration.getSourceFile()
    return declared && program.isAuthored(fileName) ? [{ path: fileName, offset: declared.getStart() }] : []
  })
  return places.length > 0 ? places : undefined
}

/** Name by which a library or another notebook is imported. */
function libraryOf(path: string): string {
  const notebook = notebookOf(path)
  if (notebook !== undefined) return posix.basename(notebook)
  const installed = /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1]
  return installed ?? (/\/(server|protocols)\//.test(path) ? 'protocol-notebook' : 'a library')
}
