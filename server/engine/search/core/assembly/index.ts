/**
 * The core: inner loop of the search, compiled to WebAssembly. It takes states from the table, applies the recorded
 * moves of their nodes, and looks up the successors. Each thread has its own instance, and all share one memory.
 */
import { prepareCombinations, storedKey } from './tables/combinations'
import { configurationIdOf, prepareConfigurations } from './tables/configurations'
import { prepareGrouping } from './grouping'
import { isCompact } from './tables/fingerprints'
import { addHarmless } from './tables/harmless'
import { copyKey, keyAddress, extraAddress, hashOf } from './tables/keys'
import { pack, unpack } from './tables/layout'
import { allocate, field_components, field_configuration, field_configurations, field_done, field_states, field_stepsReadNetwork, field_threads, field_keyWords, getField, header } from './memory'
import { prepareMoves } from './moves'
import { expandAll } from './order/expanding'
import { prepareHashIndex, enlargeInParallel } from './tables/hashIndex'
import { beginPortions, releasePortion, portionFrom, portionTo, claimPortion } from './portions'
import { prepareRecent } from './tables/recent'
import { prepareRepack } from './repack'
import { prepareSuccessorBuffer } from './successorBuffer'
import { judgeWorkerState, readState as readKey, flushSuccessors, showState } from './flushing'
import { find, intern, prepareTables } from './tables/table'
import { mustStopRound, enterRound, exitRound, prepareThread, shown, takeDeferred, takeUnjudged } from './thread'

export { changeLayout, beginLayoutChange, repackPiece } from './layoutChange'
export { writeEdges } from './order/edges'
export { mayBeginGrouping } from './grouping'
export { beginCompacting, emptyConfigurations, fingerprintPiece } from './storage/compacting'
export { fetchStates, predecessorOf, spillStates } from './storage/disk'
export { migrateVersion6 } from './storage/migration'
export { fingerprintBytes } from './tables/fingerprints'
export { beginHarmless } from './tables/harmless'
export { beginShard, defineEntry, receive, received, unread } from './cluster/receiving'
export { beginSending, endSending, outbox, outboxBytes, sendRecord } from './cluster/sending'
export { dictionaryIdOf, setDictionaryId } from './cluster/dictionaryIds'
export { beginShards, emptyShard, shardOf } from './cluster/shards'
export { size } from './tables/keys'
export { forgetJudgements, judgeStored } from './storage/judgedAgain'
export { forgetSteps } from './judgedSteps'
export { layOut, overflowsLayout } from './tables/layout'
export { clearMemo, memoSet, rehashMemo, memoGet } from './tables/memo'
export { allocate, free, freeBytes } from './memory'
export { countReduced, unmarkReduced } from './order/catalogue'
export { run } from './order/expanding'
export { unitHashOf, nextInvalidatedState, ampleSetIn, rankOf, selectByUnitHash, selectPossiblePredecessors } from './order/contentIndex'
export { beginCandidates, lacksMoves, nextCandidate, markSuccessorHarmless, noteRead, showNextUntested } from './order/lastStates'
export { chooseSharedPiece, sharePiece } from './repack'
export { resetSuccessorBuffer } from './successorBuffer'
export { prefetchSum, flushSuccessors } from './flushing'
export { chooseEarlySegments, indexPrefetchSum, makeRoom, ensureDirectoryHeadroom } from './tables/hashIndex'
export { forgetShapes } from './symmetry/shapes'
export { showRepresentative } from './symmetry/representative'
export { isRoundOver, openRound, preparePortions } from './portions'
export { initialiseTable, moveLast } from './tables/table'
export { cutByInFlight, generated, outside, prepareLists } from './thread'
export { fingerprintPrefetchSum } from './storage/visited'

/** Address of a scratch key for the functions that the checker calls. */
let callerKey: u32 = 0

/** Allocates this thread's scratch memory. @returns the address of its report */
export function prepare(): u32 {
  prepareTables()
  prepareCombinations()
  prepareGrouping()
  prepareHashIndex()
  prepareConfigurations()
  prepareRecent()
  prepareRepack()
  prepareSuccessorBuffer()
  prepareMoves()
  callerKey = allocate(8192)
  return prepareThread()
}

/**
 * Runs this thread's share of a parallel round: enlarges tables, then expands states until none are left, or until the
 * main thread needs exclusive access.
 *
 * @param isFirst whether this is the main thread. Only it may call the checker, so it also takes the states that
 * workers have deferred.
 */
export function work(isFirst: bool): void {
  enlargeInParallel()
  enterRound(isFirst)
  beginPortions()
  while (!mustStopRound()) {
    if (isFirst) takeDeferredWork()
    // A worker that quits while states remain was interrupted. Stop too: finishing with fewer threads would be slow.
    if (hasWorkerFinished() || !claimPortion()) break
    const to = portionTo
    const end = expandAll(portionFrom, to)
    if (end < to) releasePortion(end)
  }
  if (isFirst) helpUntilWorkersFinish()
  flushSuccessors()
  exitRound()
}

/** How often the main thread polls for states that workers have deferred. */
const pollIntervalNs: i64 = 50_000

/** Takes deferred work until all workers finish. Sleeps between polls, because they may be waiting for a CPU. */
function helpUntilWorkersFinish(): void {
  while (!mustStopRound()) {
    const done = atomic.load<u32>(header + field_done)
    if (done >= getField(field_threads) - 1) return
    takeDeferredWork()
    atomic.wait<i32>(header + field_done, done, pollIntervalNs)
  }
}

/** Whether any worker thread has finished its share of the round. */
@inline
function hasWorkerFinished(): bool {
  return atomic.load<u32>(header + field_done) !== 0
}

/** Judges and expands the states that workers have deferred because they may not call the checker. */
function takeDeferredWork(): void {
  const others = getField(field_threads) - 1
  for (let other: u32 = 0; other < others; other++) {
    while (!mustStopRound()) {
      const number = takeUnjudged(other)
      if (number < 0) break
      judgeWorkerState(number)
    }
    while (!mustStopRound() && !getField(field_stepsReadNetwork)) {
      const number = takeDeferred(other)
      if (number < 0) break
      expandAll(number, number + 1)
    }
  }
}

/** Address of the vector `shown`, from which the checker reads the components of a state. */
export function shownAddress(): u32 {
  return shown
}

/** Unpacks a state into `shown`, where the checker reads it. */
export function readState(number: u32): void {
  readKey(number, callerKey)
  showState(callerKey)
}

/** Number of a state; -1 if it is unknown or the table is compacted. @param vector address of its components */
export function findState(vector: u32): i32 {
  const states = getField(field_states)
  packAll(vector, getField(field_components))
  const stored = storedKey(callerKey)
  return stored === 0 || isCompact() ? -1 : find(states, stored, hashOf(states, stored))
}

/** Adds an initial state. No components are grouped yet at this point. */
export function addState(vector: u32): void {
  const states = getField(field_states)
  packAll(vector, getField(field_components))
  intern(states, callerKey, hashOf(states, callerKey), 0xffffffff)
}

/** Interns a configuration, and returns its id. @param vector address of its components */
export function internConfiguration(vector: u32): u32 {
  packAll(vector, getField(field_configuration))
  return configurationIdOf(callerKey, true)
}

/** Interns a state's configuration, and returns its id. */
export function configurationOf(state: u32): u32 {
  readKey(state, callerKey)
  return configurationIdOf(callerKey, true)
}

/** Unpacks a configuration into `shown`, where the checker reads it. */
export function readConfiguration(number: u32): void {
  unpack(keyOfConfiguration(number), getField(field_configuration), shown)
}

/** Records that a configuration's projection decides no property; see tables/harmless.ts. */
export function markHarmless(configuration: u32): void {
  addHarmless(keyOfConfiguration(configuration))
}

/** Copies the key of a configuration. @returns the address of the copy */
function keyOfConfiguration(number: u32): u32 {
  const table = getField(field_configurations)
  copyKey(keyAddress(table, number), callerKey, load<u32>(table))
  return callerKey
}

function packAll(vector: u32, count: u32): void {
  memory.fill(callerKey, 0, (getField(field_keyWords) + 1) << 2)
  pack(vector, count, callerKey)
}

/** Flags of a configuration; see tables/configurations.ts. */
export function configurationFlags(configuration: u32): u32 {
  return load<u8>(extraAddress(getField(field_configurations), configuration))
}

export function setConfigurationFlags(configuration: u32, marks: u32): void {
  store<u8>(extraAddress(getField(field_configurations), configuration), marks)
}
