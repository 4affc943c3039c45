/**
 * Chooses an ample set in the current state, and applies its moves. The choice depends only on the state, on the
 * catalogue and on the levels up to the current one, so it is the same in every thread.
 */
import { requestKind } from '../imports'
import { field_configuration, field_messageBytes, field_nodes, field_states, getField } from '../memory'
import { applyToSuccessor, requestMoves, beginSuccessor, emitSuccessor, mustDefer, canonicalise } from '../moves'
import { mailboxContentsOf, deliver, messageMovesOf, envelopeShift, lose, message_delivered, moveBytes, move_b, ownMovesOf, ownParts } from '../tables/moveLists'
import { successor, successor_key } from '../successorBuffer'
import { isVisited } from '../storage/visited'
import { isCompact } from '../tables/fingerprints'
import { storedKey } from '../tables/combinations'
import { hashOf } from '../tables/keys'
import { setComponent } from '../tables/layout'
import { find } from '../tables/table'
import { stateKey } from '../thread'
import { catalogue_levelEnd, catalogueField, modelIdOf } from './catalogue'
import { any, entry_kind, entry_proviso, entry_local, entry_node, entry_of, entryBytes, bestSoundAmpleSet, ample_end, ample_entries, ample_size, positionOf, rankOf } from './ampleSets'

/** Best ample set that postpones an action; 0 if there is none, or if the state must be deferred. */
export function chooseAmpleSet(): u32 {
  for (let node: u32 = 0; node < getField(field_nodes); node++) {
    if (mailboxContentsOf(node, getField(field_configuration)) === 0 && !requestMoves(requestKind.contents, node, 0))
      return 0
  }
  for (let ample = bestSoundAmpleSet(0); ample !== 0; ample = bestSoundAmpleSet(rankOf(ample))) {
    if (!hasMoreActions(load<u32>(ample, ample_size))) break
    if (satisfiesCycleProviso(ample)) return ample
    if (mustDefer) break
  }
  return 0
}

/** Adds the successors from the actions of an ample set, until the state must be deferred or the search stops. */
export function applyAmpleSet(ample: u32): void {
  for (let entry = load<u32>(ample, ample_entries); entry < load<u32>(ample, ample_end); entry += entryBytes) {
    if (!findMoves(entry)) return
    for (let move = movesFrom; move < movesTo; move = nextMove(move)) {
      if (belongsToEntry(entry, move) && !(buildSuccessor(entry, move) && emitSuccessor())) return
    }
  }
}

/** The cycle proviso: whether the ample set's designated move leads beyond the current and all earlier levels. */
function satisfiesCycleProviso(ample: u32): bool {
  for (let entry = load<u32>(ample, ample_entries); entry < load<u32>(ample, ample_end); entry += entryBytes) {
    const provisoKind = load<u32>(entry, entry_proviso)
    if (provisoKind === any) continue
    if (!findMoves(entry)) return false
    for (let move = movesFrom; move < movesTo; move = nextMove(move)) {
      if (kindOf(move) === provisoKind && belongsToEntry(entry, move))
        return buildSuccessor(entry, move) && canonicalise() && isSuccessorInLaterLevel()
    }
  }
  // An ample set has no leading move if no predicate has to see the postponed actions.
  return true
}

function isSuccessorInLaterLevel(): bool {
  const states = getField(field_states)
  const stored = storedKey(successor + successor_key)
  // Fingerprints do not record a state's level, so only an unvisited state is known to be in a later level.
  if (stored !== 0 && isCompact()) return !isVisited(stored, 0)
  return stored === 0 || <u32>find(states, stored, hashOf(states, stored)) >= catalogueField(catalogue_levelEnd)
}

/**
 * Whether more than `count` node actions are enabled; `false` if the state must be deferred. It examines all of a
 * node's messages or none, because their order depends on thread timing, and the set of recorded steps must not.
 */
function hasMoreActions(count: u32): bool {
  let found: u32 = 0
  for (let node: u32 = 0; node < getField(field_nodes) && found <= count; node++) {
    const contents = mailboxContentsOf(node, getField(field_configuration))
    for (let position: u32 = 0; position < load<u32>(contents); position++) {
      const word = load<u32>(messageAt(node, position))
      if ((word & ((1 << envelopeShift) - 1)) !== 0) continue
      if (!findMovesOfMessage(node, position)) return false
      if (movesFrom < movesTo && kindOf(movesFrom) === deliver) found++
    }
    if (!findOwnMoves(node)) return false
    // The list's last part counts as one action: it holds the outcomes of one crash, or one restart.
    const list = movesFrom - (ownParts << 2)
    const lastPart = list + load<u32>(list + ((ownParts - 2) << 2))
    for (let move = movesFrom; move < lastPart; move = nextMove(move)) found++
    if (lastPart < movesTo) found++
  }
  return found > count
}

/** Address range of the moves that were looked up last, and their message's position in its mailbox. */
let movesFrom: u32 = 0
let movesTo: u32 = 0
let messagePosition: u32 = 0

/** Sets `movesFrom` and `movesTo` to the list with an entry's moves. @returns `false` if the state must be deferred */
function findMoves(entry: u32): bool {
  const node = load<u32>(entry, entry_node)
  return load<u32>(entry, entry_kind) === deliver ? findMovesOfMessage(node, positionOf(entry)) : findOwnMoves(node)
}

function findMovesOfMessage(node: u32, position: u32): bool {
  const word = load<u32>(messageAt(node, position))
  let list = messageMovesOf(node, getField(field_nodes), word)
  if (list === 0) {
    if (!requestMoves(requestKind.effects, node, position)) return false
    list = messageMovesOf(node, getField(field_nodes), word)
  }
  movesFrom = list + 4
  movesTo = list + load<u32>(list)
  messagePosition = position
  return true
}

function findOwnMoves(node: u32): bool {
  let list = ownMovesOf(node, getField(field_nodes))
  if (list === 0) {
    if (!requestMoves(requestKind.own, node, 0)) return false
    list = ownMovesOf(node, getField(field_nodes))
  }
  movesFrom = list + (ownParts << 2)
  movesTo = list + load<u32>(list + ((ownParts - 1) << 2))
  return true
}

/** Whether a move belongs to an ample set's entry. A message's loss and duplication belong to its delivery. */
function belongsToEntry(entry: u32, move: u32): bool {
  const kind = load<u32>(entry, entry_kind)
  if (kind === deliver) return true
  const which = load<u32>(entry, entry_of)
  const local = load<u32>(entry, entry_local)
  return (
    kind === kindOf(move) &&
    (which === any || which === load<u32>(move, move_b)) &&
    (local === any || local === modelIdOf(stateKey, load<u32>(entry, entry_node)))
  )
}

/**
 * Writes the key of a move's successor into the successor buffer. The action is not stored, because a search with
 * partial-order reduction judges no transitions.
 * @returns `false` if the state must be deferred
 */
function buildSuccessor(entry: u32, move: u32): bool {
  const node = load<u32>(entry, entry_node)
  const nodes = getField(field_nodes)
  const kind = kindOf(move)
  if (kind === deliver || kind === lose) {
    const place =
      messageAt(node, messagePosition) + (kind === deliver ? message_delivered : getField(field_messageBytes) - 4)
    if (load<u32>(place) === 0 && !requestMoves(kind === deliver ? requestKind.delivered : requestKind.lost, node, messagePosition)) return false
    beginSuccessor(move, nodes)
    setComponent(successor + successor_key, getField(field_configuration) + node, load<u32>(place) - 1)
  } else beginSuccessor(move, nodes)
  applyToSuccessor(move, node, nodes)
  return !mustDefer
}

@inline
function messageAt(node: u32, position: u32): u32 {
  return mailboxContentsOf(node, getField(field_configuration)) + 4 + position * getField(field_messageBytes)
}

@inline
function kindOf(move: u32): u32 {
  return load<u32>(move) & 0xff
}

@inline
function nextMove(move: u32): u32 {
  return move + moveBytes + ((load<u32>(move) >> 16) << 2)
}
