/**
 * Data of one thread: the state that it expands, its counts, and its report to the main thread about a round (a batch
 * of states that all threads expand in parallel).
 */
import { takeUnusedStateNumber } from './tables/keys'
import { allocate, field_tableGrowthMode, field_layoutOverflow, field_workerReports, field_stateTable, free, getField, header } from './memory'
import { mergeLocalCounts } from './tables/hashIndex'
import { setThreadIndex } from './predecessors'
import { mustGrowTable, takeSpareId } from './tables/table'
import { pushToRing, isRingNearlyFull, createRing, popFromRing } from './unjudged'

/** Largest number of components in a state. */
const maxComponents: u32 = 1024

/** The state being expanded: its number, and the address of its key. */
export let state: u32 = 0
export let stateKey: u32 = 0
/** Address of the unpacked state that the checker reads during a callback: the current state or a successor. */
export let checkerVector: u32 = 0

/** Whether this is the only thread running. */
export let isSingleThreaded: bool = true
/** Whether this thread may call the checker (the TypeScript side). Only the main thread may. */
export let mayCallChecker: bool = true

/** Successor counts: total, outside `within`, and over the in-flight limit. */
export let generated: f64 = 0
export let outside: f64 = 0
export let cutByInFlight: f64 = 0

/** Number of the state at which the search stopped. */
export let stoppedAtState: u32 = 0

/**
 * Address of the thread's report. It consists of:
 * - the addresses of five lists: deferred states, states to evaluate, transitions to evaluate, deadlocked states, and
 * unused state numbers. A list is [count, items...], except the second, which is a ring buffer (`unjudged.ts`);
 * - the counts `generated`, `outside` and `cutByInFlight`, as 64-bit floats;
 * - the capacity of each list, in items.
 */
let roundReport: u32 = 0
const report_deferred: u32 = 0
const report_unevaluatedStates: u32 = 4
const report_unevaluatedSteps: u32 = 8
const report_deadlocks: u32 = 12
const report_unusedNumbers: u32 = 16
/** Address of the main thread's read position in each worker's list of deferred states. */
let deferredReadPositions: u32 = 0
const report_counts: u32 = 24
const report_capacities: u32 = 48
/** Largest number of threads; must match `threads.ts`. */
const maxThreads: u32 = 32
/** Replaces an entry in the list of deferred states once the main thread has taken it. */
const takenMark: u32 = 0xffffffff
const wordsPerReportedStep: u32 = 5
/** Upper bound on unused state numbers: spares (tables/table.ts) and the rest of a reserved range (tables/keys.ts). */
const maxUnusedNumbers: u32 = 1152
/**
 * Capacity of the list of deferred states, and the length at which the thread stops. The list cannot grow, because the
 * main thread reads it during the round. Between two length checks, a thread adds at most the parents of its buffered
 * successors, one portion and one more state, so a reserve of 256 is enough.
 */
const maxDeferredStates: u32 = 8192
const deferredHighWaterMark: u32 = maxDeferredStates - 256
/**
 * Initial capacity of the lists of deadlocked states and of transitions that await evaluation. These lists can grow,
 * because no other thread reads them during the round.
 */
const initialListCapacity: u32 = 64
/** A thread leaves the round once it has listed more deadlocked states or unevaluated transitions than this. */
const listHighWaterMark: u32 = 10000

/** Allocates this thread's scratch memory. @returns the address of its report */
export function prepareThread(): u32 {
  stateKey = allocate(4 * maxComponents + 8)
  checkerVector = allocate(4 * maxComponents)
  roundReport = allocate(68)
  return roundReport
}

/** Sets this thread's index, and allocates the lists in which the thread reports on each parallel round. */
export function prepareLists(number: u32): void {
  setThreadIndex(number)
  allocateList(report_deferred, maxDeferredStates, 1)
  store<u32>(roundReport, createRing(), report_unevaluatedStates)
  allocateList(report_unevaluatedSteps, initialListCapacity, wordsPerReportedStep)
  allocateList(report_deadlocks, initialListCapacity, 1)
  allocateList(report_unusedNumbers, maxUnusedNumbers, 1)
  deferredReadPositions = allocate(4 * maxThreads)
}

function allocateList(list: u32, capacity: u32, words: u32): void {
  store<u32>(roundReport + list, allocate(4 + ((capacity * words) << 2)))
  store<u32>(roundReport + list, capacity, report_capacities)
}

/** Starts this thread's share of a parallel round. `RoundReport` must have emptied the thread's lists. */
export function enterRound(isFirst: bool): void {
  isSingleThreaded = false
  mayCallChecker = isFirst
  memory.fill(deferredReadPositions, 0, 4 * maxThreads)
}

/** Ends this thread's share of a parallel round, and writes its counts and unused state numbers to its report. */
export function exitRound(): void {
  for (;;) {
    const gap = takeSpareId(getField(field_stateTable))
    if (gap < 0) break
    appendToList(report_unusedNumbers, gap)
  }
  for (let gap = takeUnusedStateNumber(); gap >= 0; gap = takeUnusedStateNumber()) appendToList(report_unusedNumbers, gap)
  mergeLocalCounts()
  store<f64>(roundReport, generated, report_counts)
  store<f64>(roundReport, outside, report_counts + 8)
  store<f64>(roundReport, cutByInFlight, report_counts + 16)
  isSingleThreaded = true
  mayCallChecker = true
}

/** Takes the next state that worker `other` has deferred to the main thread. @returns -1 if there is none */
export function takeDeferredState(other: u32): i32 {
  const list = load<u32>(getField(field_workerReports + (other << 2)))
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
    load<u32>(header + field_tableGrowthMode) === mustGrowTable ||
    getField(field_layoutOverflow) !== 0 ||
    count(report_deferred) > deferredHighWaterMark ||
    isRingNearlyFull(load<u32>(roundReport, report_unevaluatedStates)) ||
    count(report_unevaluatedSteps) > listHighWaterMark ||
    count(report_deadlocks) > listHighWaterMark
  )
}

/** Number of items in one of the lists of this thread's round report. */
@inline
function count(list: u32): u32 {
  return load<u32>(load<u32>(roundReport + list))
}

/** Appends an item to a report list, enlarging the list if it is full. @returns the address to write the item to */
function allocateListItem(list: u32, words: u32): u32 {
  const number = count(list)
  const capacity = load<u32>(roundReport + list, report_capacities)
  if (number === capacity) {
    const old = load<u32>(roundReport + list)
    const bytes = 4 + ((capacity * words) << 2)
    allocateList(list, capacity << 1, words)
    memory.copy(load<u32>(roundReport + list), old, bytes)
    free(old, bytes)
  }
  const at = load<u32>(roundReport + list)
  store<u32>(at, number + 1)
  return at + 4 + ((number * words) << 2)
}

@inline
function appendToList(list: u32, number: u32): void {
  store<u32>(allocateListItem(list, 1), number)
}

/**
 * Defers a state to the main thread, which expands it during or after the round. The item is written before the count,
 * so that the main thread never reads an unwritten item.
 */
export function deferState(number: u32): void {
  const list = load<u32>(roundReport + report_deferred)
  const count = load<u32>(list)
  store<u32>(list + 4 + (count << 2), number)
  atomic.store<u32>(list, count + 1)
}

export function reportUnevaluatedState(number: u32): void {
  pushToRing(load<u32>(roundReport, report_unevaluatedStates), number)
}

/** Takes the next state whose properties worker `other` left for the main thread to evaluate. @returns -1 if none */
export function takeUnevaluatedState(other: u32): i32 {
  return popFromRing(load<u32>(getField(field_workerReports + (other << 2)) + report_unevaluatedStates))
}

export function reportDeadlock(number: u32): void {
  appendToList(report_deadlocks, number)
}

export function reportUnevaluatedStep(parent: u32, kind: u32, a: u32, b: u32, successor: u32): void {
  const item = allocateListItem(report_unevaluatedSteps, wordsPerReportedStep)
  store<u32>(item, parent)
  store<u32>(item, kind, 4)
  store<u32>(item, a, 8)
  store<u32>(item, b, 12)
  store<u32>(item, successor, 16)
}

export function allowCheckerCalls(isAllowed: bool): void {
  mayCallChecker = isAllowed
}

export function setCurrentState(number: u32): void {
  state = number
}

export function setStoppedAtState(number: u32): void {
  stoppedAtState = number
}

export function countSuccessors(count: u32): void {
  generated += count
}

export function countOutsideWithin(count: u32): void {
  outside += count
}

export function countOverInFlightLimit(): void {
  cutByInFlight++
}
