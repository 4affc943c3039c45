/** Finds what each student has handed in. */
import { readdirSync, statSync } from 'node:fs'
import { basename, join, relative, resolve } from 'node:path'
import { listed } from '../../../common/wire/text/amounts.js'

export type Submission = { readonly name: string } & (
  | { readonly path: string }
  /** Why there is no file to judge. */
  | { readonly lack: string }
)

/** Archives unpack into folders of their own, but a deeper search could follow links in a circle. */
const maxDepth = 3

/**
 * @param place a folder with a subfolder or a file for each student, or one file
 * @param wanted name of the file that students hand in
 * @param results folder of the results, which is no submission
 * @throws Error if there are none
 */
export function submissionsIn(place: string, wanted: string, results: string): Submission[] {
  const kind = kindOf(place)
  if (!kind) throw new Error(`There is no folder or file ${place}.`)
  const ending = /(\.ko)?\.protocol\.md$|\.\w+$/
  const nameOf = (path: string) => basename(path).replace(ending, '')
  if (kind === 'file') return [{ name: nameOf(place), path: resolve(place) }]
  const entries = entriesOf(place).filter((path) => resolve(path) !== resolve(results))
  const found = entries.flatMap((path): Submission[] => {
    if (kindOf(path) !== 'file') return [{ name: basename(path), ...fileIn(path, wanted) }]
    // A name must be unique, because it is that of a file with the results.
    const isShared = entries.some(
      (other) => other !== path && nameOf(other).toLowerCase() === nameOf(path).toLowerCase(),
    )
    const name = isShared ? basename(path) : nameOf(path)
    if (/\.(zip|tar|t?gz|7z|rar)$/i.test(path)) return [{ name, lack: `Unpack ${basename(path)} into a folder.` }]
    return path.toLowerCase().endsWith(wanted.replace(/^.*\./, '.')) ? [{ name, path: resolve(path) }] : []
  })
  if (found.length === 0)
    throw new Error(`${place} has no submission. Give each student a folder in it, with the file ${wanted}.`)
  return found.sort((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }))
}

/** The wanted file in a student's folder, or in the nearest folder below it that has one. */
function fileIn(folder: string, wanted: string): { path: string } | { lack: string } {
  const plain = (path: string) => basename(path).toLowerCase()
  const anyLanguage = (path: string) => plain(path).replace('.ko.protocol.md', '.protocol.md')
  let level = [folder]
  try {
    for (let depth = 0; depth < maxDepth; depth++) {
      level = level.filter((path) => kindOf(path) === 'folder').flatMap(entriesOf)
      const alike = level.filter((path) => anyLanguage(path) === anyLanguage(wanted) && kindOf(path) === 'file')
      if (alike.length === 1) return { path: resolve(alike[0]) }
      if (alike.length > 1) return { lack: `Keep only one of ${listed(alike.map((path) => relative(folder, path)))}.` }
    }
  } catch (error) {
    return { lack: `The folder cannot be read: ${(error as Error).message}` }
  }
  return { lack: `There is no file ${wanted}.` }
}

const entriesOf = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => !/^\.|^(node_modules|__MACOSX)$/.test(name))
    .map((name) => join(folder, name))

/** `undefined` for a missing path, a broken link or a device. */
function kindOf(path: string): 'file' | 'folder' | undefined {
  try {
    const found = statSync(path)
    return found.isFile() ? 'file' : found.isDirectory() ? 'folder' : undefined
  } catch {
    return undefined
  }
}
