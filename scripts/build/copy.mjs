import { copyFileSync, mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** Copies a file from one folder to another. The folders in its `name` are kept. */
export function copy(from, name, to) {
  const target = join(to, name)
  mkdirSync(dirname(target), { recursive: true })
  copyFileSync(join(from, name), target)
}
