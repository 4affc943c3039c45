/** The collection orders that a search ignores, as plain data that can be passed to another attempt or host. */
import { nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { ForgottenOrders, Restart } from '../../confinement/index.js'

/** Orders of Sets, Maps and keys that a search ignores; see `ForgottenOrders`. `undefined` if it ignores none. */
export type IgnoredOrders = { readonly collections: boolean; readonly keys: readonly string[] } | undefined

export const ordersOf = (forgotten: ForgottenOrders | undefined): IgnoredOrders =>
  forgotten && { collections: forgotten.areCollectionsMoving, keys: [...forgotten.moving].sort() }

export function forgottenOrdersOf(protocol: Protocol, orders: IgnoredOrders): ForgottenOrders | undefined {
  if (!orders) return undefined
  const forgotten = new ForgottenOrders(nodesOf(protocol).map(({ id }) => id))
  adoptOrders(orders, forgotten)
  return forgotten
}

/** Applies what an earlier search learnt about the order of Sets, Maps and keys. May restart the check. */
export function adoptOrders(orders: IgnoredOrders, forgotten: ForgottenOrders | undefined): void {
  if (!forgotten) return
  if (!orders) throw new Restart({ kind: 'order' })
  if (orders.collections) forgotten.learn('collections')
  forgotten.learn(orders.keys)
}
