/**
 * Looks up the buffered successors in the state table, adds the new states, and has their properties evaluated. If a
 * successor needs a callback into TypeScript, a worker thread defers the parent state to the main thread.
 */
import { keyOfState } from './storage/disk'
import { group, storedKey, expandKey } from './tables/combinations'
import { flag_yieldsNoVerdict, flag_dependsOnMessages, flagsOf, isOutsideWithin, configurationIdOf, unknownId } from './tables/configurations'
import { prefetchSentCache, isSending, send } from './cluster/sending'
import { isInside, judgeConfiguration, judgeInRound, judgeState, judgeStep } from './imports'
import { outcomeShift } from './tables/moveLists'
import { isStepCached, cacheStep, stepCacheSlot } from './judgedSteps'
import { component, unpack } from './tables/layout'
import { memoGet } from './tables/memo'
import { field_harmlessSet, field_hasWithin, field_componentCount, field_configurationWidth, field_mailboxContents, field_cutByStates, field_withinByMessageCount, field_predicatesReadNodes, field_maxInFlight, field_maxStates, field_nodeCount, field_observerCount, field_safeObserverStates, field_stateTable, field_stepCache, field_stepsReadNetwork, field_stopped, field_keyWords, getField, header } from './memory'
import { isStateTableCompacted, bucketOfFingerprint } from './tables/fingerprints'
import { hasProjection } from './tables/projections'
import { size } from './tables/keys'
import { cacheRecentState } from './tables/recent'
import { firstKeyToCompare, firstSlotOf } from './tables/table'
import { isSingleThreaded, countOverInFlightLimit, countSuccessors, countOutsideWithin, reportUnevaluatedStep, reportUnevaluatedState, mayCallChecker, deferState, checkerVector, setStoppedAtState } from './thread'
import { countSkipped, endFlush, successorBytes, successor_a, successor_b, successor_parentConfiguration, successor_configuration, successor_flags, successor_hash, successor_key, successor_kind, successor_parent, successor_prefetch, successor_isDeferred, successor_skipped, successor_skippedOutside, successorBuffer, flushingCount, scratchKey, beginFlush } from './successorBuffer'
import { fingerprintOfState, wasStateNew, isVisited, visit } from './storage/visited'

/** Values in the memo that caches whether a configuration satisfies `within` with a given message count. */
const cached_violatesWithin: u32 = 1
const cached_satisfiesWithin: u32 = 2

/**
 * Sum of the words that `prefetchStates` reads to prefetch them. It is exported, because the compiler would remove the
 * reads if nothing used them.
 */
export let prefetchSum: u32 = 0

/** Looks up all buffered successors, adds the new states, and has the properties evaluated in those states. */
export function flushSuccessors(): void {
  const count = beginFlush()
  if (!isSingleThreaded && (getField(field_hasWithin) | getField(field_stepsReadNetwork))) deferIfCheckerNeeded(count)
  if (isSending) prefetchSum = prefetchSentCache(count)
  else prefetchStates(count)
  for (let i: u32 = 0; i < count; i++) {
    const at = successorBuffer + i * successorBytes
    if (load<u32>(at, successor_isDeferred)) continue
    const parent = load<u32>(at, successor_parent)
    processSuccessor(i)
    if (getField(field_stopped)) {
      setStoppedAtState(parent)
      break
    }
  }
  endFlush()
}

/** Defers the parents of successors that only the main thread can handle. */
function deferIfCheckerNeeded(count: u32): void {
  for (let i: u32 = 0; i < count; i++) {
    const flags = load<u32>(successorBuffer + i * successorBytes, successor_flags)
    const isKnown = flags !== 0 && (flags & flag_dependsOnMessages) === 0 && !getField(field_stepsReadNetwork)
    if (!isKnown && needsMainThread(successorBuffer + i * successorBytes)) deferParent(i)
  }
}

/** Defers a successor's parent, and marks all buffered successors of that parent. */
function deferParent(index: u32): void {
  if (load<u32>(successorBuffer + index * successorBytes, successor_isDeferred)) return
  const parent = load<u32>(successorBuffer + index * successorBytes, successor_parent)
  deferState(parent)
  let from = index
  while (from > 0 && load<u32>(successorBuffer + (from - 1) * successorBytes, successor_parent) === parent) from--
  for (; from < flushingCount && load<u32>(successorBuffer + from * successorBytes, successor_parent) === parent; from++) {
    store<u32>(successorBuffer + from * successorBytes, 1, successor_isDeferred)
  }
}

/** True if the successor stored at `at` must wait for the main thread. */
function needsMainThread(at: u32): bool {
  if (load<u32>(at, successor_isDeferred)) return false
  if (getField(field_stepsReadNetwork)) return true
  const configuration = load<u32>(at, successor_configuration)
  const flags = flagsOfSuccessor(at)
  // `within` has not been evaluated for this configuration, and a worker thread cannot call the checker to do so.
  if (flags === 0) return true
  if ((flags & flag_dependsOnMessages) === 0) return false
  return memoGet(getField(field_withinByMessageCount), configuration, countMessagesIn(at + successor_key), 0) === 0
}

/** Flags of a successor's configuration, evaluating `within` on demand; 0 if this thread may not call the checker. */
function flagsOfSuccessor(at: u32): u32 {
  let flags = load<u32>(at, successor_flags)
  if (flags !== 0) return flags
  const configuration = load<u32>(at, successor_configuration)
  if (configuration === unknownId) return 0
  flags = flagsOf(configuration)
  if (flags === 0 && mayCallChecker) {
    unpackForChecker(at + successor_key)
    flags = judgeConfiguration(configuration)
  }
  store<u32>(at, flags, successor_flags)
  return flags
}

/**
 * Prefetches the memory that the buffered successors' look-ups will need. The loops do nothing else, so that the
 * processor can overlap many cache misses.
 */
export function prefetchStates(count: u32): void {
  const table = getField(field_stateTable)
  const bounded = getField(field_hasWithin)
  const end = successorBuffer + count * successorBytes
  const bytes = successorBytes
  for (let at = successorBuffer; at < end; at += bytes) {
    const isPrefetched =
      load<u32>(at, successor_isDeferred) === 0 && !(bounded && isOutsideWithin(load<u32>(at, successor_flags)))
    store<u32>(at, isPrefetched ? firstProbeAddress(table, at) : 0, successor_prefetch)
  }
  prefetchSum = readPrefetchAddresses(end)
  if (isStateTableCompacted()) return
  for (let at = successorBuffer; at < end; at += bytes) {
    const place = load<u32>(at, successor_prefetch)
    if (place !== 0)
      store<u32>(at, firstKeyToCompare(table, load<u32>(at, successor_hash), load<u32>(place)), successor_prefetch)
  }
  prefetchSum += readPrefetchAddresses(end)
}

/** Address at which a successor's look-up begins. */
@inline
function firstProbeAddress(table: u32, at: u32): u32 {
  if (isStateTableCompacted()) return bucketOfFingerprint(fingerprintOfState(storedKey(at + successor_key)))
  return firstSlotOf(table, load<u32>(at, successor_hash))
}

/** Reads the address in each buffered successor's `successor_prefetch`. If unset, it is 0, which is safe to read. */
@inline
function readPrefetchAddresses(end: u32): u32 {
  const bytes = successorBytes
  let sum: u32 = 0
  for (let at = successorBuffer; at < end; at += bytes) sum += load<u32>(load<u32>(at, successor_prefetch))
  return sum
}

/** Number of messages in flight in a state. */
export function countMessagesIn(key: u32): u32 {
  const nodes = getField(field_nodeCount)
  const first = getField(field_configurationWidth)
  const contents = getField(field_mailboxContents)
  let sum: u32 = 0
  for (let node: u32 = 0; node < nodes; node++) {
    // The contents of a mailbox begin with the number of messages; see moves.ts.
    sum += load<u32>(load<u32>(load<u32>(contents + (node << 2)) + (component(key, first + node) << 2)))
  }
  return sum
}

/** Processes one buffered successor: counts it and, if it is new, stores it and has its properties evaluated. */
function processSuccessor(index: u32): void {
  const states = getField(field_stateTable)
  let at = successorBuffer + index * successorBytes
  countSuccessors(1)
  countSkipped(load<u32>(at, successor_skipped), load<u32>(at, successor_skippedOutside))
  let mayBeOutside = false
  if (getField(field_hasWithin)) {
    const configuration = load<u32>(at, successor_configuration)
    const flags = flagsOfSuccessor(at)
    if (isOutsideWithin(flags)) {
      dropExcludedSuccessor(at)
      return
    }
    if (flags & flag_dependsOnMessages) {
      const known = memoGet(getField(field_withinByMessageCount), configuration, countMessagesIn(at + successor_key), 0)
      if (known === cached_violatesWithin) {
        dropExcludedSuccessor(at)
        return
      }
      mayBeOutside = known !== cached_satisfiesWithin
    }
  }
  const most = getField(field_maxInFlight)
  if (most !== 0xffffffff && countMessagesIn(at + successor_key) > most) {
    // A state that `within` excludes anyway must not count as cut by the limit, or `holds` would become `unknown`.
    if (mayBeOutside && !satisfiesWithin(at)) dropExcludedSuccessor(at)
    else countOverInFlightLimit()
    return
  }
  const hash = load<u32>(at, successor_hash)
  if (mayBeOutside && !isVisited(storedKey(at + successor_key), hash) && !satisfiesWithin(at)) {
    dropExcludedSuccessor(at)
    return
  }
  if (isSending) {
    send(load<u32>(at, successor_parent), at + successor_key, hash)
    cacheRecentState(at + successor_key, hash)
    if (getField(field_stepCache)) evaluateTransition(at, unknownId, 0)
    return
  }
  const maxStates = getField(field_maxStates)
  if (maxStates !== unknownId && size(states) >= maxStates && !isVisited(storedKey(at + successor_key), hash)) {
    store<u32>(header + field_cutByStates, 1)
    store<u32>(header + field_stopped, 1)
    return
  }
  const number = visit(storedKey(at + successor_key), hash, load<u32>(at, successor_parent))
  cacheRecentState(at + successor_key, hash)
  if (getField(field_stepCache)) {
    evaluateTransition(at, number, 0)
    at = successorBuffer + index * successorBytes
  }
  if (!wasStateNew || isKnownToYieldNoVerdict(at + successor_key)) return
  if (getField(field_predicatesReadNodes) && yieldsNoVerdict(configurationOf(at))) return
  if (mayCallChecker) unpackForChecker(at + successor_key)
  if (isSingleThreaded) judgeState(number, configurationOf(at))
  else if (!mayCallChecker || !judgeInRound(configurationOf(at))) reportUnevaluatedState(number)
}

/** Evaluates the properties in a state that a worker found. If one gets a verdict, this is repeated after the round. */
export function evaluateWorkerState(number: u32): void {
  readState(number, scratchKey)
  if (isKnownToYieldNoVerdict(scratchKey)) return
  const configuration = configurationIdOf(scratchKey, true)
  if (yieldsNoVerdict(configuration)) return
  unpackForChecker(scratchKey)
  if (!judgeInRound(configuration)) reportUnevaluatedState(number)
}

/** Id of a successor's configuration, which is interned on demand. */
function configurationOf(at: u32): u32 {
  let configuration = load<u32>(at, successor_configuration)
  if (configuration === unknownId) {
    configuration = configurationIdOf(at + successor_key, true)
    store<u32>(at, configuration, successor_configuration)
  }
  return configuration
}

/** Asks the checker whether a buffered successor satisfies the `within` constraint. */
function satisfiesWithin(at: u32): bool {
  unpackForChecker(at + successor_key)
  return isInside(load<u32>(at, successor_configuration))
}

/** Unpacks a state key into `checkerVector`, from which the checker's callbacks read the state. */
export function unpackForChecker(key: u32): void {
  unpack(key, getField(field_componentCount), checkerVector)
}

/** Copies the key of a state. @param into address of the copy; eight bytes after the key are overwritten */
export function readState(number: u32, into: u32): void {
  expandKey(group, keyOfState(number), load<u32>(getField(field_stateTable)), getField(field_keyWords), into)
}

/** Whether the caches already show that a new state gives no property a verdict. Needs no configuration id. */
export function isKnownToYieldNoVerdict(key: u32): bool {
  return (!getField(field_predicatesReadNodes) || hasProjection(getField(field_harmlessSet), key)) && areObserversSafe(key)
}

/** Whether a configuration is known to give no property a verdict, whatever messages are in flight. */
@inline
export function yieldsNoVerdict(configuration: u32): bool {
  return (flagsOf(configuration) & flag_yieldsNoVerdict) !== 0
}

/** Whether every observer machine in a state key is in a state that is known to violate no property. */
@inline
function areObserversSafe(key: u32): bool {
  const first = getField(field_nodeCount) + 1
  const observers = getField(field_observerCount)
  for (let observer: u32 = 0; observer < observers; observer++) {
    const state = component(key, first + observer)
    if (memoGet(getField(field_safeObserverStates), observer, state, 0) === 0) return false
  }
  return true
}

/** Bit that marks the cache key of a step whose successor violates `within`. With other messages, it may not. */
const leavesWithinBit: u32 = 1 << 31

/** Counts a successor that `within` excludes. The state is not stored, but step properties still see the transition. */
function dropExcludedSuccessor(at: u32): void {
  countOutsideWithin(1)
  if (getField(field_stepCache)) evaluateTransition(at, unknownId, leavesWithinBit)
}

/** Evaluates the step properties on a transition, unless cached. @param mark `leavesWithinBit`, or 0 */
function evaluateTransition(at: u32, number: u32, mark: u32): void {
  const parent = load<u32>(at, successor_parent)
  const kind = load<u32>(at, successor_kind)
  const a = load<u32>(at, successor_a)
  const b = load<u32>(at, successor_b)
  const before = load<u32>(at, successor_parentConfiguration)
  // A message's position in its mailbox (`b`) does not affect the step, so the action code omits the position.
  const code = ((kind <= 2 ? a : b * getField(field_nodeCount) + a) * 32 + kind + 1) | mark
  const place = stepCacheSlot(before, code)
  // `code` has no bits for the outcome of a nondeterministic choice, so only a step's first outcome is cached.
  const isCached = b >> outcomeShift === 0
  if (isCached && isStepCached(place, before, code)) return
  if (isSingleThreaded) {
    const configuration = configurationOf(at)
    unpackForChecker(at + successor_key)
    if (!judgeStep(parent, kind, a, b, configuration)) return
  } else {
    // The main thread evaluates this transition after the round, once for all with the same configuration and action.
    reportUnevaluatedStep(parent, kind, a, b, number)
  }
  if (isCached) cacheStep(place, before, code)
}
