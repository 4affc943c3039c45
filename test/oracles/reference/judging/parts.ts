import type { Property } from '../../../../protocols/model/index.js'
import type { AnyView } from '../view.js'

/** A property holds if all its parts do. Only `forEach` has several, and the reference calls none of its own functions. */
export const partsOf = <P extends Property<AnyView>>(property: P): P[] =>
  property.instances?.map((each) => each.property as P) ?? [property]
