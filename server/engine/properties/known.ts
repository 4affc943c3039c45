/** Properties of a protocol, together with the traits of their kinds. */

import { overridden } from '../../../protocols/model/fairness.js'
import type { Fairness, Property, Protocol } from '../../../protocols/model/index.js'
import { oneOf } from '../../../protocols/model/validation/shape.js'
import { type PropertyTraits, type propertyKinds, traitsOf } from '../../common/report/propertyKinds.js'
import type { Verdict } from '../../common/report/report.js'
import { eventText } from '../../common/wording/values.js'
import { Causality, type Observer, type Seen } from '../semantics/index.js'

type Kind = Property<never>['kind']

/** The traits of a property kind: its row in `propertyKinds`. A missing row is a compile error here. */
type Row<K extends Kind> = {
  readonly [T in keyof Required<PropertyTraits>]: (typeof propertyKinds)[K] extends { readonly [_ in T]: infer V }
    ? V
    : undefined
}

/** A property with the traits of its kind. A `switch` over a trait also narrows the type of the property. */
export type KnownProperty = { [K in Kind]: Property<never> & { readonly kind: K } & Row<K> }[Kind]

/** Properties by name, in the order of declaration. */
export const propertiesOf = ({ properties }: Protocol): [name: string, property: KnownProperty][] =>
  Object.entries<Property<never>>(properties).map(([name, property]) => [name, known(property)])

/** `undefined` if the protocol has no property of this name. */
export function propertyOf({ properties }: Protocol, name: string): KnownProperty | undefined {
  const property = (properties as Record<string, Property<never> | undefined>)[name]
  return property && known(property)
}

/** The fairness assumptions for a property: the protocol's, overridden by its own. */
export const fairnessFor = ({ fairness }: Protocol, property: KnownProperty): Fairness =>
  overridden(fairness, ('options' in property && property.options?.fairness) || {})

/** If the property is judged on fair paths, does it only have to hold with probability 1? */
export const isAlmostSure = (protocol: Protocol, property: KnownProperty): boolean =>
  property.demand !== 'possible' && fairnessFor(protocol, property).chance === 'fair'

const known = (property: Property<never>): KnownProperty =>
  ({ ...property, ...traitsOf(property.kind) }) as unknown as KnownProperty

/** Validates a verdict in the option `expect`. */
export const verdict = oneOf<Verdict>('holds', 'violated', 'unknown')

// Describes violations of properties over emitted events.

/** Reason why the state of a property's observer violates the property; `undefined` if it does not. */
export function whyViolated(observer: Observer, state: number): string | undefined {
  const pair = observer instanceof Causality ? observer.brokenBy(state) : undefined
  return pair ? brokenText(observer.property, pair) : observer.violation(state)
}

/** Says which two observations violate a `causally` property. @param pair the earlier one, and the later one */
export function brokenText(property: string, pair: readonly Seen[]): string {
  const [earlier, later] = pair.map(({ from, ...event }) => `${from} emitted ${eventText(event)}`)
  return `${earlier} before ${later}, and “${property}” is false for these two.`
}
