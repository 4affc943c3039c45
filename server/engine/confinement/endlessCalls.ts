/**
 * Ends a call of the user's code that never returns. A time limit on every call would cost more than most calls, so
 * another thread watches a counter. If that stands still, it pauses this thread in the inspector, calls
 * {@link giveUp}, and restarts the frame of `restartableCall`, which then throws; see `kernel/watchdog.ts`.
 */
import { inspect } from 'node:util'
import { defer, unwind } from '../../../protocols/model/cleanups.js'
import { endlessStepName } from '../../../protocols/model/roles/failedNodes.js'

/** The CPU time after which a call counts as endless. */
const maxCallSeconds = 3

/** Rises when a call begins and when it ends, so it is odd during one. */
const userCalls = new Int32Array(new SharedArrayBuffer(4))

/** The stack of the first call that was given up. */
export let endlessAt: string | undefined
let isRestarted = false
const endlessInputs = new Set<string>()

function giveUp(stack: string): void {
  endlessAt = stack
  isRestarted = true
}

/** What the watchdog needs. */
export const watchedCalls = { userCalls, maxCallSeconds, giveUp }

/** For the next run, whose code may be right. */
export function forgetEndlessCall(): void {
  endlessAt = undefined
  endlessInputs.clear()
}

const countCall = (): number => userCalls[0]++

export interface StepStart {
  readonly snapshot: { readonly value: unknown; readonly context: unknown }
  readonly event?: unknown
}

/** Runs work under a time limit. @returns `undefined` if it does not end */
type Briefly = <T>(ms: number, work: () => T) => [T] | undefined

export function watchedCall<T>(work: () => T, input: StepStart | undefined, briefly: Briefly): T {
  if (userCalls[0] & 1) return work()
  countCall()
  const level = defer(countCall)
  try {
    return endlessAt === undefined ? named.restartableCall(work) : suspectCall(work, input, briefly)
  } finally {
    unwind(level)
  }
}

/** The limits once a call has been endless: a search hits many like it, and an explanation repeats each many times. */
const suspectMs = { first: 300, again: 25 }

function suspectCall<T>(work: () => T, input: StepStart | undefined, briefly: Briefly): T {
  const key = inspect(input && [input.snapshot.value, input.snapshot.context, input.event], { depth: null })
  const result = briefly(suspectMs[input && endlessInputs.has(key) ? 'again' : 'first'], work)
  if (result) return result[0]
  endlessInputs.add(key)
  throw new EndlessCall()
}

/** The watchdog finds the frame by its name, and only that of a method survives the build. */
const named = {
  restartableCall<T>(work: () => T): T {
    if (!isRestarted) return work()
    isRestarted = false
    throw new EndlessCall()
  },
}

export class EndlessCall extends Error {
  /** The error with which a node stops. */
  readonly failure: Error = Object.assign(new Error(`${this.message}.`), { name: endlessStepName, stack: '' })

  constructor() {
    super(`its code has not returned after ${maxCallSeconds} s`)
    this.stack = endlessAt!
  }
}
