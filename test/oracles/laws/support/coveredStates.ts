/** Asserts that the links stand for every real state. It reads a link as a regular expression, and not as they do. */
import assert from 'node:assert/strict'
import { directSearch, envelopesIn, pairOf, type Search } from '../../../../server/engine/search/index.js'
import { slot } from '../../../../server/engine/semantics/index.js'
import type { LinkState, LinkStore } from '../../../../server/strategies/messageSets/links/linkStore.js'
import type { Link } from '../../../../server/strategies/messageSets/links/links.js'

const textOf = (messages: readonly number[]) => messages.map((message) => `${message},`).join('')

const patternOf = ({ items }: Link) =>
  new RegExp(`^${items.map((item) => (typeof item === 'number' ? `${item},` : `((${item.join('|')}),)*`)).join('')}$`)

/** @param links a search of links that is done */
export function assertCoversRealStates(links: Search, states: number): void {
  const { model } = links
  const store = links.store as LinkStore
  // Losses from a star spend no budget.
  const keyOf = (vector: Int32Array) =>
    String([
      vector.with(model.nodes.length, 0),
      model.environment.contentOf(vector[model.nodes.length]!).with(slot.loss, 0),
    ])
  const kept = Map.groupBy(
    store.all.filter(({ coveredBy }) => !coveredBy),
    ({ configuration }) => keyOf(configuration.vector),
  )
  const real = directSearch(model, { states, inFlight: 5, complete: true })
  real.run(() => 0, 1)
  for (let state = 0; state < real.states.size; state++) {
    const { configuration, network } = pairOf(real, state)
    const messages = [...network].flatMap((mailbox) => envelopesIn(model, mailbox))
    const queues = Map.groupBy(messages, (message) => store.builder.table.channelOf(message))
    const standsFor = ({ network: own }: LinkState) =>
      [...queues.keys()].every((channel) => own.some((link) => link.channel === channel)) &&
      own.every((link) => patternOf(link).test(textOf(queues.get(link.channel) ?? [])))
    const inFlight = () => messages.map((message) => model.envelopes.all[message]!.event.type)
    if (!kept.get(keyOf(configuration))?.some(standsFor)) assert.fail(`No links stand for a state with ${inFlight()}`)
  }
}
