/**
 * Finds the ample sets that apply to the current state. Each is valid in a region: the states whose local states and
 * messages all come from given sets, and in which its own messages are deliverable.
 * An ample set is indexed by its *anchors*: its first action, paired with each local state that the acting node has in
 * the region. Each anchor has a linked list of [next link, ample set], newest first.
 */
import { field_configurationWidth, field_messageBytes, field_nodeCount, getField } from '../memory'
import { mailboxContentsOf, deliver, envelopeShift } from '../tables/moveLists'
import { memoGet } from '../tables/memo'
import { stateKey } from '../thread'
import { catalogue_anchors, catalogueField, modelIdOf } from './catalogue'

/** Byte offsets in an ample set's record. The status is {@link statusSound}, {@link statusInvalidated}, or retired. */
export const ample_id: u32 = 0
const ample_status: u32 = 4
/** Offset of the number of actions in the ample set. */
export const ample_actionCount: u32 = 8
/** Offsets of the start and end addresses of the ample set's entries, each of which selects one action's moves. */
export const ample_entries: u32 = 12
export const ample_end: u32 = 16
/**
 * Address of the region's hash set: [slot count - 1, slots...]. A slot holds 2 * local state + 1, 2 * envelope + 2, or
 * 0. The address is 0 if the ample set does not constrain other nodes and messages.
 */
const ample_region: u32 = 20

const statusSound: u32 = 0
/** Status of an ample set that proved unsound, while the states that may have used it are being re-expanded. */
const statusInvalidated: u32 = 1

/** Byte offsets in an entry of an ample set. Each entry selects the moves of one action. */
export const entry_node: u32 = 0
export const entry_kind: u32 = 4
/** Offset of the action's operand: the envelope of a delivery, otherwise the move's `b`; or {@link wildcard}. */
export const entry_operand: u32 = 8
/** Offset of the local state that the entry requires, or {@link wildcard}. A timer's index varies by local state. */
export const entry_local: u32 = 12
/** Offset of the kind of move that must reach a later BFS level (the cycle proviso); {@link wildcard} if none must. */
export const entry_proviso: u32 = 16
export const entryBytes: u32 = 20
export const wildcard: u32 = 0xffffffff

/** Only this many of the newest sound ample sets in a list are tried, because the newest usually apply. */
const maxAmpleSetsTried: u32 = 16

/** Sort key of an ample set. Fewer actions sort first, then a lower node index, then a newer ample set. */
@inline
export function rankOf(ample: u32): u64 {
  const node = load<u32>(load<u32>(ample, ample_entries), entry_node)
  return (<u64>load<u32>(ample, ample_actionCount) << 40) | (<u64>node << 32) | <u64>~load<u32>(ample, ample_id)
}

/** The best sound ample set that applies to the current state and ranks after `after`; 0 if there is none. */
export function bestSoundAmpleSet(after: u64): u32 {
  return bestAmpleSetWithStatus(statusSound, after, maxAmpleSetsTried)
}

export function matchesInvalidatedSet(): bool {
  return bestAmpleSetWithStatus(statusInvalidated, 0, wildcard) !== 0
}

/** Best applicable ample set with `status` and a rank above `after`, or 0. All mailbox contents must be recorded. */
function bestAmpleSetWithStatus(status: u32, after: u64, most: u32): u32 {
  const nodes = getField(field_nodeCount)
  const first = getField(field_configurationWidth)
  const messageBytes = getField(field_messageBytes)
  const anchors = catalogueField(catalogue_anchors)
  const environment = modelIdOf(stateKey, nodes)
  let best: u32 = 0
  for (let node: u32 = 0; node < nodes; node++) {
    const local = modelIdOf(stateKey, node)
    const contents = mailboxContentsOf(node, first)
    const end = contents + 4 + load<u32>(contents) * messageBytes
    // Ample sets are indexed by the first word of each message, and by `wildcard` for actions that need no message.
    for (let message = contents + 4; message <= end; message += messageBytes) {
      const list = memoGet(anchors, local, message < end ? load<u32>(message) : wildcard, environment)
      if (list !== 0) best = bestAmpleSetInList(list, best, status, after, most)
    }
    if (best !== 0 && load<u32>(best, ample_actionCount) === 1) break
  }
  return best
}

/** Searches a list for an applicable ample set that ranks before `best`, the best ample set so far (0 for none). */
function bestAmpleSetInList(list: u32, best: u32, status: u32, after: u64, most: u32): u32 {
  for (let link = load<u32>(list); link !== 0 && most > 0; link = load<u32>(link)) {
    const ample = load<u32>(link, 4)
    if (load<u32>(ample, ample_status) !== status) continue
    most--
    const rank = rankOf(ample)
    if (rank > after && (best === 0 || rank < rankOf(best)) && appliesToState(ample)) best = ample
  }
  return best
}

function appliesToState(ample: u32): bool {
  const region = load<u32>(ample, ample_region)
  if (region !== 0 && !isStateInRegion(region)) return false
  for (let entry = load<u32>(ample, ample_entries); entry < load<u32>(ample, ample_end); entry += entryBytes) {
    if (load<u32>(entry, entry_kind) === deliver && positionOf(entry) < 0) return false
  }
  return true
}

/** Mailbox position of the message that an ample set entry delivers; -1 if it is absent or not yet deliverable. */
export function positionOf(entry: u32): i32 {
  const contents = mailboxContentsOf(load<u32>(entry, entry_node), getField(field_configurationWidth))
  const word = load<u32>(entry, entry_operand) << envelopeShift
  for (let position: u32 = 0; position < load<u32>(contents); position++) {
    if (load<u32>(contents + 4 + position * getField(field_messageBytes)) === word) return position
  }
  return -1
}

function isStateInRegion(region: u32): bool {
  const nodes = getField(field_nodeCount)
  const messageBytes = getField(field_messageBytes)
  for (let node: u32 = 0; node < nodes; node++) {
    if (!regionHas(region, 2 * modelIdOf(stateKey, node) + 1)) return false
    const contents = mailboxContentsOf(node, getField(field_configurationWidth))
    const end = contents + 4 + load<u32>(contents) * messageBytes
    for (let message = contents + 4; message < end; message += messageBytes) {
      if (!regionHas(region, 2 * (load<u32>(message) >> envelopeShift) + 2)) return false
    }
  }
  return true
}

@inline
function regionHas(region: u32, item: u32): bool {
  const mask = load<u32>(region)
  let slot = ((item * 0x9e3779b1) >> 12) & mask
  let stored = load<u32>(region + (slot << 2), 4)
  while (stored !== item && stored !== 0) {
    slot = (slot + 1) & mask
    stored = load<u32>(region + (slot << 2), 4)
  }
  return stored !== 0
}
