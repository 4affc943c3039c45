import { OrderMatters } from '../../../confinement/index.js'
import { DatesMatter } from '../../../search/index.js'
import type { Rule } from '../attempt.js'
import { forgottenOf, ordersOf } from '../orders.js'

/** A search ignores the date, and the order of Sets, Maps and keys. It begins again when one of them turns out to matter. */
export const dropPremise: Rule = () => ({
  retry(error, searched) {
    const { protocol, premises } = searched
    if (error instanceof DatesMatter)
      return { ...searched, premises: { ...premises, datesMatter: true, shortHorizon: error.shortHorizon } }
    if (!(error instanceof OrderMatters)) return undefined
    const forgotten = error.moved && forgottenOf(protocol, premises.ignoredOrders)
    if (error.moved) forgotten?.learn(error.moved)
    return { ...searched, premises: { ...premises, ignoredOrders: ordersOf(forgotten), orderRead: error.read } }
  },
})
