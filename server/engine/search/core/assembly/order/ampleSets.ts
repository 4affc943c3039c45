/**
 * Finds the ample sets that apply to the current state. Each is valid in a region: the states whose local states and
 * messages all come from given sets, and in which its own messages are deliverable.
 * An ample set is indexed by its *anchors*: its first action, paired with each local state that the acting node has in
 * the region. Each anchor has a linked list of [next link, ample set], newest first.
 */
import { field_configuration, field_messageBytes, field_nodes, getField } from '../memory'
import { mailboxContentsOf, deliver, envelopeShift } from '../tables/moveLists'
import { memoGet } from '../tables/memo'
import { stateKey } from '../thread'
import { catalogue_anchors, catalogueField, modelIdOf } from './catalogue'

/** Byte offsets in an ample set. Its status is {@link sound}, {@link invalidated}, or retired. */
export const ample_number: u32 = 0
const ample_status: u32 = 4
/** Number of actions. */
export const ample_size: u32 = 8
/** Addresses of the first entry, and of the end of the entries. */
export const ample_entries: u32 = 12
export const ample_end: u32 = 16
/**
 * Address of the region's hash set: [slot count - 1, slots...]. A slot holds 2 * local state + 1, 2 * envelope + 2, or
 * 0. The address is 0 if the ample set does not constrain other nodes and messages.
 */
const ample_region: u32 = 20

const sound: u32 = 0
/** Status of an ample set that proved unsound, while the states that may have used it are being re-expanded. */
const invalidated: u32 = 1

/** Byte offsets in an entry of an ample set. Each entry selects the moves of one action. */
export const entry_node: u32 = 0
export const entry_kind: u32 = 4
/** Envelope of a delivery, otherwise `b` of the move, or {@link any}. */
export const entry_of: u32 = 8
/** Local state to which the entry applies, or {@link any}. Needed because a timer's index varies by local state. */
export const entry_local: u32 = 12
/** Kind of the move that must lead to a later level (the cycle proviso); {@link any} if the entry has none. */
export const entry_proviso: u32 = 16
export const entryBytes: u32 = 20
export const any: u32 = 0xffffffff

/** At most this many sound ample sets of a list are tried, newest first, because those usually fit. */
const maxAmpleSetsTried: u32 = 16

/** Rank of an ample set: the fewest actions come first, then the first node, and then the newest ample set. */
@inline
export function rankOf(ample: u32): u64 {
  const node = load<u32>(load<u32>(ample, ample_entries), entry_node)
  return (<u64>load<u32>(ample, ample_size) << 40) | (<u64>node << 32) | <u64>~load<u32>(ample, ample_number)
}

/** The best sound ample set that applies to the current state and ranks after `after`; 0 if there is none. */
export function bestSoundAmpleSet(after: u64): u32 {
  return bestWithStatus(sound, after, maxAmpleSetsTried)
}

export function matchesInvalidatedSet(): bool {
  return bestWithStatus(invalidated, 0, any) !== 0
}

/** Best fitting ample set with `status` and a rank above `after`, or 0. All mailbox contents must be recorded. */
function bestWithStatus(status: u32, after: u64, most: u32): u32 {
  const nodes = getField(field_nodes)
  const first = getField(field_configuration)
  const messageBytes = getField(field_messageBytes)
  const anchors = catalogueField(catalogue_anchors)
  const environment = modelIdOf(stateKey, nodes)
  let best: u32 = 0
  for (let node: u32 = 0; node < nodes; node++) {
    const local = modelIdOf(stateKey, node)
    const contents = mailboxContentsOf(node, first)
    const end = contents + 4 + load<u32>(contents) * messageBytes
    // An anchor's action is a message's first word, or `any` for the node's own actions.
    for (let message = contents + 4; message <= end; message += messageBytes) {
      const list = memoGet(anchors, local, message < end ? load<u32>(message) : any, environment)
      if (list !== 0) best = bestInList(list, best, status, after, most)
    }
    if (best !== 0 && load<u32>(best, ample_size) === 1) break
  }
  return best
}

/** Looks in one list for a fitting ample set that beats `best`. @param best best one so far; 0 if there is none */
function bestInList(list: u32, best: u32, status: u32, after: u64, most: u32): u32 {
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

/** Position of an entry's message in its mailbox; -1 if it is not there, or waits behind another one. */
export function positionOf(entry: u32): i32 {
  const contents = mailboxContentsOf(load<u32>(entry, entry_node), getField(field_configuration))
  const word = load<u32>(entry, entry_of) << envelopeShift
  for (let position: u32 = 0; position < load<u32>(contents); position++) {
    if (load<u32>(contents + 4 + position * getField(field_messageBytes)) === word) return position
  }
  return -1
}

function isStateInRegion(region: u32): bool {
  const nodes = getField(field_nodes)
  const messageBytes = getField(field_messageBytes)
  for (let node: u32 = 0; node < nodes; node++) {
    if (!regionHas(region, 2 * modelIdOf(stateKey, node) + 1)) return false
    const contents = mailboxContentsOf(node, getField(field_configuration))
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
