import { statSync } from 'node:fs'
import { unlessThrown } from '../../../common/util/errors.js'

/**
 * A change stamp: a string that changes when the file is written or replaced, even with its mtime restored, or when a
 * symbolic link in its path is redirected.
 *
 * @returns `''` if the path leads to no file
 */
export function stampOf(path: string): string {
  const found = unlessThrown(() => statSync(path, { bigint: true, throwIfNoEntry: false }))
  return found?.isFile() ? `${found.dev}:${found.ino}:${found.size}:${found.mtimeNs}:${found.ctimeNs}` : ''
}
