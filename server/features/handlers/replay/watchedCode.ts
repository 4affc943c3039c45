/** Keeps a handler, or the methods of a service, from reaching real clients and from leaving a change outside its node. */
import { executionAsyncId } from 'node:async_hooks'
import { withCleanup } from '../../../../protocols/model/cleanups.js'
import type { UserCode } from '../../../../protocols/model/roles/asyncRuntime.js'
import { standInsByPackage } from '../../../../protocols/model/roles/clientPackages.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { AnyFunction } from '../../../engine/code/functions.js'
import { Closures } from '../../../engine/code/graph/closures.js'
import { CodeGraph } from '../../../engine/code/graph/graph.js'
import { pointingTo } from '../../../engine/code/graph/summary.js'
import { inspect } from '../../../engine/code/standIns.js'
import { type Differences, OutsideState } from '../../../engine/confinement/outside/outsideState.js'
import { ClientSearch, realClientError } from '../../../engine/confinement/outside/realClients.js'
import { ImpureError } from '../../../engine/confinement/values/purity.js'
import { sourcesOfNode } from '../../../engine/confinement/values/running.js'
import { findLoggers } from './loggers.js'
import { Memory } from './memory.js'
import { missingGlobalsOf, noticingReads } from './missingGlobals.js'
import { nativeImportsOf } from './nativeImports.js'
import { findSender } from './senders.js'

/** What to do about a client of this package. */
function cureFor(from = ''): string {
  const maker = standInsByPackage.get(from)
  const name = maker === 'redis' ? 'cache' : 'db'
  const load = `await withDrivers({ ${name} }, () => import('./your-file.js'))`
  if (!maker)
    return (
      'Model that system with service() or a ready-made store, and pass its client to this code. For logs or ' +
      'analytics, pass an object whose methods do nothing. If the code imports the real one, replace that module ' +
      "above the import: replaceModule('./client.js', { default: clientOf(db) }). " +
      (standInsByPackage.has(from) ? `There is no stand-in for ${from}.` : `For PostgreSQL or Redis, write ${load}.`)
    )
  return (
    `Load your code with a stand-in: ${load}, where ${name} is made with ${maker}() of 'protocol-notebook/drivers'. ` +
    (from === '@prisma/client' ? 'Generate the client with Prisma 7. ' : '') +
    'If you have done so, remove each other import of that code, and restart the kernel.'
  )
}

export class WatchedCode {
  readonly state: OutsideState
  readonly memory: Memory
  /** Using one throws a `ReferenceError`, which the code may catch. */
  readonly missingGlobals: string[]
  /** The callback of the event loop in which the latest step ran. */
  #task = executionAsyncId()

  /** @throws ImpureError if the code can reach a real client */
  constructor(readonly code: UserCode) {
    this.missingGlobals = missingGlobalsOf(this.#refuseClients(code.ignore))
    this.state = new OutsideState({ ignore: code.ignore, hasCells: true }).add(code.functions)
    this.memory = new Memory(this.state)
    findLoggers(code, this.state.reached)
  }

  /** @throws ImpureError if something outside has changed */
  run<T>(work: () => T): T {
    this.#enter()
    return withCleanup(work, () => this.#refuseChanges(true))
  }

  /**
   * Runs a handler, and takes its changes back.
   *
   * @param work may ask at its end what has changed
   * @param runAgain repeats it
   * @throws ImpureError if they cannot be taken back
   */
  runWithMemory<T>(work: (changes: () => Differences) => T, runAgain: () => void): T {
    this.#enter()
    let found: Differences | undefined
    const changes = (): Differences => (found ??= this.state.differences())
    const undoing = (): T => {
      try {
        return work(changes)
      } finally {
        // This is no part of the cleanup, which also follows a timeout.
        if (changes().origin) this.memory.undo(changes(), runAgain)
      }
    }
    return withCleanup(undoing, () => (!found || found.origin) && this.#refuseChanges(true))
  }

  /** What other code has changed in the meantime must not be taken back. */
  #enter(): void {
    if (this.#task !== executionAsyncId()) this.#refuseChanges(false)
    this.#task = executionAsyncId()
  }

  /** @returns the functions that the code can reach */
  #refuseClients(ignore: readonly string[], graph?: CodeGraph): AnyFunction[] {
    const search = new ClientSearch({ ignore }, graph)
    let found = search.find(this.code.functions)
    // The list grows while the imported modules are searched.
    for (const user of search.functions)
      for (const { exports, origin } of found ? [] : nativeImportsOf(user)) found ??= search.find(exports, { origin })
    found ??= findSender([...search.functions], this.code.ignore)
    if (found) throw realClientError(found, cureFor(found.from))
    return [...search.functions]
  }

  #refuseChanges(areOwn: boolean): void {
    const differences = this.state.differences()
    const { origin } = differences
    if (!origin) return
    if (areOwn) this.state.undo(differences)
    // What is still changed stays refused.
    this.state.changes()
    const { variable, user } = origin
    // `ignore` is no advice for something that sends its contents on. The variables are read again, as they are now.
    this.#refuseClients([variable], new CodeGraph(new Closures()))
    const problem = !('run' in this.code)
      ? 'which outlives the call, so a check cannot follow it. Keep it in the state of the service.'
      : areOwn
        ? 'and a check cannot take that back. Keep this state in variables, objects, arrays, Maps and Sets, not in a ' +
          'WeakMap, a buffer, a Proxy or the host. Then restart the kernel, or load the module again.'
        : 'or other code does so during the check. Stop that code first.'
    throw pointingTo(
      origin,
      new ImpureError(
        `it changes "${variable}"${user?.name ? ` (used in ${user.name})` : ''}, ${problem} If it never affects what ` +
          `the code does, and nothing sends it anywhere, add the option ignore: ['${variable}'].`,
        { kind: 'ignoreVariable', variable },
      ),
    )
  }
}

/** By role of a model, because the user may change a variable between two checks. */
const watchedCodes = new WeakMap<object, Map<UserCode, WatchedCode>>()
const latest = new WeakMap<UserCode, WatchedCode>()

/** The watcher of the latest step, for a trace that looks at that step again. */
export const latestWatcherOf = (code: UserCode): WatchedCode | undefined => latest.get(code)

/** @param work gets no watcher outside of a model */
export function watching<T>(code: UserCode, work: (watched?: WatchedCode) => T): T {
  const sources = sourcesOfNode()
  if (!sources) return work()
  const ofRole = getOrMake(watchedCodes, sources.names.prefixes, () => new Map<UserCode, WatchedCode>())
  const watched = getOrMake(ofRole, code, () => inspect(() => new WatchedCode(code)))
  latest.set(code, watched)
  try {
    return noticingReads(watched.missingGlobals, () => work(watched))
  } finally {
    const names = [...code.ignore, ...watched.state.unwatched]
    if (names.length > 0) sources.substitutions.note({ kind: 'unwatchedState', names })
  }
}
