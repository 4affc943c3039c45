/** The sources of ids in `node:crypto`. In checked code, they ask the globals that `pure()` has replaced. */
import nodeCrypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers'
import timerPromises from 'node:timers/promises'
import { clockOfNode } from '../../../../protocols/model/index.js'
import type { IdFormat } from '../../../wire/idFormat.js'
import { type Patch, swap, wrapping } from '../../patches.js'

// The analysis of side effects reads the wrappers. It knows these globals by name, so they are called directly.
type RandomUUID = (options?: { readonly idFormat?: IdFormat }) => string
type GetRandomValues = (array: Uint8Array, caller: 'randomBytes') => Uint8Array
type Random = (call: { readonly intCount: number }) => number

/** Is a function with these arguments called by code that is checked, and without a callback? */
const isOfStep = (args: readonly unknown[]): boolean => clockOfNode in globalThis && typeof args.at(-1) !== 'function'

const uuidOfNode =
  (uuid: 4 | 7) =>
  (real: RandomUUID): RandomUUID =>
  (options) =>
    clockOfNode in globalThis ? (crypto.randomUUID as RandomUUID)({ idFormat: { uuid } }) : real(options)

const bytesOfNode =
  (real: (size: number) => Uint8Array) =>
  (...args: [number]): Uint8Array =>
    isOfStep(args) ? (crypto.getRandomValues as GetRandomValues)(Buffer.alloc(args[0]), 'randomBytes') : real(...args)

const intOfNode =
  (real: (min: number, max: number) => number) =>
  (...args: [number, number]): number => {
    if (!isOfStep(args)) return real(...args)
    const [min, max] = args[1] === undefined ? [0, args[0]] : args
    // Node.js throws for such a range.
    if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max) || max <= min) return real(...args)
    return min + Math.floor((Math.random as Random)({ intCount: max - min }) * (max - min))
  }

const realTimers = [timers, timerPromises].flatMap((owner) =>
  Object.entries(owner).map(([key, value]) => ({ owner, key, value })),
)

/**
 * Updates what `import { randomUUID }` refers to. Node.js can only do that for all of its modules at once. Fake timers
 * are hidden meanwhile, because their owners would not take them out of the imports again.
 */
export function updateImports(): void {
  const faked = realTimers.filter(({ owner, key, value }) => Reflect.get(owner, key) !== value)
  const restorers = faked.map(({ owner, key, value }) => swap(owner, key, value))
  syncBuiltinESMExports()
  for (const restore of restorers) restore()
}

export const cryptoPatches: readonly Patch[] = [
  ...wrapping(nodeCrypto, ['randomUUID'], uuidOfNode(4), updateImports),
  ...wrapping(nodeCrypto, ['randomUUIDv7'], uuidOfNode(7), updateImports),
  ...wrapping(nodeCrypto, ['randomBytes'], bytesOfNode, updateImports),
  ...wrapping(nodeCrypto, ['randomInt'], intOfNode, updateImports),
]
