/** Finds the XState that a project has installed. The kernel uses this file, too, so it must not import TypeScript. */
import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { isInGalleryFolder } from '../../../common/editor/galleryFolder.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { foldersFrom } from './packageManager.js'
import { packageLocator } from './plugAndPlay.js'

export interface XStateCopy {
  /** Path of the installed XState's `package.json`. */
  readonly manifest: string
  readonly version: string
}

export const isXState = (specifier: string): boolean => specifier === 'xstate' || specifier.startsWith('xstate/')

/**
 * The copy that files in a folder import; `undefined` if there is none.
 * @param consulted receives the paths at which a copy was looked for
 */
export function xstateAt(folder: string, consulted?: Set<string>): XStateCopy | undefined {
  if (isInGalleryFolder(folder)) return undefined
  const manifestIn = (each: string) => join(each, 'node_modules/xstate/package.json')
  // Under Plug'n'Play, a package does not inherit the dependencies of the folders above it.
  const locate = packageLocator(folder)
  for (const manifest of locate ? [resolve(locate(manifestIn(folder)))] : foldersFrom(folder).map(manifestIn)) {
    consulted?.add(manifest)
    const version = unlessThrown(() => String(JSON.parse(readFileSync(manifest, 'utf8')).version))
    if (version !== undefined) return { manifest, version }
  }
  return undefined
}
