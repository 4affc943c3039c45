/** What the engines need to know about a machine that the library has generated, such as that of an async function. */
import type { AnyStateMachine } from 'xstate'
import type { Protocol } from '../../../protocols/model/index.js'
import type { Untested } from '../../common/report/untested.js'
import { hooks } from './hooks.js'

export interface NodeKind {
  /** The library has written its states and actions. They skip no effect, and give the user's code only copies. */
  readonly isGenerated?: boolean
  /** The node's steps run none of the user's code. */
  readonly isReadyMade?: boolean
  /** The node's context records the runs of a function, which each step replays. */
  readonly isReplayed?: boolean
  /** Set if its transitions, and these keys of its context, mean nothing to the user. Reports and coverage skip them. */
  readonly hidden?: { readonly keys: readonly string[] }
  /** Set if it only answers calls, which it keeps by the name of the caller. */
  readonly methods?: readonly string[]
  /** The event of the timers that only delete keys of its `values`. */
  readonly expiryEvent?: string
  /** What the machine was generated from. It is a part of the config. */
  readonly source?: {
    /** The default of the role's `durable`. */
    readonly durable: readonly string[]
    /** Generates the same machine, with the next weaker isolation in place of this one. */
    readonly weaken?: (level: 'serializable' | 'repeatable read') => AnyStateMachine
  }
  /** The values that lead to the user's code, beside the context. Default: the config and the implementations. */
  readonly userCode?: readonly unknown[]
  /** The user's code that sees whole events. Default: all of it. */
  readonly eventReaders?: readonly unknown[]
  /** The node's code leads to too many functions of packages for a digest to read. */
  readonly isOpaque?: boolean
  /** Has a step between two contexts chosen a fault, such as a duplicate? */
  isFault?(before: never, after: never): boolean
  /** What the declaration of its role leaves untested. */
  untested?(protocol: Protocol, role: string): Untested[]
  /** May the code that handles errors write this part of a context? */
  isWrittenOnError?(protocol: Protocol, key: { readonly role: string; readonly path: readonly string[] }): boolean
}

declare module './hooks.js' {
  interface Hooks {
    kindOf(machine: AnyStateMachine): NodeKind | undefined
  }
}

const plainMachine: NodeKind = {}

export const kindOf = (machine: AnyStateMachine): NodeKind => hooks.kindOf?.(machine) ?? plainMachine
