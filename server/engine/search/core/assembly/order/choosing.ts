/**
 * Chooses an ample set in the current state, and applies its moves. The choice depends only on the state, on the
 * catalogue and on the levels up to the current one, so it is the same in every thread.
 */
import { requestKind } from '../imports'
import { field_configurationWidth, field_messageBytes, field_nodeCount, field_stateTable, getField } from '../memory'
import { applyToSuccessor, requestMoves, beginSuccessor, emitSuccessor, mustDeferState, canonicalise } from '../moves'
import { mailboxContentsOf, deliver, messageMovesOf, envelopeShift, lose, message_delivered, moveBytes, move_b, ownMovesOf, ownListSections } from '../tables/moveLists'
import { successor, successor_key } from '../successorBuffer'
import { isVisited } from '../storage/visited'
import { isStateTableCompacted } from '../tables/fingerprints'
import { storedKey } from '../tables/combinations'
import { hashOf } from '../tables/keys'
import { setComponent } from '../tables/layout'
import { find } from '../tables/table'
import { stateKey } from '../thread'
import { catalogue_levelEnd, catalogueField, modelIdOf } from './catalogue'
import { wildcard, entry_kind, entry_proviso, entry_local, entry_node, entry_operand, entryBytes, bestSoundAmpleSet, ample_end, ample_entries, ample_actionCount, positionOf, rankOf } from './ampleSets'

/** The best ample set that omits at least one enabled action; 0 if there is none, or if the state must be deferred. */
export function chooseAmpleSet(): u32 {
  for (let node: u32 = 0; node < getField(field_nodeCount); node++) {
    if (mailboxContentsOf(node, getField(field_configurationWidth)) === 0 && !requestMoves(requestKind.contents, node, 0))
      return 0
  }
  for (let ample = bestSoundAmpleSet(0); ample !== 0; ample = bestSoundAmpleSet(rankOf(ample))) {
    if (!hasMoreActionsThan(load<u32>(ample, ample_actionCount))) break
    if (satisfiesCycleProviso(ample)) return ample
    if (mustDeferState) break
  }
  return 0
}

/** Adds the successors from the actions of an ample set, until the state must be deferred or the search stops. */
export function applyAmpleSet(ample: u32): void {
  for (let entry = load<u32>(ample, ample_entries); entry < load<u32>(ample, ample_end); entry += entryBytes) {
    if (!findMoves(entry)) return
    for (let move = foundMovesStart; move < foundMovesEnd; move = nextMove(move)) {
      if (belongsToEntry(entry, move) && !(buildSuccessor(entry, move) && emitSuccessor())) return
    }
  }
}

/** The cycle proviso: whether the ample set's designated move reaches a state in a later BFS level. */
function satisfiesCycleProviso(ample: u32): bool {
  for (let entry = load<u32>(ample, ample_entries); entry < load<u32>(ample, ample_end); entry += entryBytes) {
    const provisoKind = load<u32>(entry, entry_proviso)
    if (provisoKind === wildcard) continue
    if (!findMoves(entry)) return false
    for (let move = foundMovesStart; move < foundMovesEnd; move = nextMove(move)) {
      if (kindOf(move) === provisoKind && belongsToEntry(entry, move))
        return buildSuccessor(entry, move) && canonicalise() && isSuccessorInLaterLevel()
    }
  }
  // An ample set has no designated move if no predicate needs to observe the postponed actions.
  return true
}

function isSuccessorInLaterLevel(): bool {
  const states = getField(field_stateTable)
  const stored = storedKey(successor + successor_key)
  // Fingerprints do not record a state's level, so only an unvisited state is known to be in a later level.
  if (stored !== 0 && isStateTableCompacted()) return !isVisited(stored, 0)
  return stored === 0 || <u32>find(states, stored, hashOf(states, stored)) >= catalogueField(catalogue_levelEnd)
}

/**
 * Whether more than `count` node actions are enabled; `false` if the state must be deferred. All of a node's messages
 * are examined, or none: the message order depends on thread timing, and the set of recorded steps must not.
 */
function hasMoreActionsThan(count: u32): bool {
  let found: u32 = 0
  for (let node: u32 = 0; node < getField(field_nodeCount) && found <= count; node++) {
    const contents = mailboxContentsOf(node, getField(field_configurationWidth))
    for (let position: u32 = 0; position < load<u32>(contents); position++) {
      const word = load<u32>(messageAt(node, position))
      if ((word & ((1 << envelopeShift) - 1)) !== 0) continue
      if (!findMovesOfMessage(node, position)) return false
      if (foundMovesStart < foundMovesEnd && kindOf(foundMovesStart) === deliver) found++
    }
    if (!findOwnMoves(node)) return false
    // The last section of the move list counts as one action: it holds the outcomes of one crash, or one restart.
    const list = foundMovesStart - (ownListSections << 2)
    const lastPart = list + load<u32>(list + ((ownListSections - 2) << 2))
    for (let move = foundMovesStart; move < lastPart; move = nextMove(move)) found++
    if (lastPart < foundMovesEnd) found++
  }
  return found > count
}

/** Address range of the move list that was looked up last and, for a message's moves, its position in the mailbox. */
let foundMovesStart: u32 = 0
let foundMovesEnd: u32 = 0
let messagePosition: u32 = 0

/** Looks up the move list for an ample set's entry into `foundMovesStart`. @returns `false` to defer the state */
function findMoves(entry: u32): bool {
  const node = load<u32>(entry, entry_node)
  return load<u32>(entry, entry_kind) === deliver ? findMovesOfMessage(node, positionOf(entry)) : findOwnMoves(node)
}

function findMovesOfMessage(node: u32, position: u32): bool {
  const word = load<u32>(messageAt(node, position))
  let list = messageMovesOf(node, getField(field_nodeCount), word)
  if (list === 0) {
    if (!requestMoves(requestKind.effects, node, position)) return false
    list = messageMovesOf(node, getField(field_nodeCount), word)
  }
  foundMovesStart = list + 4
  foundMovesEnd = list + load<u32>(list)
  messagePosition = position
  return true
}

function findOwnMoves(node: u32): bool {
  let list = ownMovesOf(node, getField(field_nodeCount))
  if (list === 0) {
    if (!requestMoves(requestKind.own, node, 0)) return false
    list = ownMovesOf(node, getField(field_nodeCount))
  }
  foundMovesStart = list + (ownListSections << 2)
  foundMovesEnd = list + load<u32>(list + ((ownListSections - 1) << 2))
  return true
}

/** Whether a move belongs to an ample set's entry. A message's loss and duplication belong to its delivery. */
function belongsToEntry(entry: u32, move: u32): bool {
  const kind = load<u32>(entry, entry_kind)
  if (kind === deliver) return true
  const which = load<u32>(entry, entry_operand)
  const local = load<u32>(entry, entry_local)
  return (
    kind === kindOf(move) &&
    (which === wildcard || which === load<u32>(move, move_b)) &&
    (local === wildcard || local === modelIdOf(stateKey, load<u32>(entry, entry_node)))
  )
}

/**
 * Writes the key of a move's successor into the successor buffer. The action is not stored, because a search with
 * partial-order reduction evaluates no step properties.
 * @returns `false` if the state must be deferred
 */
function buildSuccessor(entry: u32, move: u32): bool {
  const node = load<u32>(entry, entry_node)
  const nodes = getField(field_nodeCount)
  const kind = kindOf(move)
  if (kind === deliver || kind === lose) {
    const place =
      messageAt(node, messagePosition) + (kind === deliver ? message_delivered : getField(field_messageBytes) - 4)
    if (load<u32>(place) === 0 && !requestMoves(kind === deliver ? requestKind.delivered : requestKind.lost, node, messagePosition)) return false
    beginSuccessor(move, nodes)
    setComponent(successor + successor_key, getField(field_configurationWidth) + node, load<u32>(place) - 1)
  } else beginSuccessor(move, nodes)
  applyToSuccessor(move, node, nodes)
  return !mustDeferState
}

@inline
function messageAt(node: u32, position: u32): u32 {
  return mailboxContentsOf(node, getField(field_configurationWidth)) + 4 + position * getField(field_messageBytes)
}

@inline
function kindOf(move: u32): u32 {
  return load<u32>(move) & 0xff
}

@inline
function nextMove(move: u32): u32 {
  return move + moveBytes + ((load<u32>(move) >> 16) << 2)
}
