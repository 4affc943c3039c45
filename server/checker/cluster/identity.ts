/** What must be the same on all machines of a check, and in a check that goes on from its checkpoint. */
import { nodesOf, type Protocol } from '../../../protocols/model/index.js'
import { digestOf, portableDigestOf } from '../../code/digest.js'
import { type CheckOptions, decidingParts, optionsFor } from '../../search/index.js'
import { ForgottenOrders } from '../../semantics/index.js'
import type { Orders } from './tasks.js'

const partsOf = (protocol: Protocol, { complete = false, ...options }: CheckOptions): unknown[] => [
  ...decidingParts(protocol),
  ...Object.values(optionsFor('cluster', { ...options, complete })),
]

/** Digest by which the machines of a check, which all run one build, compare their protocols. */
export const identityOf = (protocol: Protocol, options: CheckOptions): string => digestOf(partsOf(protocol, options))

/** Digest by which any build finds the checkpoint of a check in the store. */
export const storedIdentityOf = (protocol: Protocol, options: CheckOptions): string =>
  portableDigestOf(partsOf(protocol, options))

export const ordersOf = (forgotten: ForgottenOrders | undefined): Orders =>
  forgotten && { collections: forgotten.areCollectionsMoving, keys: [...forgotten.moving].sort() }

export function forgottenOf(protocol: Protocol, orders: Orders): ForgottenOrders | undefined {
  if (!orders) return undefined
  const forgotten = new ForgottenOrders(nodesOf(protocol).map(({ id }) => id))
  if (orders.collections) forgotten.learn('collections')
  forgotten.learn(orders.keys)
  return forgotten
}
