/**
 * The core: inner loop of the search, compiled to WebAssembly. It takes states from the table, applies the recorded
 * moves of their nodes, and looks up the successors. Each thread has its own instance, and all share one memory.
 */
import { prepareCombinations, storedKey } from './tables/combinations'
import { numberOf, prepareConfigurations } from './tables/configurations'
import { prepareGrouping } from './grouping'
import { isCompact } from './tables/fingerprints'
import { addHarmless } from './tables/harmless'
import { copyKey, entry, extra, hashOf } from './tables/keys'
import { pack, unpack } from './tables/layout'
import { allocate, field_components, field_configuration, field_configurations, field_done, field_states, field_stepsReadNetwork, field_threads, field_words, get, header } from './memory'
import { prepareMoves } from './moves'
import { expandAll } from './order/expanding'
import { prepareParts, shareMakingRoom } from './tables/parts'
import { beginPortions, leavePortion, portionFrom, portionTo, takePortion } from './portions'
import { prepareRecent } from './tables/recent'
import { prepareRepack } from './repack'
import { prepareRows } from './rows'
import { judgeFound, readState as readKey, settle, show } from './settling'
import { find, intern, prepareTables } from './tables/table'
import { interrupted, joinOthers, leaveOthers, prepareThread, shown, takePutOff, takeUnjudged } from './thread'

export { adapt, beginAdapting, repackPiece } from './adapting'
export { writeEdges } from './order/edges'
export { mayBeginGrouping } from './grouping'
export { beginCompacting, emptyConfigurations, fingerprintPiece } from './storage/compacting'
export { fetchStates, predecessorOf, spillStates } from './storage/disk'
export { migrateVersion6 } from './storage/migration'
export { fingerprintBytes } from './tables/fingerprints'
export { beginHarmless } from './tables/harmless'
export { beginShard, defineEntry, receive, received, unread } from './cluster/receiving'
export { beginSending, endSending, outbox, outboxBytes, sendRecord } from './cluster/sending'
export { entryOf, nameValue } from './cluster/names'
export { beginShards, emptyShard, shardOf } from './cluster/shards'
export { size } from './tables/keys'
export { forgetJudgements, judgeStored } from './storage/judgedAgain'
export { forgetSteps } from './judgedSteps'
export { layOut, outgrows } from './tables/layout'
export { forgetAll, remember, rememberAll, remembered } from './tables/memo'
export { allocate, free, freeBytes } from './memory'
export { countReduced, unmarkReduced } from './order/catalogue'
export { run } from './order/expanding'
export { fractionOf, nextOverturned, ampleSetIn, rankOf, selectByFraction, selectNear } from './order/contentIndex'
export { beginCandidates, lacksMoves, nextCandidate, noteHarmlessRow, noteRead, showDoubtful } from './order/lastStates'
export { chooseSharedPiece, sharePiece } from './repack'
export { forgetRows } from './rows'
export { asked, settle } from './settling'
export { chooseEarlyParts, indexed, makeRoom, reachFurther } from './tables/parts'
export { forgetShapes } from './symmetry/shapes'
export { showRepresentative } from './symmetry/representative'
export { isRoundOver, openRound, preparePortions } from './portions'
export { furnish, moveLast } from './tables/table'
export { cutByInFlight, generated, outside, prepareLists } from './thread'
export { revisited } from './storage/visited'

/** Address of a scratch key for the functions that the checker calls. */
let key: u32 = 0

/** Allocates this thread's scratch memory. @returns the address of its report */
export function prepare(): u32 {
  prepareTables()
  prepareCombinations()
  prepareGrouping()
  prepareParts()
  prepareConfigurations()
  prepareRecent()
  prepareRepack()
  prepareRows()
  prepareMoves()
  key = allocate(8192)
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
  shareMakingRoom()
  joinOthers(isFirst)
  beginPortions()
  while (!interrupted()) {
    if (isFirst) help()
    // A worker that quits while states remain was interrupted. Stop too: finishing with fewer threads would be slow.
    if (haveOthersEnded() || !takePortion()) break
    const to = portionTo
    const end = expandAll(portionFrom, to)
    if (end < to) leavePortion(end)
  }
  if (isFirst) helpUntilOthersEnd()
  settle()
  leaveOthers()
}

/** How often the main thread polls for states that workers have deferred. */
const betweenLooks: i64 = 50_000

/** Takes deferred work until all workers finish. Sleeps between polls, because they may be waiting for a CPU. */
function helpUntilOthersEnd(): void {
  while (!interrupted()) {
    const done = atomic.load<u32>(header + field_done)
    if (done >= get(field_threads) - 1) return
    help()
    atomic.wait<i32>(header + field_done, done, betweenLooks)
  }
}

/** Whether any worker thread has finished its share of the round. */
@inline
function haveOthersEnded(): bool {
  return atomic.load<u32>(header + field_done) !== 0
}

/** Judges and expands the states that workers have deferred because they may not call the checker. */
function help(): void {
  const others = get(field_threads) - 1
  for (let other: u32 = 0; other < others; other++) {
    while (!interrupted()) {
      const number = takeUnjudged(other)
      if (number < 0) break
      judgeFound(number)
    }
    while (!interrupted() && !get(field_stepsReadNetwork)) {
      const number = takePutOff(other)
      if (number < 0) break
      expandAll(number, number + 1)
    }
  }
}

/** Address of the vector `shown`, from which the checker reads the components of a state. */
export function view(): u32 {
  return shown
}

/** Unpacks a state into `shown`, where the checker reads it. */
export function readState(number: u32): void {
  readKey(number, key)
  show(key)
}

/** Number of a state; -1 if it is unknown or the table is compacted. @param vector address of its components */
export function findState(vector: u32): i32 {
  const states = get(field_states)
  packAll(vector, get(field_components))
  const stored = storedKey(key)
  return stored === 0 || isCompact() ? -1 : find(states, stored, hashOf(states, stored))
}

/** Adds an initial state. No components are grouped yet at this point. */
export function addState(vector: u32): void {
  const states = get(field_states)
  packAll(vector, get(field_components))
  intern(states, key, hashOf(states, key), 0xffffffff)
}

/** Interns a configuration, and returns its id. @param vector address of its components */
export function internConfiguration(vector: u32): u32 {
  packAll(vector, get(field_configuration))
  return numberOf(key, true)
}

/** Interns a state's configuration, and returns its id. */
export function configurationOf(state: u32): u32 {
  readKey(state, key)
  return numberOf(key, true)
}

/** Unpacks a configuration into `shown`, where the checker reads it. */
export function readConfiguration(number: u32): void {
  unpack(keyOfConfiguration(number), get(field_configuration), shown)
}

/** Records that a configuration's projection decides no property; see tables/harmless.ts. */
export function markHarmless(configuration: u32): void {
  addHarmless(keyOfConfiguration(configuration))
}

/** Copies the key of a configuration. @returns the address of the copy */
function keyOfConfiguration(number: u32): u32 {
  const table = get(field_configurations)
  copyKey(entry(table, number), key, load<u32>(table))
  return key
}

function packAll(vector: u32, count: u32): void {
  memory.fill(key, 0, (get(field_words) + 1) << 2)
  pack(vector, count, key)
}

/** Flags of a configuration; see tables/configurations.ts. */
export function marks(configuration: u32): u32 {
  return load<u8>(extra(get(field_configurations), configuration))
}

export function mark(configuration: u32, marks: u32): void {
  store<u8>(extra(get(field_configurations), configuration), marks)
}
