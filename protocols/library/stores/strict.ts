/** Makes a store refuse what it does not model. Otherwise the call would do nothing, or throw into a `catch`. */
import { isRefused, stalling } from '../../model/refusal.js'
import { asyncRuntime } from '../../model/roles/asyncRuntime.js'
import { type Shape, shown } from '../../model/validation/shape.js'
import { refuse } from './store.js'

/** The name and the shape of each parameter of a method. */
export type Signature = Readonly<Record<string, Shape<never>>>

export const optional =
  <T>(shape: Shape<T>): Shape<T | undefined> =>
  (value, path, fail) => {
    if (value !== undefined) shape(value, path, fail)
  }

export function validateArguments(method: string, signature: Signature, args: readonly unknown[]): void {
  const parameters = Object.entries(signature)
  const fail = (message: string): never => refuse(`${method}(${Object.keys(signature).join(', ')}): ${message}`)
  for (const [at, [name, shape]] of parameters.entries()) shape(args[at] as never, name, fail)
  const surplus = args.findIndex((each, at) => at >= parameters.length && each !== undefined)
  if (surplus >= 0)
    fail(`argument ${surplus + 1} is ${shown(args[surplus])}, which the store does not model. Remove it.`)
}

/** In `keys.map(cache.get)`, the index and the list are not meant as arguments. */
export const withoutIndex = (args: unknown[]): unknown[] =>
  args.length === 3 && typeof args[1] === 'number' && Array.isArray(args[2]) ? args.slice(0, 1) : args

/**
 * An object that refuses the use of a member that it lacks.
 *
 * @param owner such as `rowStore`
 * @param signatures of those members that are methods
 */
export function strict<Members extends object>(
  owner: string,
  members: Members,
  signatures: { readonly [Method in keyof Members]?: Signature } = {},
): Members {
  const checked = { ...members } as Record<string, (...args: unknown[]) => unknown>
  for (const [name, signature] of Object.entries(signatures as Record<string, Signature>)) {
    const method = checked[name]
    const { length } = Object.keys(signature)
    checked[name] = (...given) => {
      if (isRefused()) return stalling()
      const args = withoutIndex(given)
      const isPassedOn = args.length > length && asyncRuntime().isCallback(checked[name])
      validateArguments(name, signature, isPassedOn ? args.slice(0, length) : args)
      return method(...args.slice(0, length))
    }
  }
  return new Proxy(checked as Members, {
    get: function trap(target, key): unknown {
      if (typeof key !== 'string' || key in target) return Reflect.get(target, key)
      return asyncRuntime().missingMember(owner, key, trap, () =>
        refuse(`the ${owner} has no "${key}". It has only ${Object.keys(target).join(', ')}.`),
      )
    },
  })
}
