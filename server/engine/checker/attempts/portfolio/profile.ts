/** What a check knows about the size of its protocol, as plain data. The strategies say by it whether they apply. */
import type { Protocol } from '../../../../../protocols/model/index.js'
import { pure } from '../../../confinement/index.js'
import {
  doValuesRise,
  Liveness,
  networkGrows,
  networksPerConfiguration,
  nodeWithDeadLetters,
  type Rises,
  type Search,
  workOf,
} from '../../../search/index.js'
import type { Model } from '../../../semantics/index.js'
import type { Attempt } from '../attempt.js'

/** What the full search shows at a pause. */
export interface SearchObservations {
  /** Does it only sample runs, as with `order: 'hunt'`? Then it shows nothing else. */
  readonly isSample: boolean
  /**
   * - `bounded`: no steps lead back to their configuration with more messages in flight.
   * - `cut`: some do, but `within` reads the messages.
   * - `growing`: some do, but a set, a capacity or a deadline may end that.
   * - `piling`: some do for ever.
   */
  readonly network: 'bounded' | 'cut' | 'growing' | 'piling'
  /** Do messages pile up at a node that has crashed for good? */
  readonly hasDeadLetters: boolean
  /** Do the states differ mostly in their messages? */
  readonly hasFewConfigurations: boolean
  /** Is that so of a search that is large, or about to be? */
  readonly differsMostlyInMessages: boolean
  readonly states: number
  readonly levels: number
  /** The factor by which the last level has multiplied the states. */
  readonly growth: number
  /** Is the search shallow, with three times as many states as after half of its levels? */
  readonly keepsWidening: boolean
  /** Has the search expanded three quarters of the states that it knows? */
  readonly nearsEnd: boolean
  /** See `workOf`. A successor in the core counts for less. */
  readonly work: number
  /** Has the author bounded something, so that the local states are likely to be finite? */
  readonly isBounded: boolean
  /** Has the search met a message or a timer, or may a fault happen? Otherwise no mishap can. */
  readonly isDistributed: boolean
  readonly discipline: Model['mailboxes']['discipline']
  /** Is a liveness property undecided? */
  readonly seeksPaths: boolean
}

export interface ModelProfile extends SearchObservations, Rises {}

/** With fewer networks for each configuration, message sets save less than they cost. An early try needs a clearer sign. */
const minNetworksPerConfiguration = { early: 100, late: 20 }

/** The work of a successor in the WebAssembly core. */
const coreSuccessorWork = 1 / 10

/** A search with more levels may get as deep as a ceiling that short runs do not meet. */
const maxShallowLevels = 200

/** @param earlier those of the last pause. What has been seen to pile up stays known. */
export function observeSearch(
  search: Search,
  attempt: Attempt,
  earlier: SearchObservations | undefined,
): SearchObservations {
  const { model, levelEnds, store } = search
  const { protocol, options, evidence } = attempt
  const states = search.states.size
  const mayRead = store.isIndexed && !search.sampled
  evidence.borders.learn(model, [search.border.facts])
  const isCut = evidence.borders.read !== undefined
  const grows =
    (earlier !== undefined && earlier.network !== 'bounded') ||
    (mayRead && pure(() => networkGrows(search, options.complete)))
  const hasDeadLetters = earlier?.hasDeadLetters || (mayRead && !isCut && nodeWithDeadLetters(search) !== undefined)
  const mayEnd = model.mailboxes.discipline === 'set' || model.clock || protocol.capacity
  const size = { states, growth: growthOf(search) }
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
    nearsEnd: 4 * search.schedule.queue < states,
    work: search.schedule.work ?? workOfFullSearch(search, grows || hasDeadLetters),
    isBounded:
      protocol.within !== undefined || Object.keys(protocol.timers ?? {}).length > 0 || model.premature !== undefined,
    isDistributed: isDistributed(model),
    discipline: model.mailboxes.discipline,
    seeksPaths: new Liveness(search).isNeeded,
  }
}

/** Where messages pile up, each level has one more, and all of them cost time. That counts in a narrow, deep search. */
function workOfFullSearch(search: Search, hasBacklog: boolean): number {
  const saved = search.expander.startThreads ? (1 - coreSuccessorWork) * search.generated : 0
  return workOf(search.countsNow()) - saved + (hasBacklog ? search.levelEnds.length ** 2 / 4 : 0)
}

type Size = Pick<SearchObservations, 'states' | 'growth'>

function differsMostlyInMessages(search: Search, attempt: Attempt, size: Size, earlierStates: number): boolean {
  const { options, thresholds, protocol } = attempt
  const hasNetworks = (least: number) => pure(() => networksPerConfiguration(search)) >= least
  if (size.states > thresholds.large) return hasNetworks(minNetworksPerConfiguration.late)
  // With few nodes, macro steps may well decide in one pause.
  const isMany = (hasManyNodes(protocol) ? size.states : earlierStates) > thresholds.many
  const getsLarge = Math.min(statesAfter(size, 4), options.states ?? Number.POSITIVE_INFINITY) > thresholds.large
  return isMany && getsLarge && hasNetworks(minNetworksPerConfiguration.early)
}

/** Do messages pile up in the full search, whatever `within` says? */
export const doMessagesGrow = ({ network }: SearchObservations): boolean =>
  network === 'growing' || network === 'piling'

/**
 * Do values rise, do messages pile up in a model without a bound, or do the levels multiply? That chooses the column of the
 * schedule. No verdict rests on this guess.
 */
export function isGrowing(profile: ModelProfile, thresholds: Attempt['thresholds']): boolean {
  if (profile.isSample || doValuesRise(profile)) return true
  if (doMessagesGrow(profile)) return !profile.isBounded
  // The first levels multiply in nearly every model, and a bound promises an end.
  return growsExponentially(profile, thresholds) && (!profile.isBounded || profile.states > thresholds.some)
}

/** Do the nodes seem to have finitely many states? Only then can a search with fewer states finish. */
export const areNodesFinite = (
  { values, isBounded, hasFewConfigurations }: ModelProfile,
  { turns, evidence }: Attempt,
): boolean =>
  values === 'unknown'
    ? isBounded || hasFewConfigurations || turns !== undefined || evidence.probe.isDone
    : values === 'bounded'

export const growthOf = ({ states: { size }, levelEnds }: Search): number => size / (levelEnds.at(-2) ?? size)

/** The number of states after some more levels, if they go on growing as the last one did. */
export const statesAfter = ({ states, growth }: Size, levels: number): number => states * growth ** levels

/** Would twelve more levels give it four times the states of a large search? */
export const growsExponentially = (size: Size, { large }: Attempt['thresholds']): boolean =>
  statesAfter(size, 12) > 4 * large

const hasTimers = ({ localStates }: Model): boolean => localStates.all.some(({ timers }) => timers.length > 0)

export const isDistributed = (model: Model): boolean =>
  model.envelopes.all.length > 0 || Object.keys(model.protocol.faults).length > 0 || hasTimers(model)

/** Has the search itself a run for the property? */
export const isFound = ({ findings, violatedOnPaths }: Search, name: string): boolean =>
  violatedOnPaths.has(name) || findings.some(({ property }) => property === name)

/** The states of message sets grow exponentially with the nodes of a role, while the tables of proofs do not. */
export const hasManyNodes = ({ nodes }: Protocol): boolean => Object.values(nodes).some(({ count = 1 }) => count > 3)
