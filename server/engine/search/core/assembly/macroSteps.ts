/**
 * Expands a state in macro steps, which `strategies/macroSteps/macroStepTables.ts` records.
 * There is one memo per kind of request. A *slice* is a node's local state and mailbox, plus the environment's state. A
 * *question* is an envelope and a bit; see `questionOf`.
 * A slice's macro steps depend on which of their messages are dead on arrival, so they form a decision tree. A branch
 * is [question + 1, subtree if live, subtree if dead], and a leaf is [0, its size, moves...]. Moves are laid out as in
 * `tables/moveLists.ts`, except that `a` is the node's mailbox, `b` is a gate, and envelopes are questions.
 */
import { field_configuration, field_macroSteps, field_receivers, getField } from './memory'
import { requestMovesFor, beginSuccessor, emitSuccessor, deferCurrentState, mustDefer, moveObservers, addToMailbox } from './moves'
import { successor, successor_a, successor_b, successor_key } from './successorBuffer'
import { answer_true, answer_unknown, answerOf } from './tables/conditions'
import { component, setComponent } from './tables/layout'
import { memoGet } from './tables/memo'
import { move_local, move_mailbox, move_observations, moveBytes, nodesBits } from './tables/moveLists'
import { stateKey } from './thread'

/** Kinds of requests; must match `macroStepTables.ts`. */
const asked_macroSteps: u32 = 0
const asked_isDead: u32 = 1
const asked_forcedMove: u32 = 2
const asked_mayBeAnswered: u32 = 3
const asked_mayBeEager: u32 = 4

const cachedNo: u32 = 1
const cachedYes: u32 = 2
/** Byte offset of a move's gate: the input whose `when` must hold, plus 1; 0 if there is none. */
const move_gate: u32 = 8
/** Bit of a forced move that only drops dead messages. */
const onlyDropsMessages: u32 = 0x200
/** Limit on the forced moves after one macro step; must match `reducedSteps.ts`. */
const maxForcedMoves: u32 = 32

/** Adds the successors of the current state, until it must be deferred or the search stops. */
export function applyMacroSteps(nodes: u32): void {
  for (let node: u32 = 0; node < nodes; node++) {
    let leaf = leafOf(node, nodes)
    if (leaf === 0 && !mustDefer && requestMovesFor(stateKey, asked_macroSteps, node, 0)) leaf = leafOf(node, nodes)
    if (mustDefer) return
    const end = leaf + load<u32>(leaf, 4)
    for (let move = leaf + 8; move < end; move += moveBytes + ((load<u32>(move) >> 16) << 2)) {
      const isAllowed = isGateOpen(load<u32>(move, move_gate))
      if (isAllowed) applyMacroStep(move, node, nodes)
      if (mustDefer || (isAllowed && !emitSuccessor())) return
    }
  }
}

/** The macro steps of a node in the current state; 0 if they are not recorded. */
@inline
function leafOf(node: u32, nodes: u32): u32 {
  let at = lookUpSlice(asked_macroSteps, stateKey, node, nodes)
  while (at !== 0 && load<u32>(at) !== 0) {
    const isDead = isDeadIn(false, load<u32>(at) - 1)
    if (mustDefer) return 0
    at = atomic.load<u32>(at + (isDead ? 8 : 4))
  }
  return at
}

@inline
function isGateOpen(gate: u32): bool {
  if (gate === 0) return true
  const answer = answerOf(gate - 1)
  if (answer === answer_unknown) deferCurrentState()
  return answer === answer_true
}

@inline
function applyMacroStep(move: u32, node: u32, nodes: u32): void {
  beginSuccessor(move, nodes)
  store<u32>(successor, node, successor_a)
  store<u32>(successor, load<u32>(move, move_local), successor_b)
  applyMove(move, node)
  const observations = load<u32>(move, move_observations)
  if (observations !== 0 && !mustDefer) moveObservers(nodes, observations)
  // Spending the last crash can make messages dead at any node.
  const isEverywhere = component(successor + successor_key, nodes) !== component(stateKey, nodes)
  for (let moves: u32 = 0; moves < maxForcedMoves && !mustDefer && applyForcedMove(nodes, isEverywhere); moves++);
}

function applyMove(move: u32, node: u32): void {
  const first = getField(field_configuration)
  setComponent(successor + successor_key, node, load<u32>(move, move_local))
  setComponent(successor + successor_key, first + node, load<u32>(move, move_mailbox))
  const sent = load<u32>(move) >> 16
  for (let i: u32 = 0; i < sent && !mustDefer; i++) {
    const question = load<u32>(move + moveBytes + (i << 2))
    if (!isDeadIn(true, question) && !mustDefer) addToMailbox(question >> 1, first)
  }
}

/**
 * Drops the dead messages, or takes the eager step, of the first changed node that has any. @returns `false` if none
 */
function applyForcedMove(nodes: u32, isEverywhere: bool): bool {
  const first = getField(field_configuration)
  for (let node: u32 = 0; node < nodes; node++) {
    if (!isEverywhere && isUnchanged(node) && isUnchanged(first + node)) continue
    if (!isEverywhere && !mayBeEager(node, nodes)) {
      if (mustDefer) return false
      continue
    }
    let move = lookUpSlice(asked_forcedMove, successor + successor_key, node, nodes)
    if (move === 0) {
      if (!requestMovesFor(successor + successor_key, asked_forcedMove, node, 0)) return false
      move = lookUpSlice(asked_forcedMove, successor + successor_key, node, nodes)
    }
    if (move === cachedNo) continue
    if (load<u32>(move) & onlyDropsMessages)
      setComponent(successor + successor_key, first + node, load<u32>(move, move_mailbox))
    else if (!mayBeAnswered(node, nodes)) applyMove(move, node)
    else if (!mustDefer) continue
    return !mustDefer
  }
  return false
}

@inline
function isUnchanged(at: u32): bool {
  return component(successor + successor_key, at) === component(stateKey, at)
}

/** Whether a node in the successor can have an eager step with any mailbox. `false` if the answer is missing. */
@inline
function mayBeEager(node: u32, nodes: u32): bool {
  const local = component(successor + successor_key, node)
  const config = (component(successor + successor_key, nodes) << nodesBits) | node
  let answer = memoGet(memoOf(asked_mayBeEager), local, 0, config)
  if (answer === 0 && requestMovesFor(successor + successor_key, asked_mayBeEager, node, 0))
    answer = memoGet(memoOf(asked_mayBeEager), local, 0, config)
  return answer === cachedYes
}

/** Whether a node in the successor may still get a reply that it reacts to. `true` if the answer is missing. */
function mayBeAnswered(node: u32, nodes: u32): bool {
  const local = component(successor + successor_key, node)
  for (let other: u32 = 0; other < nodes; other++) {
    if (other === node) continue
    const mailbox = component(successor + successor_key, getField(field_configuration) + other)
    const pair = (other << nodesBits) | node
    let answer = memoGet(memoOf(asked_mayBeAnswered), local, mailbox, pair)
    if (answer === 0 && requestMovesFor(successor + successor_key, asked_mayBeAnswered, node, other))
      answer = memoGet(memoOf(asked_mayBeAnswered), local, mailbox, pair)
    if (answer !== cachedNo) return true
  }
  return false
}

/** Whether a message is dead for its receiver, in the successor (`inSuccessor`) or in the current state. */
@inline
function isDeadIn(inSuccessor: bool, question: u32): bool {
  const receiver = load<u32>(getField(field_receivers) + ((question >> 1) << 2))
  const key = inSuccessor ? successor + successor_key : stateKey
  const local = component(key, receiver)
  let answer = memoGet(memoOf(asked_isDead), local, question, 0)
  if (answer === 0 && requestMovesFor(key, asked_isDead, receiver, question))
    answer = memoGet(memoOf(asked_isDead), local, question, 0)
  return answer === cachedYes
}

@inline
function lookUpSlice(request: u32, key: u32, node: u32, nodes: u32): u32 {
  const mailbox = component(key, getField(field_configuration) + node)
  return memoGet(memoOf(request), component(key, node), mailbox, (component(key, nodes) << nodesBits) | node)
}

@inline
function memoOf(request: u32): u32 {
  return load<u32>(getField(field_macroSteps) + (request << 2))
}
