/** Memory layout and look-up of the recorded mailboxes and *moves*: cached steps, applied without running a machine. */
import { field_configurationWidth, field_mailboxContents, field_environmentMoves, field_mailboxMoves, field_messageMoves, field_ownMoves, field_queues, getField } from '../memory'
import { stateKey } from '../thread'
import { component } from './layout'
import { memoGet } from './memo'

/**
 * Byte offsets in a move (a cached step); the envelopes that it sends follow. `a` and `b` are the action's operands.
 * For an action on a message they are 0, except for the outcome index in `b`, because the message determines them.
 */
export const move_kind: u32 = 0
export const move_a: u32 = 4
export const move_b: u32 = 8
export const move_local: u32 = 12
export const move_environment: u32 = 16
export const move_observations: u32 = 20
export const moveBytes: u32 = 24
/** For a step with several outcomes, the bit position of the outcome's index in the action's operand `b`. */
export const outcomeShift: u32 = 17
/** In the move of a time step, the offset of the word with the node's mailbox after the step. */
export const move_mailbox: u32 = 4
/** Bit of a move's first word that is set if the move is not a fault. */
export const nonFaultBit: u32 = 0x100
/**
 * Flags a *gate*: a placeholder for moves that depend on the whole state, and are recorded under the gate id `b`.
 * - For an input, the moves apply only if the condition with the index `local` is true.
 * - For a timer, whose index is `local`, the moves of gate `b + 1` apply instead if the timeout is premature, and
 *   those of gate `b + 2` if a loss excuses it.
 */
export const gateBit: u32 = 0x200
/**
 * Number of parts in a move list, which starts with the end offset of each part. Actions are ordered by part, then by
 * node.
 * - A node's own moves have three parts: timers; inputs; crashes and restarts.
 * - Moves that depend on the whole mailbox have two: messages from Byzantine nodes, and the effect of the next time
 *   step on the node. The latter is not an action by itself, and is empty if the node blocks time from passing.
 */
export const ownListSections: u32 = 3
export const mailboxListSections: u32 = 2
export const timeSectionIndex: u32 = 1
/** Action kinds, as in `ActionKind`. Kind 1, between `deliver` and `lose`, duplicates a message. */
export const deliver: u32 = 0
export const lose: u32 = 2
export const timer: u32 = 3
/** Action kinds that advance time: network stabilisation, which has the lowest such code, and the clock tick. */
export const firstTimeKind: u32 = 10
export const tick: u32 = 11
/** Number of low bits for the node, where a memo's key packs the environment's state and the node into one word. */
export const nodeIndexBits: u32 = 9

/**
 * A mailbox's contents are its message count, followed by the words of each message. The first word has the envelope
 * and the flags below. The second is the mailbox's id after delivery, and the last its id after loss, each plus 1, or 0
 * if not recorded yet. These are one word, except in a set network, where a delivered message stays.
 */
export const message_delivered: u32 = 4
/** Flags a message that can be lost but not delivered, because another message is ahead of it in its queue. */
export const behindBit: u32 = 1
/** Flags a copy of the previous message in the mailbox. It is skipped, because it would give the same successors. */
export const repeatedBit: u32 = 2
/** Marks the memo key for a message's rejection by a full queue. No real message has both of these flag bits. */
export const rejectedBits: u32 = 3
/** Flags a message that a crash of its sender cannot lose, because a later message is on the same FIFO link. */
const followedBit: u32 = 1 << 30
export const envelopeShift: u32 = 2

/** Extracts the envelope id from the first word of a message. */
@inline
export function envelopeIn(word: u32): u32 {
  return (word & ~followedBit) >> envelopeShift
}

/** Address of the contents of a node's mailbox; 0 if they are not recorded. */
@inline
export function mailboxContentsOf(node: u32, first: u32): u32 {
  return load<u32>(load<u32>(getField(field_mailboxContents) + (node << 2)) + (component(stateKey, first + node) << 2))
}

/**
 * Address of the moves of a message in the current state; 0 if they are not recorded.
 *
 * @param word first word of the message
 */
@inline
export function messageMovesOf(node: u32, nodes: u32, word: u32): u32 {
  return memoGet(getField(field_messageMoves), component(stateKey, node), word, component(stateKey, nodes))
}

@inline
export function ownMovesOf(node: u32, nodes: u32): u32 {
  const environment = component(stateKey, nodes)
  if (node === nodes) return memoGet(getField(field_environmentMoves), environment, 0, 0)
  return memoGet(getField(field_ownMoves), component(stateKey, node), environment, node)
}

/** Address of the conditional moves of an input or timer (see {@link gateBit}); 0 if they are not recorded. */
@inline
export function gatedMovesOf(node: u32, nodes: u32, gate: u32): u32 {
  return memoGet(getField(field_ownMoves), component(stateKey, node), component(stateKey, nodes),
    ((gate + 1) << nodeIndexBits) | node)
}

/** Capacity of a node's queue, in messages. `field_queues` points to [memo, capacity of each node's queue...]. */
@inline
export function queueCapacityOf(node: u32): u32 {
  return load<u32>(getField(field_queues) + (node << 2), 4)
}

/**
 * Address of the mailbox positions that a node's full queue may reject; 0 if not recorded. They depend on the mailbox,
 * and on a summary of the local state that most local states share; see `Queues.stanceOf`.
 */
export function rejectablePositionsOf(node: u32, nodes: u32): u32 {
  const memo = load<u32>(getField(field_queues))
  const stance = memoGet(memo, component(stateKey, node), component(stateKey, nodes), node)
  return stance === 0 ? 0 : memoGet(memo, component(stateKey, getField(field_configurationWidth) + node), stance,
    nodes + node)
}

@inline
export function mailboxMovesOf(node: u32, nodes: u32): u32 {
  const mailbox = component(stateKey, getField(field_configurationWidth) + node)
  const environment = component(stateKey, nodes)
  return memoGet(getField(field_mailboxMoves), component(stateKey, node), mailbox, (environment << nodeIndexBits) | node)
}
