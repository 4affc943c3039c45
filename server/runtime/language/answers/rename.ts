/** Renames a name in its cell, in the cells that use it, and in the files that they import. */

import { posix } from 'node:path'
import ts from 'typescript'
import type { LinkedCell } from '../cell.js'
import { listedBy } from '../imports.js'
import type { DocumentChanges } from '../questions.js'
import { isName } from '../syntax.js'
import { notebookOf } from '../types/importedNotebooks.js'
import type { CellAnswer, NotebookProgram } from '../types/notebookProgram.js'
import { documentAt, type FilePlace, isOwn, rangeIn, rangeOfText, within } from './places.js'
import { preferencesOf } from './style.js'

export const prepareRename: CellAnswer<'prepareRename'> = (program, module, { offset }) => {
  const at = within(module, offset)
  const info = program.service.getRenameInfo(module.path, at, preferencesOf(program))
  if (!info.canRename) return { refusal: info.localizedErrorMessage }
  const range = rangeIn(module, info.triggerSpan)
  if (!range || info.fileToRename) return { refusal: 'There is nothing to rename here.' }
  const found = occurrencesOf(program, module.path, at)
  return 'refusal' in found ? found : { range, placeholder: info.displayName }
}

export const renamed: CellAnswer<'rename'> = (program, module, { offset, to }) => {
  const ready = prepareRename(program, module, { offset })
  if ('refusal' in ready) return ready
  if (isName(ready.placeholder) && !isName(to)) return { refusal: `'${to}' cannot be a name in TypeScript.` }
  const found = occurrencesOf(program, module.path, within(module, offset))
  if ('refusal' in found) return found
  const changes: { [uri: string]: DocumentChanges } = {}
  for (const { fileName: path, textSpan, prefixText = '', suffixText = '' } of found.occurrences) {
    const document = documentAt(program, path)
    if (!document) return { refusal: `${path} cannot be read.` }
    const known = (changes[document.uri] ??= { text: document.text, changes: [] })
    known.changes.push({ range: rangeOfText(document.text, textSpan), newText: prefixText + to + suffixText })
  }
  return { changes }
}

/**
 * All occurrences of a name. TypeScript renames within one file, and writes `as` into imports and exports. This
 * function follows the name to other cells and to the user's files.
 */
function occurrencesOf(
  program: NotebookProgram,
  path: string,
  offset: number,
): { occurrences: ts.RenameLocation[] } | { refusal: string } {
  const found = new Map<string, ts.RenameLocation>()
  const asked = new Set<string>()
  const waiting = [{ path, offset }]
  for (let next = waiting.pop(); next; next = waiting.pop()) {
    const key = `${next.path}:${next.offset}`
    if (asked.has(key)) continue
    asked.add(key)
    const locations = program.service.findRenameLocations(next.path, next.offset, false, false, preferencesOf(program))
    for (const location of locations ?? []) {
      const { fileName, textSpan } = location
      const cell = program.moduleAt(fileName)?.cell
      if (cell && !isOwn(cell.text, textSpan)) continue
      const name = program.analysedText(fileName)?.slice(textSpan.start, textSpan.start + textSpan.length) ?? ''
      if (!cell && !program.isAuthored(fileName)) {
        return { refusal: `'${name}' is declared in ${libraryOf(fileName)}, which cannot be changed.` }
      }
      const place = `${fileName}:${textSpan.start}`
      const beyond = importedDeclarations(program, fileName, textSpan.start)
      if (beyond) {
        // The declaration is renamed, too, so this needs no `as`.
        found.set(place, { fileName, textSpan })
        waiting.push({ path: fileName, offset: textSpan.start }, ...beyond)
      } else if (!found.has(place)) found.set(place, location)
      if (cell) waiting.push(...inOtherCells(program, cell, textSpan.start))
    }
  }
  return { occurrences: [...found.values()] }
}

/** Places in other cells that declare or use the name at an offset of a cell. */
function inOtherCells(program: NotebookProgram, { id, uses, declarations }: LinkedCell, offset: number): FilePlace[] {
  const use = uses.find(({ spans }) => spans.some(({ start }) => start === offset))
  if (use) {
    const declaring = program.module(use.cell)
    const declared = declaring?.cell.declarations.find(({ name }) => name === use.name)
    return declaring && declared ? [{ path: declaring.path, offset: declared.start }] : []
  }
  const declared = declarations.find(({ start }) => start === offset)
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
  const statement = file?.statements.find(({ pos, end }) => pos <= offset && offset < end)
  const listed = statement && listedBy(statement)
  const specifier = listed?.find((each) => each.name.getStart(file) === offset && !each.propertyName)
  if (!specifier) return undefined
  if (ts.isExportSpecifier(specifier) && !specifier.parent.parent.moduleSpecifier) return []
  const checker = program.program.getTypeChecker()
  const symbol = checker.getSymbolAtLocation(specifier.name)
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
