/** The packages of database clients and ORMs, which are too large to read function by function. */
import { types } from 'node:util'
import { borrowsFrom } from '../../../../protocols/model/roles/asyncRoles.js'
import {
  clientClasses,
  orms,
  partsOfOrms,
  proxiedClient,
  standInsByPackage,
} from '../../../../protocols/model/roles/clientPackages.js'
import { getOrMake } from '../../../common/util/collections.js'
import { type AnyFunction, isFunction, isNative, referencesOf, sourceOf } from '../functions.js'
import { internalsOf, privateFieldsOf } from '../inspector.js'
import { walk } from '../walk.js'
import { channelKindOf } from './channels.js'
import { constructorsOf, contentsOf, hidesState, isWalked } from './contents.js'
import { isDescribed, makerOf } from './makers.js'

const classesOf = (value: object): AnyFunction[] =>
  isFunction(value) ? [value] : Object.hasOwn(value, 'constructor') ? [] : constructorsOf(Object.getPrototypeOf(value))

/** Most guards and assigners read only their arguments. Then it does not matter who has made them, which is slow to ask. */
const holdsNothing = (value: object): boolean =>
  isFunction(value) &&
  !isNative(value) &&
  !Object.hasOwn(value, 'prototype') &&
  Object.keys(value).length === 0 &&
  referencesOf(value).length === 0 &&
  !/\bthis\b/.test(sourceOf(value))

/** Set for a function or an instance of one of these packages. */
export const clientPackageOf = (value: object): string | undefined =>
  (isDescribed(value) || holdsNothing(value) ? [] : classesOf(value))
    .map((each) => makerOf(each).name)
    .find((name) => standInsByPackage.has(name))

/** The package of a client or a pool that has no stand-in behind it. */
export function realClientPackageOf(value: object): string | undefined {
  if (standInPackageOf(value)) return undefined
  if (isProxiedClient(value))
    return Object.getOwnPropertyDescriptor(value, proxiedClient.connection)?.value && proxiedClient.package
  const names = isFunction(value) ? /^sql$/ : clientClasses
  const isClient = classesOf(value).some((each) => names.test(Object.getOwnPropertyDescriptor(each, 'name')?.value))
  // protocols/drivers replaces the pool of Knex, unless a test runner has loaded it.
  const isPoolOfKnex = isClient && classesOf(value).some((each) => makerOf(each).name === 'tarn')
  return isPoolOfKnex ? 'knex' : isClient ? clientPackageOf(value) : undefined
}

const standInPackageOf = (value: object): string | undefined =>
  types.isProxy(value) || isSubclass(value) ? undefined : Reflect.get(value, borrowsFrom)

const isSubclass = (code: object): boolean =>
  isFunction(code) && borrowsFrom in code && !Object.hasOwn(code, borrowsFrom)

const isProxiedClient = (value: object): boolean => Object.hasOwn(value, proxiedClient.key)

/** An ORM's object or function, as a whole. */
export interface OrmPart {
  readonly orm: string
  /** What it holds that others have made: its driver, and the user's callbacks and plugins. */
  readonly holds: readonly object[]
}

interface Contents {
  readonly inner: readonly unknown[]
  readonly held: readonly object[]
}

/** Reads only data, and no closure of the ORM. */
export class OrmParts {
  /** By source text, because an ORM makes the same closure for each column. */
  readonly #packages = new Map<string, string>()
  readonly #known = new Map<object, Contents>()

  /** `undefined` if no ORM has made the value. */
  of(value: object): OrmPart | undefined {
    const lender = standInPackageOf(value)
    // The user may have extended its class.
    if (lender) return { orm: lender, holds: classesOf(value).filter(isSubclass) }
    const orm = isDescribed(value) || holdsNothing(value) ? undefined : this.#ormOf(value)
    if (!orm) return undefined
    const holds: object[] = []
    walk([value], (part, follow) => {
      const { inner, held } = getOrMake(this.#known, part, () => this.#read(part))
      holds.push(...held)
      for (const each of inner) follow(each)
    })
    return { orm, holds }
  }

  #read(part: object): Contents {
    if (types.isProxy(part)) return { inner: internalsOf(part), held: [] }
    if (!isWalked(part) || types.isPromise(part)) return { inner: [], held: [] }
    const madeBy = (makers: RegExp): AnyFunction[] =>
      classesOf(part).filter((each) => makers.test(this.#packageOf(each)))
    const isOfOrm = madeBy(partsOfOrms).length > 0
    const isData = !isFunction(part) && madeBy(/^host$/).length === classesOf(part).length
    if (channelKindOf(part) || realClientPackageOf(part) || !(isOfOrm || isData)) return { inner: [], held: [part] }
    const inner = contentsOf(part)
    const prototype = isFunction(part) ? null : Object.getPrototypeOf(part)
    if (prototype && !Object.hasOwn(prototype, 'constructor')) inner.push(prototype)
    if (isOfOrm && hidesState(prototype)) inner.push(...privateFieldsOf(part).flat())
    // The user may have extended a class of the ORM.
    return { inner, held: madeBy(/^user$/) }
  }

  #ormOf(value: object): string | undefined {
    if (!types.isProxy(value) && !isProxiedClient(value))
      return classesOf(value)
        .map((each) => this.#packageOf(each))
        .find((name) => orms.test(name))
    // An extended client inherits from the Proxy.
    let client: object | null = value
    while (client && (types.isProxy(client) || !isProxiedClient(client)))
      client = types.isProxy(client) ? (internalsOf(client)[1] as object) : Object.getPrototypeOf(client)
    return client && !realClientPackageOf(client) ? proxiedClient.package : undefined
  }

  /** The name of a package, or the kind of another maker. */
  #packageOf(code: AnyFunction): string {
    const read = (): string => (makerOf(code).kind === 'package' ? makerOf(code).name : makerOf(code).kind)
    // Different makers may write the same short function.
    if (isNative(code) || sourceOf(code).length < 100) return read()
    return getOrMake(this.#packages, sourceOf(code), read)
  }
}
