/** Finds and reads the notebooks that an assistant asks about, in the folders that its client has opened. */
import { readFileSync, realpathSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path'
import { readText } from '../../../notebooks/format/encoding.js'
import { listed } from '../../common/util/amounts.js'
import { unlessThrown } from '../../common/util/errors.js'
import type { FileRange } from '../../frontends/terminal/findings/finding.js'
import { type FileCell, type NotebookFile, notebookOf, readNotebook } from '../../frontends/terminal/notebookFile.js'
import { notebooksIn } from '../../frontends/terminal/notebookPaths.js'

/** Folders of a client, and texts that its user has not saved yet. */
export interface Workspace {
  readonly folders: readonly string[]
  /** Texts of notebooks with unsaved edits, by their paths. */
  readonly unsaved?: { readonly [path: string]: string }
}

/** Choice of a notebook, as all tools take it. */
export interface NotebookInput {
  readonly file?: string | undefined
  readonly text?: string | undefined
}

/** Notebook that the assistant asks about, perhaps with a cell that is in no file. */
export interface Notebook extends NotebookFile {
  /** Absolute path. */
  readonly path: string
  /** Path as shown in answers and messages. */
  readonly name: string
  /** Number of lines of the text. Added cells come after them. */
  readonly lines: number
}

/** An error that tells the assistant why its call cannot be answered, and what to do instead. */
export class Refusal extends Error {}

/** Maximum number of notebooks that a message names. */
const maxNamed = 30

/**
 * Absolute paths of all notebooks in the workspace. A file system root is skipped: some clients start their servers
 * there, and that would search the whole disk.
 */
export const notebooksOf = ({ folders }: Workspace): string[] =>
  folders.filter((folder) => dirname(folder) !== folder).flatMap((folder) => notebooksIn(folder))

/** @throws Refusal if there is no such notebook, or several */
export function notebookFor({ file, text }: NotebookInput, workspace: Workspace): Notebook {
  const path = pathFor(file, text !== undefined, workspace)
  const given = text ?? workspace.unsaved?.[path]
  const name = nameOf(path, workspace)
  const found = given === undefined ? readNotebook(path) : notebookOf(given, path)
  if (typeof found === 'string') throw new Refusal(`${name}: ${found}`)
  const whole = given ?? readText(readFileSync(path), name)
  return { path, name, ...found, lines: whole.split(/\r\n|\n|\r/).length }
}

function pathFor(file: string | undefined, isDraft: boolean, workspace: Workspace): string {
  const { folders } = workspace
  const [first] = folders
  if (first === undefined) throw new Refusal('No folder is open, so there is no notebook.')
  if (file === undefined) {
    if (isDraft) return join(first, 'draft.protocol.md')
    const all = notebooksOf(workspace)
    if (all.length === 1) return all[0]
    if (all.length === 0)
      throw new Refusal('No notebook (*.protocol.md) is in the folders that are open. Name one with `file`.')
    throw new Refusal(`Say with \`file\` which notebook: ${namesOf(all, workspace)}.`)
  }
  const candidates = isAbsolute(file) ? [resolve(file)] : folders.map((folder) => resolve(folder, file))
  const inside = candidates.filter((path) => folders.some((folder) => contains(folder, path)))
  if (inside.length === 0) {
    throw new Refusal(
      `${file} is outside of the folders that are open: ${listed(folders)}. Only notebooks there can be read.`,
    )
  }
  return inside.find((path) => realPath(path) !== undefined) ?? inside[0]
}

/** Names of notebooks, at most {@link maxNamed} of them. */
export function namesOf(paths: readonly string[], workspace: Workspace): string {
  const names = paths.slice(0, maxNamed).map((path) => nameOf(path, workspace))
  const more = paths.length - names.length
  return names.join(', ') + (more > 0 ? ` and ${more} more` : '')
}

function nameOf(path: string, { folders }: Workspace): string {
  const folder = folders.find((each) => contains(each, path))
  return (folder ? relative(folder, path) : path).replaceAll(sep, '/')
}

/** True if a file is inside a folder, after resolving symbolic links in both paths. */
function contains(folder: string, path: string): boolean {
  const real = realPath(path)
  const way = real === undefined ? relative(folder, path) : relative(realPath(folder) ?? folder, real)
  return way !== '' && way !== '..' && !way.startsWith(`..${sep}`) && !isAbsolute(way)
}

/** Path without symbolic links; `undefined` if there is no such file. */
function realPath(path: string): string | undefined {
  return unlessThrown(() => realpathSync(path))
}

/** A notebook, and the cells of it that have to run. */
export interface Chosen {
  readonly notebook: Notebook
  readonly asked: readonly FileCell[]
}

/** The notebook with one more cell at its end, which has to run. */
export function withCell(notebook: Notebook, text: string): Chosen {
  const cell = { id: `${notebook.cells[0].id}-added`, text, line: notebook.lines }
  return { notebook: { ...notebook, cells: [...notebook.cells, cell] }, asked: [cell] }
}

/** A location as shown in answers: `line 12`, `line 2 of the added cell`, or `raft.ts:30` in another file. */
export function placeText({ path, lines }: Notebook, { file, line }: FileRange): string {
  if (resolve(file) !== path) return line === undefined ? file : `${file}:${line}`
  if (line === undefined) return 'the notebook'
  return line > lines ? `line ${line - lines} of the added cell` : `line ${line}`
}
