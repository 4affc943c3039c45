/** Heuristics about the size and shape of the state space, from which strategies decide whether they apply. */
import type { Protocol } from '../../../../../protocols/model/index.js'
import { pure } from '../../../confinement/index.js'
import {
  doValuesRise,
  type GrowthFindings,
  Liveness,
  networkGrows,
  networksPerConfiguration,
  nodeWithDeadLetters,
  type Search,
  workOf,
} from '../../../search/index.js'
import type { Model } from '../../../semantics/index.js'
import type { Attempt } from '../attempt.js'

/** Observations of the full search, taken while it is paused. */
export interface SearchObservations {
  /** True if the search only samples runs, as with `order: 'hunt'`. The other fields then say little. */
  readonly isSample: boolean
  /**
   * Whether some cycle of steps returns to the same configuration with more messages in flight:
   * - `bounded`: none does.
   * - `cut`: one does, but `within` reads the messages.
   * - `growing`: one does, but a set, a capacity or a deadline may limit the growth.
   * - `piling`: one does, without limit.
   */
  readonly network: 'bounded' | 'cut' | 'growing' | 'piling'
  /** True if undeliverable messages accumulate at a node that has crashed permanently. */
  readonly hasDeadLetters: boolean
  /** True if many states have the same node states, and differ only in their messages in flight. */
  readonly hasFewConfigurations: boolean
  /** Like `hasFewConfigurations`, but true only if the search is large or is about to become large. */
  readonly differsMostlyInMessages: boolean
  readonly states: number
  readonly levels: number
  /** The factor by which the last level multiplied the state count. */
  readonly growth: number
  /** True if the search is shallow, and its state count has tripled over the second half of its levels. */
  readonly keepsWidening: boolean
  /** The number of states that wait to be expanded. */
  readonly queue: number
  /** True if the search has expanded three quarters of its states, and no more wait than at the previous pause. */
  readonly nearsEnd: boolean
  /** Work so far (see `workOf`), with a discount for successors computed in the WebAssembly core. */
  readonly work: number
  /** True if the protocol has a `within` or a timer budget, so that the local states are probably finite. */
  readonly isBounded: boolean
  /** True if the model has messages, timers or faults. Otherwise all runs follow the fault-free schedule. */
  readonly isDistributed: boolean
  readonly discipline: Model['mailboxes']['discipline']
  /** True if some liveness property has no verdict yet. */
  readonly seeksPaths: boolean
}

export interface ModelProfile extends SearchObservations, GrowthFindings {}

/** States per combination of node states from which the message-set strategy pays off, early or late in a search. */
const minNetworksPerConfiguration = { early: 100, late: 20 }

/** The cost of a successor in the WebAssembly core, relative to one in TypeScript. */
const wasmSuccessorCost = 1 / 10

/** Most levels of a shallow search. A deeper one may reach an upper limit of a value that the growth probe misses. */
const maxShallowLevels = 200

/** @param earlier the observations at the previous pause. Network growth, once seen, is not tested again. */
export function observeSearch(
  search: Search,
  attempt: Attempt,
  earlier: SearchObservations | undefined,
): SearchObservations {
  const { model, levelEnds, store } = search
  const { protocol, options, observations } = attempt
  const states = search.states.size
  const mayRead = store.isIndexed && !search.sampled
  observations.borders.learn(model, [search.border.facts])
  const isCut = observations.borders.read !== undefined
  const grows =
    (earlier !== undefined && earlier.network !== 'bounded') ||
    (mayRead && pure(() => networkGrows(search, options.complete)))
  const hasDeadLetters = earlier?.hasDeadLetters || (mayRead && !isCut && nodeWithDeadLetters(search) !== undefined)
  const mayEnd = model.mailboxes.discipline === 'set' || model.clock || protocol.capacity
  const size = { states, growth: growthOf(search) }
  const { queue } = search.schedule
  return {
    isSample: search.sampled,
    network: !grows ? 'bounded' : isCut ? 'cut' : mayEnd ? 'growing' : 'piling',
    hasDeadLetters,
    hasFewConfigurations:
      grows && mayRead && pure(() => networksPerConfiguration(search)) >= minNetworksPerConfiguration.late,
    differsMostlyInMessages: mayRead && differsMostlyInMessages(search, attempt, size, earlier?.states ?? 0),
    ...size,
    levels: levelEnds.length,
    keepsWidening: levelEnds.length <= maxShallowLevels && levelEnds.at(-1)! > 3 * levelEnds[levelEnds.length >> 1],
    queue,
    // In any deep search few of the states wait, also in an infinite one. Only a shrinking queue suggests an end.
    nearsEnd: 4 * queue < states && queue <= (earlier?.queue ?? queue),
    work: search.schedule.work ?? workOfFullSearch(search, grows || hasDeadLetters),
    isBounded:
      protocol.within !== undefined || Object.keys(protocol.timers ?? {}).length > 0 || model.premature !== undefined,
    isDistributed: isDistributed(model),
    discipline: model.mailboxes.discipline,
    seeksPaths: new Liveness(search).isNeeded,
  }
}

/** If messages accumulate, each level adds a message that slows every step, which the quadratic term accounts for. */
function workOfFullSearch(search: Search, hasBacklog: boolean): number {
  const saved = search.expander.startThreads ? (1 - wasmSuccessorCost) * search.generated : 0
  return workOf(search.countsNow()) - saved + (hasBacklog ? search.levelEnds.length ** 2 / 4 : 0)
}

type Size = Pick<SearchObservations, 'states' | 'growth'>

function differsMostlyInMessages(search: Search, attempt: Attempt, size: Size, earlierStates: number): boolean {
  const { options, thresholds, protocol } = attempt
  const hasNetworks = (least: number) => pure(() => networksPerConfiguration(search)) >= least
  if (size.states > thresholds.large) return hasNetworks(minNetworksPerConfiguration.late)
  // With few nodes, the macro-step strategy may finish within one pause, so use the size at the previous pause.
  const isMany = (hasManyNodes(protocol) ? size.states : earlierStates) > thresholds.many
  const getsLarge = Math.min(statesAfter(size, 4), options.states ?? Number.POSITIVE_INFINITY) > thresholds.large
  return isMany && getsLarge && hasNetworks(minNetworksPerConfiguration.early)
}

/** True if the number of messages in flight grows in the full search, with no `within` to limit it. */
export const doMessagesGrow = ({ network }: SearchObservations): boolean =>
  network === 'growing' || network === 'piling'

/**
 * Guesses whether the state space is infinite or huge: values rise, messages accumulate without a bound, or levels grow
 * exponentially. It only selects the strategies' weights; no verdict depends on it.
 */
export function isGrowing(profile: ModelProfile, thresholds: Attempt['thresholds']): boolean {
  if (profile.isSample || (doValuesRise(profile) && !profile.hasLevelledOff)) return true
  if (doMessagesGrow(profile)) return !profile.isBounded
  // The first levels grow exponentially in nearly every model, and a bound suggests that the growth will end.
  return growsExponentially(profile, thresholds) && (!profile.isBounded || profile.states > thresholds.some)
}

/** True if the nodes seem to have finitely many local states. Otherwise no reduced search can finish. */
export const areNodesFinite = (
  { values, isBounded, hasFewConfigurations }: ModelProfile,
  { turns, observations }: Attempt,
): boolean =>
  values === 'unknown'
    ? isBounded || hasFewConfigurations || turns !== undefined || observations.probe.isDone
    : values === 'bounded'

export const growthOf = ({ states: { size }, levelEnds }: Search): number => size / (levelEnds.at(-2) ?? size)

/** Extrapolates the state count after `levels` more levels, at the growth rate of the last one. */
export const statesAfter = ({ states, growth }: Size, levels: number): number => states * growth ** levels

/** True if, at this rate, twelve more levels would exceed four times the `large` threshold. */
export const growsExponentially = (size: Size, { large }: Attempt['thresholds']): boolean =>
  statesAfter(size, 12) > 4 * large

const hasTimers = ({ localStates }: Model): boolean => localStates.all.some(({ timers }) => timers.length > 0)

export const isDistributed = (model: Model): boolean =>
  model.envelopes.all.length > 0 || Object.keys(model.protocol.faults).length > 0 || hasTimers(model)

/** True if the given search has found a counterexample or witness for the named property. */
export const isFound = ({ findings, livenessViolations }: Search, name: string): boolean =>
  livenessViolations.has(name) || findings.some(({ property }) => property === name)

/** True if a role has over three nodes. The cost of message sets is exponential in that number, unlike proofs. */
export const hasManyNodes = ({ nodes }: Protocol): boolean => Object.values(nodes).some(({ count = 1 }) => count > 3)
