/** Runs user code on hypothetical values. They may be unreachable in the protocol, so the code may throw or hang. */
import { createContext, Script } from 'node:vm'
import { pure } from '../../semantics/index.js'
import { unlessThrown } from '../../wire/errors.js'

const timeoutMs = 3000

let sandbox: { work?: () => unknown } | undefined
let script: Script | undefined

/**
 * Like {@link attempt}, but isolated: side effects are refused without aborting the check, and the console is muted so
 * that users never see hypothetical values logged.
 */
export function apart<T>(work: () => T): T | undefined {
  const loud = Object.entries(console).filter(([key, method]) => typeof method === 'function' && key !== 'Console')
  Object.assign(console, Object.fromEntries(loud.map(([key]) => [key, () => {}])))
  try {
    return unlessThrown(() => pure(work))
  } finally {
    Object.assign(console, Object.fromEntries(loud))
  }
}

/** Calls `work` and returns its result. @throws Error if it runs longer than `timeoutMs` */
export function withTimeout<T>(work: () => T): T {
  sandbox ??= createContext({})
  script ??= new Script('work()')
  sandbox.work = work
  try {
    return script.runInContext(sandbox, { timeout: timeoutMs })
  } finally {
    delete sandbox.work
  }
}
