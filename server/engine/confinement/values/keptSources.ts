/**
 * Code may have kept a real clock or source of chance before our patches were there: `const { now } = Date`. Nothing can
 * replace it, so a call in a step is refused. Only a breakpoint notices that call. A debugger slows the process, so it is
 * set only if the protocol leads to such a function.
 */

import { types } from 'node:util'
import { clockOfNode, type Protocol } from '../../../../protocols/model/index.js'
import { refusal } from '../../../../protocols/model/refusal.js'
import type { Assumption } from '../../../common/report/assumptions.js'
import { getOrMake } from '../../../common/util/collections.js'
import { isFunction } from '../../code/functions.js'
import { visitReached } from '../../code/graph/graph.js'
import { isDebuggerAttached, watchCalls } from '../../code/inspector.js'
import { isObject } from '../../code/objects.js'
import { sinceLastCheck } from '../../code/perCheck.js'
import { guardActors, isActorPrototype } from '../effects/realActors.js'
import { addPatches, arePatchesKept, isPatched, type Patch } from '../patches.js'
import { realSources } from './hostSources.js'
import { guard, hostSources, ImpureError } from './purity.js'

const tagOf = (value: unknown): unknown =>
  isObject(value) && !types.isProxy(value) && Object.getOwnPropertyDescriptor(value, Symbol.toStringTag)?.value

/** The classes of a polyfill are large, and only its `Now` reads the clock. */
const isOfTemporal = (value: object): boolean =>
  /^Temporal\./.test(String(tagOf(isFunction(value) && !types.isProxy(value) ? value.prototype : value)))

/** These end the process, and call nothing that a guard could stop. A breakpoint would be too late. */
const fatal = new Map<unknown, string>(['abort', 'execve'].map((key) => [Reflect.get(process, key), key]))

function refuseFatal(key: string): never {
  const message = `process.${key} was kept in a variable or a field before the check began, so the check cannot stop it.`
  throw refusal(new ImpureError(`${message} Write \`process.${key}()\` where it is needed.`))
}

interface Kept {
  /** The real sources that a protocol leads to, and the clocks of imported polyfills. */
  readonly sources: readonly object[]
  /** Names of what may hold more. */
  readonly unread: string[]
}

const keptInCheck = sinceLastCheck(() => new WeakMap<Protocol, Kept>())

const keptBy = (protocol: Protocol): Kept =>
  getOrMake(keptInCheck(), protocol, () => {
    const sources: object[] = []
    const unread = visitReached([protocol], ({ value }) => {
      if (fatal.has(value) && !arePatchesKept()) refuseFatal(fatal.get(value)!)
      // The protocol may use another copy of XState than the engine.
      if (isActorPrototype(value)) guardActors(value, guard)
      if (realSources.has(value) || tagOf(value) === 'Temporal.Now') sources.push(value)
      return realSources.has(value) || isOfTemporal(value) ? 'skip' : undefined
    })
    return { sources, unread }
  })

function refuseCall(source: unknown): void {
  if (!(clockOfNode in globalThis)) return
  const name = realSources.get(source)
  const call = name === 'Date' ? 'new Date()' : `${name}()`
  const error = new ImpureError(
    `${name} was kept in a variable or a field before the check began, so the check cannot replace it. ` +
      `Write \`${call}\` where it is needed. If a package has kept it, use that package outside of the machine.`,
  )
  // A breakpoint cannot throw.
  guard.noteRefusal(refusal(error))
}

/** Functions that stop the watch of each source. */
const watches = new Map<object, () => void>()
/** The sources that the protocols of the current work have kept. */
const wanted = new Set<object>()

const breakpoints: Patch = {
  isInPlace: () => watches.size === wanted.size,
  install() {
    for (const source of wanted) {
      // With arguments, `Date` reads no clock, and `performance.now` is called by the engine.
      const isBare = /^(Date|performance\.now)$/.test(realSources.get(source)!)
      if (!watches.has(source))
        watches.set(
          source,
          watchCalls(source, isBare ? 'arguments.length === 0' : '', () => refuseCall(source)),
        )
    }
  },
  remove() {
    for (const stop of watches.values()) stop()
    watches.clear()
    wanted.clear()
  },
}
addPatches([breakpoints])

/**
 * Until the patches are removed, no step uses a source that the protocol has kept without being noticed.
 * @returns the exceptions
 */
export function watchKeptSources(protocol: Protocol): Assumption[] {
  const { sources, unread } = keptBy(protocol)
  const unwatched: string[] = []
  for (const source of sources) {
    if (!realSources.has(source)) hostSources.serveTemporal(source)
    else if (isDebuggerAttached()) unwatched.push(realSources.get(source)!)
    else wanted.add(source)
  }
  if (isPatched()) breakpoints.install()
  const assumed = [
    { kind: 'unreadCode', names: unread.toSorted() },
    { kind: 'keptSources', names: unwatched.sort() },
  ] satisfies Assumption[]
  return assumed.filter(({ names }) => names.length > 0)
}
