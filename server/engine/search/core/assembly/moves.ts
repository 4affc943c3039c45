/**
 * Computes a state's successors by applying the recorded moves (cached steps) of its messages, nodes and environment.
 */
import { changeLayout } from './layoutChange'
import { addCombination, combinationOf } from './tables/combinations'
import { configurationIdOf, unknownId } from './tables/configurations'
import { noteRequest } from './cluster/sending'
import { answer_true, answer_unknown, answerOf, forgetAnswers } from './tables/conditions'
import { fill, isPremature, observe, putIn, requestKind } from './imports'
import { component, pack, setComponent } from './tables/layout'
import { memoGet } from './tables/memo'
import { mailboxContentsOf, deliver, messageMovesOf, envelopeIn, firstTimeKind, queueCapacityOf, gatedMovesOf, isGate, isProgress, isRejected, isRepeated, lose, mailboxMovesOf, mailboxParts, message_delivered, moveBytes, move_a, move_b, move_kind, move_local, move_mailbox, move_observations, move_environment, ownMovesOf, ownParts, rejectablePositionsOf, tick, timePart, timer } from './tables/moveLists'
import { nextEffectivePosition, claimEntry, ensureNoOpCache, hasNoOpCache, isEntryOf, maxMessages, noOp_loops, noOp_positions, noOp_progress, noOpEntry } from './tables/noOpMessages'
import { allocate, field_bounded, field_components, field_configuration, field_crowded, field_mailboxMoves, field_mayDefer, field_messageBytes, field_observed, field_observers, field_layoutOverflow, field_queues, field_receivers, field_steps, field_stopped, field_symmetry, field_mailboxAfterSend, field_keyWords, getField, header } from './memory'
import { beginState, truncateBuffer, endState, bufferSuccessor, growSuccessorBuffer, bufferCapacity, successor, successor_a, successor_b, successor_parentConfiguration, successor_configuration, successor_key, successor_kind, successor_parent, bufferedCount, skipLoops } from './successorBuffer'
import { readState, flushSuccessors, showState } from './flushing'
import { representative, representKey } from './symmetry/representative'
import { crowded } from './tables/table'
import { isSingleThreaded, mayCallChecker, deferState, setState, state, stateKey } from './thread'

/** Per node, the addresses of the current state's move lists: its own moves, and those that depend on its mailbox. */
let ownLists: u32 = 0
let mailboxLists: u32 = 0
/** How many parts of the nodes' own move lists must be applied in the current state; the later parts are empty. */
let usedParts: u32 = 0
/** Id of the current state's configuration; {@link unknownId} if no transition has to be judged. */
let configuration: u32 = 0
/** Whether any action other than a fault is enabled in the current state. */
export let hasProgress: bool = false
/** Whether a message is deliverable in the current state, which makes every timeout premature. */
let canDeliver: bool = false
/**
 * Whether the current state must be deferred: it needs a move that this thread may not request, or a value's id
 * overflows the key layout.
 */
export let mustDefer: bool = false

/** Defers the current state. */
export function deferCurrentState(): void {
  mustDefer = true
}

export function prepareMoves(): void {
  ownLists = allocate(4096)
  mailboxLists = allocate(4096)
}

/** Adds the successors of the current state, until it must be deferred or the search stops. */
@inline
export function applyAllMoves(nodes: u32): void {
  if (!applyMessages(nodes)) return
  canDeliver = hasProgress
  if (findLists(nodes)) applyLists(nodes)
}

/** Loads a state for expansion. */
@inline
export function beginExpansion(number: u32): void {
  setState(number)
  readState(number, stateKey)
  beginState()
  forgetAnswers()
  mustDefer = false
  hasProgress = false
  configuration =
    getField(field_steps) ? configurationIdOf(stateKey, isSingleThreaded || !getField(field_bounded)) : unknownId
  if (mayCallChecker) store<u32>(header + field_mayDefer, 1)
}

/**
 * Ends the expansion of the current state.
 *
 * @param bufferedBefore number of successors that were buffered before it
 * @returns `false` if the state must be deferred
 */
@inline
export function endExpansion(number: u32, bufferedBefore: u32): bool {
  if (mayCallChecker) store<u32>(header + field_mayDefer, 0)
  if (mustDefer) {
    truncateBuffer(bufferedBefore)
    if (!isSingleThreaded) deferState(number)
    return false
  }
  endState(bufferedBefore)
  return true
}

/** Adds the successors from messages, in order. @returns `false` if the state must be deferred or the search stops */
@inline
function applyMessages(nodes: u32): bool {
  if (!getField(field_queues)) return applyMessagesTo(0, nodes, nodes)
  for (let node: u32 = 0; node < nodes; node++) {
    if (!applyMessagesTo(node, node + 1, nodes) || !applyRejections(node, nodes)) return false
  }
  return true
}

/** Adds the successors from deliveries, duplicates and losses at the nodes in [`from`, `to`). */
@inline
function applyMessagesTo(from: u32, to: u32, nodes: u32): bool {
  return hasNoOpCache() ? applySkippingNoOps(from, to, nodes) : applyEach(from, to, nodes)
}

function applySkippingNoOps(from: u32, to: u32, nodes: u32): bool {
  return applyMailboxes(from, to, nodes, true)
}

function applyEach(from: u32, to: u32, nodes: u32): bool {
  return applyMailboxes(from, to, nodes, false)
}

/** Adds the successors in which a node's full queue rejects a message. Its mailbox contents must be recorded. */
function applyRejections(node: u32, nodes: u32): bool {
  const first = getField(field_configuration)
  const messageBytes = getField(field_messageBytes)
  const contents = mailboxContentsOf(node, first)
  if (load<u32>(contents) <= queueCapacityOf(node)) return true
  let positions = rejectablePositionsOf(node, nodes)
  if (positions === 0) {
    if (!requestMoves(requestKind.rejections, node, 0)) return false
    positions = rejectablePositionsOf(node, nodes)
  }
  for (let at = positions + 4; at < positions + load<u32>(positions); at += 4) {
    const position = load<u32>(at)
    const message = contents + 4 + position * messageBytes
    const word = load<u32>(message) | isRejected
    let list = messageMovesOf(node, nodes, word)
    if (list === 0) {
      if (!requestMoves(requestKind.rejections, node, 0)) return false
      list = messageMovesOf(node, nodes, word)
    }
    const without = message + messageBytes - 4
    if (load<u32>(without) === 0 && !requestMoves(requestKind.lost, node, position)) return false
    const end = list + load<u32>(list)
    for (let move = list + 4; move < end; move += moveBytes + ((load<u32>(move) >> 16) << 2)) {
      beginSuccessor(move, nodes)
      setComponent(successor + successor_key, first + node, load<u32>(without) - 1)
      store<u32>(successor, envelopeIn(word), successor_a)
      store<u32>(successor, ~(position | load<u32>(move, move_b)), successor_b)
      applyToSuccessor(move, node, nodes)
      if (mustDefer || !emitSuccessor()) return false
    }
  }
  return true
}

/** @param isCached whether to use tables/noOpMessages.ts. Must be a constant, so that inlining drops dead code. */
@inline
function applyMailboxes(from: u32, to: u32, nodes: u32, isCached: bool): bool {
  const first = getField(field_configuration)
  const messageBytes = getField(field_messageBytes)
  const environment = isCached ? component(stateKey, nodes) : 0
  for (let node = from; node < to; node++) {
    const local = isCached ? component(stateKey, node) : 0
    const mailbox = isCached ? component(stateKey, first + node) : 0
    let entry = isCached ? noOpEntry(node, local, mailbox, environment) : 0
    let noOpMask: u64 = 0
    if (isCached && isEntryOf(entry, node, local, mailbox, environment) && skipNoOps(entry)) {
      noOpMask = load<u64>(entry, noOp_positions)
      if (~noOpMask === 0) continue
      entry = 0
    }
    let contents = mailboxContentsOf(node, first)
    if (contents === 0) {
      if (!requestMoves(requestKind.contents, node, 0)) return false
      contents = mailboxContentsOf(node, first)
    }
    const count = load<u32>(contents)
    let withSuccessors: u64 = 0
    let noOpLoops: u32 = 0
    let noOpKinds: u32 = 0
    for (let position: u32 = 0; ; position++) {
      if (isCached) position = nextEffectivePosition(noOpMask, position)
      if (position >= count) break
      const message = contents + 4 + position * messageBytes
      const word = load<u32>(message)
      if (word & isRepeated) continue
      let list = messageMovesOf(node, nodes, word)
      if (list === 0) {
        if (!requestMoves(requestKind.effects, node, position)) return false
        list = messageMovesOf(node, nodes, word)
      }
      let loops: u32 = 0
      let kinds: u32 = 0
      let hasSuccessor = false
      const listEnd = list + load<u32>(list)
      if (!isCached && listEnd === list + 4) ensureNoOpCache()
      for (let move = list + 4; move < listEnd; move += moveBytes + ((load<u32>(move) >> 16) << 2)) {
        const kind = load<u32>(move) & 0xff
        if (kind <= lose && kind !== deliver + 1) {
          const isDelivery = kind === deliver
          const place = message + (isDelivery ? message_delivered : messageBytes - 4)
          if (load<u32>(place) === 0 && !requestMoves(isDelivery ? requestKind.delivered : requestKind.lost, node, position)) return false
          if (load<u32>(place) - 1 === component(stateKey, first + node) && changesNothing(move, node, nodes) && skipLoops(1)) {
            if (load<u32>(move) & isProgress) hasProgress = true
            if (!isCached) ensureNoOpCache()
            kinds |= load<u32>(move)
            loops++
            continue
          }
          beginSuccessor(move, nodes)
          setComponent(successor + successor_key, first + node, load<u32>(place) - 1)
        } else beginSuccessor(move, nodes)
        store<u32>(successor, envelopeIn(word), successor_a)
        store<u32>(successor, position | load<u32>(move, move_b), successor_b)
        applyToSuccessor(move, node, nodes)
        if (mustDefer || !emitSuccessor()) return false
        hasSuccessor = true
      }
      if (!isCached) continue
      if (hasSuccessor) withSuccessors |= (<u64>1) << <u64>position
      else {
        noOpLoops += loops
        noOpKinds |= kinds
      }
    }
    if (!isCached || entry === 0 || count > maxMessages) continue
    claimEntry(entry, node, local, mailbox, environment)
    store<u64>(entry, ~withSuccessors, noOp_positions)
    store<u32>(entry, noOpLoops, noOp_loops)
    store<u32>(entry, noOpKinds & isProgress, noOp_progress)
  }
  return true
}

/** Counts the self-loops in an entry of the no-op message cache. @returns `false` if they must be buffered */
@inline
function skipNoOps(entry: u32): bool {
  const loops = load<u32>(entry, noOp_loops)
  if (loops === 0) return true
  if (load<u32>(entry, noOp_progress)) hasProgress = true
  return skipLoops(loops)
}

/** Whether a move leaves the state unchanged, apart from the mailbox that holds its message. */
@inline
function changesNothing(move: u32, node: u32, nodes: u32): bool {
  return (
    load<u32>(move, move_local) === component(stateKey, node) &&
    load<u32>(move, move_kind) >> 16 === 0 &&
    load<u32>(move, move_environment) === component(stateKey, nodes) &&
    (load<u32>(move, move_observations) === 0 || getField(field_observers) === 0)
  )
}

/**
 * Asks the checker to record missing moves or mailbox contents; see `fill` in imports.ts.
 *
 * @returns `false` if the current state must be deferred, for example because this thread may not call the checker
 */
export function requestMoves(what: u32, node: u32, position: u32): bool {
  return requestMovesFor(stateKey, what, node, position)
}

/** Like {@link requestMoves}, for the state with the given key. */
export function requestMovesFor(key: u32, what: u32, node: u32, position: u32): bool {
  if (mayCallChecker) {
    noteRequest(what)
    showState(key)
    if (fill(what, node, position)) return !deferIfNoRoom()
  }
  mustDefer = true
  return false
}

/** Defers the current state if the checker's answer does not fit: into the key layout or, in a round, into a memo. */
@inline
function deferIfNoRoom(): bool {
  if (getField(field_layoutOverflow) === 0 && load<u32>(header + field_crowded) !== crowded) return false
  mustDefer = true
  return true
}

/** Finds the lists of moves for the current state. @returns `false` if the state must be deferred */
@inline
function findLists(nodes: u32): bool {
  const hasMailboxMoves = getField(field_mailboxMoves) !== 0
  let inAnyPart: u32 = 0
  let inLaterParts: u32 = 0
  for (let node: u32 = 0; node <= nodes; node++) {
    let list = ownMovesOf(node, nodes)
    if (list === 0) {
      if (!requestMoves(requestKind.own, node, 0)) return false
      list = ownMovesOf(node, nodes)
    }
    store<u32>(ownLists + (node << 2), list)
    if (node === nodes) break
    const end = load<u32>(list, (ownParts - 1) << 2)
    inAnyPart |= end - (ownParts << 2)
    inLaterParts |= end - load<u32>(list)
    if (!hasMailboxMoves) continue
    list = mailboxMovesOf(node, nodes)
    if (list === 0) {
      if (!requestMoves(requestKind.mailboxMoves, node, 0)) return false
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
  if (getField(field_mailboxMoves) && !applyPart(mailboxLists, 0, mailboxParts, nodes)) return
  const list = load<u32>(ownLists + (nodes << 2))
  const end = list + load<u32>(list)
  for (let move = list + 4; move < end; move += moveBytes) {
    const kind = load<u32>(move) & 0xff
    if (kind >= firstTimeKind && !mayTimePass(kind === tick, nodes)) continue
    beginSuccessor(move, nodes)
    if (kind >= firstTimeKind) advanceTime(nodes)
    if (!emitSuccessor()) return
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
      beginSuccessor(move, nodes)
      applyToSuccessor(move, node, nodes)
      if (mustDefer || !emitSuccessor()) return false
    }
  }
  return true
}

/** Evaluates a gate's condition, and adds the successors from the moves behind it. @returns as {@link applyPart} */
function applyGate(at: u32, node: u32, nodes: u32): bool {
  const isTimer = (load<u32>(at) & 0xff) === timer
  if (load<u32>(at) & isProgress) hasProgress = true
  const answer = isTimer ? prematurityOf(node, load<u32>(at, move_local)) : answerOf(load<u32>(at, move_local))
  if (answer === answer_unknown) mustDefer = true
  if (mustDefer || (!isTimer && answer !== answer_true)) return !mustDefer
  const gate = load<u32>(at, move_b) + <u32>(isTimer && answer === answer_true)
  let list = gatedMovesOf(node, nodes, gate)
  if (list === 0) {
    if (!requestMoves(requestKind.gated, node, gate)) return false
    list = gatedMovesOf(node, nodes, gate)
  }
  const end = list + load<u32>(list)
  for (let move = list + 4; move < end; move += moveBytes + ((load<u32>(move) >> 16) << 2)) {
    beginSuccessor(move, nodes)
    applyToSuccessor(move, node, nodes)
    if (mustDefer || !emitSuccessor()) return false
  }
  return true
}

/** Whether a timer is premature. Not cached: few states have no deliverable message, and those rarely recur. */
@inline
function prematurityOf(node: u32, place: u32): u32 {
  if (canDeliver) return answer_true
  if (!mayCallChecker) return answer_unknown
  showState(stateKey)
  return isPremature(node, place)
}

/** Address of the move that the next time step applies to a node; 0 if the node blocks time from passing. */
@inline
function timeMoveOf(node: u32): u32 {
  const list = load<u32>(mailboxLists + (node << 2))
  const from = load<u32>(list + ((timePart - 1) << 2))
  return from < load<u32>(list + (timePart << 2)) ? list + from : 0
}

/** Whether the next time step is enabled in the current state. A tick that changes nothing is not. */
function mayTimePass(isTick: bool, nodes: u32): bool {
  const first = getField(field_configuration)
  let changes = !isTick
  for (let node: u32 = 0; node < nodes; node++) {
    const move = timeMoveOf(node)
    if (move === 0) return false
    changes =
      changes ||
      load<u32>(move, move_local) !== component(stateKey, node) ||
      load<u32>(move, move_mailbox) !== component(stateKey, first + node)
  }
  return changes
}

/** Applies the next time step to all nodes and mailboxes of the successor. */
function advanceTime(nodes: u32): void {
  const first = getField(field_configuration)
  for (let node: u32 = 0; node < nodes; node++) {
    const move = timeMoveOf(node)
    setComponent(successor + successor_key, node, load<u32>(move, move_local))
    setComponent(successor + successor_key, first + node, load<u32>(move, move_mailbox))
  }
}

/**
 * Buffers the finished successor for look-up, and makes room for the next one.
 *
 * @returns `false` if the state must be deferred, or if the search has stopped
 */
@inline
export function emitSuccessor(): bool {
  if (!canonicalise()) return false
  while (!bufferSuccessor()) if (!internCombination()) return false
  return bufferedCount < bufferCapacity || growSuccessorBuffer() || flushMidExpansion()
}

/** With symmetry, replaces the successor by its representative. @returns `false` if the state must be deferred */
@inline
export function canonicalise(): bool {
  return getField(field_symmetry) === 0 || replaceByRepresentative()
}

function replaceByRepresentative(): bool {
  if (!representKey(successor + successor_key) || (mayCallChecker && deferIfNoRoom())) {
    mustDefer = true
    return false
  }
  pack(representative, getField(field_components), successor + successor_key)
  return true
}

/** Interns the successor's combination of grouped components. @returns `false` if the state must be deferred */
function internCombination(): bool {
  if (mayCallChecker) {
    if (addCombination(combinationOf(successor + successor_key))) return true
    if (isSingleThreaded && !getField(field_mayDefer)) {
      changeLayout()
      return true
    }
    store<u32>(header + field_layoutOverflow, 1)
  }
  mustDefer = true
  return false
}

/**
 * Flushes the full successor buffer in the middle of an expansion.
 *
 * @returns `false` if the state must be deferred, or if the search has stopped
 */
function flushMidExpansion(): bool {
  if (!isSingleThreaded || !mayCallChecker) {
    mustDefer = true
    return false
  }
  // Once some of its successors are stored, the current state cannot be deferred any more.
  store<u32>(header + field_mayDefer, 0)
  flushSuccessors()
  return !getField(field_stopped)
}

/** Starts a successor as a copy of the current state, with the move's environment state. */
@inline
export function beginSuccessor(move: u32, nodes: u32): void {
  const bytes = getField(field_keyWords) << 2
  for (let i: u32 = 0; i < bytes; i += 8) store<u64>(successor + successor_key + i, load<u64>(stateKey + i))
  const word = load<u32>(move, move_kind)
  if (word & isProgress) hasProgress = true
  store<u32>(successor, state, successor_parent)
  store<u32>(successor, word & 0xff, successor_kind)
  store<u32>(successor, load<u32>(move, move_a), successor_a)
  store<u32>(successor, load<u32>(move, move_b), successor_b)
  store<u32>(successor, configuration, successor_parentConfiguration)
  store<u32>(successor, unknownId, successor_configuration)
  setComponent(successor + successor_key, nodes, load<u32>(move, move_environment))
}

/** Applies a move to the successor: to its node, to the receivers' mailboxes, and to the observers. */
@inline
export function applyToSuccessor(move: u32, node: u32, nodes: u32): void {
  setComponent(successor + successor_key, node, load<u32>(move, move_local))
  const first = getField(field_configuration)
  const sent = load<u32>(move, move_kind) >> 16
  for (let i: u32 = 0; i < sent; i++) addToMailbox(load<u32>(move + moveBytes + (i << 2)), first)
  const observations = load<u32>(move, move_observations)
  if (observations !== 0) moveObservers(nodes, observations)
}

@inline
export function addToMailbox(envelope: u32, first: u32): void {
  const place = first + load<u32>(getField(field_receivers) + (envelope << 2))
  const mailbox = component(successor + successor_key, place)
  let after = memoGet(getField(field_mailboxAfterSend), mailbox, envelope, 0)
  if (after === 0) {
    if (mayCallChecker) after = putIn(mailbox, envelope) + 1
    if (after === 0) mustDefer = true
    if (mustDefer || deferIfNoRoom()) return
  }
  setComponent(successor + successor_key, place, after - 1)
}

export function moveObservers(nodes: u32, observations: u32): void {
  const observers = getField(field_observers)
  for (let observer: u32 = 0; observer < observers; observer++) {
    const place = nodes + 1 + observer
    const before = component(successor + successor_key, place)
    let after = memoGet(getField(field_observed), observer, before, observations)
    if (after === 0) {
      noteRequest(requestKind.effects)
      if (mayCallChecker) after = observe(observer, before, observations) + 1
      if (after === 0) mustDefer = true
      if (mustDefer || deferIfNoRoom()) return
    }
    setComponent(successor + successor_key, place, after - 1)
  }
}
