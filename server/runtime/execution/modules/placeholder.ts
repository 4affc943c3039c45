/**
 * A placeholder stands for a value that only the application has. The top-level code of a file may call it and read its
 * members, as it does to set up clients and components, and gets further placeholders. Any other use is refused.
 */
import { clockOfNode, ProtocolError } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { noteOpaque } from '../../../common/util/instances.js'
import { isInspecting, placeholders } from '../../../engine/checker/index.js'
import { ImpureError, refuseStep } from '../../../engine/confinement/index.js'
import { isTopLevel } from './topLevelActors.js'

export class UnknownValueError extends ProtocolError {
  constructor(message: string) {
    // Only an error with a cause keeps the frames of the user's code when it ends a check.
    super(message, { cause: new ImpureError(message) })
  }
}

/** Says why the value at a path, such as `Platform.OS`, is unknown, and what to do. */
type Explain = (path: string) => string

/** Members by which promises, printers and the engine probe any value. */
const probes = /^(?:then|toJSON|constructor|prototype|\$actor)$/

/** @param path how the code has reached it; empty for a module */
export function createPlaceholder(path: string, explain: Explain): object {
  const parts = new Map<string, object>()
  const refuse = (used: string): never => refuseStep(new UnknownValueError(explain(used || '*')))
  const use = (used: string): object => {
    const isAllowed = isInspecting() || (isTopLevel() && !(clockOfNode in globalThis))
    return isAllowed ? getOrMake(parts, used, () => createPlaceholder(used, explain)) : refuse(used)
  }
  // Unlike an arrow function, it can be constructed and extended.
  function unknown() {}
  const placeholder: object = new Proxy(unknown, {
    get(target, key) {
      if (key === '__esModule') return true
      if (key === Symbol.toPrimitive || key === Symbol.iterator || key === Symbol.hasInstance) return () => refuse(path)
      if (typeof key === 'symbol' || probes.test(key)) return Reflect.get(target, key)
      return use(path ? `${path}.${key}` : key)
    },
    set: (_, key) => Boolean(use(`${path}.${String(key)}`)),
    apply: () => use(`${path}()`),
    construct: () => use(`new ${path}()`),
    ownKeys: (target) => (isInspecting() ? Reflect.ownKeys(target) : refuse(path)),
  })
  placeholders.add(placeholder)
  noteOpaque(placeholder, path)
  return placeholder
}
