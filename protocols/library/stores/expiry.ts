/** Keys that expire. Each has a timer, which calls the method `expiry` of the store. */
import { choose } from '../../model/index.js'
import { asyncRuntime } from '../../model/roles/asyncRuntime.js'
import { type Fail, flag, object } from '../../model/validation/shape.js'
import type { ServiceCall } from '../async/service.js'

/** Options of a store whose keys have lifetimes. */
export interface ExpiryOptions {
  /**
   * With `false`, everything happens within one lifetime: no key expires, and each has all of its time left. Default:
   * `true`.
   */
  readonly expires?: boolean
}

export interface Expiring {
  /** Set if no key expires. */
  readonly isTimeless?: true
  /** The most that each key has left. */
  lifetimesMs: Map<string, number>
}

/** The part of a store's initial state that is about lifetimes. */
export function initialLifetimes(options: ExpiryOptions, fail: Fail): Expiring {
  object<ExpiryOptions>({ expires: flag })(options, 'options', fail)
  return { lifetimesMs: new Map(), ...(options.expires === false && { isTimeless: true }) }
}

/** What a store with such keys holds. A key that has lost its lifetime stays forever. */
export function keysHeld({ values, lifetimesMs }: Expiring & { readonly values: object }): object {
  return { values, expiring: new Set(lifetimesMs.keys()) }
}

/** Starts, restarts or stops the timer of a key. */
export function setLifetime(call: ServiceCall, state: Expiring, key: string, ms?: number): void {
  const { lifetimesMs, isTimeless } = state
  if (lifetimesMs.delete(key)) call.clearTimer(`expiry of ${key}`)
  if (ms === undefined) return
  lifetimesMs.set(key, ms)
  if (isTimeless) asyncRuntime().assume({ kind: 'noExpiry' })
  else call.setTimer(`expiry of ${key}`, ms, 'expiry', key)
}

/** A crash has cleared the timers, and there is no record of how long the store was down. */
export function restartLifetimes(call: ServiceCall, state: Expiring, expire: (key: string) => unknown): void {
  const { lifetimesMs, isTimeless } = state
  if (isTimeless) return
  if (lifetimesMs.size > 0) asyncRuntime().assume({ kind: 'restartedTimeouts' })
  for (const [key, ms] of lifetimesMs) {
    if (choose('expired', 'kept') === 'expired') expire(key)
    else call.setTimer(`expiry of ${key}`, ms, 'expiry', key)
  }
}
