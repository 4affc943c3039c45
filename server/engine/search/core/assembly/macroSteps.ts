/**
 * Expands a state in macro steps, which `strategies/macroSteps/macroLists.ts` records.
 * There is one memo per kind of request. A *slice* is a node's local state and mailbox, plus the environment's state. A
 * *question* is an envelope and a bit; see `questionOf`.
 * A slice's macro steps depend on which of their messages are dead on arrival, so they form a decision tree. A branch
 * is [question + 1, subtree if live, subtree if dead], and a leaf is [0, its size, moves...]. Moves are laid out as in
 * `tables/moveLists.ts`, except that `a` is the node's mailbox, `b` is a gate, and envelopes are questions.
 */
import { field_configuration, field_macroSteps, field_receivers, get } from './memory'
import { askedAbout, begin, kept, miss, missing, moveObservers, send } from './moves'
import { row, row_a, row_b, row_key } from './rows'
import { answer_true, answer_unknown, answerOf } from './tables/conditions'
import { component, setComponent } from './tables/layout'
import { remembered } from './tables/memo'
import { move_local, move_mailbox, move_observations, moveBytes, nodesBits } from './tables/moveLists'
import { stateKey } from './thread'

/** Kinds of requests; must match `macroLists.ts`. */
const asked_macroSteps: u32 = 0
const asked_isDead: u32 = 1
const asked_forcedMove: u32 = 2
const asked_mayBeAnswered: u32 = 3
const asked_mayBeEager: u32 = 4

const no: u32 = 1
const yes: u32 = 2
/** Byte offset of a move's gate: the input whose `when` must hold, plus 1; 0 if there is none. */
const move_gate: u32 = 8
/** Bit of a forced move that only drops dead messages. */
const isCleaning: u32 = 0x200
/** Limit on the forced moves after one macro step; must match `reducedSteps.ts`. */
const maxForcedMoves: u32 = 32

/** Adds the successors of the current state, until it must be deferred or the search stops. */
export function applyMacroSteps(nodes: u32): void {
  for (let node: u32 = 0; node < nodes; node++) {
    let leaf = leafOf(node, nodes)
    if (leaf === 0 && !missing && askedAbout(stateKey, asked_macroSteps, node, 0)) leaf = leafOf(node, nodes)
    if (missing) return
    const end = leaf + load<u32>(leaf, 4)
    for (let move = leaf + 8; move < end; move += moveBytes + ((load<u32>(move) >> 16) << 2)) {
      const isAllowed = isOpen(load<u32>(move, move_gate))
      if (isAllowed) applyMacroStep(move, node, nodes)
      if (missing || (isAllowed && !kept())) return
    }
  }
}

/** The macro steps of a node in the current state; 0 if they are not recorded. */
@inline
function leafOf(node: u32, nodes: u32): u32 {
  let at = ofSlice(asked_macroSteps, stateKey, node, nodes)
  while (at !== 0 && load<u32>(at) !== 0) {
    const isDead = isDeadIn(false, load<u32>(at) - 1)
    if (missing) return 0
    at = atomic.load<u32>(at + (isDead ? 8 : 4))
  }
  return at
}

@inline
function isOpen(gate: u32): bool {
  if (gate === 0) return true
  const answer = answerOf(gate - 1)
  if (answer === answer_unknown) miss()
  return answer === answer_true
}

@inline
function applyMacroStep(move: u32, node: u32, nodes: u32): void {
  begin(move, nodes)
  store<u32>(row, node, row_a)
  store<u32>(row, load<u32>(move, move_local), row_b)
  applyMove(move, node)
  const observations = load<u32>(move, move_observations)
  if (observations !== 0 && !missing) moveObservers(nodes, observations)
  // Spending the last crash can make messages dead at any node.
  const isEverywhere = component(row + row_key, nodes) !== component(stateKey, nodes)
  for (let moves: u32 = 0; moves < maxForcedMoves && !missing && applyForcedMove(nodes, isEverywhere); moves++);
}

function applyMove(move: u32, node: u32): void {
  const first = get(field_configuration)
  setComponent(row + row_key, node, load<u32>(move, move_local))
  setComponent(row + row_key, first + node, load<u32>(move, move_mailbox))
  const sent = load<u32>(move) >> 16
  for (let i: u32 = 0; i < sent && !missing; i++) {
    const question = load<u32>(move + moveBytes + (i << 2))
    if (!isDeadIn(true, question) && !missing) send(question >> 1, first)
  }
}

/**
 * Drops the dead messages, or takes the eager step, of the first changed node that has any. @returns `false` if none
 */
function applyForcedMove(nodes: u32, isEverywhere: bool): bool {
  const first = get(field_configuration)
  for (let node: u32 = 0; node < nodes; node++) {
    if (!isEverywhere && isUnchanged(node) && isUnchanged(first + node)) continue
    if (!isEverywhere && !mayBeEager(node, nodes)) {
      if (missing) return false
      continue
    }
    let move = ofSlice(asked_forcedMove, row + row_key, node, nodes)
    if (move === 0) {
      if (!askedAbout(row + row_key, asked_forcedMove, node, 0)) return false
      move = ofSlice(asked_forcedMove, row + row_key, node, nodes)
    }
    if (move === no) continue
    if (load<u32>(move) & isCleaning) setComponent(row + row_key, first + node, load<u32>(move, move_mailbox))
    else if (!mayBeAnswered(node, nodes)) applyMove(move, node)
    else if (!missing) continue
    return !missing
  }
  return false
}

@inline
function isUnchanged(at: u32): bool {
  return component(row + row_key, at) === component(stateKey, at)
}

/** Whether a node in the successor can have an eager step with any mailbox. `false` if the answer is missing. */
@inline
function mayBeEager(node: u32, nodes: u32): bool {
  const local = component(row + row_key, node)
  const config = (component(row + row_key, nodes) << nodesBits) | node
  let answer = remembered(memoOf(asked_mayBeEager), local, 0, config)
  if (answer === 0 && askedAbout(row + row_key, asked_mayBeEager, node, 0))
    answer = remembered(memoOf(asked_mayBeEager), local, 0, config)
  return answer === yes
}

/** Whether a node in the successor may still get a reply that it reacts to. `true` if the answer is missing. */
function mayBeAnswered(node: u32, nodes: u32): bool {
  const local = component(row + row_key, node)
  for (let other: u32 = 0; other < nodes; other++) {
    if (other === node) continue
    const mailbox = component(row + row_key, get(field_configuration) + other)
    const pair = (other << nodesBits) | node
    let answer = remembered(memoOf(asked_mayBeAnswered), local, mailbox, pair)
    if (answer === 0 && askedAbout(row + row_key, asked_mayBeAnswered, node, other))
      answer = remembered(memoOf(asked_mayBeAnswered), local, mailbox, pair)
    if (answer !== no) return true
  }
  return false
}

/** Whether a message is dead for its receiver, in the successor (`isOfRow`) or in the current state. */
@inline
function isDeadIn(isOfRow: bool, question: u32): bool {
  const receiver = load<u32>(get(field_receivers) + ((question >> 1) << 2))
  const key = isOfRow ? row + row_key : stateKey
  const local = component(key, receiver)
  let answer = remembered(memoOf(asked_isDead), local, question, 0)
  if (answer === 0 && askedAbout(key, asked_isDead, receiver, question))
    answer = remembered(memoOf(asked_isDead), local, question, 0)
  return answer === yes
}

@inline
function ofSlice(request: u32, key: u32, node: u32, nodes: u32): u32 {
  const mailbox = component(key, get(field_configuration) + node)
  return remembered(memoOf(request), component(key, node), mailbox, (component(key, nodes) << nodesBits) | node)
}

@inline
function memoOf(request: u32): u32 {
  return load<u32>(get(field_macroSteps) + (request << 2))
}
