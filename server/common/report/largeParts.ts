/** Parts of a protocol that multiply its states: keys of contexts, timers, messages, and budgets of faults and inputs. */

import type { SourcePosition } from './sourcePosition.js'

/** What makes a state space large. */
export interface LargeParts {
  /** Number of states in which the parts were measured: all states, or a random sample. */
  readonly measured: number
  readonly isSample: boolean
  /** The parts that matter most, the largest factor first. */
  readonly parts: readonly LargePart[]
}

/** A part of a protocol that multiplies its states. */
export interface LargePart {
  readonly kind: 'context' | 'timer' | 'messages' | 'field' | 'sender' | 'symmetry' | 'fault' | 'input'
  /**
   * Key of the context, name of the timer, type of the message or input, or name of the fault. A field of a message has
   * its type in front: `append.sentAt`. For nodes that can be exchanged: their roles, with commas between them. For
   * a sender that nothing reads: the type of its messages.
   */
  readonly name: string
  /** Role that the part belongs to. `undefined` for messages, faults and budgets of timers. */
  readonly role?: string
  /** Number of different values; for messages, largest number in flight; for faults, inputs and timers, the budget; for nodes, the ways to rename them. */
  readonly values: number
  /**
   * Number of states divided by the number of states without this part. For budgets: divided by the number of
   * states with a budget that is smaller by one.
   */
  readonly factor: number
  /** Relative standard error of `factor`. 0 if all states were measured. */
  readonly error: number
  /** True if nothing reads the part, so that the protocol does the same without it. */
  readonly isUnread?: true
  /** Number of states in which the symmetry reduction was tried. */
  readonly tried?: number
  /** A smaller bound for a number or a collection, and the factor by which it would shrink the state space. */
  readonly bound?: { readonly most: number; readonly size: Size; readonly factor: number }
  /** Factor by which the state space would shrink if this array were an unordered `Set`. */
  readonly asSet?: number
  /** Place in the source where the part gets its values, such as `raft.protocol.md:44`. */
  readonly place?: string
  /** Source position where the part gets its values, for links. */
  readonly at?: SourcePosition
}

/** Name of a part with its role: `` `count` of `server` ``. */
export function nameOf({ kind, name, role }: LargePart): string {
  if (kind === 'sender') return `the sender of \`${name}\`, which nothing reads`
  const what = {
    context: '',
    timer: 'timer ',
    messages: 'messages ',
    field: 'field ',
    symmetry: 'the symmetry of ',
    fault: 'fault ',
    input: 'input ',
  }[kind]
  return `${what}\`${name}\`${role === undefined ? '' : ` of \`${role}\``}`
}

/** What a bound limits: a number itself, or the `length` or `size` of a collection. */
export type Size = 'value' | 'length' | 'size'
