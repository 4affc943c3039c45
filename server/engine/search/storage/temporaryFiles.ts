/**
 * Files and folders that must not outlive this process. They are removed when it exits. A killed process cannot clean
 * up, so a kernel reports the paths to the process that may kill it.
 */
import { rmSync } from 'node:fs'
import { resolve } from 'node:path'
import { unguarded } from '../../confinement/index.js'

const paths = new Set<string>()
let onChange: (paths: readonly string[]) => void = () => {}

/** @param listener gets all paths after each change */
export function watchTemporaryFiles(listener: typeof onChange): void {
  onChange = listener
}

/** @returns a function to call when the file has been removed or renamed */
export function markTemporary(path: string): () => void {
  const absolute = resolve(path)
  if (paths.size === 0) process.on('exit', removeAll)
  paths.add(absolute)
  unguarded(() => onChange([...paths]))
  return () => {
    paths.delete(absolute)
    if (paths.size === 0) process.off('exit', removeAll)
    unguarded(() => onChange([...paths]))
  }
}

/** Removes a file or a folder, if it exists. @returns the error, if that fails */
export function tryToRemove(path: string): Error | undefined {
  try {
    unguarded(() => rmSync(path, { recursive: true, force: true }))
    return undefined
  } catch (error) {
    return error as Error
  }
}

function removeAll(): void {
  for (const path of paths) tryToRemove(path)
}
