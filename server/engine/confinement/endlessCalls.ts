/**
 * Ends a call of the user's code that never returns. A time limit on every call would cost more than most calls, so
 * another thread watches a counter. If that stands still, it pauses this thread in the inspector and asks for the
 * {@link secondsLeft}. If there are none, it calls {@link giveUp} and restarts the frame of `restartableCall`, which
 * then throws; see `kernel/watchdog.ts`.
 */
import { inspect } from 'node:util'
import { defer, unwind } from '../../../protocols/model/cleanups.js'
import { endlessStepName } from '../../../protocols/model/roles/failedNodes.js'
import { getOrMake } from '../../common/util/collections.js'
import { secondsBesideAnalyses } from '../code/analysisTime.js'
import { isAuthors, makerOfScript } from '../code/graph/makers.js'
import { sinceIdle } from '../code/perCheck.js'
import { callersOf } from '../code/scripts.js'
import { isInspecting } from '../code/standIns.js'

/** The CPU time of the user's code after which a call counts as endless. */
const maxCallSeconds = 3

/** Rises when a call begins and when it ends, so it is odd during one. */
const userCalls = new Int32Array(new SharedArrayBuffer(4))

/** Reading the clock would slow every call down, so the watchdog asks for a reading a few times in a second. */
const isClockDue = new Int32Array(new SharedArrayBuffer(4))

/** The latest reading, and how long the user's code had run in the present call by then. */
const clock = { readAt: 0, userSeconds: 0 }

/** Taken before a check patches it. */
const { cpuUsage } = process

/**
 * How much longer the paused call may run.
 * @param pausedAt CPU time of the process when the pause began. A pause takes up to a second, which does not count.
 */
function secondsLeft(pausedAt: number): number {
  const sites = callersOf(secondsLeft, Number.POSITIVE_INFINITY)
  const end = sites.findIndex((site) => site.getFunctionName() === 'restartableCall')
  // A step also runs our own code. The first frame is the watchdog's expression.
  const isUsers = !isInspecting() && sites.slice(1, Math.max(0, end)).some(isOfUser)
  const now = secondsBesideAnalyses()
  if (isUsers) clock.userSeconds += Math.max(0, now - clock.readAt - (cpuUsage().user / 1e6 - pausedAt))
  clock.readAt = now
  return isUsers ? maxCallSeconds - clock.userSeconds : maxCallSeconds
}

/** A built-in has no line. */
const isOfUser = (site: NodeJS.CallSite): boolean =>
  site.getLineNumber() !== null && isAuthors(makerOfScript(site.getFileName() ?? ''))

/** The stack of the call that is being restarted. */
let givenUpAt: string | undefined

function giveUp(stack: string): void {
  givenUpAt = stack
}

/** What the watchdog needs. */
export const watchedCalls = { userCalls, isClockDue, maxCallSeconds, secondsLeft, giveUp }

const countCall = (): number => userCalls[0]++

/** Identifies a call, so that an endless one is not awaited again: an explanation repeats it many times. */
export interface CallOfNode {
  readonly machine: object
  readonly node: string
  /** All else that the call depends on. */
  inputs(): unknown
}

/** The stacks of the endless calls, by machine and then by node and inputs. */
const endlessCalls = sinceIdle(() => new Map<object, Map<string, string>>())

/** The stack of each node's first endless call, in the latest check in which it had one. */
export const endlessAt = new Map<string, string>()

const keyOf = ({ node, inputs }: CallOfNode): string =>
  `${node} ${inspect(inputs(), { depth: null, maxArrayLength: null, maxStringLength: null })}`

/** Runs work under a time limit. @returns `undefined` if it does not end */
type Briefly = <T>(ms: number, work: () => T) => [T] | undefined

/** A call that was endless runs for this long again, so that its step knows the transitions that it has taken. */
const repeatMs = 25

export function watchedCall<T>(work: () => T, call: CallOfNode | undefined, briefly: Briefly): T {
  if (userCalls[0] & 1) return work()
  const stack = call && endlessAt.size > 0 && endlessCalls().get(call.machine)?.get(keyOf(call))
  if (stack) {
    const result = briefly(repeatMs, work)
    if (result) return result[0]
    throw new EndlessCall(stack)
  }
  if (isClockDue[0]) {
    isClockDue[0] = 0
    clock.readAt = secondsBesideAnalyses()
  }
  clock.userSeconds = 0
  countCall()
  const level = defer(countCall)
  try {
    return named.restartableCall(work)
  } catch (error) {
    if (call && error instanceof EndlessCall) remember(call, error.stack!)
    throw error
  } finally {
    unwind(level)
  }
}

function remember(call: CallOfNode, stack: string): void {
  const stacks = getOrMake(endlessCalls(), call.machine, () => new Map<string, string>())
  if (!stacks.keys().some((key) => key.startsWith(`${call.node} `))) endlessAt.set(call.node, stack)
  stacks.set(keyOf(call), stack)
}

/** The watchdog finds the frame by its name, and only that of a method survives the build. */
const named = {
  restartableCall<T>(work: () => T): T {
    if (givenUpAt === undefined) return work()
    const error = new EndlessCall(givenUpAt)
    givenUpAt = undefined
    throw error
  },
}

export class EndlessCall extends Error {
  /** The error with which a node stops. */
  readonly failure: Error = Object.assign(new Error(`${this.message}.`), { name: endlessStepName, stack: '' })

  constructor(stack: string) {
    super(`its code has not returned after ${maxCallSeconds} s`)
    this.stack = stack
  }
}
