/** Determines who wrote a function. */
import { givenTo } from '../../../../protocols/model/actions/action.js'
import { getOrMake } from '../../../common/util/collections.js'
import { exportedName } from '../effects/builtins.js'
import { type AnyFunction, isNative } from '../functions.js'
import { type Closure, isOfYarn, isOurBundle, urlOf } from '../inspector.js'
import { isOfXState } from '../objects.js'
import { isOfEngine } from '../scripts.js'
import { closuresOfCheck } from './closures.js'

/** XState counts as a part of the engine. */
export interface Maker {
  readonly kind: 'host' | 'engine' | 'package' | 'user'
  /** The name of the package, or the URL of the script. */
  readonly name: string
}

const makers = new WeakMap<AnyFunction, Maker>()
const engine: Maker = { kind: 'engine', name: '' }

/**
 * Is a value an action of XState or of the library that shows all that the author has given it? Its source is not
 * needed.
 */
export const isDescribed = (value: object): boolean => givenTo(value) !== undefined || isOfXState(value)

/** @param closure saves a call of the inspector */
export function makerOf(value: AnyFunction, closure?: Closure): Maker {
  return getOrMake(makers, value, (): Maker => {
    if (isNative(value)) return { kind: 'host', name: '' }
    if (isDescribed(value) || exportedName(value)) return engine
    const { scopes, script = '' } = closure ?? closuresOfCheck().of(value)
    if (scopes.some(isOurBundle)) return engine
    return isOfYarn(script) ? { kind: 'host', name: urlOf(script) } : makerOfScript(urlOf(script))
  })
}

/** @param url or the path of the script's file */
export function makerOfScript(url: string): Maker {
  if (url.startsWith('node:')) return { kind: 'host', name: url }
  const name = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(url.replaceAll('\\', '/'))?.[1]
  if (isOfEngine(url) || name === 'xstate' || name === 'protocol-notebook') return engine
  return name ? { kind: 'package', name } : { kind: 'user', name: url }
}

export const isAuthors = ({ kind }: Maker): boolean => kind === 'user' || kind === 'package'

/** Is a function the code of the user, or of a package? */
export const isOfAuthor = (value: AnyFunction): boolean => isAuthors(makerOf(value))
