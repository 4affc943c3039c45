/** Aliases among the durable keys survive a crash, as if one `structuredClone` had saved these keys together. */

import type { AnyMachineSnapshot } from 'xstate'
import type { Canonical } from '../../confinement/values/canonical.js'
import {
  type Aliasing,
  aliasedCopyOf,
  aliasingOf,
  canonicalAliasing,
} from '../../confinement/values/inPlace/aliasing.js'
import { Changes } from '../../confinement/values/inPlace/changes.js'
import type { InPlace } from '../../confinement/values/inPlace/inPlace.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { aliasingIn } from '../actors/changeable.js'

type Survived = { readonly $aliasing?: Aliasing }

/** The context of a local state, in which two objects are one only if they are aliases or read-only. */
export function aliasedContext(context: object, chart: AnyMachineSnapshot | undefined): object {
  const aliasing = aliasingIn(chart)
  return aliasing ? aliasedCopyOf({ $context: context }, aliasing).$context : context
}

/** Interns durable keys that come from a step, or from {@link aliasedContext}. */
export function savedWithAliases(durable: object, inPlace: InPlace | undefined, values: CanonicalValues): Canonical {
  if (!inPlace?.recordsAliases) return values.of(durable)
  const data = { $context: durable }
  const changes = new Changes().findIn(data, (object) => (inPlace.isConstant(object) ? 'separate' : undefined))
  const $aliasing = aliasingOf(data, changes)
  return canonicalSurvivor({ ...durable, $aliasing }, values)
}

/** Interns durable keys that have their record of aliases, in any order. */
export function canonicalSurvivor({ $aliasing, ...durable }: Survived, values: CanonicalValues): Canonical {
  return values.of($aliasing ? { ...durable, $aliasing: canonicalAliasing($aliasing, values).value } : durable)
}

export const durableAliasingIn = (survived: object): Aliasing | undefined => (survived as Survived).$aliasing

export function withoutAliasing(survived: object): object {
  if (!durableAliasingIn(survived)) return survived
  const { $aliasing: _, ...durable } = survived as Survived
  return durable
}
