/**
 * Expands a state in macro steps, which `strategies/macroSteps/macroStepTables.ts` records.
 * There is one memo per kind of request. A *slice* is a node's local state and mailbox, plus the environment's state. A
 * *question* is an envelope and a bit (see `questionOf`). A message is *dead* if its receiver will always ignore it. A
 * slice's macro steps depend on which of their messages are dead on arrival, so they form a decision tree. A branch
 * is [question + 1, subtree if live, subtree if dead], and a leaf is [0, its size, moves...]. Moves are laid out as in
 * `tables/moveLists.ts`, except that `a` is the node's mailbox, `b` is a gate, and envelopes are questions.
 */
import { field_configurationWidth, field_macroSteps, field_receivers, getField } from './memory'
import { requestMovesFor, beginSuccessor, emitSuccessor, deferCurrentState, mustDeferState, advanceObservers, addToMailbox } from './moves'
import { successor, successor_a, successor_b, successor_key } from './successorBuffer'
import { answer_true, answer_unknown, conditionResultOf } from './tables/conditions'
import { component, setComponent } from './tables/layout'
import { memoGet } from './tables/memo'
import { move_local, move_mailbox, move_observations, moveBytes, nodeIndexBits } from './tables/moveLists'
import { stateKey } from './thread'

/** Kinds of requests; must match `macroStepTables.ts`. */
const request_macroSteps: u32 = 0
const request_isDead: u32 = 1
const request_forcedMove: u32 = 2
const request_mayGetReply: u32 = 3
const request_mayHaveEagerStep: u32 = 4

const cachedNo: u32 = 1
const cachedYes: u32 = 2
/** Byte offset of a move's gate: the input whose `when` must hold, plus 1; 0 if there is none. */
const move_gate: u32 = 8
/** Flag of a forced move that runs no step, and only drops dead messages (those that the receiver always ignores). */
const dropsOnlyBit: u32 = 0x200
/** Maximum number of forced moves (eager steps, or drops of dead messages) after a macro step; as `reducedSteps.ts`. */
const maxForcedMoves: u32 = 32

/** Adds the successors of the current state, until it must be deferred or the search stops. */
export function applyMacroSteps(nodes: u32): void {
  for (let node: u32 = 0; node < nodes; node++) {
    let leaf = macroStepListOf(node, nodes)
    if (leaf === 0 && !mustDeferState && requestMovesFor(stateKey, request_macroSteps, node, 0)) leaf = macroStepListOf(node, nodes)
    if (mustDeferState) return
    const end = leaf + load<u32>(leaf, 4)
    for (let move = leaf + 8; move < end; move += moveBytes + ((load<u32>(move) >> 16) << 2)) {
      const isAllowed = isConditionTrue(load<u32>(move, move_gate))
      if (isAllowed) applyMacroStep(move, node, nodes)
      if (mustDeferState || (isAllowed && !emitSuccessor())) return
    }
  }
}

/** Address of the decision tree leaf that lists a node's macro steps in the current state; 0 if it is not recorded. */
@inline
function macroStepListOf(node: u32, nodes: u32): u32 {
  let at = lookUpSlice(request_macroSteps, stateKey, node, nodes)
  while (at !== 0 && load<u32>(at) !== 0) {
    const isDead = isMessageDead(false, load<u32>(at) - 1)
    if (mustDeferState) return 0
    at = atomic.load<u32>(at + (isDead ? 8 : 4))
  }
  return at
}

@inline
function isConditionTrue(gate: u32): bool {
  if (gate === 0) return true
  const answer = conditionResultOf(gate - 1)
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
  if (observations !== 0 && !mustDeferState) advanceObservers(nodes, observations)
  // A change of the environment, such as using up the crash budget, can make messages dead at any node.
  const isEverywhere = component(successor + successor_key, nodes) !== component(stateKey, nodes)
  for (let moves: u32 = 0; moves < maxForcedMoves && !mustDeferState && applyForcedMove(nodes, isEverywhere); moves++);
}

function applyMove(move: u32, node: u32): void {
  const first = getField(field_configurationWidth)
  setComponent(successor + successor_key, node, load<u32>(move, move_local))
  setComponent(successor + successor_key, first + node, load<u32>(move, move_mailbox))
  const sent = load<u32>(move) >> 16
  for (let i: u32 = 0; i < sent && !mustDeferState; i++) {
    const question = load<u32>(move + moveBytes + (i << 2))
    if (!isMessageDead(true, question) && !mustDeferState) addToMailbox(question >> 1, first)
  }
}

/** Drops dead messages or takes an eager step, at the first changed node that can. @returns `false` if no node can */
function applyForcedMove(nodes: u32, isEverywhere: bool): bool {
  const first = getField(field_configurationWidth)
  for (let node: u32 = 0; node < nodes; node++) {
    if (!isEverywhere && isComponentUnchanged(node) && isComponentUnchanged(first + node)) continue
    if (!isEverywhere && !mayHaveEagerStep(node, nodes)) {
      if (mustDeferState) return false
      continue
    }
    let move = lookUpSlice(request_forcedMove, successor + successor_key, node, nodes)
    if (move === 0) {
      if (!requestMovesFor(successor + successor_key, request_forcedMove, node, 0)) return false
      move = lookUpSlice(request_forcedMove, successor + successor_key, node, nodes)
    }
    if (move === cachedNo) continue
    if (load<u32>(move) & dropsOnlyBit)
      setComponent(successor + successor_key, first + node, load<u32>(move, move_mailbox))
    else if (!mayGetReply(node, nodes)) applyMove(move, node)
    else if (!mustDeferState) continue
    return !mustDeferState
  }
  return false
}

@inline
function isComponentUnchanged(at: u32): bool {
  return component(successor + successor_key, at) === component(stateKey, at)
}

/** Whether a node's local state in the successor allows an eager step with some mailbox; `false` if not yet known. */
@inline
function mayHaveEagerStep(node: u32, nodes: u32): bool {
  const local = component(successor + successor_key, node)
  const config = (component(successor + successor_key, nodes) << nodeIndexBits) | node
  let answer = memoGet(memoForRequest(request_mayHaveEagerStep), local, 0, config)
  if (answer === 0 && requestMovesFor(successor + successor_key, request_mayHaveEagerStep, node, 0))
    answer = memoGet(memoForRequest(request_mayHaveEagerStep), local, 0, config)
  return answer === cachedYes
}

/** Whether a node in the successor may still receive a reply that it reacts to; `true` if that is not yet known. */
function mayGetReply(node: u32, nodes: u32): bool {
  const local = component(successor + successor_key, node)
  for (let other: u32 = 0; other < nodes; other++) {
    if (other === node) continue
    const mailbox = component(successor + successor_key, getField(field_configurationWidth) + other)
    const pair = (other << nodeIndexBits) | node
    let answer = memoGet(memoForRequest(request_mayGetReply), local, mailbox, pair)
    if (answer === 0 && requestMovesFor(successor + successor_key, request_mayGetReply, node, other))
      answer = memoGet(memoForRequest(request_mayGetReply), local, mailbox, pair)
    if (answer !== cachedNo) return true
  }
  return false
}

/** Whether a message's receiver will always ignore it, in the successor (`inSuccessor`) or in the current state. */
@inline
function isMessageDead(inSuccessor: bool, question: u32): bool {
  const receiver = load<u32>(getField(field_receivers) + ((question >> 1) << 2))
  const key = inSuccessor ? successor + successor_key : stateKey
  const local = component(key, receiver)
  let answer = memoGet(memoForRequest(request_isDead), local, question, 0)
  if (answer === 0 && requestMovesFor(key, request_isDead, receiver, question))
    answer = memoGet(memoForRequest(request_isDead), local, question, 0)
  return answer === cachedYes
}

@inline
function lookUpSlice(request: u32, key: u32, node: u32, nodes: u32): u32 {
  const mailbox = component(key, getField(field_configurationWidth) + node)
  return memoGet(memoForRequest(request), component(key, node), mailbox, (component(key, nodes) << nodeIndexBits) | node)
}

@inline
function memoForRequest(request: u32): u32 {
  return load<u32>(getField(field_macroSteps) + (request << 2))
}
