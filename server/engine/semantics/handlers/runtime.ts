/** The engine's side of `fromAsync` and `service`. See docs/internals/async.md. */

import { heedingRefusals, isMarkedRefusal } from '../../../../protocols/model/refusal.js'
import type {
  Advanced,
  AsyncRuntime,
  Handler,
  Recording,
  Settlement,
  UserCode,
} from '../../../../protocols/model/roles/asyncRuntime.js'
import { runtimeOfEngine } from '../../../../protocols/model/roles/runtimeKey.js'
import { appendTo, getOrMake } from '../../../common/wire/collections.js'
import { itemsIn } from '../../code/items.js'
import { perCheck } from '../../code/perCheck.js'
import { positionIn, stackAt } from '../../code/scripts.js'
import { requireTasks } from '../../confinement/effects/microtasks.js'
import type { OutsideState } from '../../confinement/outside/outsideState.js'
import { clockReads, hasClock, nodeClock } from '../../confinement/values/nodeClock.js'
import { ImpureError } from '../../confinement/values/purity.js'
import { sourcesOfNode } from '../../confinement/values/running.js'
import type { Sources } from '../../confinement/values/sources.js'
import { isCallback } from './callSites.js'
import { ClientState } from './clientState.js'
import { noteColumns } from './columns.js'
import { constantsIn, copy, equalsStored, isMistake } from './data.js'
import { currentExecution, isReplaying } from './host.js'
import { missingMember } from './knownMembers.js'
import { KnownReplays } from './knownReplays.js'
import { Lines } from './lines.js'
import { noteOfReach } from './reach.js'
import { describe, Replay, Stalled } from './replay.js'
import { atOnce, inspectState, isInMethod } from './serviceState.js'
import { SharedReplays } from './sharedReplays.js'
import { WatchedCode } from './watchedCode.js'

/** By role of a model, because the user may change a variable between two checks. */
const watchedCodes = new WeakMap<object, Map<UserCode, WatchedCode>>()
const clientStates = new WeakMap<OutsideState, ClientState>()

function watchOutsideState<T>(code: UserCode, work: (state?: OutsideState) => T): T {
  const sources = sourcesOfNode()
  if (!sources) return work()
  const ofRole = getOrMake(watchedCodes, sources.names.prefixes, () => new Map<UserCode, WatchedCode>())
  const watched = getOrMake(ofRole, code, () => new WatchedCode(code))
  try {
    return watched.run(() => work(watched.state))
  } finally {
    const names = [...code.ignore, ...watched.state.unwatched]
    if (names.length > 0) sources.substitutions.note({ kind: 'unwatchedState', names })
    if (watched.missingGlobals.length > 0)
      sources.substitutions.note({ kind: 'missingGlobals', names: watched.missingGlobals })
  }
}

/** The stack of each call and sleep of a run, by its index in the history. */
export function stacksOf(handler: Handler, recording: Recording, node: string): Map<number, string> {
  const lines = new Lines()
  new Replay(handler, recording, node, undefined, lines).run()
  return lines.stacks
}

/** By node of a model, which keeps what the first replay has noted. */
const knownReplays = new WeakMap<Sources, Map<Handler, KnownReplays>>()
/** By handler, and then by all that a replay sees apart from its recording: the node, and the kind of time. */
const sharedReplays = perCheck(() => new WeakMap<Handler, Map<string, SharedReplays>>())

function advance(handler: Handler, recording: Recording, node: string): Advanced {
  const sources = sourcesOfNode()
  const replay = () => replayed(handler, recording, node)
  // A prefix makes the node store its counter of calls, and take every step through XState.
  sources?.names.prefixes.add('$call')
  if (!sources || sources.substitutions.isShown) return replay().advanced
  const ofNode = getOrMake(knownReplays, sources, () => new Map<Handler, KnownReplays>())
  const ofHandler = getOrMake(sharedReplays(), handler, () => new Map<string, SharedReplays>())
  const watch = () => watchOutsideState(handler, () => {})
  const shared = getOrMake(ofHandler, `${node} ${runtime.time()}`, () => new SharedReplays(watch))
  return getOrMake(ofNode, handler, () => new KnownReplays()).get(recording, replay, sources.substitutions, shared)
}

function replayed(handler: Handler, recording: Recording, node: string): { advanced: Advanced; hasPrinted: boolean } {
  if (!handler.mayFail) sourcesOfNode()?.substitutions.note({ kind: 'reliableCalls' })
  let replay: Replay | undefined
  try {
    const advanced = watchOutsideState(handler, (outside) => {
      const clientState = outside && getOrMake(clientStates, outside, () => new ClientState(handler, outside))
      replay = new Replay(handler, recording, node, clientState)
      return replay.run()
    })
    const awaits = advanced.history.filter((entry) => 'method' in entry || 'sleepMs' in entry)
    if (awaits.length > handler.maxAwaits) throw endlessLoop(handler, { ...recording, ...advanced }, node)
    const sources = sourcesOfNode()
    const names = constantsIn(Object(recording.history.at(-1)).value)
    if (names.length > 0) sources?.substitutions.note({ kind: 'sharedInstances', names })
    // A handler without services may stand for a system that always fails.
    if (Object.keys(handler.services).length > 0) sources?.substitutions.record(noteOfReach(advanced, replay?.thrown))
    return { advanced, hasPrinted: replay!.host.prints.length > 0 }
  } catch (error) {
    const last = recording.history.at(-1)
    // A promise does not say who waits for it, so point to the last `await` that has ended.
    if (error instanceof Stalled && last && 'settles' in last)
      error.stack = stacksOf(handler, { ...recording, history: recording.history.slice(0, -1) }, node).get(last.settles)
    else if (isMarkedRefusal(error) && replay?.hasDrivers)
      place(error as Error, () => stacksOf(handler, recording, node))
    throw error
  } finally {
    for (const print of replay?.host.prints ?? []) print()
  }
}

/** A stand-in may refuse below an ORM, when the application's line is no longer on the stack. */
function place(refused: Error, replayWithLines: () => unknown): void {
  try {
    replayWithLines()
  } catch (error) {
    if (error instanceof Error && error.message === refused.message) refused.stack = error.stack
  }
}

/** The error points to the line that has made the most calls. */
function endlessLoop(handler: Handler, recording: Recording, node: string): Error {
  const byStack = new Map<string, number[]>()
  for (const [at, stack] of stacksOf(handler, recording, node)) appendTo(byStack, stack, at)
  const [[stack, [at]]] = [...byStack].sort(([, one], [, other]) => other.length - one.length)
  const error = new ImpureError(
    `one run of the handler has more than ${handler.maxAwaits} calls and sleeps: a loop ${describe(recording.history[at])} ` +
      'again and again, and each round is a new state. Limit its rounds, make one round the handler and set ' +
      '`repeatMs`, or let the service wait with this.waitUntil(...). If the loop does end, raise `maxAwaits`.',
  )
  return Object.assign(error, { stack })
}

function attempt(code: UserCode, method: () => unknown): Settlement {
  try {
    return { value: copy(watchOutsideState(code, () => heedingRefusals(() => atOnce(code, method)))) }
  } catch (error) {
    if (isMistake(error)) throw error
    return { error: copy(error) }
  }
}

let callsOutsideModels = 0

const runtime: AsyncRuntime = {
  enable: requireTasks,
  advance,
  attempt,
  clockReads,
  time() {
    const sources = sourcesOfNode()
    if (sources && hasClock()) return 'clocks'
    return sources?.options.isTimed ? 'timers' : 'none'
  },
  isInUserCode: () => isReplaying() || isInMethod(),
  execution: currentExecution,
  inspectState,
  missingMember,
  isCallback,
  blame: (error, culprit) => Object.assign(error, { stack: error + stackAt(positionIn(culprit)) }),
  copy,
  unordered: (set) => [...itemsIn(set)] as never,
  equalsStored,
  assume: (approximation) => sourcesOfNode()?.substitutions.note(approximation),
  noteColumns(use) {
    const sources = sourcesOfNode()
    if (sources) noteColumns(sources.substitutions, use, isReplaying())
  },
  takeCallNumber: () => sourcesOfNode()?.names.takeCallNumber() ?? ++callsOutsideModels,
  connected: () => sourcesOfNode()?.options.connected ?? [],
  keepsAnsweredNumbers: () => sourcesOfNode()?.options.keepsAnsweredNumbers ?? false,
}

for (const owner of [globalThis, nodeClock]) Object.assign(owner, { [runtimeOfEngine]: runtime })
