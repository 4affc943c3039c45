/** What a page and a Markdown document say alike about a cell. */
import { dirname, relative, resolve, sep } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import type { ExportedCell } from '../../../common/editor/notebookExport.js'
import { type CellOutput, isNotice } from '../../../common/report/output.js'
import { withoutLocalPaths } from '../../../runtime/execution/localPaths.js'
import { isReallyWithin } from '../../../runtime/language/project/projectFolder.js'
import { isInstalled } from '../../../runtime/language/project/tsconfigs.js'
import { dependenciesOf } from '../dependencies/dependencies.js'
import { boundaryOf, type Places } from './links.js'

export const lackTexts: { readonly [Lack in NonNullable<ExportedCell['lack']>]: string } = {
  stale: 'Stale result: the code has changed since this run.',
  missing: 'No result: this cell has not run.',
  unfinished: 'Incomplete result: this cell has not run to its end.',
}

/** Folded code shows its first line, as in the editor. A comment there loses its slashes. */
export const titleOfCode = (code: string): string =>
  code
    .trimStart()
    .split('\n', 1)[0]
    .replace(/^\/\/\s*/, '')

export function plainTextOf(output: CellOutput): string {
  if (output.type !== 'error') return stripVTControlCharacters(output.text)
  const { name, message, excerpt = [] } = output.error
  return [isNotice(name) ? message : `${name}: ${message}`, ...excerpt].join('\n')
}

/** The cells with their results as an export may show them. Prose and code stay as their author wrote them. */
export const forExport = (cells: readonly ExportedCell[], places: Places): ExportedCell[] => [
  ...cells.map((cell) => ({ ...cell, outputs: withoutLocalPaths(withJoinedStreams(cell.outputs), places.notebook) })),
  ...appendixOf(cells, places),
]

/** A reviewer needs the model, even if it is in other files. Only the project's own are included. */
function appendixOf(cells: readonly ExportedCell[], places: Places): ExportedCell[] {
  const code = cells.flatMap(({ kind, text }, index) => (kind === 'code' ? { id: String(index), text } : []))
  const files = [...dependenciesOf(places.notebook, code).modules].flatMap(([path, text]): ExportedCell | [] => {
    const name = relative(dirname(resolve(places.notebook)), path).replaceAll(sep, '/')
    const isOwn = isReallyWithin(path, boundaryOf(places)) && !isInstalled(path)
    return isOwn ? { kind: 'code', text: `// ${name}\n${text.trimEnd()}`, folded: true, isFile: true, outputs: [] } : []
  })
  return files.length > 0 ? [{ kind: 'text', text: '## Imported files', outputs: [] }, ...files] : []
}

/** Printed text arrives in pieces, which may end within a line. */
function withJoinedStreams(outputs: readonly CellOutput[]): CellOutput[] {
  const joined: CellOutput[] = []
  for (const output of outputs) {
    const last = joined.at(-1)
    if (output.type === 'stream' && last?.type === 'stream')
      joined[joined.length - 1] = { ...last, text: last.text + output.text }
    else joined.push(output)
  }
  return joined
}
