/** Lists what students have handed in. */
import { lstatSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { unlessThrown } from '../../common/util/errors.js'

/** A file that plays no part in a grade. */
export interface Ignored {
  readonly file: string
  readonly reason: string
}

export const linkReason = 'a link'

/** For another version of the work, which may be the one that the student has meant. */
export const rivalReason = 'a rival that was not judged'

/** Rosters give a person with one name the first name `.`. A name with `._` is macOS's metadata of another file. */
const isHidden = (name: string): boolean => name.startsWith('.') && !/^\.( |[^_].*_assignsubmission_)/.test(name)

/** What systems and tools leave in folders. Nobody means to hand it in, so it is skipped without a word. */
export const isClutter = (name: string): boolean =>
  isHidden(name) || /^(node_modules|__MACOSX|Thumbs\.db|desktop\.ini)$|:Zone\.Identifier$/i.test(name)

export const entriesOf = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => !isClutter(name))
    .sort()
    .map((name) => join(folder, name))

/** Everything in a folder and below it, except folders. A link is not entered, because it may lead in a circle. */
export const pathsBelow = (folder: string): string[] =>
  entriesOf(folder).flatMap((path) => (lstatSync(path).isDirectory() ? pathsBelow(path) : path))

/** `undefined` for a missing path, a broken link or a device. */
export function kindOf(path: string): 'file' | 'folder' | undefined {
  const found = unlessThrown(() => statSync(path))
  return found?.isFile() ? 'file' : found?.isDirectory() ? 'folder' : undefined
}
