/**
 * Data of one thread: the state that it expands, its counts, and its report to the main thread about a round (a batch
 * of states that all threads expand in parallel).
 */
import { leftOfRun } from './tables/keys'
import { allocate, field_crowded, field_outgrown, field_reports, field_states, free, get, header } from './memory'
import { countRound } from './tables/parts'
import { setThread } from './predecessors'
import { crowded, takeSpare } from './tables/table'
import { add, hasEnough, ring, take } from './unjudged'

/** Largest number of components in a state. */
const maxComponents: u32 = 1024

/** The state being expanded: its number, and the address of its key. */
export let state: u32 = 0
export let stateKey: u32 = 0
/** Address of the unpacked state that the checker reads during a callback: the current state or a successor. */
export let shown: u32 = 0

/** Whether this is the only thread running. */
export let alone: bool = true
/** May this thread call the checker? Only the main thread may. */
export let mayAsk: bool = true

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
const report_putOff: u32 = 0
const report_unjudgedStates: u32 = 4
const report_unjudgedSteps: u32 = 8
const report_stuck: u32 = 12
const report_gaps: u32 = 16
/** Address of the main thread's read position in each worker's list of deferred states. */
let looked: u32 = 0
const report_counts: u32 = 24
const report_rooms: u32 = 48
/** Largest number of threads; must match `threads.ts`. */
const maxThreads: u32 = 32
/** Replaces an entry in the list of deferred states once the main thread has taken it. */
const taken: u32 = 0xffffffff
const stepWords: u32 = 5
/** Upper bound on unused state numbers: spares (tables/table.ts) and the rest of a reserved range (tables/keys.ts). */
const maxGaps: u32 = 1152
/**
 * Capacity of the list of deferred states, and the length at which the thread stops. The list cannot grow, because the
 * main thread reads it during the round. Between two length checks, a thread adds at most the parents of its buffered
 * successors, one portion and one more state, so a reserve of 256 is enough.
 */
const maxPutOff: u32 = 8192
const putOffEnough: u32 = maxPutOff - 256
/**
 * Initial capacity of the lists of unjudged transitions and deadlocked states. Their thread can enlarge them, because no
 * other thread reads them during the round.
 */
const listedAtFirst: u32 = 64
/** A thread stops expanding its batch once it has listed more than this many unjudged transitions, or deadlocked states. */
const listedEnough: u32 = 10000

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
  provideList(report_putOff, maxPutOff, 1)
  store<u32>(report, ring(), report_unjudgedStates)
  provideList(report_unjudgedSteps, listedAtFirst, stepWords)
  provideList(report_stuck, listedAtFirst, 1)
  provideList(report_gaps, maxGaps, 1)
  looked = allocate(4 * maxThreads)
}

function provideList(list: u32, room: u32, words: u32): void {
  store<u32>(report + list, allocate(4 + ((room * words) << 2)))
  store<u32>(report + list, room, report_rooms)
}

/** Starts this thread's share of a parallel batch of states. `RoundReport` has emptied its lists. */
export function joinOthers(isFirst: bool): void {
  alone = false
  mayAsk = isFirst
  memory.fill(looked, 0, 4 * maxThreads)
}

/** Ends this thread's share of a parallel batch of states, and completes its report. */
export function leaveOthers(): void {
  for (;;) {
    const gap = takeSpare(get(field_states))
    if (gap < 0) break
    append(report_gaps, gap)
  }
  for (let gap = leftOfRun(); gap >= 0; gap = leftOfRun()) append(report_gaps, gap)
  countRound()
  store<f64>(report, generated, report_counts)
  store<f64>(report, outside, report_counts + 8)
  store<f64>(report, cutByInFlight, report_counts + 16)
  alone = true
  mayAsk = true
}

/** Takes a state that a worker thread has deferred. @returns -1 if there is none */
export function takePutOff(other: u32): i32 {
  const list = load<u32>(get(field_reports + (other << 2)))
  const place = looked + (other << 2)
  const at = load<u32>(place)
  if (at >= atomic.load<u32>(list)) return -1
  store<u32>(place, at + 1)
  const item = list + 4 + (at << 2)
  const number = load<u32>(item)
  store<u32>(item, taken)
  return number
}

/** Whether this thread must stop claiming states, because a table, a list or the key layout is full. */
export function interrupted(): bool {
  return (
    load<u32>(header + field_crowded) === crowded ||
    get(field_outgrown) !== 0 ||
    count(report_putOff) > putOffEnough ||
    hasEnough(load<u32>(report, report_unjudgedStates)) ||
    count(report_unjudgedSteps) > listedEnough ||
    count(report_stuck) > listedEnough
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
  const room = load<u32>(report + list, report_rooms)
  if (number === room) {
    const old = load<u32>(report + list)
    const bytes = 4 + ((room * words) << 2)
    provideList(list, room << 1, words)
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
export function putOff(number: u32): void {
  const list = load<u32>(report + report_putOff)
  const count = load<u32>(list)
  store<u32>(list + 4 + (count << 2), number)
  atomic.store<u32>(list, count + 1)
}

export function leaveUnjudged(number: u32): void {
  add(load<u32>(report, report_unjudgedStates), number)
}

/** Takes a state that another thread has left to be judged. @returns -1 if there is none */
export function takeUnjudged(other: u32): i32 {
  return take(load<u32>(get(field_reports + (other << 2)) + report_unjudgedStates))
}

export function leaveStuck(number: u32): void {
  append(report_stuck, number)
}

export function leaveStep(parent: u32, kind: u32, a: u32, b: u32, successor: u32): void {
  const item = nextItem(report_unjudgedSteps, stepWords)
  store<u32>(item, parent)
  store<u32>(item, kind, 4)
  store<u32>(item, a, 8)
  store<u32>(item, b, 12)
  store<u32>(item, successor, 16)
}

export function allowAsking(isAllowed: bool): void {
  mayAsk = isAllowed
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
