/**
 * Data of one thread: the state that it expands, its counts, and its report to the main thread about a round (a batch
 * of states that all threads expand in parallel).
 */
import { takeUnusedReserved } from './tables/keys'
import { allocate, field_crowded, field_layoutOverflow, field_reports, field_states, free, getField, header } from './memory'
import { mergeLocalCounts } from './tables/hashIndex'
import { setThread } from './predecessors'
import { crowded, takeSpare } from './tables/table'
import { pushToRing, isRingNearlyFull, createRing, popFromRing } from './unjudged'

/** Largest number of components in a state. */
const maxComponents: u32 = 1024

/** The state being expanded: its number, and the address of its key. */
export let state: u32 = 0
export let stateKey: u32 = 0
/** Address of the unpacked state that the checker reads during a callback: the current state or a successor. */
export let shown: u32 = 0

/** Whether this is the only thread running. */
export let isSingleThreaded: bool = true
/** May this thread call the checker? Only the main thread may. */
export let mayCallChecker: bool = true

/** Successor counts: total, outside `within`, and over the in-flight limit. */
export let generated: f64 = 0
export let outside: f64 = 0
export let cutByInFlight: f64 = 0

/** Number of the state at which the search stopped. */
export let stoppedAt: u32 = 0

/**
 * Address of the thread's report. It consists of:
 * - the addresses of five lists: deferred states, states to judge, transitions to judge, deadlocked states, and unused
 *   state numbers. A list is [count, items...], but the second one is a ring buffer; see `unjudged.ts`;
 * - the counts `generated`, `outside` and `cutByInFlight`, as 64-bit floats;
 * - the capacity of each list, in items.
 */
let report: u32 = 0
const report_deferred: u32 = 0
const report_unjudgedStates: u32 = 4
const report_unjudgedSteps: u32 = 8
const report_stuck: u32 = 12
const report_gaps: u32 = 16
/** Address of the main thread's read position in each worker's list of deferred states. */
let deferredReadPositions: u32 = 0
const report_counts: u32 = 24
const report_capacities: u32 = 48
/** Largest number of threads; must match `threads.ts`. */
const maxThreads: u32 = 32
/** Replaces an entry in the list of deferred states once the main thread has taken it. */
const takenMark: u32 = 0xffffffff
const stepWords: u32 = 5
/** Upper bound on unused state numbers: spares (tables/table.ts) and the rest of a reserved range (tables/keys.ts). */
const maxGaps: u32 = 1152
/**
 * Capacity of the list of deferred states, and the length at which the thread stops. The list cannot grow, because the
 * main thread reads it during the round. Between two length checks, a thread adds at most the parents of its buffered
 * successors, one portion and one more state, so a reserve of 256 is enough.
 */
const maxDeferred: u32 = 8192
const deferredHighWaterMark: u32 = maxDeferred - 256
/**
 * Initial capacity of the lists of unjudged transitions and deadlocked states. They can grow, because no other thread
 * reads them during the round.
 */
const initialListCapacity: u32 = 64
/** A thread leaves the round once it has listed more than this many unjudged transitions or deadlocked states. */
const listHighWaterMark: u32 = 10000

/** Allocates this thread's scratch memory. @returns the address of its report */
export function prepareThread(): u32 {
  stateKey = allocate(4 * maxComponents + 8)
  shown = allocate(4 * maxComponents)
  report = allocate(68)
  return report
}

/** Sets the number of this thread, and allocates the lists in which it reports on each parallel batch. */
export function prepareLists(number: u32): void {
  setThread(number)
  allocateList(report_deferred, maxDeferred, 1)
  store<u32>(report, createRing(), report_unjudgedStates)
  allocateList(report_unjudgedSteps, initialListCapacity, stepWords)
  allocateList(report_stuck, initialListCapacity, 1)
  allocateList(report_gaps, maxGaps, 1)
  deferredReadPositions = allocate(4 * maxThreads)
}

function allocateList(list: u32, capacity: u32, words: u32): void {
  store<u32>(report + list, allocate(4 + ((capacity * words) << 2)))
  store<u32>(report + list, capacity, report_capacities)
}

/** Starts this thread's share of a parallel batch of states. `RoundReport` has emptied its lists. */
export function enterRound(isFirst: bool): void {
  isSingleThreaded = false
  mayCallChecker = isFirst
  memory.fill(deferredReadPositions, 0, 4 * maxThreads)
}

/** Ends this thread's share of a parallel batch of states, and completes its report. */
export function exitRound(): void {
  for (;;) {
    const gap = takeSpare(getField(field_states))
    if (gap < 0) break
    append(report_gaps, gap)
  }
  for (let gap = takeUnusedReserved(); gap >= 0; gap = takeUnusedReserved()) append(report_gaps, gap)
  mergeLocalCounts()
  store<f64>(report, generated, report_counts)
  store<f64>(report, outside, report_counts + 8)
  store<f64>(report, cutByInFlight, report_counts + 16)
  isSingleThreaded = true
  mayCallChecker = true
}

/** Takes a state that a worker thread has deferred. @returns -1 if there is none */
export function takeDeferred(other: u32): i32 {
  const list = load<u32>(getField(field_reports + (other << 2)))
  const place = deferredReadPositions + (other << 2)
  const at = load<u32>(place)
  if (at >= atomic.load<u32>(list)) return -1
  store<u32>(place, at + 1)
  const item = list + 4 + (at << 2)
  const number = load<u32>(item)
  store<u32>(item, takenMark)
  return number
}

/** Whether this thread must stop claiming states, because a table, a list or the key layout is full. */
export function mustStopRound(): bool {
  return (
    load<u32>(header + field_crowded) === crowded ||
    getField(field_layoutOverflow) !== 0 ||
    count(report_deferred) > deferredHighWaterMark ||
    isRingNearlyFull(load<u32>(report, report_unjudgedStates)) ||
    count(report_unjudgedSteps) > listHighWaterMark ||
    count(report_stuck) > listHighWaterMark
  )
}

/** Number of items in a list of the report. */
@inline
function count(list: u32): u32 {
  return load<u32>(load<u32>(report + list))
}

/** Adds an item to a list, which is enlarged if it is full. @returns the address to which the item has to be written */
function nextItem(list: u32, words: u32): u32 {
  const number = count(list)
  const capacity = load<u32>(report + list, report_capacities)
  if (number === capacity) {
    const old = load<u32>(report + list)
    const bytes = 4 + ((capacity * words) << 2)
    allocateList(list, capacity << 1, words)
    memory.copy(load<u32>(report + list), old, bytes)
    free(old, bytes)
  }
  const at = load<u32>(report + list)
  store<u32>(at, number + 1)
  return at + 4 + ((number * words) << 2)
}

@inline
function append(list: u32, number: u32): void {
  store<u32>(nextItem(list, 1), number)
}

/**
 * Defers a state to the main thread, which expands it during or after the round. The item is written before the count,
 * so that the main thread never reads an unwritten item.
 */
export function deferState(number: u32): void {
  const list = load<u32>(report + report_deferred)
  const count = load<u32>(list)
  store<u32>(list + 4 + (count << 2), number)
  atomic.store<u32>(list, count + 1)
}

export function reportUnjudged(number: u32): void {
  pushToRing(load<u32>(report, report_unjudgedStates), number)
}

/** Takes a state that another thread has left to be judged. @returns -1 if there is none */
export function takeUnjudged(other: u32): i32 {
  return popFromRing(load<u32>(getField(field_reports + (other << 2)) + report_unjudgedStates))
}

export function reportStuck(number: u32): void {
  append(report_stuck, number)
}

export function reportStep(parent: u32, kind: u32, a: u32, b: u32, successor: u32): void {
  const item = nextItem(report_unjudgedSteps, stepWords)
  store<u32>(item, parent)
  store<u32>(item, kind, 4)
  store<u32>(item, a, 8)
  store<u32>(item, b, 12)
  store<u32>(item, successor, 16)
}

export function allowCheckerCalls(isAllowed: bool): void {
  mayCallChecker = isAllowed
}

export function setState(number: u32): void {
  state = number
}

export function stopAt(number: u32): void {
  stoppedAt = number
}

export function countGenerated(count: u32): void {
  generated += count
}

export function countOutside(count: u32): void {
  outside += count
}

export function countCut(): void {
  cutByInFlight++
}
