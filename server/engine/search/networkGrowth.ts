/** Heuristics that detect whether messages in flight make a full search large or infinite. */
import { countIn, sumOf } from '../../common/util/collections.js'
import { areEqual, mix } from '../interning/index.js'
import { isDownForever, type Model, type VectorPair } from '../semantics/index.js'
import type { Search } from './search.js'
import { envelopesIn, pairOf } from './vectorPairs.js'

/** To detect a growing network, `states` sampled states are each compared with their last `steps` ancestors. */
const growthSample = { states: 100, steps: 12 }
/** Number of states that the heuristics for retries and for networks per configuration sample. */
const sampledStateCount = 5000
/** Up to this state count, a full search is cheap, so retries are not treated as a sign of a growing network. */
const smallSearchStates = 100_000

/**
 * True if a cycle of steps returns to the same node states with more messages in flight, and so can repeat forever
 * (Karp, Miller 1969). A set network is always finite, so there the symptom is a timer that only sends. A retry adds
 * nothing to a set, so retries count only in a large search that need not visit all states.
 */
export function networkGrows(search: Search, wantsAllStates = false): boolean {
  const { model, states } = search
  const countsRetries = model.mailboxes.discipline === 'set' && states.size > smallSearchStates && !wantsAllStates
  const mayAccumulate = model.mailboxes.discipline !== 'set' && !model.clock
  if (mayAccumulate && states.size > smallSearchStates && hasUnbudgetedRetryTimer(search)) return true
  const count = Math.min(growthSample.states, states.size)
  for (let i = 0; i < count; i++) {
    let state = states.size - 1 - Math.floor((i * states.size) / count)
    const later: VectorPair[] = []
    for (; state >= 0 && later.length <= growthSample.steps; state = states.predecessor(state)) {
      const before = pairOf(search, state)
      if (later.some((after) => hasNetworkGrown(model, before, after))) return true
      if (countsRetries && later.length > 0 && mayRetry(model, before)) return true
      later.push(before)
    }
  }
  return false
}

const mayRetry = ({ nodes, localStates }: Model, { configuration }: VectorPair): boolean =>
  configuration
    .subarray(0, nodes.length)
    .some((local) => localStates.onTimers(local).some((step) => step?.next === local && step.sent.length > 0))

/** True if a timer without a budget only sends messages. With many nodes, few states would show such a cycle. */
function hasUnbudgetedRetryTimer(search: Search): boolean {
  const { states, model } = search
  const { nodes, localStates, timerBudgets } = model
  const locals = new Set<number>()
  for (let i = 0; i < sampledStateCount; i++) {
    const expanded = states.predecessor(states.size - 1 - Math.floor((i * states.size) / sampledStateCount))
    if (expanded < 0) continue
    for (const local of pairOf(search, expanded).configuration.subarray(0, nodes.length)) locals.add(local)
  }
  const isFree = (local: number, timer: number) =>
    timerBudgets.slotOf(localStates.all[local].timers[timer]) === undefined
  return [...locals].some((local) =>
    localStates
      .onTimers(local)
      .some((step, timer) => step?.next === local && step.sent.length > 0 && isFree(local, timer)),
  )
}

function hasNetworkGrown(model: Model, before: VectorPair, after: VectorPair): boolean {
  if (!areEqual(before.configuration, after.configuration)) return false
  const [earlier, added] = [before, after].map(({ network }) =>
    [...network].flatMap((each) => envelopesIn(model, each)),
  )
  for (const envelope of earlier) {
    if (!added.includes(envelope)) return false
    added.splice(added.indexOf(envelope), 1)
  }
  return added.some((envelope) => {
    if (model.mailboxes.discipline !== 'set') return true
    const local = before.configuration[model.envelopes.all[envelope].from]
    return model.localStates.onTimers(local).some((step) => step?.next === local && step.sent.includes(envelope))
  })
}

/** Estimates how many states differ from a random state only in their messages, from collisions in a sample. */
export function networksPerConfiguration(search: Search): number {
  const { size } = search.states
  const sample = new Set(Array.from({ length: sampledStateCount }, (_, i) => (mix(i) >>> 0) % size))
  const seen = new Map<string, number>()
  const pairs = sumOf(sample, (state) => countIn(seen, pairOf(search, state).configuration.join()) - 1)
  return 1 + (2 * pairs * size) / sample.size ** 2
}

/** `letters` equal undeliverable messages indicate an endless retry. At least the latest `states` are examined. */
const deadLetterBacklog = { letters: 8, states: 200 }

/** The id of a permanently crashed node at which undeliverable messages (dead letters) accumulate, if any. */
export function nodeWithDeadLetters(search: Search): string | undefined {
  const { model, states } = search
  if (model.protocol.faults.crash?.restart !== false || !search.store.isIndexed) return undefined
  // Where machines read clocks, the copies may differ in their times.
  const likenessOf = (envelope: number) => {
    const { content, from, event } = model.envelopes.all[envelope]
    return model.times ? `${from} ${event.type}` : content
  }
  const hasBacklog = (mailbox: number) => {
    const equals = Map.groupBy(envelopesIn(model, mailbox), likenessOf)
    return [...equals.values()].some(({ length }) => length >= deadLetterBacklog.letters)
  }
  // Examine whole BFS levels: the set of states in a level is independent of the threads, but their order is not.
  const start = search.levelEnds.findLast((end) => end <= states.size - deadLetterBacklog.states) ?? 0
  const backlogged = new Set<number>()
  const seen = new Set<number>()
  for (let state = start; state < states.size; state++) {
    const { configuration, network } = pairOf(search, state)
    for (const [node, mailbox] of network.entries()) {
      if (seen.has(mailbox) || !isDownForever(model, configuration[node])) continue
      seen.add(mailbox)
      if (hasBacklog(mailbox)) backlogged.add(node)
    }
  }
  return model.nodes.find((_, node) => backlogged.has(node))?.id
}
