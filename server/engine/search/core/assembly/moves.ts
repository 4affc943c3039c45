/**
 * Computes a state's successors by applying the recorded moves (cached steps) of its messages, nodes and environment.
 */
import { adapt } from './adapting'
import { addCombination, combinationOf } from './tables/combinations'
import { numberOf, unknown } from './tables/configurations'
import { noteRequest } from './cluster/sending'
import { answer_true, answer_unknown, answerOf, forgetAnswers } from './tables/conditions'
import { fill, isPremature, observe, putIn, what } from './imports'
import { component, pack, setComponent } from './tables/layout'
import { remembered } from './tables/memo'
import { contentsOf, deliver, effectsOf, envelopeIn, firstOfTime, fullOf, gatedMovesOf, isGate, isProgress, isRejected, isRepeated, lose, mailboxMovesOf, mailboxParts, message_delivered, moveBytes, move_a, move_b, move_kind, move_local, move_mailbox, move_observations, move_surroundings, ownOf, ownParts, rejectedOf, tick, timePart, timer } from './tables/moveLists'
import { afterQuiet, claimEntry, furnishQuiet, hasQuiet, isEntryOf, maxMessages, quiet_loops, quiet_positions, quiet_progress, quietEntry } from './tables/quiet'
import { allocate, field_bounded, field_components, field_configuration, field_crowded, field_mailboxMoves, field_mayWait, field_messageBytes, field_observed, field_observers, field_outgrown, field_queues, field_receivers, field_steps, field_stopped, field_symmetry, field_with, field_words, get, header } from './memory'
import { beginState, dropRows, endState, keepRow, makeRoomForRows, room, row, row_a, row_b, row_before, row_configuration, row_key, row_kind, row_parent, rowCount, skipLoops } from './rows'
import { readState, settle, show } from './settling'
import { representative, representKey } from './symmetry/representative'
import { crowded } from './tables/table'
import { alone, mayAsk, putOff, setState, state, stateKey } from './thread'

/** Per node, the addresses of the current state's move lists: its own moves, and those that depend on its mailbox. */
let ownLists: u32 = 0
let mailboxLists: u32 = 0
/** How many parts of the nodes' own move lists must be applied in the current state; the later parts are empty. */
let usedParts: u32 = 0
/** Id of the current state's configuration; {@link unknown} if no transition has to be judged. */
let configuration: u32 = 0
/** Whether any action other than a fault is enabled in the current state. */
export let progress: bool = false
/** Whether a message is deliverable in the current state, which makes every timeout premature. */
let delivers: bool = false
/**
 * Whether the current state must be deferred: it needs a move that this thread may not request, or a value's id
 * overflows the key layout.
 */
export let missing: bool = false

/** Defers the current state. */
export function miss(): void {
  missing = true
}

export function prepareMoves(): void {
  ownLists = allocate(4096)
  mailboxLists = allocate(4096)
}

/** Adds the successors of the current state, until it must be deferred or the search stops. */
@inline
export function applyAllMoves(nodes: u32): void {
  if (!applyMessages(nodes)) return
  delivers = progress
  if (findLists(nodes)) applyLists(nodes)
}

/** Loads a state for expansion. */
@inline
export function enter(number: u32): void {
  setState(number)
  readState(number, stateKey)
  beginState()
  forgetAnswers()
  missing = false
  progress = false
  configuration = get(field_steps) ? numberOf(stateKey, alone || !get(field_bounded)) : unknown
  if (mayAsk) store<u32>(header + field_mayWait, 1)
}

/**
 * Ends the expansion of the current state.
 *
 * @param rowsBefore number of successors that were buffered before it
 * @returns `false` if the state must be deferred
 */
@inline
export function finish(number: u32, rowsBefore: u32): bool {
  if (mayAsk) store<u32>(header + field_mayWait, 0)
  if (missing) {
    dropRows(rowsBefore)
    if (!alone) putOff(number)
    return false
  }
  endState(rowsBefore)
  return true
}

/** Adds the successors from messages, in order. @returns `false` if the state must be deferred or the search stops */
@inline
function applyMessages(nodes: u32): bool {
  if (!get(field_queues)) return applyMessagesTo(0, nodes, nodes)
  for (let node: u32 = 0; node < nodes; node++) {
    if (!applyMessagesTo(node, node + 1, nodes) || !applyRejections(node, nodes)) return false
  }
  return true
}

/** Adds the successors from deliveries, duplicates and losses at the nodes in [`from`, `to`). */
@inline
function applyMessagesTo(from: u32, to: u32, nodes: u32): bool {
  return hasQuiet() ? applyUnlessQuiet(from, to, nodes) : applyEach(from, to, nodes)
}

function applyUnlessQuiet(from: u32, to: u32, nodes: u32): bool {
  return applyMailboxes(from, to, nodes, true)
}

function applyEach(from: u32, to: u32, nodes: u32): bool {
  return applyMailboxes(from, to, nodes, false)
}

/** Adds the successors in which a node's full queue rejects a message. Its mailbox contents must be recorded. */
function applyRejections(node: u32, nodes: u32): bool {
  const first = get(field_configuration)
  const messageBytes = get(field_messageBytes)
  const contents = contentsOf(node, first)
  if (load<u32>(contents) <= fullOf(node)) return true
  let positions = rejectedOf(node, nodes)
  if (positions === 0) {
    if (!asked(what.rejections, node, 0)) return false
    positions = rejectedOf(node, nodes)
  }
  for (let at = positions + 4; at < positions + load<u32>(positions); at += 4) {
    const position = load<u32>(at)
    const message = contents + 4 + position * messageBytes
    const word = load<u32>(message) | isRejected
    let list = effectsOf(node, nodes, word)
    if (list === 0) {
      if (!asked(what.rejections, node, 0)) return false
      list = effectsOf(node, nodes, word)
    }
    const without = message + messageBytes - 4
    if (load<u32>(without) === 0 && !asked(what.lost, node, position)) return false
    const end = list + load<u32>(list)
    for (let move = list + 4; move < end; move += moveBytes + ((load<u32>(move) >> 16) << 2)) {
      begin(move, nodes)
      setComponent(row + row_key, first + node, load<u32>(without) - 1)
      store<u32>(row, envelopeIn(word), row_a)
      store<u32>(row, ~(position | load<u32>(move, move_b)), row_b)
      apply(move, node, nodes)
      if (missing || !kept()) return false
    }
  }
  return true
}

/** @param isCached use the cache of tables/quiet.ts? Must be a constant, so that inlining drops the unused code. */
@inline
function applyMailboxes(from: u32, to: u32, nodes: u32, isCached: bool): bool {
  const first = get(field_configuration)
  const messageBytes = get(field_messageBytes)
  const environment = isCached ? component(stateKey, nodes) : 0
  for (let node = from; node < to; node++) {
    const local = isCached ? component(stateKey, node) : 0
    const mailbox = isCached ? component(stateKey, first + node) : 0
    let entry = isCached ? quietEntry(node, local, mailbox, environment) : 0
    let quiet: u64 = 0
    if (isCached && isEntryOf(entry, node, local, mailbox, environment) && skipQuiet(entry)) {
      quiet = load<u64>(entry, quiet_positions)
      if (~quiet === 0) continue
      entry = 0
    }
    let contents = contentsOf(node, first)
    if (contents === 0) {
      if (!asked(what.contents, node, 0)) return false
      contents = contentsOf(node, first)
    }
    const count = load<u32>(contents)
    let withRows: u64 = 0
    let quietLoops: u32 = 0
    let quietKinds: u32 = 0
    for (let position: u32 = 0; ; position++) {
      if (isCached) position = afterQuiet(quiet, position)
      if (position >= count) break
      const message = contents + 4 + position * messageBytes
      const word = load<u32>(message)
      if (word & isRepeated) continue
      let list = effectsOf(node, nodes, word)
      if (list === 0) {
        if (!asked(what.effects, node, position)) return false
        list = effectsOf(node, nodes, word)
      }
      let loops: u32 = 0
      let kinds: u32 = 0
      let hasRow = false
      const listEnd = list + load<u32>(list)
      if (!isCached && listEnd === list + 4) furnishQuiet()
      for (let move = list + 4; move < listEnd; move += moveBytes + ((load<u32>(move) >> 16) << 2)) {
        const kind = load<u32>(move) & 0xff
        if (kind <= lose && kind !== deliver + 1) {
          const isDelivery = kind === deliver
          const place = message + (isDelivery ? message_delivered : messageBytes - 4)
          if (load<u32>(place) === 0 && !asked(isDelivery ? what.delivered : what.lost, node, position)) return false
          if (load<u32>(place) - 1 === component(stateKey, first + node) && changesNothing(move, node, nodes) && skipLoops(1)) {
            if (load<u32>(move) & isProgress) progress = true
            if (!isCached) furnishQuiet()
            kinds |= load<u32>(move)
            loops++
            continue
          }
          begin(move, nodes)
          setComponent(row + row_key, first + node, load<u32>(place) - 1)
        } else begin(move, nodes)
        store<u32>(row, envelopeIn(word), row_a)
        store<u32>(row, position | load<u32>(move, move_b), row_b)
        apply(move, node, nodes)
        if (missing || !kept()) return false
        hasRow = true
      }
      if (!isCached) continue
      if (hasRow) withRows |= (<u64>1) << <u64>position
      else {
        quietLoops += loops
        quietKinds |= kinds
      }
    }
    if (!isCached || entry === 0 || count > maxMessages) continue
    claimEntry(entry, node, local, mailbox, environment)
    store<u64>(entry, ~withRows, quiet_positions)
    store<u32>(entry, quietLoops, quiet_loops)
    store<u32>(entry, quietKinds & isProgress, quiet_progress)
  }
  return true
}

/** Counts the self-loops in an entry of the no-op message cache. @returns `false` if they must be buffered */
@inline
function skipQuiet(entry: u32): bool {
  const loops = load<u32>(entry, quiet_loops)
  if (loops === 0) return true
  if (load<u32>(entry, quiet_progress)) progress = true
  return skipLoops(loops)
}

/** Whether a move leaves the state unchanged, apart from the mailbox that holds its message. */
@inline
function changesNothing(move: u32, node: u32, nodes: u32): bool {
  return (
    load<u32>(move, move_local) === component(stateKey, node) &&
    load<u32>(move, move_kind) >> 16 === 0 &&
    load<u32>(move, move_surroundings) === component(stateKey, nodes) &&
    (load<u32>(move, move_observations) === 0 || get(field_observers) === 0)
  )
}

/**
 * Asks the checker to record missing moves or mailbox contents; see `fill` in imports.ts.
 *
 * @returns `false` if the current state must be deferred, for example because this thread may not call the checker
 */
export function asked(what: u32, node: u32, position: u32): bool {
  return askedAbout(stateKey, what, node, position)
}

/** Like {@link asked}, for the state with the given key. */
export function askedAbout(key: u32, what: u32, node: u32, position: u32): bool {
  if (mayAsk) {
    noteRequest(what)
    show(key)
    if (fill(what, node, position)) return !hasNoRoom()
  }
  missing = true
  return false
}

/** Defers the current state if the checker's answer does not fit: into the key layout or, in a round, into a memo. */
@inline
function hasNoRoom(): bool {
  if (get(field_outgrown) === 0 && load<u32>(header + field_crowded) !== crowded) return false
  missing = true
  return true
}

/** Finds the lists of moves for the current state. @returns `false` if the state must be deferred */
@inline
function findLists(nodes: u32): bool {
  const hasMailboxMoves = get(field_mailboxMoves) !== 0
  let inAnyPart: u32 = 0
  let inLaterParts: u32 = 0
  for (let node: u32 = 0; node <= nodes; node++) {
    let list = ownOf(node, nodes)
    if (list === 0) {
      if (!asked(what.own, node, 0)) return false
      list = ownOf(node, nodes)
    }
    store<u32>(ownLists + (node << 2), list)
    if (node === nodes) break
    const end = load<u32>(list, (ownParts - 1) << 2)
    inAnyPart |= end - (ownParts << 2)
    inLaterParts |= end - load<u32>(list)
    if (!hasMailboxMoves) continue
    list = mailboxMovesOf(node, nodes)
    if (list === 0) {
      if (!asked(what.mailboxMoves, node, 0)) return false
      list = mailboxMovesOf(node, nodes)
    }
    store<u32>(mailboxLists + (node << 2), list)
  }
  usedParts = inLaterParts ? ownParts : inAnyPart ? 1 : 0
  return true
}

/**
 * Adds the successors from all moves but those of messages, until the state must be deferred or the search stops.
 */
function applyLists(nodes: u32): void {
  for (let part: u32 = 0; part < usedParts; part++) {
    if (!applyPart(ownLists, part, ownParts, nodes)) return
  }
  if (get(field_mailboxMoves) && !applyPart(mailboxLists, 0, mailboxParts, nodes)) return
  const list = load<u32>(ownLists + (nodes << 2))
  const end = list + load<u32>(list)
  for (let move = list + 4; move < end; move += moveBytes) {
    const kind = load<u32>(move) & 0xff
    if (kind >= firstOfTime && !mayPass(kind === tick, nodes)) continue
    begin(move, nodes)
    if (kind >= firstOfTime) pass(nodes)
    if (!kept()) return
  }
}

/**
 * Adds the successors of one part of all nodes' lists.
 *
 * @returns `false` if the state must be deferred, or if the search stops
 */
@inline
function applyPart(lists: u32, part: u32, parts: u32, nodes: u32): bool {
  for (let node: u32 = 0; node < nodes; node++) {
    const list = load<u32>(lists + (node << 2))
    const end = list + load<u32>(list + (part << 2))
    let move = list + (part === 0 ? parts << 2 : load<u32>(list + ((part - 1) << 2)))
    for (; move < end; move += moveBytes + ((load<u32>(move) >> 16) << 2)) {
      if (load<u32>(move) & isGate) {
        if (!applyGate(move, node, nodes)) return false
        continue
      }
      begin(move, nodes)
      apply(move, node, nodes)
      if (missing || !kept()) return false
    }
  }
  return true
}

/** Evaluates a gate's condition, and adds the successors from the moves behind it. @returns as {@link applyPart} */
function applyGate(at: u32, node: u32, nodes: u32): bool {
  const isTimer = (load<u32>(at) & 0xff) === timer
  if (load<u32>(at) & isProgress) progress = true
  const answer = isTimer ? prematurityOf(node, load<u32>(at, move_local)) : answerOf(load<u32>(at, move_local))
  if (answer === answer_unknown) missing = true
  if (missing || (!isTimer && answer !== answer_true)) return !missing
  const gate = load<u32>(at, move_b) + <u32>(isTimer && answer === answer_true)
  let list = gatedMovesOf(node, nodes, gate)
  if (list === 0) {
    if (!asked(what.gated, node, gate)) return false
    list = gatedMovesOf(node, nodes, gate)
  }
  const end = list + load<u32>(list)
  for (let move = list + 4; move < end; move += moveBytes + ((load<u32>(move) >> 16) << 2)) {
    begin(move, nodes)
    apply(move, node, nodes)
    if (missing || !kept()) return false
  }
  return true
}

/** Whether a timer is premature. Not cached: few states have no deliverable message, and those rarely recur. */
@inline
function prematurityOf(node: u32, place: u32): u32 {
  if (delivers) return answer_true
  if (!mayAsk) return answer_unknown
  show(stateKey)
  return isPremature(node, place)
}

/** Address of the move that the next time step applies to a node; 0 if the node blocks time from passing. */
@inline
function timeOf(node: u32): u32 {
  const list = load<u32>(mailboxLists + (node << 2))
  const from = load<u32>(list + ((timePart - 1) << 2))
  return from < load<u32>(list + (timePart << 2)) ? list + from : 0
}

/** Whether the next time step is enabled in the current state. A tick that changes nothing is not. */
function mayPass(isTick: bool, nodes: u32): bool {
  const first = get(field_configuration)
  let changes = !isTick
  for (let node: u32 = 0; node < nodes; node++) {
    const move = timeOf(node)
    if (move === 0) return false
    changes =
      changes ||
      load<u32>(move, move_local) !== component(stateKey, node) ||
      load<u32>(move, move_mailbox) !== component(stateKey, first + node)
  }
  return changes
}

/** Applies the next time step to all nodes and mailboxes of the successor. */
function pass(nodes: u32): void {
  const first = get(field_configuration)
  for (let node: u32 = 0; node < nodes; node++) {
    const move = timeOf(node)
    setComponent(row + row_key, node, load<u32>(move, move_local))
    setComponent(row + row_key, first + node, load<u32>(move, move_mailbox))
  }
}

/**
 * Buffers the finished successor for look-up, and makes room for the next one.
 *
 * @returns `false` if the state must be deferred, or if the search has stopped
 */
@inline
export function kept(): bool {
  if (!represented()) return false
  while (!keepRow()) if (!isAdded()) return false
  return rowCount < room || makeRoomForRows() || settled()
}

/** With symmetry, replaces the successor by its representative. @returns `false` if the state must be deferred */
@inline
export function represented(): bool {
  return get(field_symmetry) === 0 || replacedByRepresentative()
}

function replacedByRepresentative(): bool {
  if (!representKey(row + row_key) || (mayAsk && hasNoRoom())) {
    missing = true
    return false
  }
  pack(representative, get(field_components), row + row_key)
  return true
}

/** Interns the successor's combination of grouped components. @returns `false` if the state must be deferred */
function isAdded(): bool {
  if (mayAsk) {
    if (addCombination(combinationOf(row + row_key))) return true
    if (alone && !get(field_mayWait)) {
      adapt()
      return true
    }
    store<u32>(header + field_outgrown, 1)
  }
  missing = true
  return false
}

/**
 * Flushes the full successor buffer in the middle of an expansion.
 *
 * @returns `false` if the state must be deferred, or if the search has stopped
 */
function settled(): bool {
  if (!alone || !mayAsk) {
    missing = true
    return false
  }
  // Once some of its successors are stored, the current state cannot be deferred any more.
  store<u32>(header + field_mayWait, 0)
  settle()
  return !get(field_stopped)
}

/** Starts a successor as a copy of the current state, with the move's environment state. */
@inline
export function begin(move: u32, nodes: u32): void {
  const bytes = get(field_words) << 2
  for (let i: u32 = 0; i < bytes; i += 8) store<u64>(row + row_key + i, load<u64>(stateKey + i))
  const word = load<u32>(move, move_kind)
  if (word & isProgress) progress = true
  store<u32>(row, state, row_parent)
  store<u32>(row, word & 0xff, row_kind)
  store<u32>(row, load<u32>(move, move_a), row_a)
  store<u32>(row, load<u32>(move, move_b), row_b)
  store<u32>(row, configuration, row_before)
  store<u32>(row, unknown, row_configuration)
  setComponent(row + row_key, nodes, load<u32>(move, move_surroundings))
}

/** Applies a move to the successor: to its node, to the receivers' mailboxes, and to the observers. */
@inline
export function apply(move: u32, node: u32, nodes: u32): void {
  setComponent(row + row_key, node, load<u32>(move, move_local))
  const first = get(field_configuration)
  const sent = load<u32>(move, move_kind) >> 16
  for (let i: u32 = 0; i < sent; i++) send(load<u32>(move + moveBytes + (i << 2)), first)
  const observations = load<u32>(move, move_observations)
  if (observations !== 0) moveObservers(nodes, observations)
}

@inline
export function send(envelope: u32, first: u32): void {
  const place = first + load<u32>(get(field_receivers) + (envelope << 2))
  const mailbox = component(row + row_key, place)
  let after = remembered(get(field_with), mailbox, envelope, 0)
  if (after === 0) {
    if (mayAsk) after = putIn(mailbox, envelope) + 1
    if (after === 0) missing = true
    if (missing || hasNoRoom()) return
  }
  setComponent(row + row_key, place, after - 1)
}

export function moveObservers(nodes: u32, observations: u32): void {
  const observers = get(field_observers)
  for (let observer: u32 = 0; observer < observers; observer++) {
    const place = nodes + 1 + observer
    const before = component(row + row_key, place)
    let after = remembered(get(field_observed), observer, before, observations)
    if (after === 0) {
      noteRequest(what.effects)
      if (mayAsk) after = observe(observer, before, observations) + 1
      if (after === 0) missing = true
      if (missing || hasNoRoom()) return
    }
    setComponent(row + row_key, place, after - 1)
  }
}
