/**
 * Looks up the buffered successors in the state table, adds the new ones, and has them judged. If a successor needs the
 * checker, a worker thread defers its parent to the main thread.
 */
import { keyOfState } from './storage/disk'
import { group, storedKey, expandKey } from './tables/combinations'
import { flag_decidesNothing, flag_dependsOnMessages, flagsOf, isOutside, configurationIdOf, unknownId } from './tables/configurations'
import { prefetchSentCache, isSending, send } from './cluster/sending'
import { isInside, judgeConfiguration, judgeInRound, judgeState, judgeStep } from './imports'
import { outcomeShift } from './tables/moveLists'
import { isStepCached, cacheStep, stepCacheSlot } from './judgedSteps'
import { component, unpack } from './tables/layout'
import { memoGet } from './tables/memo'
import { field_bounded, field_components, field_configuration, field_contents, field_cutByStates, field_insideByCount, field_judgesNodes, field_maxInFlight, field_maxStates, field_nodes, field_observers, field_safeObserverStates, field_states, field_steps, field_stepsReadNetwork, field_stopped, field_keyWords, getField, header } from './memory'
import { isCompact, bucketOfFingerprint } from './tables/fingerprints'
import { isHarmless } from './tables/harmless'
import { size } from './tables/keys'
import { noteRecent } from './tables/recent'
import { firstKeyToCompare, firstSlotOf } from './tables/table'
import { isSingleThreaded, countCut, countGenerated, countOutside, reportStep, reportUnjudged, mayCallChecker, deferState, shown, stopAt } from './thread'
import { countSkipped, endFlush, successorBytes, successor_a, successor_b, successor_parentConfiguration, successor_configuration, successor_flags, successor_hash, successor_key, successor_kind, successor_parent, successor_prefetch, successor_isDeferred, successor_skipped, successor_skippedOutside, successorBuffer, flushingCount, scratchKey, beginFlush } from './successorBuffer'
import { fingerprintOfState, isNew, isVisited, visit } from './storage/visited'

/** Values of the memo that says whether a configuration with a number of messages in flight is inside `within`. */
const byCount_outside: u32 = 1
const byCount_inside: u32 = 2

/**
 * Sum of the words that `prefetchStates` reads to prefetch them. It is exported, because the compiler would remove the
 * reads if nothing used them.
 */
export let prefetchSum: u32 = 0

/** Looks up all buffered successors, adds the new states, and has them judged. */
export function flushSuccessors(): void {
  const count = beginFlush()
  if (!isSingleThreaded && (getField(field_bounded) | getField(field_stepsReadNetwork))) deferIfCheckerNeeded(count)
  if (isSending) prefetchSum = prefetchSentCache(count)
  else prefetchStates(count)
  for (let i: u32 = 0; i < count; i++) {
    const at = successorBuffer + i * successorBytes
    if (load<u32>(at, successor_isDeferred)) continue
    const parent = load<u32>(at, successor_parent)
    processSuccessor(i)
    if (getField(field_stopped)) {
      stopAt(parent)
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
  // The configuration has not been judged, and this thread may not ask the checker.
  if (flags === 0) return true
  if ((flags & flag_dependsOnMessages) === 0) return false
  return memoGet(getField(field_insideByCount), configuration, messagesIn(at + successor_key), 0) === 0
}

/** Flags of a successor's configuration, which is judged on demand; 0 if this thread may not ask the checker. */
function flagsOfSuccessor(at: u32): u32 {
  let flags = load<u32>(at, successor_flags)
  if (flags !== 0) return flags
  const configuration = load<u32>(at, successor_configuration)
  if (configuration === unknownId) return 0
  flags = flagsOf(configuration)
  if (flags === 0 && mayCallChecker) {
    showState(at + successor_key)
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
  const table = getField(field_states)
  const bounded = getField(field_bounded)
  const end = successorBuffer + count * successorBytes
  const bytes = successorBytes
  for (let at = successorBuffer; at < end; at += bytes) {
    const isPrefetched =
      load<u32>(at, successor_isDeferred) === 0 && !(bounded && isOutside(load<u32>(at, successor_flags)))
    store<u32>(at, isPrefetched ? firstProbeAddress(table, at) : 0, successor_prefetch)
  }
  prefetchSum = prefetch(end)
  if (isCompact()) return
  for (let at = successorBuffer; at < end; at += bytes) {
    const place = load<u32>(at, successor_prefetch)
    if (place !== 0)
      store<u32>(at, firstKeyToCompare(table, load<u32>(at, successor_hash), load<u32>(place)), successor_prefetch)
  }
  prefetchSum += prefetch(end)
}

/** Address at which a successor's look-up begins. */
@inline
function firstProbeAddress(table: u32, at: u32): u32 {
  if (isCompact()) return bucketOfFingerprint(fingerprintOfState(storedKey(at + successor_key)))
  return firstSlotOf(table, load<u32>(at, successor_hash))
}

/** Prefetches each successor's `successor_prefetch`. Those without one read address 0, which is harmless. */
@inline
function prefetch(end: u32): u32 {
  const bytes = successorBytes
  let sum: u32 = 0
  for (let at = successorBuffer; at < end; at += bytes) sum += load<u32>(load<u32>(at, successor_prefetch))
  return sum
}

/** Number of messages in flight in a state. */
export function messagesIn(key: u32): u32 {
  const nodes = getField(field_nodes)
  const first = getField(field_configuration)
  const contents = getField(field_contents)
  let sum: u32 = 0
  for (let node: u32 = 0; node < nodes; node++) {
    // The contents of a mailbox begin with the number of messages; see moves.ts.
    sum += load<u32>(load<u32>(load<u32>(contents + (node << 2)) + (component(key, first + node) << 2)))
  }
  return sum
}

/** Processes one buffered successor: counts it, stores it if it is new, and has it judged. */
function processSuccessor(index: u32): void {
  const states = getField(field_states)
  let at = successorBuffer + index * successorBytes
  countGenerated(1)
  countSkipped(load<u32>(at, successor_skipped), load<u32>(at, successor_skippedOutside))
  let mayBeOutside = false
  if (getField(field_bounded)) {
    const configuration = load<u32>(at, successor_configuration)
    const flags = flagsOfSuccessor(at)
    if (isOutside(flags)) {
      dropOutside(at)
      return
    }
    if (flags & flag_dependsOnMessages) {
      const known = memoGet(getField(field_insideByCount), configuration, messagesIn(at + successor_key), 0)
      if (known === byCount_outside) {
        dropOutside(at)
        return
      }
      mayBeOutside = known !== byCount_inside
    }
  }
  const most = getField(field_maxInFlight)
  if (most !== 0xffffffff && messagesIn(at + successor_key) > most) {
    // A state that `within` excludes anyway does not count as cut, which would turn `holds` into `unknownId`.
    if (mayBeOutside && !isSuccessorInside(at)) dropOutside(at)
    else countCut()
    return
  }
  const hash = load<u32>(at, successor_hash)
  if (mayBeOutside && !isVisited(storedKey(at + successor_key), hash) && !isSuccessorInside(at)) {
    dropOutside(at)
    return
  }
  if (isSending) {
    send(load<u32>(at, successor_parent), at + successor_key, hash)
    noteRecent(at + successor_key, hash)
    if (getField(field_steps)) judgeTransition(at, unknownId, 0)
    return
  }
  const maxStates = getField(field_maxStates)
  if (maxStates !== unknownId && size(states) >= maxStates && !isVisited(storedKey(at + successor_key), hash)) {
    store<u32>(header + field_cutByStates, 1)
    store<u32>(header + field_stopped, 1)
    return
  }
  const number = visit(storedKey(at + successor_key), hash, load<u32>(at, successor_parent))
  noteRecent(at + successor_key, hash)
  if (getField(field_steps)) {
    judgeTransition(at, number, 0)
    at = successorBuffer + index * successorBytes
  }
  if (!isNew || isKnownHarmless(at + successor_key)) return
  if (getField(field_judgesNodes) && decidesNothing(configurationOf(at))) return
  if (mayCallChecker) showState(at + successor_key)
  if (isSingleThreaded) judgeState(number, configurationOf(at))
  else if (!mayCallChecker || !judgeInRound(configurationOf(at))) reportUnjudged(number)
}

/** Judges a state that a worker thread found. If it decides a property, it is judged again after the round. */
export function judgeWorkerState(number: u32): void {
  readState(number, scratchKey)
  if (isKnownHarmless(scratchKey)) return
  const configuration = configurationIdOf(scratchKey, true)
  if (decidesNothing(configuration)) return
  showState(scratchKey)
  if (!judgeInRound(configuration)) reportUnjudged(number)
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

/** Asks the checker whether a buffered successor is inside `within`. */
function isSuccessorInside(at: u32): bool {
  showState(at + successor_key)
  return isInside(load<u32>(at, successor_configuration))
}

/** Unpacks a key into `shown`, where the checker reads it. */
export function showState(key: u32): void {
  unpack(key, getField(field_components), shown)
}

/** Copies the key of a state. @param into address of the copy; eight bytes after the key are overwritten */
export function readState(number: u32, into: u32): void {
  expandKey(group, keyOfState(number), load<u32>(getField(field_states)), getField(field_keyWords), into)
}

/** Fast test that needs no configuration id: is a new state already known to decide no property? */
export function isKnownHarmless(key: u32): bool {
  return (!getField(field_judgesNodes) || isHarmless(key)) && areObserversSafe(key)
}

/** Whether a configuration is known to decide no property, whatever messages are in flight. */
@inline
export function decidesNothing(configuration: u32): bool {
  return (flagsOf(configuration) & flag_decidesNothing) !== 0
}

/** Are all observers in states that are known to violate nothing? */
@inline
function areObserversSafe(key: u32): bool {
  const first = getField(field_nodes) + 1
  const observers = getField(field_observers)
  for (let observer: u32 = 0; observer < observers; observer++) {
    const state = component(key, first + observer)
    if (memoGet(getField(field_safeObserverStates), observer, state, 0) === 0) return false
  }
  return true
}

/** Marks the code of a step that leaves `within`. With other messages in flight, the same step may stay inside. */
const leavesBound: u32 = 1 << 31

/** Counts a successor outside `within`. It is not stored, but the step to it is judged. */
function dropOutside(at: u32): void {
  countOutside(1)
  if (getField(field_steps)) judgeTransition(at, unknownId, leavesBound)
}

/** Judges a transition, unless it is cached. @param mark `leavesBound` if it leaves `within`, otherwise 0 */
function judgeTransition(at: u32, number: u32, mark: u32): void {
  const parent = load<u32>(at, successor_parent)
  const kind = load<u32>(at, successor_kind)
  const a = load<u32>(at, successor_a)
  const b = load<u32>(at, successor_b)
  const before = load<u32>(at, successor_parentConfiguration)
  // The position of a message in its mailbox (`b`) has no influence on the step, so the code does not contain it.
  const code = ((kind <= 2 ? a : b * getField(field_nodes) + a) * 32 + kind + 1) | mark
  const place = stepCacheSlot(before, code)
  // `code` has no bits for the outcome of a choice, so only transitions with the first outcome are cached.
  const isCached = b >> outcomeShift === 0
  if (isCached && isStepCached(place, before, code)) return
  if (isSingleThreaded) {
    const configuration = configurationOf(at)
    showState(at + successor_key)
    if (!judgeStep(parent, kind, a, b, configuration)) return
  } else {
    // The main thread judges it after the round, on behalf of all transitions with this configuration and action.
    reportStep(parent, kind, a, b, number)
  }
  if (isCached) cacheStep(place, before, code)
}
