/** Starts TypeScript 7. */
import { createRequire } from 'node:module'
import { API } from 'typescript-native/sync'
import { compilerPath } from './compilerPath.js'

export function startCompiler(): API {
  // TypeScript's client calls this, but Node.js has it only from 20.16 on.
  process.getBuiltinModule ??= createRequire(import.meta.url)
  // Go then collects garbage less often. A thread has its own environment, so no other program inherits this.
  process.env.GOGC ??= '400'
  process.env.GOTRACEBACK ??= 'none'
  return new API({ tsserverPath: compilerPath() })
}
