/** Compiles code that a test hands to a check as the user's own. */
import { runInThisContext } from 'node:vm'
import { noteScript } from '../server/engine/code/inspector.js'

/** A check would otherwise list all scripts to learn the name of this one, which is slow among the tests' many files. */
export function compiled(functionSource: string, fileName: string) {
  const made = runInThisContext(functionSource, fileName)
  noteScript(made, fileName)
  return made
}
