import type { Protocol, Role } from '../../../../protocols/model/index.js'
import type { IdFormat } from '../../../common/wire/idFormat.js'
import type { Items } from '../effects/storedItems.js'
import type { Substitutions } from '../substitutions.js'

export interface SourceOptions extends Pick<Role, 'now' | 'random' | 'runs'> {
  /** May a handler reuse the number of an answered call? Not with duplicates, or if the model frees numbers itself. */
  readonly keepsAnsweredNumbers?: boolean
  /** The nodes to which the node has a connection. */
  readonly connected?: readonly string[]
  /** True if the protocol's timing bounds how late a timer fires. */
  readonly isTimed?: boolean
  /** As in its `NodeKind`. */
  readonly isGenerated?: boolean
  readonly protocol?: Protocol
}

/** What a machine gets when it asks for the time, a random number or an id. */
export interface Sources {
  readonly options: SourceOptions
  readonly substitutions: Substitutions
  /** The node's counters, which are part of its state. */
  readonly names: {
    readonly prefixes: Set<string>
    readonly floors: Readonly<Record<string, number>>
    count(name: string): number
    takeCallNumber(): number
  }
  /** The node's browser storage in the running step. */
  items: Items | undefined
  id(format: IdFormat): string
  /** For `randomBytes` in a role without `random`. They are an id in hexadecimal, which is their most common use. */
  bytes(count: number): Buffer
  /** For `randomInt` in a role without `random`: a number from 0 to 1 that picks one of `count` results. */
  share(count: number): number
  /** Should `structuredClone` copy an object that it meets again? Equal objects are one in a state, but not in XState. */
  clonesAgain(object: object): boolean
  /** Like `Date.now()`; `undefined` if the role does not say what that returns. */
  now(): number | undefined
  /** Like `Math.random()`; `undefined` if the role does not say what that returns. */
  random(): number | undefined
}
