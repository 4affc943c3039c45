/**
 * The host's sources of time and chance, apart from the globals that `pure()` replaces. In checked code, each asks those
 * globals or is refused. So it follows `now`, the node's clock and `random`, and a handler's replay records it.
 */
import nodeBuffer from 'node:buffer'
import nodeCrypto from 'node:crypto'
import os from 'node:os'
import { clockOfNode } from '../../../../protocols/model/index.js'
import type { IdFormat } from '../../../common/report/idFormat.js'
import { wrapperNames } from '../../code/standIns.js'
import { addPatches, type Method, type Patch, wrapping, wrappingGetter } from '../patches.js'

type Substitute = (args: unknown[], real: Method, self: unknown) => unknown

/** How checked code is refused. */
export interface Refusals {
  /** Throws unless the model has a time for the running code. */
  needTime(what: string): void
  time(what: string): never
  chance(what: string): never
}

const isInStep = (): boolean => clockOfNode in globalThis

/** A proxy keeps the name, the members and the native look of the function. */
const inSteps =
  (substitute: Substitute) =>
  (real: Method): Method =>
    new Proxy(real, {
      apply: (_, self, args) => (isInStep() ? substitute(args, real, self) : Reflect.apply(real, self, args)),
    })

/** The functions that `pure()` replaces, and the objects that really have them. */
const replaced = [
  ['Date', Date, 'now'],
  ['Math', Math, 'random'],
  ['performance', Object.getPrototypeOf(performance), 'now'],
  ['crypto', Object.getPrototypeOf(crypto), 'randomUUID'],
  ['crypto', Object.getPrototypeOf(crypto), 'getRandomValues'],
] as const

/** Code that keeps such a function, as `const { now } = Date` does, gets one that asks the replacement. */
const forwarding = replaced.flatMap(([global, owner, key]) => {
  const forward = inSteps((args, real, self) => {
    const holder = Object(globalThis[global])
    // Code outside of a check may give a node its clock, too. Then there is no replacement to ask.
    return wrapperNames.has(holder[key]) ? Reflect.apply(real, self, args) : holder[key](...args)
  })
  const named = (real: Method): Method => {
    const wrapper = forward(real)
    wrapperNames.set(wrapper, `${global}.${key}`)
    return wrapper
  }
  // In a step, the replacement lies on top of the patch, and must not be wrapped in turn.
  return wrapping(owner, [key], named).map((patch) => ({ ...patch, isInPlace: () => isInStep() || patch.isInPlace() }))
})

/** Functions that measure time or the load of the computer. A model has nothing in their place. */
const meters = [
  ['process', process, 'availableMemory cpuUsage hrtime memoryUsage resourceUsage threadCpuUsage uptime'],
  ['process.hrtime', process.hrtime, 'bigint'],
  ['performance', performance, 'eventLoopUtilization'],
  ['performance', Object.getPrototypeOf(performance), 'toJSON'],
  ['os', os, 'freemem loadavg uptime'],
] as const

const generators = [
  ['crypto', nodeCrypto, 'generateKeyPairSync generateKeySync generatePrimeSync randomFill'],
  ['ECDH', nodeCrypto.ECDH.prototype, 'generateKeys'],
  ['DiffieHellman', nodeCrypto.DiffieHellman.prototype, 'generateKeys'],
] as const

/** The sources of ids. Their patches are in ids/nodeCrypto.ts, except for that of `randomFillSync`. */
const ofIds = ['crypto', nodeCrypto, 'randomBytes randomFillSync randomInt randomUUID randomUUIDv7'] as const

/** The sources as the host has them, with their names. Code may have kept one before the patches were there. */
export const realSources: ReadonlyMap<unknown, string> = new Map<unknown, string>(
  [...replaced, ...meters, ...generators, ofIds].flatMap(([name, owner, keys]) =>
    keys.split(' ').flatMap((key) => (key in owner ? [[owner[key], `${name}.${key}`] as const] : [])),
  ),
).set(Date, 'Date')

function fillRandomly([buffer, offset = 0, size]: unknown[]): unknown {
  const view = ArrayBuffer.isView(buffer) ? (buffer as Uint8Array) : new Uint8Array(buffer as ArrayBuffer)
  // Both count items, and not bytes.
  const width = view.BYTES_PER_ELEMENT ?? 1
  const start = Number(offset) * width
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength)
  crypto.getRandomValues(bytes.subarray(start, size === undefined ? undefined : start + Number(size) * width))
  return buffer
}

export class HostSources {
  readonly #served = new WeakSet<object>()

  constructor(readonly refusals: Refusals) {
    const refusing = (sources: typeof meters | typeof generators, kind: 'time' | 'chance'): Patch[] =>
      sources.flatMap(([name, owner, keys]) =>
        keys.split(' ').flatMap((key) => {
          const refuse = inSteps(() => refusals[kind](`${name}.${key}()`))
          return wrapping(owner, [key], refuse)
        }),
      )
    const stamp = (owner: object, name: string, key: string) =>
      wrappingGetter(
        owner,
        key,
        inSteps(() => refusals.time(`${name}.${key}`)),
      )
    addPatches([
      ...forwarding,
      ...refusing(meters, 'time'),
      ...refusing(generators, 'chance'),
      ...wrapping(nodeCrypto, ['randomFillSync'], inSteps(fillRandomly)),
      ...this.#formatPatches(),
      // `performance.now()` gives what `Date.now()` does, and their difference is this origin.
      wrappingGetter(
        Object.getPrototypeOf(performance),
        'timeOrigin',
        inSteps(() => {
          refusals.needTime('performance.timeOrigin')
          return 0
        }),
      ),
      ...this.#filePatches(),
      stamp(Event.prototype, 'Event', 'timeStamp'),
      stamp(PerformanceEntry.prototype, 'PerformanceEntry', 'startTime'),
      stamp(PerformanceEntry.prototype, 'PerformanceEntry', 'duration'),
    ])
  }

  #time(what: string): number {
    this.refusals.needTime(`The current time (${what})`)
    return Date.now()
  }

  /** Without that option, a file takes `lastModified` from the real clock. Few read it, so only that is refused. */
  #filePatches(): Patch[] {
    const undated = new WeakSet<object>()
    const noting = (real: typeof File): typeof File =>
      new Proxy(real, {
        construct(target, args, newTarget) {
          const file: object = Reflect.construct(target, args, newTarget)
          if (isInStep() && args[2]?.lastModified === undefined) undated.add(file)
          return file
        },
      })
    const read = inSteps((_, real, file) =>
      undated.has(file as object) ? this.#time('File.lastModified') : real.call(file),
    )
    return [
      ...[globalThis, nodeBuffer].flatMap((owner) => wrapping(owner, ['File'], noting)),
      wrappingGetter(nodeBuffer.File.prototype, 'lastModified', read),
    ]
  }

  /** Without a date, a formatter formats the present. */
  #formatPatches(): Patch[] {
    const { prototype } = Intl.DateTimeFormat
    const dated = inSteps(([date], real, self) =>
      real.call(self, date === undefined ? this.#time('Intl.DateTimeFormat') : date),
    )
    const datedResult = (get: Method): Method => new Proxy(get, { apply: (_, self) => dated(get.call(self) as Method) })
    return [wrappingGetter(prototype, 'format', datedResult), ...wrapping(prototype, ['formatToParts'], dated)]
  }

  /** Makes a `Temporal.Now`, the host's or a polyfill's, show the time of the model. */
  serveTemporal(now: object): void {
    if (this.#served.has(now)) return
    this.#served.add(now)
    // biome-ignore lint/suspicious/noExplicitAny: the types of Temporal are later than those that we compile with
    const real: any = Object.create(null, Object.getOwnPropertyDescriptors(now))
    const instant = () => {
      const time = this.#time('Temporal.Now')
      return real.instant().constructor.fromEpochMilliseconds(time)
    }
    // An earlier draft, which V8 has behind a flag, says `timeZone`.
    const zoned = ([zone]: unknown[]) => instant().toZonedDateTimeISO(zone ?? (real.timeZoneId ?? real.timeZone)())
    const substitutes: Readonly<Record<string, Substitute | undefined>> = {
      instant,
      zonedDateTimeISO: zoned,
      plainDateTimeISO: (args) => zoned(args).toPlainDateTime(),
      plainDateISO: (args) => zoned(args).toPlainDate(),
      plainTimeISO: (args) => zoned(args).toPlainTime(),
    }
    const patchOf = (key: string) =>
      wrapping(now, [key], inSteps(substitutes[key] ?? (() => this.refusals.time(`Temporal.Now.${key}()`))))
    const keys = Object.getOwnPropertyNames(now).filter((key) => !key.startsWith('timeZone'))
    addPatches(keys.filter((key) => typeof real[key] === 'function').flatMap(patchOf))
  }
}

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

/** The sources of ids in `node:crypto`. In checked code, they ask the globals that `pure()` has replaced. */
export const cryptoPatches: readonly Patch[] = [
  ...wrapping(nodeCrypto, ['randomUUID'], uuidOfNode(4)),
  ...wrapping(nodeCrypto, ['randomUUIDv7'], uuidOfNode(7)),
  ...wrapping(nodeCrypto, ['randomBytes'], bytesOfNode),
  ...wrapping(nodeCrypto, ['randomInt'], intOfNode),
]
