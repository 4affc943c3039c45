/**
 * The core: inner loop of the search, compiled to WebAssembly. It takes states from the table, applies the recorded
 * moves of their nodes, and looks up the successors. Each thread has its own instance, and all share one memory.
 */
import { prepareCombinations, storedKey } from './tables/combinations'
import { configurationIdOf, prepareConfigurations } from './tables/configurations'
import { prepareGrouping } from './grouping'
import { isStateTableCompacted } from './tables/fingerprints'
import { copyKey, keyAddress, flagByteAddress, hashOf } from './tables/keys'
import { pack, unpack } from './tables/layout'
import { allocate, field_componentCount, field_configurationWidth, field_configurationTable, field_finishedWorkers, field_stateTable, field_stepsReadNetwork, field_threadCount, field_keyWords, getField, header } from './memory'
import { prepareMoves } from './moves'
import { expandStates } from './order/expanding'
import { prepareHashIndex, enlargeInParallel } from './tables/hashIndex'
import { beginPortions, releasePortion, portionFrom, portionTo, claimPortion } from './portions'
import { allocateRecentStates } from './tables/recent'
import { prepareRepack } from './repack'
import { prepareSuccessorBuffer } from './successorBuffer'
import { evaluateWorkerState, readState as readKey, flushSuccessors, unpackForChecker } from './flushing'
import { find, intern, prepareTables } from './tables/table'
import { mustStopRound, enterRound, exitRound, prepareThread, checkerVector, takeDeferredState, takeUnevaluatedState } from './thread'

export { changeLayout, beginLayoutChange, repackPiece } from './layoutChange'
export { configurationAfter, writeEdges } from './order/edges'
export { mayBeginGrouping } from './grouping'
export { beginCompacting, emptyConfigurations, fingerprintPiece } from './storage/compacting'
export { fetchStates, predecessorOf, spillStates } from './storage/disk'
export { migrateVersion6 } from './storage/migration'
export { fingerprintBytes } from './tables/fingerprints'
export { addProjection } from './tables/projections'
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
let scratchKey: u32 = 0

/** Allocates this thread's scratch memory. @returns the address of the block in which it reports on each round */
export function prepare(): u32 {
  prepareTables()
  prepareCombinations()
  prepareGrouping()
  prepareHashIndex()
  prepareConfigurations()
  allocateRecentStates()
  prepareRepack()
  prepareSuccessorBuffer()
  prepareMoves()
  scratchKey = allocate(8192)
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
    const end = expandStates(portionFrom, to)
    if (end < to) releasePortion(end)
  }
  if (isFirst) helpUntilWorkersFinish()
  flushSuccessors()
  exitRound()
}

/** Interval at which the main thread polls for states that workers have deferred. */
const pollIntervalNs: i64 = 50_000

/** Handles deferred states until all workers finish. Sleeps between polls, since a worker may be waiting for a CPU. */
function helpUntilWorkersFinish(): void {
  while (!mustStopRound()) {
    const done = atomic.load<u32>(header + field_finishedWorkers)
    if (done >= getField(field_threadCount) - 1) return
    takeDeferredWork()
    atomic.wait<i32>(header + field_finishedWorkers, done, pollIntervalNs)
  }
}

/** Whether any worker thread has finished its share of the round. */
@inline
function hasWorkerFinished(): bool {
  return atomic.load<u32>(header + field_finishedWorkers) !== 0
}

/** Evaluates and expands the states that workers have left to the main thread, which alone may call the checker. */
function takeDeferredWork(): void {
  const others = getField(field_threadCount) - 1
  for (let other: u32 = 0; other < others; other++) {
    while (!mustStopRound()) {
      const number = takeUnevaluatedState(other)
      if (number < 0) break
      evaluateWorkerState(number)
    }
    while (!mustStopRound() && !getField(field_stepsReadNetwork)) {
      const number = takeDeferredState(other)
      if (number < 0) break
      expandStates(number, number + 1)
    }
  }
}

/** Address of `checkerVector`, from which the checker reads the components of a state. */
export function shownAddress(): u32 {
  return checkerVector
}

/** Unpacks a stored state into `checkerVector`, for the checker to read. */
export function readState(number: u32): void {
  readKey(number, scratchKey)
  unpackForChecker(scratchKey)
}

/** Number of a state; -1 if it is unknown or the table is compacted. @param vector address of its components */
export function findState(vector: u32): i32 {
  const states = getField(field_stateTable)
  packIntoScratchKey(vector, getField(field_componentCount))
  const stored = storedKey(scratchKey)
  return stored === 0 || isStateTableCompacted() ? -1 : find(states, stored, hashOf(states, stored))
}

/** Adds an initial state. Its key needs no compression, because components are only grouped later in the search. */
export function addState(vector: u32): void {
  const states = getField(field_stateTable)
  packIntoScratchKey(vector, getField(field_componentCount))
  intern(states, scratchKey, hashOf(states, scratchKey), 0xffffffff)
}

/** Interns a configuration, and returns its id. @param vector address of its components */
export function internConfiguration(vector: u32): u32 {
  packIntoScratchKey(vector, getField(field_configurationWidth))
  return configurationIdOf(scratchKey, true)
}

/** Interns a state's configuration, and returns its id. */
export function configurationOf(state: u32): u32 {
  readKey(state, scratchKey)
  return configurationIdOf(scratchKey, true)
}

/** Unpacks a stored configuration into `checkerVector`, for the checker to read. */
export function readConfiguration(number: u32): void {
  unpack(keyOfConfiguration(number), getField(field_configurationWidth), checkerVector)
}

/** Copies the key of a configuration. @returns the address of the copy */
function keyOfConfiguration(number: u32): u32 {
  const table = getField(field_configurationTable)
  copyKey(keyAddress(table, number), scratchKey, load<u32>(table))
  return scratchKey
}

function packIntoScratchKey(vector: u32, count: u32): void {
  memory.fill(scratchKey, 0, (getField(field_keyWords) + 1) << 2)
  pack(vector, count, scratchKey)
}

/** Flags of a configuration; see tables/configurations.ts. */
export function configurationFlags(configuration: u32): u32 {
  return load<u8>(flagByteAddress(getField(field_configurationTable), configuration))
}

export function setConfigurationFlags(configuration: u32, marks: u32): void {
  store<u8>(flagByteAddress(getField(field_configurationTable), configuration), marks)
}
