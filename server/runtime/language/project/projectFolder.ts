/** Says where a project ends. Nothing from beyond may get into an export. */
import { existsSync, realpathSync } from 'node:fs'
import { homedir } from 'node:os'
import { isAbsolute, join, relative, resolve, sep } from 'node:path'
import { unlessThrown } from '../../../common/util/errors.js'
import { foldersFrom, lockFiles } from './packageManager.js'

/** The repository around a folder, or else its installation or its package, or else the folder itself. */
export function projectFolder(folder: string): string {
  // Many a home folder has a repository of settings, or a stray package.json.
  const candidates = foldersFrom(folder).filter((each) => !isWithin(homedir(), each))
  const holding = (...names: string[]) => candidates.find((each) => names.some((name) => existsSync(join(each, name))))
  return holding('.git') ?? holding(...lockFiles) ?? holding('package.json') ?? folder
}

/** The path with its symbolic links resolved, if it exists. */
export const realPath = (path: string): string => unlessThrown(() => realpathSync(path)) ?? resolve(path)

/** Is the path the folder, or below it? Links are not followed. */
export function isWithin(path: string, folder: string): boolean {
  const way = relative(folder, path)
  return way.split(sep)[0] !== '..' && !isAbsolute(way)
}

/** Is the file in the folder, once all links are followed? */
export const isReallyWithin = (file: string, folder: string): boolean => isWithin(realPath(file), realPath(folder))
