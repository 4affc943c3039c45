/**
 * The closures that the analyses of one check share, so that the inspector is asked once about each function.
 *
 * For each function, the inspector copies all scopes around it. That is slow inside a library that is one large scope,
 * such as lodash or our own bundle. But a function never moves to another scope. So later checks read a library through
 * one of its functions, and give the result to all that use no variable further inside.
 */
import { getOrMake } from '../../../common/util/collections.js'
import { type AnyFunction, referencesOf } from '../functions.js'
import { type Closure, closureOf, isOurBundle, ourBundle, scopeWith, type Variables } from '../inspector.js'
import { perCheck } from '../perCheck.js'

const minLibraryVariables = 100

/** A large scope. It is known by a function that it declares, which each run of its code makes anew. */
interface Library {
  readonly script: string | undefined
  readonly witness: AnyFunction
  /** Index of the scope among those of the witness. */
  readonly depth: number
}

/** The closures lack their scopes, which would be out of date. */
const inLibraries = new WeakMap<AnyFunction, { readonly closure: Closure; readonly library: Library | 'ours' }>()

export class Closures {
  readonly #closures = new Map<AnyFunction, Closure>()
  /** The scope of each library, and those around it. */
  readonly #libraries = new Map<Library, readonly Variables[]>()

  /** The result may lack inner scopes of which the function uses nothing. */
  of(value: AnyFunction): Closure {
    return getOrMake(this.#closures, value, () => {
      const known = inLibraries.get(value)
      return known ? { ...known.closure, scopes: this.#scopesOf(known.library) } : this.#read(value)
    })
  }

  #scopesOf(library: Library | 'ours'): readonly Variables[] {
    if (library === 'ours') return [ourBundle]
    return getOrMake(this.#libraries, library, () => closureOf(library.witness).scopes.slice(library.depth))
  }

  #read(value: AnyFunction): Closure {
    const closure = closureOf(value)
    for (const [depth, scope] of closure.scopes.entries()) {
      const library = isOurBundle(scope) ? 'ours' : this.#libraryAt(depth, value, closure)
      if (library) inLibraries.set(value, { closure: { ...closure, scopes: [] }, library })
      if (library || referencesOf(value).some(({ name }) => Object.hasOwn(scope, name))) break
    }
    // Each function has its own copy of our bundle's scope, which is large, and the result lives as long as the check.
    return { ...closure, scopes: closure.scopes.map((scope) => (isOurBundle(scope) ? ourBundle : scope)) }
  }

  #libraryAt(depth: number, value: AnyFunction, { script, scopes }: Closure): Library | undefined {
    const declares = (each: AnyFunction) => {
      const name = Object.getOwnPropertyDescriptor(each, 'name')?.value
      return scopeWith(name, [scopes[depth]])?.[name] === each
    }
    for (const known of this.#libraries.keys()) if (known.script === script && declares(known.witness)) return known
    if (!declares(value) || Object.keys(scopes[depth]).length < minLibraryVariables) return undefined
    const library = { script, witness: value, depth }
    this.#libraries.set(library, scopes.slice(depth))
    return library
  }
}

export const closuresOfCheck = perCheck(() => new Closures())
