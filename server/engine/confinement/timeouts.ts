/** Time limits for synchronous code. The user's code may loop forever in a state that no run reaches. */
import { executionAsyncId } from 'node:async_hooks'
import { type Context, createContext, Script } from 'node:vm'
import { defer, unwind } from '../../../protocols/model/cleanups.js'
import { ProtocolError } from '../../../protocols/model/refusal.js'
import { unlessThrown } from '../../common/util/errors.js'
import { commandHooks } from '../code/inspector.js'
import { type CallOfNode, watchedCall } from './endlessCalls.js'
import { swap } from './patches.js'

/** The present moment, in milliseconds. The argument marks these calls as not the user's: see values/keptSources.ts. */
export const now: () => number = Function.prototype.bind.call(performance.now, performance, 'engine')

/** Time between two pauses of long work, in milliseconds. */
export const slice = 40

/** Work was terminated at an arbitrary point. Tables that it has written to may be inconsistent. */
export class TimedOut extends ProtocolError {
  /** @param isStuck was the time spent in one call of the user's code, and not in the engine or in many calls? */
  constructor(readonly isStuck: boolean) {
    super(isStuck ? 'a function of the protocol does not seem to end' : 'a step of the search has taken too long')
  }
}

/** If work ends later than this after its limit, the process was suspended, for example by a debugger. */
const maxOverrunMs = 5000

/** V8 may drop a termination that arrives inside the inspector. A second one follows this late. */
const secondTerminationMs = 100
const maxWaitMs = 1000

let isTimed = false
/** When the running call of the user's code began; 0 if there is none, or no time limit. */
let calledAt = 0
let runner: { readonly context: Context; readonly script: Script } | undefined

export const hasTimeout = (): boolean => isTimed

/** Marks a step of a machine or the evaluation of a predicate, for {@link TimedOut.isStuck}. */
export function asUserCode<T>(work: () => T, call?: CallOfNode): T {
  if (!isTimed) return watchedCall(work, call, briefly)
  if (calledAt > 0) return work()
  calledAt = now()
  try {
    return work()
  } finally {
    calledAt = 0
  }
}

const briefly = <T>(ms: number, work: () => T): [T] | undefined => unlessThrown(() => [withTimeout(ms, work)], TimedOut)

/** Keeps overdue work out of the inspector. An error is the last resort, because the work could catch it. */
function awaitTermination(deadline: number): void {
  if (now() < deadline) return
  while (now() < deadline + maxWaitMs);
  throw new TimedOut(false)
}

/** Each call starts two threads, which takes about 60 microseconds. @throws TimedOut, after the cleanups of `work` */
export function withTimeout<T>(ms: number, work: () => T): T {
  // Code that looks for the user's line in a stack trace skips the frames of Node.js.
  runner ??= { context: createContext({}), script: new Script('work()', { filename: 'node:vm' }) }
  const { context, script } = runner
  const [asyncId, deadline, outer] = [executionAsyncId(), now() + ms, { isTimed, calledAt }]
  let outcome: { readonly value: T } | { readonly error: unknown } | undefined
  const runFor = (limitMs: number, limited: () => void): void => {
    context.work = limited
    script.runInContext(context, { timeout: Math.ceil(limitMs) })
  }
  const outerHook = commandHooks.after
  const attempt = (): void => {
    commandHooks.after = () => {
      outerHook?.()
      awaitTermination(deadline)
    }
    try {
      outcome = { value: work() }
    } catch (error) {
      outcome = { error }
    }
  }
  const level = defer(() => {
    ;({ isTimed, calledAt } = outer)
    context.work = undefined
  })
  isTimed = true
  try {
    runFor(ms + secondTerminationMs, () => runFor(ms, attempt))
  } catch (error) {
    if (Object(error).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') outcome = { error }
  }
  commandHooks.after = outerHook // before the cleanups, which may need the inspector
  if (now() >= deadline + maxWaitMs) outcome = undefined // the work may have caught the last resort
  const isStuck = !outcome && calledAt > 0 && now() - calledAt > ms / 2 && now() < deadline + maxOverrunMs
  // A cleanup may object to what the terminated code has left.
  unlessThrown(() => unwind(level))
  if (executionAsyncId() !== asyncId) leaveAsyncContexts()
  if (!outcome) throw new TimedOut(isStuck)
  if ('error' in outcome) throw outcome.error
  return outcome.value
}

/**
 * A microtask that is terminated never leaves its async context, and Node.js aborts when it notices that. It repairs
 * its stack of contexts only after an uncaught exception that a listener has handled.
 */
function leaveAsyncContexts(): void {
  const restore = swap(process, 'emit', () => true)
  try {
    ;(process as unknown as { _fatalException(error: Error): void })._fatalException(new TimedOut(true))
  } finally {
    restore()
  }
}

export const briefTimeoutMs = 3000

/** For a trial that its caller can do without, such as that of an explanation. @returns `undefined` if it does not end */
export function tryBriefly<T>(work: () => T): T | undefined {
  return unlessThrown(() => withTimeout(briefTimeoutMs, work), TimedOut)
}
