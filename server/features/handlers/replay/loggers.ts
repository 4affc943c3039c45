/**
 * The logger of a package keeps times, counters and buffers, and writes past `console`. None of that is a part of what a
 * handler does, so its methods do nothing during a replay.
 */
import { types } from 'node:util'
import type { UserCode } from '../../../../protocols/model/roles/asyncRuntime.js'
import { isFunction } from '../../../engine/code/functions.js'
import { makerOf } from '../../../engine/code/graph/makers.js'
import { swap } from '../../../engine/confinement/patches.js'

const packages = new Set(['pino', 'winston', '@nestjs/common'])
const levels = ['log', 'fatal', 'error', 'warn', 'info', 'http', 'verbose', 'debug', 'trace', 'silly']

type Method = readonly [owner: object, key: string]

const methodsByCode = new WeakMap<UserCode, readonly Method[]>()

const ownValue = (owner: object, key: string): unknown => Object.getOwnPropertyDescriptor(owner, key)?.value

/** @param reached all that the code can reach */
export function findLoggers(code: UserCode, reached: Iterable<object>): void {
  const owners = new Set(reached)
  const methods: Method[] = []
  // The set grows meanwhile.
  for (const owner of owners) {
    if (types.isProxy(owner)) continue
    owners.add(Object.getPrototypeOf(owner) ?? owner)
    for (const key of [...levels, 'child']) {
      const method = ownValue(owner, key)
      if (isFunction(method) && packages.has(makerOf(method).name)) methods.push([owner, key])
    }
  }
  methodsByCode.set(code, methods)
}

/** A logger is then its own child. */
function silent(this: unknown): unknown {
  return this
}

/** @returns what undoes it */
export const silenceLoggers = (code: UserCode): (() => void)[] =>
  (methodsByCode.get(code) ?? []).map(([owner, key]) => swap(owner, key, silent))
