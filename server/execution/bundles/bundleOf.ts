import { existsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { filePath } from '../../wire/editor/fileAddress.js'

/**
 * File with the code of one of the program's entries. In a build, the entry only starts the bundle in `code` (see
 * `quickStart.ts`), and is the same in every version.
 */
export function bundleOf(entry: string | URL): string {
  const path = typeof entry === 'string' ? entry : (filePath(entry.href) as string)
  const bundle = join(dirname(path), 'code', basename(path))
  return existsSync(bundle) ? bundle : path
}
