/**
 * Id-generating packages keep a pool of random bytes, so a step that uses them would not be repeatable. During a check,
 * they instead return the node's next deterministic id, in their own format.
 */
import { clockOfNode } from '../../../protocols/model/index.js'
import type { IdFormat } from '../../semantics/index.js'

type Make = (...args: unknown[]) => unknown

/** Goes through `crypto.randomUUID`, which a check replaces, and which the analysis of side effects knows. */
const nextId = (idFormat: IdFormat): string => (crypto.randomUUID as (options: object) => string)({ idFormat })

const ofUuid =
  (uuid: 1 | 4 | 6 | 7) =>
  (make: Make): Make =>
  (...args) =>
    clockOfNode in globalThis ? nextId({ uuid }) : make(...args)

const urlAlphabet = '-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz'

const ofAlphabet =
  (make: Make, alphabet = urlAlphabet, defaultSize = 21): Make =>
  (...args) =>
    clockOfNode in globalThis ? nextId({ alphabet, size: Number(args[0] ?? defaultSize) }) : make(...args)

const ofNanoid = {
  nanoid: ofAlphabet,
  customAlphabet:
    (custom: Make): Make =>
    (...args) =>
      ofAlphabet(custom(...args) as Make, ...(args as [string, number?])),
}

const makers = new Map<string, Readonly<Record<string, (make: Make) => Make>>>([
  ['uuid', { v1: ofUuid(1), v4: ofUuid(4), v6: ofUuid(6), v7: ofUuid(7) }],
  ['nanoid', ofNanoid],
  ['nanoid/non-secure', ofNanoid],
])

export function withRepeatableIds(specifier: string, module: Record<string, unknown>): Record<string, unknown> {
  const wrappers = makers.get(specifier)
  if (!wrappers) return module
  const wrapped = (exports: Record<string, unknown>) => {
    const names = Object.keys(wrappers).filter((name) => typeof exports[name] === 'function')
    return { ...exports, ...Object.fromEntries(names.map((name) => [name, wrappers[name](exports[name] as Make)])) }
  }
  const whole = module.default
  return { ...wrapped(module), ...(typeof whole === 'object' && whole && { default: wrapped(whole as never) }) }
}
