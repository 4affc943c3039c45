/**
 * Files and folders that must not outlive this process. They are removed when it exits. A killed process cannot clean
 * up, so a kernel reports the paths to the process that may kill it.
 */
import { rmSync } from 'node:fs'
import { resolve } from 'node:path'
import { unguarded } from '../../confinement/index.js'

const paths = new Set<string>()
let onChange: (paths: readonly string[]) => void = () => {}

/** Sets the listener that receives the paths of all temporary files, whenever the set of paths changes. */
export function watchTemporaryFiles(listener: typeof onChange): void {
  onChange = listener
}

/** Registers a file or folder for removal at exit. @returns a function to call once it is removed or renamed */
export function markTemporary(path: string): () => void {
  const absolute = resolve(path)
  if (paths.size === 0) process.on('exit', removeTemporaryFiles)
  paths.add(absolute)
  unguarded(() => onChange([...paths]))
  return () => {
    paths.delete(absolute)
    if (paths.size === 0) process.off('exit', removeTemporaryFiles)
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

function removeTemporaryFiles(): void {
  for (const path of paths) tryToRemove(path)
}
