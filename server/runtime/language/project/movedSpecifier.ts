/** Says how an import must read after files have moved. The resolver confirms each spelling, in the tree as it will be. */
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path'
import ts from 'typescript'
import { partOfNotebook } from '../notebookFile.js'
import { withoutQuery } from './assets.js'
import { findImport } from './findImport.js'

/** The paths of a file or a folder. */
export type Move = readonly [from: string, to: string]

/** The path of `path` within a folder; `undefined` if it is outside. */
function within(folder: string, path: string): string | undefined {
  const below = relative(folder, path)
  return below.split(sep)[0] === '..' || isAbsolute(below) ? undefined : below
}

function moved(path: string, moves: readonly Move[]): string {
  for (const [from, to] of moves) {
    const below = within(from, path)
    if (below !== undefined) return join(to, below)
  }
  return path
}

const withoutEnding = (path: string): string => path.replace(/\.d\.[cm]?ts$|(?<=[^\\/])\.[^.\\/]+$/, '')

/** A relative import that leads to the same file after the moves. It keeps as much of its spelling as it can. */
export function movedSpecifier(specifier: string, importer: string, moves: readonly Move[]): string {
  const { file } = withoutQuery(specifier)
  const name = partOfNotebook(file)?.notebook ?? file
  const found = name.startsWith('.') ? findImport(name, importer) : undefined
  if (found?.kind !== 'file') return specifier
  const [target, newImporter] = [moved(found.path, moves), moved(importer, moves)]
  const undone = moves.map(([from, to]): Move => [to, from])
  const willExist = (path: string): boolean =>
    [path, moved(path, undone)].some((old) => resolve(moved(old, moves)) === resolve(path) && ts.sys.fileExists(old))
  const leadsThere = (candidate: string): boolean => {
    const then = findImport(candidate, newImporter, undefined, willExist)
    return then.kind === 'file' && then.path === target
  }
  if (leadsThere(name)) return specifier
  const spelt = (path: string): string => {
    const text = relative(dirname(newImporter), path).replaceAll(sep, '/')
    return /^\.\.(?:\/|$)/.test(text) ? text : `./${text}`
  }
  // `./lib` may stand for `lib/index.ts`, and both `./lamp.js` and `./lamp` for `lamp.ts`.
  const named = resolve(dirname(importer), name)
  const shortForms = within(named, found.path)
    ? [moved(named, moves), dirname(target), withoutEnding(target)]
    : [withoutEnding(target) + basename(named).slice(basename(withoutEnding(found.path)).length)]
  return (shortForms.map(spelt).find(leadsThere) ?? spelt(target)) + specifier.slice(name.length)
}
