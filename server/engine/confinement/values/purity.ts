/**
 * Keeps machines pure while they run. A local step must depend only on the local state and the event. So the time,
 * ids and random numbers come from the model. If it has none, they throw an error as soon as they are used, as the outside
 * world does, and the stack shows the place.
 */

import { Actor } from 'xstate'
import { chooserOfNode } from '../../../../protocols/model/actions/choice.js'
import { withCleanup } from '../../../../protocols/model/cleanups.js'
import { type Cure, withCure } from '../../../../protocols/model/errorSubject.js'
import { clockOfNode } from '../../../../protocols/model/index.js'
import { refusal } from '../../../../protocols/model/refusal.js'
import { addonPrefix } from '../../../../protocols/model/validation/validation.js'
import type { IdFormat } from '../../../common/report/idFormat.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { pointingTo } from '../../code/graph/summary.js'
import { isOnlyPrinted } from '../../code/printed.js'
import { originals } from '../../code/standIns.js'
import { mixPair } from '../../interning/hash.js'
import { browserStorages, isProvided } from '../effects/browserStorage.js'
import { guardActors } from '../effects/realActors.js'
import { WorldGuard } from '../effects/worldGuard.js'
import { takenBack } from '../outside/takenBack.js'
import { addPatches, keepPatches, swap, wrapping } from '../patches.js'
import { cryptoPatches, HostSources } from './hostSources.js'
import { withSeparateCopies } from './identity/clones.js'
import { hasClock, lackingClocks, nodeClock, withoutClocks } from './nodeClock.js'
import { cloning, watchCollections } from './orders.js'
import { nodeChooser, running, type Sources, skipSuspects } from './running.js'

/** A machine did something that cannot be explored. The message says what to write instead. */
export class ImpureError extends Error {
  override readonly name = 'ImpureError'

  constructor(message: string, cure?: Cure) {
    super(message)
    refusal(withCure(this, cure))
  }
}

/** A step reads a part of a snapshot that the role does not declare. */
export class UndeclaredRead extends ImpureError {}

/** @param isSkippable false if an option lets the code run, so that no action should be skipped for it */
const notAllowed = (what: string, instead: string, isSkippable = true): Error =>
  new ImpureError(
    `${what} is not allowed in a machine that is checked: ${instead}`,
    isSkippable ? skipSuspects(`uses ${what}`) : undefined,
  )

const refuse = (what: string, instead: string) =>
  function impure(): never {
    throw notAllowed(what, instead)
  }

const time = 'use `after` or a delayed raise; `readClock()` reads the clock of the node.'
const outside = 'move it into a plain action, which a check records and does not run, or make the other system a node.'
const onlyNodes = 'only the machine of a node may use it, in a check or a simulation.'

const hasTime = (): boolean => running.sources?.options.now !== undefined || hasClock()

function needTime(what: string): void {
  const { sources } = running
  if (hasTime()) return
  const instead = `if it only stores times, write \`now: 1e12\` beside it. If it compares them, ${withoutClocks}`
  throw sources ? lackingClocks(notAllowed(what, instead, false)) : notAllowed(what, time)
}

/** The role's `now` option if it has one, otherwise the time on the node's clock. A log needs neither. */
function now(what = 'The current time (Date)'): number {
  if (running.isTentative || (!hasTime() && unguarded(isOnlyPrinted))) return 0
  needTime(what)
  return running.sources?.now() ?? nodeClock()
}

function performanceNow(): number {
  const { sources, isTentative } = running
  const isExact = !isTentative && sources?.options.now === undefined
  return now('performance.now()') + ((isExact && sources?.clockFraction?.()) || 0)
}

/** In one step. A loop that draws until it gets another number never ends if `random` has only one. */
const maxFixedDraws = 1_000_000

function countFixedDraw(): void {
  if (++running.fixedDraws <= maxFixedDraws) return
  throw new ImpureError(
    "it keeps drawing the same random number. If it waits for another, write `random: 'distinct'`.",
    { kind: 'declareRandom' },
  )
}

/** Only an XState machine has named delays. It may draw its delay in any action, so all its refusals mention them. */
function insteadOfRandom({ options }: Sources): string {
  const forDelay = 'for a delay, write `delays: { name: randomDelay(() => uniform(150, 300)) }` in `setup`. Otherwise '
  return (
    `${options.isGenerated ? '' : forDelay}use \`choose(...)\` or \`toss(p)\`; the checker tries every outcome. ` +
    "Or write beside the machine which numbers it gets: `random: [0, 0.99]`, or `random: 'distinct'` if it makes ids " +
    'of them.'
  )
}

function random(what: string): number {
  const { sources } = running
  if (sources?.options.random?.length === 1) countFixedDraw()
  if (!sources) throw notAllowed(what, onlyNodes)
  const drawn = sources.random()
  if (drawn !== undefined) return drawn
  throw withCure(notAllowed(what, insteadOfRandom(sources), false), { kind: 'declareRandom' })
}

/** @param call given by `randomInt`: the number of its possible results */
function mathRandom(call?: { readonly intCount?: number }): number {
  if (!call?.intCount) return random('Math.random()')
  const { sources } = running
  return sources && !sources.options.random ? sources.share(call.intCount) : random('crypto.randomInt()')
}

/** Derives all bytes from one random number, so that a call has only as many outcomes as `Math.random()`. */
function getRandomValues(array: Uint8Array, caller?: 'randomBytes'): Uint8Array {
  const { sources } = running
  if (caller && sources && !sources.options.random) return sources.bytes(array.length)
  const seed = random(`crypto.${caller ?? 'getRandomValues'}()`) * 2 ** 32
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength)
  const isUnlisted = typeof sources?.options.random !== 'object'
  for (let at = 0; at < bytes.length; at++) bytes[at] = isUnlisted ? mixPair(seed, at) : seed >>> 24
  return array
}

/** @param options the stand-ins of id packages ask for their own format: see execution/modules/packages.ts */
const randomUUID = (options?: { readonly idFormat?: IdFormat }): string =>
  running.sources?.id(options?.idFormat ?? { uuid: 4 }) ?? refuse('crypto.randomUUID()', onlyNodes)()

/** The real one gives a random id, and rejects the plain objects that stand for files in a model. */
function createObjectURL(file: unknown): string {
  if (Object(file) !== file) throw new TypeError(`URL.createObjectURL needs a Blob, but got ${file}.`)
  return `blob:${crypto.randomUUID()}`
}

addPatches([
  ...cryptoPatches,
  ...wrapping<typeof structuredClone>(globalThis, ['structuredClone'], (real) => withSeparateCopies(cloning(real))),
])

export const hostSources = new HostSources({
  needTime,
  time: (what) => refuse(what, time)(),
  chance: (what) => refuse(what, 'it is random. Call it before the check, and pass the result as input.')(),
})

/** A program may install its polyfill after it has imported the library. */
function serveGlobalTemporal(): void {
  const now = Reflect.get(globalThis, 'Temporal')?.Now
  if (now) hostSources.serveTemporal(now)
}

/**
 * Patches the built-ins permanently, in a process of our own. Packages capture functions as they load, so this should
 * happen before user code runs.
 */
export function patchProcess(): void {
  watchCollections()
  serveGlobalTemporal()
  keepPatches()
}

const dateNow = (): number => now()

const realDate = Date
const dateOfNode = new Proxy(realDate, {
  apply: () => String(new realDate(now())),
  construct: (target, args, newTarget) => Reflect.construct(target, args.length ? args : [now()], newTarget),
  get: (target, key, receiver) => (key === 'now' ? dateNow : Reflect.get(target, key, receiver)),
})
originals.set(dateOfNode, realDate)

type Callback = (...args: unknown[]) => void

/** A handler's step runs the pending ticks, and Node.js does not survive an exception from there. */
const catchingRefusals =
  (callback: Callback): Callback =>
  (...args) => {
    unlessThrown(() => callback(...args), ImpureError)
  }

/** Is this code running inside {@link pure}? */
export const isPure = (): boolean => clockOfNode in globalThis

const tickPatches = wrapping<Callback>(
  process,
  ['nextTick'],
  (real) =>
    new Proxy(real, {
      apply: (_, self, [callback, ...args]) =>
        real.call(self, isPure() && typeof callback === 'function' ? catchingRefusals(callback) : callback, ...args),
    }),
)

// In a step, a handler's replacement lies on top of the patch, and must not be wrapped in turn.
addPatches(tickPatches.map((patch) => ({ ...patch, isInPlace: () => isPure() || patch.isInPlace() })))

type Replacement = { owner: object; key: string | symbol; value: unknown }

/** Replacements for everything impure that this host has. */
const replacements: Replacement[] = [
  { owner: Math, key: 'random', value: mathRandom },
  { owner: globalThis, key: 'Date', value: dateOfNode },
  { owner: realDate.prototype, key: 'constructor', value: dateOfNode },
  { owner: globalThis.performance, key: 'now', value: performanceNow },
  { owner: globalThis.crypto ?? {}, key: 'randomUUID', value: randomUUID },
  { owner: globalThis.crypto ?? {}, key: 'getRandomValues', value: getRandomValues },
  { owner: URL, key: 'createObjectURL', value: createObjectURL },
  { owner: globalThis, key: 'fetch', value: refuse('fetch()', outside) },
  ...['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask'].map((key) => ({
    owner: globalThis,
    key,
    value: refuse(`${key}()`, time),
  })),
].filter(({ owner, key }) => key in owner)
replacements.push({ owner: globalThis, key: clockOfNode, value: nodeClock })
replacements.push({ owner: globalThis, key: chooserOfNode, value: nodeChooser })

const storages = Object.entries(browserStorages).map(([key, value]) => ({ owner: globalThis, key, value }))

export class BlockedEffect extends ImpureError {
  /** @param addon the name of the native addon that was called */
  constructor(
    readonly what: string,
    addon?: string,
  ) {
    const cure =
      addon && running.sources
        ? ` If the addon only computes, write runs: ['${addonPrefix}${addon}'] beside the machine.`
        : ''
    super(
      `${what} is not allowed in a machine or a property that is checked: move it into a plain action of its own, ` +
        `which a check records and does not run, or replace the action with the option effects of its role.${cure}`,
      skipSuspects('has side effects'),
    )
  }
}

export const guard = new WorldGuard(
  (what, addon) => new BlockedEffect(what, addon),
  (addon) => clockOfNode in globalThis && Boolean(running.sources?.options.runs?.includes(addonPrefix + addon)),
)

guardActors(Actor.prototype, guard)

/** Runs work that may not use files, connections or processes. Unlike in {@link pure}, time and chance are real. */
export const guarded = <T>(work: () => T): T => guard.guarded(work)

/** Like {@link guarded}, for code of the application that is no step. It may use real actors. */
export const guardedSetUp = <T>(work: () => T): T => guard.guardedSetUp(work)

/** Runs guarded work, and takes back what the code of protocols writes outside of the model. */
export function takingBack<T>(work: () => T): T {
  const memory = takenBack()
  if (memory.isInside) return work()
  const leave = (): void => {
    const lost = memory.leave()
    if (!lost) return
    const problem = `A machine or a property changes "${lost.variable}", and a check cannot take that back: ${outside}`
    guard.noteRefusal(pointingTo(lost, new ImpureError(problem, skipSuspects('has side effects'))))
  }
  return withCleanup(() => {
    memory.enter()
    return work()
  }, leave)
}

/** Runs work that may use files, connections and processes, even inside {@link pure}. */
export const unguarded = <T>(work: () => T): T => guard.unguarded(work)

/** Throws the error. In a step, it ends the check even if the machine catches it. */
export const refuseStep = (error: Error): never =>
  guard.refuse(refusal(withCure(error, skipSuspects('needs the browser or your application'))))

/**
 * Runs synchronous work that evaluates machines and properties. While it runs, everything impure throws an error.
 * @param isProgram true for the steps of a real program, whose writes stay
 */
export function pure<T>(work: () => T, isProgram = false): T {
  serveGlobalTemporal()
  return guard.guarded(() => {
    const replaced = [...replacements, ...storages.filter(({ key }) => !isProvided(key))]
    const restorers = replaced.map(({ owner, key, value }) => swap(owner, key, value))
    return withCleanup(isProgram ? work : () => takingBack(work), () => {
      for (const restore of restorers) restore()
    })
  })
}
