/** Starts TypeScript 7. */
import { createRequire } from 'node:module'
import { getEnvironmentData } from 'node:worker_threads'
import { API } from 'typescript-native/sync'
import { checksOnce, compilerPath } from './compilerPath.js'

export function startCompiler(): API {
  // TypeScript's client calls this, but Node.js has it only from 20.16 on.
  process.getBuiltinModule ??= createRequire(import.meta.url)
  // Go then collects garbage less often. A thread has its own environment, so no other program inherits this.
  // A single check leaves little garbage, so its first collection can wait until the heap has 80 MB.
  process.env.GOGC ??= getEnvironmentData(checksOnce) ? '2000' : '400'
  process.env.GODEBUG ??= 'memprofilerate=0'
  process.env.GOTRACEBACK ??= 'none'
  return new API({ tsserverPath: compilerPath() })
}
