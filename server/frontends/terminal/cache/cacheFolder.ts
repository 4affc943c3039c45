import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'

/**
 * Folder where results may be stored: `node_modules/.cache/protocol-notebook` of the project, as for other tools of
 * Node.js. Outside of a project it is the user's own folder for caches.
 */
export function cacheFolder(folder = process.cwd()): string {
  const modules = join(folder, 'node_modules')
  if (existsSync(modules)) return join(modules, '.cache/protocol-notebook')
  if (dirname(folder) !== folder) return cacheFolder(dirname(folder))
  return userCacheFolder()
}

/** The CLI's folder inside the user's cache folder. */
export function userCacheFolder(): string {
  const { XDG_CACHE_HOME, LOCALAPPDATA } = process.env
  return join(XDG_CACHE_HOME || LOCALAPPDATA || join(homedir(), '.cache'), 'protocol-notebook')
}
