/** Resolves variables and member accesses on abstract values (see things.ts). */

import { types } from 'node:util'
import { getOrMake } from '../../../common/util/collections.js'
import { knownGlobals } from '../../../common/util/globals.js'
import type { AnyFunction } from '../functions.js'
import { internalsOf, privateFieldsOf, privateMethodsOf, scopeWith, type Variables } from '../inspector.js'
import { isActorOf, isData, isModule, isObject, isPlainObject, isReadOnly, itemsOf, propertyOf } from '../objects.js'
import { cellModules } from '../scripts.js'
import { countFunctions, isModelledStorage, storageNames } from '../standIns.js'
import { builtinName } from './builtins.js'
import {
  actor,
  anyKey,
  type Client,
  type Key,
  listOf,
  made,
  nothing,
  ownActor,
  ownSend,
  type Path,
  pathText,
  type Thing,
  type Things,
  union,
  unknown,
  world,
} from './things.js'

/** Maximum depth to which property paths into an action's arguments are tracked. */
const maxPathLength = 8
/** Maximum number of items of one collection that are analysed. */
const maxItems = 200

/** The values of a state are read-only, so nothing fills them. */
const isUnfilled = (object: object): boolean => !isReadOnly(object) && itemsOf(object).length === 0

export class Members {
  /** Stands for the entries of an empty collection outside of the machine, and for their parts. */
  readonly missingEntry: Thing = made()
  /** Interns abstract values, so that lists of them stay short. */
  readonly #outer = new Map<unknown, Things>()
  readonly #named = new Map<string, Things>()
  readonly #imported = new Set<Thing>()

  /** @param system the `system` that the action gets */
  constructor(readonly system: unknown) {}

  of(value: unknown): Things {
    if (typeof value !== 'string' && !isObject(value)) return nothing
    return getOrMake(this.#outer, value, () => this.#classified(value))
  }

  #classified(value: object | string): Things {
    const name = builtinName(value) ?? storageNames.get(value)
    if (name) return this.#builtin(name)
    // A counting function only gives a number. The user's `next++` stands beside the call, and shows the change.
    if (countFunctions.has(value as object)) return this.#builtin('Number')
    // A proxy may run arbitrary code on any access. Read-only proxies are the engine's own, and only wrap data.
    if (types.isProxy(value) && !isReadOnly(value)) return [{ kind: 'world', name: 'a proxy', proxy: value as object }]
    return isActorOf(this.system, value) ? actor : [{ kind: 'outer', value }]
  }

  given(path: Path): Things {
    return path.length > maxPathLength ? nothing : this.#once(`given ${pathText(path)}`, { kind: 'given', path })
  }

  /** Like {@link given}, but with the actual value of a client that lies within. */
  argument(path: Path, client?: Client): Things {
    if (!client || path.some((key, index) => key !== client.path[index])) return this.given(path)
    if (path.length === client.path.length) return this.of(client.value)
    const key = client.path[path.length]
    return [made([[key, this.argument([...path, key], client)]], this.given(path))]
  }

  /** What `getSnapshot()` of an actor returns. */
  snapshot(): Things {
    return [made(Object.entries({ context: this.given(['context']), children: listOf(actor) }))]
  }

  /** The variables that a function closes over, and the globals. */
  around(scopes: readonly Variables[]): (name: string) => Things {
    return (name) => {
      const scope = scopeWith(name, scopes)
      if (!scope) return this.#global(name)
      // A captured variable that is still unset is assumed to be set by the real application at startup.
      return scope[name] === undefined || scope[name] === null ? world(name) : this.of(scope[name])
    }
  }

  /** The abstract values that `thing[key]` may have. @param get analyses a getter, and returns its possible results */
  member(thing: Thing, key: Key, get: (getter: Things, self: Things) => Things, seen = new Set<Thing>()): Things {
    switch (thing.kind) {
      case 'made': {
        if (thing === this.missingEntry) return [thing]
        if (seen.has(thing)) return nothing
        seen.add(thing)
        const { fields, bases } = thing
        const own = key === anyKey ? [...fields.values()] : [fields.get(key) ?? nothing]
        const inherited =
          key !== anyKey && fields.has(key) ? [] : bases.map((base) => this.member(base, key, get, seen))
        // Any key but `length` may also yield an item (as in `next().value`), or a value stored under a computed key.
        return union(...own, ...inherited, key === 'length' ? nothing : (fields.get(anyKey) ?? nothing))
      }
      case 'outer': {
        if (typeof thing.value === 'string') return nothing
        const parts = this.#ofObject(thing.value, key, (getter) => get(getter, [thing]))
        if (this.isImported(thing)) for (const part of parts) this.#imported.add(part)
        return parts
      }
      case 'given':
        return this.given([...thing.path, key])
      case 'builtin':
        if (key === anyKey) return thing.name === 'console' ? this.#builtin('console.log') : unknown
        return /^global(This)?$/.test(thing.name) ? this.#global(key) : this.#builtin(`${thing.name}.${key}`)
      case 'actor':
        if (key === 'send') return thing === ownActor[0] ? ownSend : this.#builtin('send')
        return key === 'id' || key === 'sessionId' || key === 'systemId' ? nothing : actor
      case 'world':
        return [thing]
      case 'unknown':
        return unknown
      default:
        return nothing
    }
  }

  /** Is a thing a module other than a cell, or was it reached through one? */
  isImported(thing: Thing): boolean {
    if (thing.kind !== 'outer') return false
    return this.#imported.has(thing) || (isModule('', thing.value) && !cellModules.has(thing.value))
  }

  #ofObject(object: object, key: Key, get: (getter: Things) => Things): Things {
    if (key === anyKey) {
      const isWeak = types.isWeakMap(object) || object instanceof WeakRef
      const items = isModule('', object) ? Object.values(object) : isWeak ? internalsOf(object) : itemsOf(object)
      if (items.length === 0 && isUnfilled(object)) return [this.missingEntry]
      const followed = items.filter(isObject).sort((a, b) => Number(isData(a)) - Number(isData(b)))
      return union(...followed.slice(0, maxItems).map((item) => this.of(item)))
    }
    if (key.startsWith('#')) {
      const fields = [...privateFieldsOf(object), ...privateMethodsOf(object)]
      const field = fields.find(([name]) => name === key)
      return field ? this.of(field[1]) : world(key)
    }
    const property = propertyOf(object, key)
    if (!property && isPlainObject(object) && isUnfilled(object)) return [this.missingEntry]
    if (!property?.get) return property && property.value == null ? world(key) : this.of(property?.value)
    if (isModule('', object)) return this.of(object[key])
    return isData(object) && key === 'size' ? nothing : get(this.of(property.get as AnyFunction))
  }

  #global(name: string): Things {
    if (name === 'undefined' || name === 'NaN' || name === 'Infinity') return nothing
    return knownGlobals.has(name) || isModelledStorage(name)
      ? this.#builtin(name)
      : this.#once(`world ${name}`, { kind: 'world', name })
  }

  #builtin(name: string): Things {
    return this.#once(`builtin ${name}`, { kind: 'builtin', name })
  }

  #once(key: string, thing: Thing): Things {
    return getOrMake(this.#named, key, () => [thing])
  }
}
