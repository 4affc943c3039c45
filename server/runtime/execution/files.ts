/** Operations on files and folders that the kernel and the commands share. */

import { randomUUID } from 'node:crypto'
import { closeSync, existsSync, mkdirSync, openSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'

/**
 * Creates a folder and its missing parents. The option `recursive` of Node.js retries forever where a folder exists but
 * refuses new entries with ENOENT, as `/proc` and a deleted working directory do.
 */
export function makeFolder(folder: string, mode?: number): void {
  const parent = dirname(folder)
  if (parent !== folder && !existsSync(parent)) makeFolder(parent, mode)
  try {
    mkdirSync(folder, mode)
  } catch (error) {
    if (!existsSync(folder) || !statSync(folder).isDirectory()) throw error
  }
}

/** Writes or replaces a file atomically. If that fails, as on a full disk, the folder stays as it was. */
export function writeWhole(file: string, content: string | Uint8Array, mode?: number): void {
  const part = join(dirname(file), `.${randomUUID()}.part`)
  try {
    writeFileSync(part, content, { mode })
    renameSync(part, file)
  } catch (error) {
    if (existsSync(part)) rmSync(part)
    if (error instanceof Error) error.message = error.message.replace(`'${part}' -> `, '').replace(part, () => file)
    throw error
  }
}

/** Writes a file that does not exist yet. If that fails, no part of it is left. @throws EEXIST if the file exists */
export function writeNew(file: string, content: string): void {
  closeSync(openSync(file, 'wx'))
  try {
    writeWhole(file, content)
  } catch (error) {
    rmSync(file)
    throw error
  }
}

export const isRegular = (file: string): boolean => existsSync(file) && statSync(file).isFile()

/** Links, and letters in another case, may give one file several paths. */
export function isSameFile(one: string, other: string): boolean {
  if (resolve(one) === resolve(other)) return true
  if (!isRegular(one) || !isRegular(other)) return false
  const [first, second] = [one, other].map((file) => statSync(file, { bigint: true }))
  return first.ino !== 0n && first.ino === second.ino && first.dev === second.dev
}

/** Handles an error: a missing file gives `undefined`. */
export function unlessMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error
}

/** Time of a file's last modification, in milliseconds since 1970; 0 if the file does not exist. */
export const modifiedTime = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0
