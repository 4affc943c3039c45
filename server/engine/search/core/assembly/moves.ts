/**
 * Computes a state's successors by applying the recorded moves (cached steps) of its messages, nodes and environment.
 */
import { changeLayout } from './layoutChange'
import { addCombination, combinationOf } from './tables/combinations'
import { configurationIdOf, unknownId } from './tables/configurations'
import { reportMachineRequest } from './cluster/sending'
import { answer_false, answer_true, answer_unknown, conditionResultOf, clearConditionResults } from './tables/conditions'
import { fill, isPremature, observe, putIn, requestKind } from './imports'
import { component, pack, setComponent } from './tables/layout'
import { memoGet } from './tables/memo'
import { mailboxContentsOf, deliver, messageMovesOf, envelopeIn, firstTimeKind, queueCapacityOf, gatedMovesOf, gateBit, nonFaultBit, rejectedBits, repeatedBit, lose, mailboxMovesOf, mailboxListSections, message_delivered, moveBytes, move_a, move_b, move_kind, move_local, move_mailbox, move_observations, move_environment, ownMovesOf, ownListSections, rejectablePositionsOf, tick, timeSectionIndex, timer } from './tables/moveLists'
import { nextEffectivePosition, writeEntryKey, ensureNoOpCache, hasNoOpCache, isEntryForMailbox, maxCachedMessages, noOp_loops, noOp_positions, noOp_progress, noOpEntry } from './tables/noOpMessages'
import { allocate, field_hasWithin, field_componentCount, field_configurationWidth, field_tableGrowthMode, field_mailboxMoves, field_mayDefer, field_messageBytes, field_observerSteps, field_observerCount, field_layoutOverflow, field_queues, field_receivers, field_stepCache, field_stopped, field_symmetry, field_mailboxAfterSend, field_keyWords, getField, header } from './memory'
import { resetSkippedCounts, truncateBuffer, recordSkippedCounts, bufferSuccessor, growSuccessorBuffer, bufferCapacity, successor, successor_a, successor_b, successor_parentConfiguration, successor_configuration, successor_key, successor_kind, successor_parent, bufferedCount, skipSelfLoops } from './successorBuffer'
import { readState, flushSuccessors, unpackForChecker } from './flushing'
import { representative, computeRepresentative } from './symmetry/representative'
import { mustGrowTable } from './tables/table'
import { isSingleThreaded, mayCallChecker, deferState, setCurrentState, state, stateKey } from './thread'

/** Addresses of two arrays with a move list per node: moves that need no message, and moves that read the mailbox. */
let ownMoveLists: u32 = 0
let mailboxMoveLists: u32 = 0
/** Number of leading sections (timers, inputs, faults) of the nodes' own move lists that may be non-empty. */
let usedSectionCount: u32 = 0
/** Id of the current state's configuration; {@link unknownId} if the search has no step properties to evaluate. */
let configuration: u32 = 0
/** Whether any action other than a fault is enabled in the current state. */
export let hasNonFaultAction: bool = false
/** Whether a message is deliverable in the current state, which makes every timeout premature. */
let hasDeliverableMessage: bool = false
/**
 * Whether the current state must be deferred: it needs a move that this thread may not request, or a value's id
 * overflows the key layout.
 */
export let mustDeferState: bool = false

export function deferCurrentState(): void {
  mustDeferState = true
}

export function prepareMoves(): void {
  ownMoveLists = allocate(4096)
  mailboxMoveLists = allocate(4096)
}

/** Adds the successors of the current state, until it must be deferred or the search stops. */
@inline
export function applyAllMoves(nodes: u32): void {
  if (!applyMessages(nodes)) return
  hasDeliverableMessage = hasNonFaultAction
  if (lookUpMoveLists(nodes)) applyMoveLists(nodes)
}

/** Loads a state for expansion. */
@inline
export function beginExpansion(number: u32): void {
  setCurrentState(number)
  readState(number, stateKey)
  resetSkippedCounts()
  clearConditionResults()
  mustDeferState = false
  hasNonFaultAction = false
  configuration =
    getField(field_stepCache) ? configurationIdOf(stateKey, isSingleThreaded || !getField(field_hasWithin)) : unknownId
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
  if (mustDeferState) {
    truncateBuffer(bufferedBefore)
    if (!isSingleThreaded) deferState(number)
    return false
  }
  recordSkippedCounts(bufferedBefore)
  return true
}

/** Adds the successors from all message actions. @returns `false` if the state must be deferred or the search stops */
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
  return hasNoOpCache() ? applySkippingNoOps(from, to, nodes) : applyEveryMessage(from, to, nodes)
}

function applySkippingNoOps(from: u32, to: u32, nodes: u32): bool {
  return applyMailboxes(from, to, nodes, true)
}

function applyEveryMessage(from: u32, to: u32, nodes: u32): bool {
  return applyMailboxes(from, to, nodes, false)
}

/** Adds the successors in which a node's full queue rejects a message. Its mailbox contents must be recorded. */
function applyRejections(node: u32, nodes: u32): bool {
  const first = getField(field_configurationWidth)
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
    const word = load<u32>(message) | rejectedBits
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
      if (mustDeferState || !emitSuccessor()) return false
    }
  }
  return true
}

/** @param isCached whether to use the no-op message cache. Must be a constant, so that inlining drops dead code. */
@inline
function applyMailboxes(from: u32, to: u32, nodes: u32, isCached: bool): bool {
  const first = getField(field_configurationWidth)
  const messageBytes = getField(field_messageBytes)
  const environment = isCached ? component(stateKey, nodes) : 0
  for (let node = from; node < to; node++) {
    const local = isCached ? component(stateKey, node) : 0
    const mailbox = isCached ? component(stateKey, first + node) : 0
    let entry = isCached ? noOpEntry(node, local, mailbox, environment) : 0
    let noOpMask: u64 = 0
    if (isCached && isEntryForMailbox(entry, node, local, mailbox, environment) && skipNoOps(entry)) {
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
      if (word & repeatedBit) continue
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
          if (load<u32>(place) - 1 === component(stateKey, first + node) && changesNothing(move, node, nodes) && skipSelfLoops(1)) {
            if (load<u32>(move) & nonFaultBit) hasNonFaultAction = true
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
        if (mustDeferState || !emitSuccessor()) return false
        hasSuccessor = true
      }
      if (!isCached) continue
      if (hasSuccessor) withSuccessors |= (<u64>1) << <u64>position
      else {
        noOpLoops += loops
        noOpKinds |= kinds
      }
    }
    if (!isCached || entry === 0 || count > maxCachedMessages) continue
    writeEntryKey(entry, node, local, mailbox, environment)
    store<u64>(entry, ~withSuccessors, noOp_positions)
    store<u32>(entry, noOpLoops, noOp_loops)
    store<u32>(entry, noOpKinds & nonFaultBit, noOp_progress)
  }
  return true
}

/** Counts the self-loops in a no-op cache entry. @returns `false` if they cannot be skipped, and must be buffered */
@inline
function skipNoOps(entry: u32): bool {
  const loops = load<u32>(entry, noOp_loops)
  if (loops === 0) return true
  if (load<u32>(entry, noOp_progress)) hasNonFaultAction = true
  return skipSelfLoops(loops)
}

/** Whether a move leaves the state unchanged, apart from the mailbox that holds its message. */
@inline
function changesNothing(move: u32, node: u32, nodes: u32): bool {
  return (
    load<u32>(move, move_local) === component(stateKey, node) &&
    load<u32>(move, move_kind) >> 16 === 0 &&
    load<u32>(move, move_environment) === component(stateKey, nodes) &&
    (load<u32>(move, move_observations) === 0 || getField(field_observerCount) === 0)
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
    reportMachineRequest(what)
    unpackForChecker(key)
    if (fill(what, node, position)) return !deferIfNoRoom()
  }
  mustDeferState = true
  return false
}

/** Defers the current state if a new value overflows the key layout, or a table is full in a parallel round. */
@inline
function deferIfNoRoom(): bool {
  if (getField(field_layoutOverflow) === 0 && load<u32>(header + field_tableGrowthMode) !== mustGrowTable) return false
  mustDeferState = true
  return true
}

/** Looks up each node's move lists for the current state. @returns `false` if the state must be deferred */
@inline
function lookUpMoveLists(nodes: u32): bool {
  const hasMailboxMoves = getField(field_mailboxMoves) !== 0
  let inAnyPart: u32 = 0
  let inLaterParts: u32 = 0
  for (let node: u32 = 0; node <= nodes; node++) {
    let list = ownMovesOf(node, nodes)
    if (list === 0) {
      if (!requestMoves(requestKind.own, node, 0)) return false
      list = ownMovesOf(node, nodes)
    }
    store<u32>(ownMoveLists + (node << 2), list)
    if (node === nodes) break
    const end = load<u32>(list, (ownListSections - 1) << 2)
    inAnyPart |= end - (ownListSections << 2)
    inLaterParts |= end - load<u32>(list)
    if (!hasMailboxMoves) continue
    list = mailboxMovesOf(node, nodes)
    if (list === 0) {
      if (!requestMoves(requestKind.mailboxMoves, node, 0)) return false
      list = mailboxMovesOf(node, nodes)
    }
    store<u32>(mailboxMoveLists + (node << 2), list)
  }
  usedSectionCount = inLaterParts ? ownListSections : inAnyPart ? 1 : 0
  return true
}

/** Adds the successors from all moves other than message actions, until the state is deferred or the search stops. */
function applyMoveLists(nodes: u32): void {
  for (let part: u32 = 0; part < usedSectionCount; part++) {
    if (!applyListSection(ownMoveLists, part, ownListSections, nodes)) return
  }
  if (getField(field_mailboxMoves) && !applyListSection(mailboxMoveLists, 0, mailboxListSections, nodes)) return
  const list = load<u32>(ownMoveLists + (nodes << 2))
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
 * Adds the successors from one section (timers, for example) of every node's move list.
 *
 * @returns `false` if the state must be deferred, or if the search stops
 */
@inline
function applyListSection(lists: u32, part: u32, parts: u32, nodes: u32): bool {
  for (let node: u32 = 0; node < nodes; node++) {
    const list = load<u32>(lists + (node << 2))
    const end = list + load<u32>(list + (part << 2))
    let move = list + (part === 0 ? parts << 2 : load<u32>(list + ((part - 1) << 2)))
    for (; move < end; move += moveBytes + ((load<u32>(move) >> 16) << 2)) {
      if (load<u32>(move) & gateBit) {
        if (!applyConditionalMoves(move, node, nodes)) return false
        continue
      }
      beginSuccessor(move, nodes)
      applyToSuccessor(move, node, nodes)
      if (mustDeferState || !emitSuccessor()) return false
    }
  }
  return true
}

/** Applies a conditional input's or timer's moves, as its condition selects. @returns as {@link applyListSection} */
function applyConditionalMoves(at: u32, node: u32, nodes: u32): bool {
  const isTimer = (load<u32>(at) & 0xff) === timer
  if (load<u32>(at) & nonFaultBit) hasNonFaultAction = true
  const answer = isTimer ? checkPrematureTimeout(node, load<u32>(at, move_local)) : conditionResultOf(load<u32>(at, move_local))
  if (answer === answer_unknown) mustDeferState = true
  if (mustDeferState || (!isTimer && answer !== answer_true)) return !mustDeferState
  const gate = load<u32>(at, move_b) + (isTimer ? answer - answer_false : 0)
  let list = gatedMovesOf(node, nodes, gate)
  if (list === 0) {
    if (!requestMoves(requestKind.gated, node, gate)) return false
    list = gatedMovesOf(node, nodes, gate)
  }
  const end = list + load<u32>(list)
  for (let move = list + 4; move < end; move += moveBytes + ((load<u32>(move) >> 16) << 2)) {
    beginSuccessor(move, nodes)
    applyToSuccessor(move, node, nodes)
    if (mustDeferState || !emitSuccessor()) return false
  }
  return true
}

/** Whether a timeout would be premature. Not cached: states without a deliverable message are few, and rarely recur. */
@inline
function checkPrematureTimeout(node: u32, place: u32): u32 {
  if (hasDeliverableMessage) return answer_true
  if (!mayCallChecker) return answer_unknown
  unpackForChecker(stateKey)
  return isPremature(node, place)
}

/** Address of the move that the next time step applies to a node; 0 if the node blocks time from passing. */
@inline
function timeMoveOf(node: u32): u32 {
  const list = load<u32>(mailboxMoveLists + (node << 2))
  const from = load<u32>(list + ((timeSectionIndex - 1) << 2))
  return from < load<u32>(list + (timeSectionIndex << 2)) ? list + from : 0
}

/** Whether time can advance in the current state. A clock tick that would change nothing is not enabled. */
function mayTimePass(isTick: bool, nodes: u32): bool {
  const first = getField(field_configurationWidth)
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
  const first = getField(field_configurationWidth)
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

/** With symmetry reduction, replaces the successor by its orbit representative. @returns `false` to defer the state */
@inline
export function canonicalise(): bool {
  return getField(field_symmetry) === 0 || replaceByRepresentative()
}

function replaceByRepresentative(): bool {
  if (!computeRepresentative(successor + successor_key) || (mayCallChecker && deferIfNoRoom())) {
    mustDeferState = true
    return false
  }
  pack(representative, getField(field_componentCount), successor + successor_key)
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
  mustDeferState = true
  return false
}

/**
 * Flushes the full successor buffer in the middle of an expansion.
 *
 * @returns `false` if the state must be deferred, or if the search has stopped
 */
function flushMidExpansion(): bool {
  if (!isSingleThreaded || !mayCallChecker) {
    mustDeferState = true
    return false
  }
  // The current state cannot be deferred once some of its successors are stored.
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
  if (word & nonFaultBit) hasNonFaultAction = true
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
  const first = getField(field_configurationWidth)
  const sent = load<u32>(move, move_kind) >> 16
  for (let i: u32 = 0; i < sent; i++) addToMailbox(load<u32>(move + moveBytes + (i << 2)), first)
  const observations = load<u32>(move, move_observations)
  if (observations !== 0) advanceObservers(nodes, observations)
}

@inline
export function addToMailbox(envelope: u32, first: u32): void {
  const place = first + load<u32>(getField(field_receivers) + (envelope << 2))
  const mailbox = component(successor + successor_key, place)
  let after = memoGet(getField(field_mailboxAfterSend), mailbox, envelope, 0)
  if (after === 0) {
    if (mayCallChecker) after = putIn(mailbox, envelope) + 1
    if (after === 0) mustDeferState = true
    if (mustDeferState || deferIfNoRoom()) return
  }
  setComponent(successor + successor_key, place, after - 1)
}

export function advanceObservers(nodes: u32, observations: u32): void {
  const observers = getField(field_observerCount)
  for (let observer: u32 = 0; observer < observers; observer++) {
    const place = nodes + 1 + observer
    const before = component(successor + successor_key, place)
    let after = memoGet(getField(field_observerSteps), observer, before, observations)
    if (after === 0) {
      reportMachineRequest(requestKind.effects)
      if (mayCallChecker) after = observe(observer, before, observations) + 1
      if (after === 0) mustDeferState = true
      if (mustDeferState || deferIfNoRoom()) return
    }
    setComponent(successor + successor_key, place, after - 1)
  }
}
