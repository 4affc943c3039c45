/** Carries the renaming of a name or a file into the notebooks that import it, whether they are open or not. */
import type { FileOperationRegistrationOptions, FileRename } from 'vscode-languageserver/node'
import { filePath } from '../../common/editor/fileAddress.js'
import { unlessThrown } from '../../common/util/errors.js'
import { parseCell } from '../../runtime/language/cells.js'
import { fileKey } from '../../runtime/language/fileKey.js'
import { specifiersIn } from '../../runtime/language/imports.js'
import type { Edit } from '../../runtime/language/lint/rule.js'
import { type Occurrence, written } from '../../runtime/language/machines/names/occurrences.js'
import { partOfNotebook } from '../../runtime/language/notebookFile.js'
import { type Move, movedSpecifier } from '../../runtime/language/project/movedSpecifier.js'
import type { NotebookEdits } from './edits.js'
import { imports } from './importers.js'
import type { Machines } from './machines.js'
import type { Server } from './server.js'

/** The edits that rename a thing of one notebook's index, there and in all notebooks that share its declaration. */
export function renamedEverywhere(
  machines: Machines,
  notebook: string,
  { entity }: Occurrence,
  to: string,
): NotebookEdits[] {
  const renamed = (own: string, entities: ReadonlySet<string>, isSkipped: (source: string) => boolean) => {
    const { index, occurrences } = machines.of(own)
    const names = occurrences.all.filter((each) => entities.has(each.entity) && !isSkipped(each.name.source))
    const edits = names.map(({ name }) => ({
      ...name,
      text: written(name, to, index.files.get(name.source)?.text ?? ''),
    }))
    return { notebook: own, edits }
  }
  const shared = new Set(
    [...declarationsOf(machines, notebook)].flatMap(([key, each]) => (each.entity === entity ? key : [])),
  )
  const paths = [...shared].map((key) => filePath(JSON.parse(key)[0])!)
  const others = notebooksAround(machines, paths).filter(
    (other) => other !== notebook && paths.some((path) => unlessThrown(() => imports(filePath(other)!, path))),
  )
  const all = [renamed(notebook, new Set([entity]), () => false)]
  for (const other of others) {
    const same = [...declarationsOf(machines, other)].flatMap(([key, each]) => (shared.has(key) ? each.entity : []))
    // Each notebook gets its own cells' edits, and each file those of the first index that has any.
    const isDone = (source: string) =>
      (source !== other && partOfNotebook(source) !== undefined && !machines.notebooks.findCell(source)) ||
      all.some(({ edits }) => edits.some((edit) => edit.source === source))
    all.push(renamed(other, new Set(same), isDone))
  }
  return all
}

/**
 * An importer reads the saved file of a notebook, whose offsets are not those of its cells. So a declaration is known by
 * its file, kind and name, and by how many like it come before it there.
 */
function declarationsOf(machines: Machines, notebook: string): Map<string, Occurrence> {
  const { index, occurrences } = machines.of(notebook)
  const sources = [...index.files.keys()]
  const inOrder = occurrences.all
    .filter(({ declares }) => declares)
    .sort(({ name: a }, { name: b }) => sources.indexOf(a.source) - sources.indexOf(b.source) || a.start - b.start)
  const found = new Map<string, Occurrence>()
  for (const each of inOrder) {
    const { source, name } = each.name
    const path = filePath(machines.notebooks.findCell(source)?.notebook ?? source)
    const keyOf = (before: number) => JSON.stringify([fileKey(path!), each.kind, name, before])
    let before = 0
    while (path && found.has(keyOf(before))) before++
    if (path) found.set(keyOf(before), each)
  }
  return found
}

/** The open notebooks come first, under the URIs that the editor has for them. */
function notebooksAround({ notebooks, importers }: Machines, paths: readonly string[]): string[] {
  const all = [...notebooks.all.filter(filePath), ...paths.flatMap((path) => importers.around(path))]
  return [...Map.groupBy(all, fileKey).values()].map(([first]) => first)
}

export const renamedFiles: FileOperationRegistrationOptions = {
  filters: [{ scheme: 'file', pattern: { glob: '**' } }],
}

/** The editor asks the user whether it should apply these edits. */
export function register({ connection, machines, edits }: Server): void {
  connection.workspace.onWillRenameFiles(({ files }) => {
    const notebooks = notebooksAround(
      machines,
      files.flatMap(({ oldUri }) => filePath(oldUri) ?? []),
    )
    const all = notebooks.map((notebook) => ({ notebook, edits: movedImports(machines, notebook, files) }))
    const edited = edits.ofNotebooks(all.filter((each) => each.edits.length > 0))
    return 'edit' in edited && all.some((each) => each.edits.length > 0) ? edited.edit : null
  })
}

/** The relative imports of a notebook that would lead elsewhere once the notebook or its files have moved. */
function movedImports(machines: Machines, notebook: string, renames: readonly FileRename[]): Edit[] {
  const moves = renames.map(({ oldUri, newUri }): Move => [filePath(oldUri)!, filePath(newUri)!])
  return machines
    .cellsOf(notebook)
    .map(parseCell)
    .flatMap(({ id: source, tree }) =>
      specifiersIn(tree).flatMap((literal) => {
        const specifier = movedSpecifier(literal.text, filePath(notebook)!, moves)
        if (specifier === literal.text) return []
        const [start, end] = [literal.getStart() + 1, literal.end - 1]
        const special = new RegExp(`[\\\\${tree.text[end]}]${tree.text[end] === '`' ? '|\\$(?={)' : ''}`, 'g')
        return { source, start, end, text: specifier.replace(special, '\\$&') }
      }),
    )
}
