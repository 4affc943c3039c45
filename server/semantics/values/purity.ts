/**
 * Keeps machines pure while they run. A local step must depend only on the local state and the event. So the clock,
 * randomness and the outside world throw an error as soon as they are used, and the stack shows the place.
 */

import { chooserOfNode, clockOfNode } from '../../../protocols/model/index.js'
import { nodeChooser } from '../choices/nodeChooser.js'
import { WorldGuard } from '../effects/worldGuard.js'
import { nodeClock } from '../timers/nodeClock.js'

/** A machine did something that cannot be explored. The message says what to write instead. */
export class ImpureError extends Error {
  override readonly name = 'ImpureError'
}

const refuse = (what: string, instead: string) =>
  function impure(): never {
    throw new ImpureError(`${what} is not allowed in a machine that is checked: ${instead}`)
  }

const time = 'use `after` or a delayed raise; `readClock()` reads the clock of the node.'
const chance = 'use `choose(...)` or `toss(p)`, or several events or timers; the checker tries them all.'
const outside = 'make the other system a node, and send it a message.'

/** `new Date(0)` is a pure computation; only the present moment is refused. */
function timelessDate(real: DateConstructor): DateConstructor {
  const now = refuse('The present time (Date)', time)
  return new Proxy(real, {
    apply: now,
    construct: (target, args, newTarget) => (args.length ? Reflect.construct(target, args, newTarget) : now()),
    get: (target, key, receiver) => (key === 'now' ? now : Reflect.get(target, key, receiver)),
  })
}

type Replacement = { owner: object; key: string | symbol; value: unknown }

/** Replacements for everything impure that this host has. */
const replacements: Replacement[] = [
  { owner: Math, key: 'random', value: refuse('Math.random()', chance) },
  { owner: globalThis, key: 'Date', value: timelessDate(Date) },
  { owner: globalThis.performance, key: 'now', value: refuse('performance.now()', time) },
  { owner: globalThis.crypto ?? {}, key: 'randomUUID', value: refuse('crypto.randomUUID()', chance) },
  { owner: globalThis.crypto ?? {}, key: 'getRandomValues', value: refuse('crypto.getRandomValues()', chance) },
  { owner: globalThis, key: 'fetch', value: refuse('fetch()', outside) },
  ...['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask'].map((key) => ({
    owner: globalThis,
    key,
    value: refuse(`${key}()`, time),
  })),
  ...(globalThis.process ? [{ owner: process, key: 'hrtime', value: refuse('process.hrtime()', time) }] : []),
].filter(({ owner, key }) => key in owner)
replacements.push({ owner: globalThis, key: clockOfNode, value: nodeClock })
replacements.push({ owner: globalThis, key: chooserOfNode, value: nodeChooser })

const guard = new WorldGuard(
  (what) =>
    new ImpureError(
      `${what} is not allowed in a machine or a property that is checked: move it into a plain action of its own, ` +
        'which a check records and does not run, or replace the action with the option effects of its role.',
    ),
)

/** Runs work that may use files, connections and processes although {@link pure} has called it. */
export const unguarded = <T>(work: () => T): T => guard.unguarded(work)

/** Runs synchronous work that evaluates machines and properties. While it runs, everything impure throws an error. */
export function pure<T>(work: () => T): T {
  const originals = replacements.map(({ owner, key }) => Object.getOwnPropertyDescriptor(owner, key))
  for (const { owner, key, value } of replacements) {
    Object.defineProperty(owner, key, { value, configurable: true, writable: true, enumerable: true })
  }
  try {
    return guard.guarded(work)
  } finally {
    replacements.forEach(({ owner, key }, index) => {
      const original = originals[index]
      if (original) Object.defineProperty(owner, key, original)
      else delete (owner as Record<string | symbol, unknown>)[key]
    })
  }
}
