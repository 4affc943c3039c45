/** The sources of ids in `node:crypto`. In checked code, they ask the globals that `pure()` has replaced. */
import nodeCrypto from 'node:crypto'
import { clockOfNode } from '../../../../protocols/model/index.js'
import type { IdFormat } from '../../../common/wire/idFormat.js'
import { type Patch, wrapping } from '../patches.js'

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

export const cryptoPatches: readonly Patch[] = [
  ...wrapping(nodeCrypto, ['randomUUID'], uuidOfNode(4)),
  ...wrapping(nodeCrypto, ['randomUUIDv7'], uuidOfNode(7)),
  ...wrapping(nodeCrypto, ['randomBytes'], bytesOfNode),
  ...wrapping(nodeCrypto, ['randomInt'], intOfNode),
]
