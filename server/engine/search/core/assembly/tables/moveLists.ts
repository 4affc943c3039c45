/** Memory layout of the recorded moves and mailboxes, and look-ups of them for the current state. */
import { field_configuration, field_contents, field_global, field_mailboxMoves, field_messages, field_own, field_queues, getField } from '../memory'
import { stateKey } from '../thread'
import { component } from './layout'
import { memoGet } from './memo'

/**
 * Offsets of the words of a move, in bytes. The envelopes that it sends follow. In a move of a message, `a` and `b` are
 * 0, because the message determines them; only the bits of an outcome are set in `b`.
 */
export const move_kind: u32 = 0
export const move_a: u32 = 4
export const move_b: u32 = 8
export const move_local: u32 = 12
export const move_environment: u32 = 16
export const move_observations: u32 = 20
export const moveBytes: u32 = 24
/** Position in `b` of the outcome's index, for a step with several outcomes. */
export const outcomeShift: u32 = 17
/** In the move of a time step, the offset of the word with the node's mailbox after the step. */
export const move_mailbox: u32 = 4
/** Bit of a move's first word that is set if the move is not a fault. */
export const isProgress: u32 = 0x100
/**
 * Flags a *gate*: a placeholder for moves that depend on the whole state, and are recorded under the gate id `b`.
 * - An input has these moves if the condition `local` is true, and otherwise none.
 * - The timer `local` uses those of the next gate if it is premature.
 */
export const isGate: u32 = 0x200
/**
 * Number of parts in a move list, which starts with the end offset of each part. Actions are ordered by part, then by
 * node.
 * - A node's own moves have three parts: timers; inputs; crashes and restarts.
 * - Moves that depend on the whole mailbox have two: messages from Byzantine nodes, and the effect of the next time
 *   step on the node. The latter is not an action by itself, and is empty if the node blocks time from passing.
 */
export const ownParts: u32 = 3
export const mailboxParts: u32 = 2
export const timePart: u32 = 1
/** Kinds of moves; `duplicate` is between the first two. */
export const deliver: u32 = 0
export const lose: u32 = 2
export const timer: u32 = 3
/** Kinds of moves that advance time: network stabilisation, which is the first such kind, and the tick. */
export const firstTimeKind: u32 = 10
export const tick: u32 = 11
/** Number of low bits for the node, where a memo's key packs the environment's state and the node into one word. */
export const nodesBits: u32 = 9

/**
 * A mailbox's contents are its message count, followed by the words of each message. The first word has the envelope
 * and the flags below. The second is the mailbox's id after delivery, and the last its id after loss, each plus 1, or 0
 * if not recorded yet. These are one word, except in a set network, where a delivered message stays.
 */
export const message_delivered: u32 = 4
/** Flags a message that can be lost but not delivered, because another one is ahead of it in its queue. */
export const isBehind: u32 = 1
/** Flags a message that equals the previous one, so that its moves would give the same successors. */
export const isRepeated: u32 = 2
/** No real message has both flags, so this combination is the key for the moves of a rejected message. */
export const isRejected: u32 = 3
/** Flags a message that a crash of its sender cannot lose, because a later one is on its FIFO link. */
const isFollowed: u32 = 1 << 30
export const envelopeShift: u32 = 2

/** The envelope in the first word of a message. */
@inline
export function envelopeIn(word: u32): u32 {
  return (word & ~isFollowed) >> envelopeShift
}

/** Address of the contents of a node's mailbox; 0 if they are not recorded. */
@inline
export function mailboxContentsOf(node: u32, first: u32): u32 {
  return load<u32>(load<u32>(getField(field_contents) + (node << 2)) + (component(stateKey, first + node) << 2))
}

/**
 * Address of the moves of a message in the current state; 0 if they are not recorded.
 *
 * @param word first word of the message
 */
@inline
export function messageMovesOf(node: u32, nodes: u32, word: u32): u32 {
  return memoGet(getField(field_messages), component(stateKey, node), word, component(stateKey, nodes))
}

@inline
export function ownMovesOf(node: u32, nodes: u32): u32 {
  const environment = component(stateKey, nodes)
  if (node === nodes) return memoGet(getField(field_global), environment, 0, 0)
  return memoGet(getField(field_own), component(stateKey, node), environment, node)
}

/** Address of the moves behind a gate; 0 if they are not recorded. */
@inline
export function gatedMovesOf(node: u32, nodes: u32, gate: u32): u32 {
  return memoGet(getField(field_own), component(stateKey, node), component(stateKey, nodes),
    ((gate + 1) << nodesBits) | node)
}

/** Number of messages that fill a node's queue. The block of the queues is [memo, this number for each node...]. */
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
  return stance === 0 ? 0 : memoGet(memo, component(stateKey, getField(field_configuration) + node), stance,
    nodes + node)
}

@inline
export function mailboxMovesOf(node: u32, nodes: u32): u32 {
  const mailbox = component(stateKey, getField(field_configuration) + node)
  const environment = component(stateKey, nodes)
  return memoGet(getField(field_mailboxMoves), component(stateKey, node), mailbox, (environment << nodesBits) | node)
}
