/**
 * Looks up the buffered successors in the state table, adds the new ones, and has them judged. If a successor needs the
 * checker, a worker thread defers its parent to the main thread.
 */
import { keyOfState } from './storage/disk'
import { group, storedKey, takeKey } from './tables/combinations'
import { flag_decidesNothing, flag_depends, flagsOf, isOutside, numberOf, unknown } from './tables/configurations'
import { askForSent, isSending, send } from './cluster/sending'
import { isInside, judgeConfiguration, judgeInRound, judgeState, judgeStep } from './imports'
import { outcomeShift } from './tables/moveLists'
import { isStepAt, noteStepAt, placeOfStep } from './judgedSteps'
import { component, unpack } from './tables/layout'
import { remembered } from './tables/memo'
import { field_bounded, field_components, field_configuration, field_contents, field_cutByStates, field_insideByCount, field_judgesNodes, field_maxInFlight, field_maxStates, field_nodes, field_observers, field_sound, field_states, field_steps, field_stepsReadNetwork, field_stopped, field_words, get, header } from './memory'
import { isCompact, placeOfFingerprint } from './tables/fingerprints'
import { isHarmless } from './tables/harmless'
import { size } from './tables/keys'
import { noteRecent } from './tables/recent'
import { keyAt, placeIn } from './tables/table'
import { alone, countCut, countGenerated, countOutside, leaveStep, leaveUnjudged, mayAsk, putOff, shown, stopAt } from './thread'
import { countSkipped, leaveRows, rowBytes, row_a, row_b, row_before, row_configuration, row_flags, row_hash, row_key, row_kind, row_parent, row_place, row_putOff, row_skipped, row_skippedOutside, rows, settling, spareKey, takeRows } from './rows'
import { fingerprintOfState, isNew, isVisited, visit } from './storage/visited'

/** Values of the memo that says whether a configuration with a number of messages in flight is inside `within`. */
const byCount_outside: u32 = 1
const byCount_inside: u32 = 2

/**
 * Sum of the words that `askForStates` reads to prefetch them. It is exported, because the compiler would remove the
 * reads if nothing used them.
 */
export let asked: u32 = 0

/** Looks up all buffered successors, adds the new states, and has them judged. */
export function settle(): void {
  const count = takeRows()
  if (!alone && (get(field_bounded) | get(field_stepsReadNetwork))) putOffThoseThatWait(count)
  if (isSending) asked = askForSent(count)
  else askForStates(count)
  for (let i: u32 = 0; i < count; i++) {
    const at = rows + i * rowBytes
    if (load<u32>(at, row_putOff)) continue
    const parent = load<u32>(at, row_parent)
    settleRow(i)
    if (get(field_stopped)) {
      stopAt(parent)
      break
    }
  }
  leaveRows()
}

/** Defers the parents of successors that only the main thread can handle. */
function putOffThoseThatWait(count: u32): void {
  for (let i: u32 = 0; i < count; i++) {
    const flags = load<u32>(rows + i * rowBytes, row_flags)
    const isKnown = flags !== 0 && (flags & flag_depends) === 0 && !get(field_stepsReadNetwork)
    if (!isKnown && mustWait(rows + i * rowBytes)) putOffParent(i)
  }
}

/** Defers a successor's parent, and marks all buffered successors of that parent. */
function putOffParent(index: u32): void {
  if (load<u32>(rows + index * rowBytes, row_putOff)) return
  const parent = load<u32>(rows + index * rowBytes, row_parent)
  putOff(parent)
  let from = index
  while (from > 0 && load<u32>(rows + (from - 1) * rowBytes, row_parent) === parent) from--
  for (; from < settling && load<u32>(rows + from * rowBytes, row_parent) === parent; from++) {
    store<u32>(rows + from * rowBytes, 1, row_putOff)
  }
}

/** True if the successor stored at `at` must wait for the main thread. */
function mustWait(at: u32): bool {
  if (load<u32>(at, row_putOff)) return false
  if (get(field_stepsReadNetwork)) return true
  const configuration = load<u32>(at, row_configuration)
  const flags = flagsOfRow(at)
  // The configuration has not been judged, and this thread may not ask the checker.
  if (flags === 0) return true
  if ((flags & flag_depends) === 0) return false
  return remembered(get(field_insideByCount), configuration, messagesIn(at + row_key), 0) === 0
}

/** Flags of a successor's configuration, which is judged on demand; 0 if this thread may not ask the checker. */
function flagsOfRow(at: u32): u32 {
  let flags = load<u32>(at, row_flags)
  if (flags !== 0) return flags
  const configuration = load<u32>(at, row_configuration)
  if (configuration === unknown) return 0
  flags = flagsOf(configuration)
  if (flags === 0 && mayAsk) {
    show(at + row_key)
    flags = judgeConfiguration(configuration)
  }
  store<u32>(at, flags, row_flags)
  return flags
}

/**
 * Prefetches the memory that the buffered successors' look-ups will need. The loops do nothing else, so that the
 * processor can overlap many cache misses.
 */
export function askForStates(count: u32): void {
  const table = get(field_states)
  const bounded = get(field_bounded)
  const end = rows + count * rowBytes
  const bytes = rowBytes
  for (let at = rows; at < end; at += bytes) {
    const isAsked = load<u32>(at, row_putOff) === 0 && !(bounded && isOutside(load<u32>(at, row_flags)))
    store<u32>(at, isAsked ? firstPlace(table, at) : 0, row_place)
  }
  asked = ask(end)
  if (isCompact()) return
  for (let at = rows; at < end; at += bytes) {
    const place = load<u32>(at, row_place)
    if (place !== 0) store<u32>(at, keyAt(table, load<u32>(at, row_hash), load<u32>(place)), row_place)
  }
  asked += ask(end)
}

/** Address at which a successor's look-up begins. */
@inline
function firstPlace(table: u32, at: u32): u32 {
  if (isCompact()) return placeOfFingerprint(fingerprintOfState(storedKey(at + row_key)))
  return placeIn(table, load<u32>(at, row_hash))
}

/** Prefetches each successor's `row_place`. Those without one read address 0, which is harmless. */
@inline
function ask(end: u32): u32 {
  const bytes = rowBytes
  let sum: u32 = 0
  for (let at = rows; at < end; at += bytes) sum += load<u32>(load<u32>(at, row_place))
  return sum
}

/** Number of messages in flight in a state. */
export function messagesIn(key: u32): u32 {
  const nodes = get(field_nodes)
  const first = get(field_configuration)
  const contents = get(field_contents)
  let sum: u32 = 0
  for (let node: u32 = 0; node < nodes; node++) {
    // The contents of a mailbox begin with the number of messages; see moves.ts.
    sum += load<u32>(load<u32>(load<u32>(contents + (node << 2)) + (component(key, first + node) << 2)))
  }
  return sum
}

/** Processes one buffered successor: counts it, stores it if it is new, and has it judged. */
function settleRow(index: u32): void {
  const states = get(field_states)
  let at = rows + index * rowBytes
  countGenerated(1)
  countSkipped(load<u32>(at, row_skipped), load<u32>(at, row_skippedOutside))
  let doubtful = false
  if (get(field_bounded)) {
    const configuration = load<u32>(at, row_configuration)
    const flags = flagsOfRow(at)
    if (isOutside(flags)) {
      dropOutside(at)
      return
    }
    if (flags & flag_depends) {
      const known = remembered(get(field_insideByCount), configuration, messagesIn(at + row_key), 0)
      if (known === byCount_outside) {
        dropOutside(at)
        return
      }
      doubtful = known !== byCount_inside
    }
  }
  const most = get(field_maxInFlight)
  if (most !== 0xffffffff && messagesIn(at + row_key) > most) {
    // A state that `within` excludes anyway does not count as cut, which would turn `holds` into `unknown`.
    if (doubtful && !isInsideHere(at)) dropOutside(at)
    else countCut()
    return
  }
  const hash = load<u32>(at, row_hash)
  if (doubtful && !isVisited(storedKey(at + row_key), hash) && !isInsideHere(at)) {
    dropOutside(at)
    return
  }
  if (isSending) {
    send(load<u32>(at, row_parent), at + row_key, hash)
    noteRecent(at + row_key, hash)
    if (get(field_steps)) judgeTransition(at, unknown, 0)
    return
  }
  const maxStates = get(field_maxStates)
  if (maxStates !== unknown && size(states) >= maxStates && !isVisited(storedKey(at + row_key), hash)) {
    store<u32>(header + field_cutByStates, 1)
    store<u32>(header + field_stopped, 1)
    return
  }
  const number = visit(storedKey(at + row_key), hash, load<u32>(at, row_parent))
  noteRecent(at + row_key, hash)
  if (get(field_steps)) {
    judgeTransition(at, number, 0)
    at = rows + index * rowBytes
  }
  if (!isNew || isPlainlySound(at + row_key)) return
  if (get(field_judgesNodes) && decidesNothing(configurationOf(at))) return
  if (mayAsk) show(at + row_key)
  if (alone) judgeState(number, configurationOf(at))
  else if (!mayAsk || !judgeInRound(configurationOf(at))) leaveUnjudged(number)
}

/** Judges a state that a worker thread found. If it decides a property, it is judged again after the round. */
export function judgeFound(number: u32): void {
  readState(number, spareKey)
  if (isPlainlySound(spareKey)) return
  const configuration = numberOf(spareKey, true)
  if (decidesNothing(configuration)) return
  show(spareKey)
  if (!judgeInRound(configuration)) leaveUnjudged(number)
}

/** Id of a successor's configuration, which is interned on demand. */
function configurationOf(at: u32): u32 {
  let configuration = load<u32>(at, row_configuration)
  if (configuration === unknown) {
    configuration = numberOf(at + row_key, true)
    store<u32>(at, configuration, row_configuration)
  }
  return configuration
}

/** Asks the checker whether a buffered successor is inside `within`. */
function isInsideHere(at: u32): bool {
  show(at + row_key)
  return isInside(load<u32>(at, row_configuration))
}

/** Unpacks a key into `shown`, where the checker reads it. */
export function show(key: u32): void {
  unpack(key, get(field_components), shown)
}

/** Copies the key of a state. @param into address of the copy; eight bytes after the key are overwritten */
export function readState(number: u32, into: u32): void {
  takeKey(group, keyOfState(number), load<u32>(get(field_states)), get(field_words), into)
}

/** Fast test that needs no configuration id: is a new state already known to decide no property? */
export function isPlainlySound(key: u32): bool {
  return (!get(field_judgesNodes) || isHarmless(key)) && areObserversSound(key)
}

/** Whether a configuration is known to decide no property, whatever messages are in flight. */
@inline
export function decidesNothing(configuration: u32): bool {
  return (flagsOf(configuration) & flag_decidesNothing) !== 0
}

/** Are all observers in states that are known to violate nothing? */
@inline
function areObserversSound(key: u32): bool {
  const first = get(field_nodes) + 1
  const observers = get(field_observers)
  for (let observer: u32 = 0; observer < observers; observer++) {
    const state = component(key, first + observer)
    if (remembered(get(field_sound), observer, state, 0) === 0) return false
  }
  return true
}

/** Marks the code of a step that leaves `within`. With other messages in flight, the same step may stay inside. */
const leaving: u32 = 1 << 31

/** Counts a successor outside `within`. It is not stored, but the step to it is judged. */
function dropOutside(at: u32): void {
  countOutside(1)
  if (get(field_steps)) judgeTransition(at, unknown, leaving)
}

/** Judges a transition, unless it is cached. @param mark `leaving` if the successor is outside `within`, otherwise 0 */
function judgeTransition(at: u32, number: u32, mark: u32): void {
  const parent = load<u32>(at, row_parent)
  const kind = load<u32>(at, row_kind)
  const a = load<u32>(at, row_a)
  const b = load<u32>(at, row_b)
  const before = load<u32>(at, row_before)
  // The position of a message in its mailbox (`b`) has no influence on the step, so the code does not contain it.
  const code = ((kind <= 2 ? a : b * get(field_nodes) + a) * 32 + kind + 1) | mark
  const place = placeOfStep(before, code)
  // `code` has no bits for the outcome of a choice, so only transitions with the first outcome are cached.
  const isCached = b >> outcomeShift === 0
  if (isCached && isStepAt(place, before, code)) return
  if (alone) {
    const configuration = configurationOf(at)
    show(at + row_key)
    if (!judgeStep(parent, kind, a, b, configuration)) return
  } else {
    // The main thread judges it after the round, on behalf of all transitions with this configuration and action.
    leaveStep(parent, kind, a, b, number)
  }
  if (isCached) noteStepAt(place, before, code)
}
