/** Finds the notebooks whose results may differ since a commit. */
import { spawnSync } from 'node:child_process'
import { isBuiltin } from 'node:module'
import { basename, dirname, resolve } from 'node:path'
import { importGraphOf } from '../language/project/importGraph.js'
import { readNotebook } from './notebookFile.js'

/**
 * Notebooks that a change may concern. Changes are those since the current branch left `since`, also those that are not
 * committed. A notebook is left out only if nothing in it refers to a changed file.
 *
 * @returns the reason if Git cannot say what has changed
 */
export function changedNotebooks(notebooks: readonly string[], since: string): string[] | string {
  const changed = changedFiles(since)
  if (typeof changed === 'string') return changed
  // Another version of a package may change every result.
  if (changed.some((file) => packageFiles.test(basename(file)))) return [...notebooks]
  return notebooks.filter((notebook) => isConcerned(notebook, changed))
}

const packageFiles = /^(?:package(?:-lock)?\.json|npm-shrinkwrap\.json|yarn\.lock|pnpm-lock\.yaml|bun\.lockb?)$/

/** Absolute paths of the changed files. */
function changedFiles(since: string): string[] | string {
  const unknown = `Git knows no common commit with "${since}". In a pipeline, fetch the whole history first.`
  // A name that begins with a dash would be an option of Git.
  const start = since.startsWith('-') ? undefined : git('merge-base', since, 'HEAD')
  const root = git('rev-parse', '--show-toplevel')
  if (root === undefined) return 'This folder is in no Git repository, so --changed-since cannot be used.'
  if (start === undefined) return unknown
  const lists = [
    git('-C', root, 'diff', '--name-only', '--no-renames', '-z', start),
    git('-C', root, 'ls-files', '--others', '--exclude-standard', '-z'),
  ]
  if (lists.includes(undefined)) return unknown
  return lists.flatMap((list = '') => list.split('\0').filter(Boolean)).map((file) => resolve(root, file))
}

/** Output of Git without the last line break; `undefined` if it fails. */
function git(...args: string[]): string | undefined {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', maxBuffer: 2 ** 28 })
  return status === 0 ? stdout.replace(/\n$/, '') : undefined
}

function isConcerned(notebook: string, changed: readonly string[]): boolean {
  const read = readNotebook(notebook)
  // The run explains why the notebook cannot be read.
  if (typeof read === 'string' || changed.includes(resolve(notebook))) return true
  const { files, others, consulted } = importGraphOf(resolve(notebook))
  if (changed.some((file) => files.has(file) || consulted.has(file))) return true
  // A package may be built from files of the same repository.
  if (others.some(([specifier, { kind }]) => kind === 'package' && !isBuiltin(specifier))) return true
  const texts = [...files.values()]
  // Code may also read a file while it runs, or all files of a folder. Then it has the name of the file or the folder.
  return changed.some((file) =>
    [basename(file).replace(/\..*$/s, ''), basename(dirname(file))].some((name) =>
      texts.some((text) => text.includes(name)),
    ),
  )
}
