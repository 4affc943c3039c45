/** Files in the user's cache folder that only save time. So errors are ignored. */
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { unlessThrown } from '../../../common/wire/errors.js'
import { makeFolder, writeWhole } from '../../../runtime/execution/files.js'
import { userCacheFolder } from './cacheFolder.js'

const mostDays = 30

/** @param name path in the cache folder */
export function readCached(name: string): Buffer | undefined {
  return unlessThrown(() => readFileSync(join(userCacheFolder(), name)))
}

export function writeCached(name: string, content: () => string | Uint8Array): void {
  try {
    const file = join(userCacheFolder(), name)
    makeFolder(dirname(file), 0o700)
    writeWhole(file, content())
    removeOld(dirname(file))
  } catch {}
}

/** Deletes old cache files, which earlier versions leave behind. One that is still in use is simply written again. */
function removeOld(folder: string): void {
  for (const name of readdirSync(folder)) {
    const file = join(folder, name)
    if (Date.now() - statSync(file).mtimeMs > mostDays * 86_400_000) rmSync(file, { force: true })
  }
}
