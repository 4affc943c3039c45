/** `keyValueStore`: the string commands of Redis. */
import { byName, flag, listOf, object, text, that } from '../../model/validation/shape.js'
import { type ServiceCall, type ServiceMethods, type Stubs, service } from '../async/service.js'
import {
  type Expiring,
  type ExpiryOptions,
  initialLifetimes,
  keysHeld,
  restartLifetimes,
  setLifetime,
} from './expiry.js'
import { losingWrites, nothingUnsaved, type Persisting } from './persistence.js'
import { failIn, markAsStore, type Store } from './store.js'
import { optional, type Signature, strict, validateArguments, withoutIndex } from './strict.js'

/** Options of `set` in a {@link keyValueStore}. Without `PX` or `EX`, the key loses its expiry. */
export interface KeyValueSetOptions {
  /** Only if the key does not exist. */
  readonly NX?: boolean
  /** Only if the key exists. */
  readonly XX?: boolean
  /** The key expires after this many milliseconds. */
  readonly PX?: number
  /** The key expires after this many seconds. */
  readonly EX?: number
}

/** The commands of a {@link keyValueStore} on single keys. An adapter for a real client can implement them. */
export interface KeyValueClient {
  /** Returns the value, or `null` if the key does not exist. */
  get(key: string): Promise<string | null>
  /** Stores the value as a string. Returns `null` if `NX` or `XX` prevents that. */
  set(key: string, value: string | number, options?: KeyValueSetOptions): Promise<'OK' | null>
  /** Deletes the key. Returns 1 if it existed, or else 0. */
  del(key: string): Promise<number>
  /** Adds 1, and returns the sum. A missing key counts as 0. The expiry stays. */
  incr(key: string): Promise<number>
  /** Like `incr`, with any whole number. */
  incrBy(key: string, amount: number): Promise<number>
  /** Lets the key expire the given number of milliseconds from now. Returns 1 if it exists, or else 0. */
  pExpire(key: string, ms: number): Promise<number>
  /** Sets the key if it has the expected value, as a Lua script would. On both sides, `null` is a missing key. */
  compareAndSet(
    key: string,
    expected: string | null,
    value: string | null,
    options?: Pick<KeyValueSetOptions, 'PX' | 'EX'>,
  ): Promise<boolean>
}

/** The client of a {@link keyValueStore}. */
export interface KeyValueStoreClient extends KeyValueClient {
  /** Deletes the keys in one step, and returns how many of them existed. */
  del(keys: readonly string[]): Promise<number>
  /** Deletes the keys in one step, and returns how many of them existed. */
  del(key: string, other: string, ...more: string[]): Promise<number>
  /** Deletes the key. Returns 1 if it existed, or else 0. */
  del(key: string): Promise<number>
}

interface State extends Expiring, Persisting {
  values: Record<string, string>
}

const integer = that<number>('a whole number', Number.isSafeInteger)
const storable = that('a string or a number', (value) => typeof value === 'string' || typeof value === 'number')
const comparable = that(
  'a string, a number or null',
  (value) => value === null || /^(string|number)$/.test(typeof value),
)
const setOptions = optional(object<KeyValueSetOptions>({ NX: flag, XX: flag, PX: integer, EX: integer }))

const signatures = {
  get: { key: text },
  set: { key: text, value: storable, options: setOptions },
  incr: { key: text },
  incrBy: { key: text, amount: integer },
  pExpire: { key: text, ms: integer },
  compareAndSet: { key: text, expected: comparable, value: comparable, options: setOptions },
} satisfies Record<string, Signature>

const validateKeys = (keys: readonly unknown[]): void => validateArguments('del', { keys: listOf(text) }, [keys])

const fits64Bits = (integer: bigint): boolean => BigInt.asIntN(64, integer) === integer

const get = ({ values }: State, key: string): string | null => (Object.hasOwn(values, key) ? values[key] : null)

function set(
  this: ServiceCall,
  state: State,
  key: string,
  value: string | number,
  options: KeyValueSetOptions = {},
): 'OK' | null {
  const { NX, XX, PX, EX } = options
  if ((NX && XX) || (PX !== undefined && EX !== undefined)) throw new Error('ERR syntax error')
  const lifetimeMs = EX === undefined ? PX : EX * 1000
  if (lifetimeMs !== undefined && lifetimeMs <= 0) throw new Error("ERR invalid expire time in 'set' command")
  if (get(state, key) === null ? XX : NX) return null
  state.values = { ...state.values, [key]: String(value) }
  setLifetime(this, state, key, lifetimeMs)
  return 'OK'
}

function del(this: ServiceCall, state: State, key: string): number {
  if (get(state, key) === null) return 0
  delete state.values[key]
  setLifetime(this, state, key)
  return 1
}

function incrBy(state: State, key: string, amount: number): number {
  const old = get(state, key) ?? '0'
  if (!/^(0|-?[1-9]\d*)$/.test(old) || !fits64Bits(BigInt(old)))
    throw new Error('ERR value is not an integer or out of range')
  const sum = BigInt(old) + BigInt(amount)
  if (!fits64Bits(sum)) throw new Error('ERR increment or decrement would overflow')
  state.values = { ...state.values, [key]: String(sum) }
  return Number(sum)
}

const commands = {
  get,
  set,
  incrBy,
  incr: (state, key: string) => incrBy(state, key, 1),
  pExpire(state, key: string, ms: number) {
    if (ms <= 0 || get(state, key) === null) return del.call(this, state, key)
    setLifetime(this, state, key, ms)
    return 1
  },
  compareAndSet(state, key: string, expected: string | null, value: string | null, options?: KeyValueSetOptions) {
    if (get(state, key) !== (expected === null ? null : String(expected))) return false
    if (value === null) del.call(this, state, key)
    else set.call(this, state, key, value, options)
    return true
  },
} satisfies ServiceMethods<State>

/** An input or a machine's message comes without the client, so the server checks the arguments, too. */
function validated([name, signature]: [string, Signature]): [string, ServiceMethods<State>[string]] {
  const command = (commands as ServiceMethods<State>)[name]
  return [
    name,
    function (state, ...args) {
      validateArguments(name, signature, args)
      return command.call(this, state, ...args)
    },
  ]
}

const methods = {
  ...(Object.fromEntries(Object.entries(signatures).map(validated)) as typeof commands),
  del(state, ...args: (string | readonly string[])[]) {
    const keys = args.flat()
    validateKeys(keys)
    if (keys.length === 0) throw new Error("ERR wrong number of arguments for 'del' command")
    return keys.filter((key) => del.call(this, state, key)).length
  },
  expiry: del,
  // A connection holds nothing. Saying so lets a client number its calls anew after a crash.
  disconnected() {},
  restarted(state) {
    restartLifetimes(this, state, (key) => del.call(this, state, key))
  },
} satisfies ServiceMethods<State>

function client({ get, set, del, incr, incrBy, pExpire, compareAndSet }: Stubs<typeof methods>): KeyValueStoreClient {
  function delAll(...args: unknown[]): Promise<number> {
    const keys = withoutIndex(args).flat() as string[]
    validateKeys(keys)
    return del(...keys)
  }
  return strict('keyValueStore', { get, set, del: delAll, incr, incrBy, pExpire, compareAndSet }, signatures)
}

/**
 * A key-value store that behaves as Redis does, for the handlers of {@link fromAsync}. Properties read `context.values`.
 *
 * @example fromAsync({ cache: keyValueStore() }, ({ cache }) => cache.set('lock', 'mine', { NX: true, PX: 5000 }))
 */
export function keyValueStore(
  values: Readonly<Record<string, string>> = {},
  options: ExpiryOptions = {},
): Store<{ readonly values: Readonly<Record<string, string | undefined>> }, KeyValueStoreClient> {
  byName({ known: undefined, lack: '' }, text)(values, 'values', failIn('keyValueStore'))
  const internal = { ...initialLifetimes(options, failIn('keyValueStore')), ...nothingUnsaved }
  const initial: State = { values, ...internal }
  const lossy = losingWrites<State, typeof methods>(methods, ['values', 'lifetimesMs'])
  return markAsStore(service(initial, lossy, { client }), Object.keys(internal), {
    holds: keysHeld,
    hasLifetimes: true,
  }) as never
}
