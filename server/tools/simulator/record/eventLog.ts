/** Log of a run: always a hash of all actions, and the actions themselves if they are recorded. */
import type { EventObject } from 'xstate'
import { imul, mix } from '../../../engine/interning/index.js'
import type { LossCause } from '../../../engine/semantics/index.js'

/** A recorded action of a run. It refers to nodes by index, and contains no ids of the step cache. */
export type Happening = {
  /** Virtual time in microseconds. */
  readonly at: number
  /** Indices of the options that the node has chosen in its step. `undefined` if it has made no choice. */
  readonly picks?: readonly number[]
} & (
  | {
      readonly type: 'deliver' | 'duplicate' | 'lose'
      readonly from: number
      readonly to: number
      /** The message without its field `from`. */
      readonly message: EventObject
      /** Marks a loss that a declared crash or partition allows, and that therefore needs this fault. */
      readonly cause?: LossCause
      /** Number of broken connections whose notices the message has overtaken. */
      readonly noticesAhead?: number
    }
  | { readonly type: 'timer'; readonly node: number; readonly timer: string }
  /** `asked`: request of a workload that the input belongs to. */
  | { readonly type: 'input'; readonly node: number; readonly event: EventObject; readonly asked?: Asked }
  | { readonly type: 'crash'; readonly node: number; readonly survives: number }
  | { readonly type: 'restart' | 'join' | 'leave'; readonly node: number }
  /** The connection between two nodes breaks. `node` is the lower index. */
  | { readonly type: 'disconnect'; readonly node: number; readonly peer: number }
  /** `blocked`: all links that are cut from now on. */
  | { readonly type: 'partition'; readonly blocked: readonly (readonly [number, number])[] }
  /** A change of a node's clock or speed, or of the links from the node. `stderr`: a line that its program wrote. */
  | { readonly type: 'world'; readonly node: number; readonly text: string; readonly stderr?: string }
  | { readonly type: 'lie'; readonly node: number; readonly to: number; readonly message: EventObject }
)

/** Random values that a workload has drawn for a request. */
export interface Asked {
  /** Index of the workload in the options. */
  readonly workload: number
  readonly key: number
  readonly chance: number
}

export class EventLog {
  count = 0
  /** Time of the latest action, in microseconds. */
  lastTime = 0
  /** If true, further actions are only recorded: the hash, the count and the time stay. */
  isSealed = false
  #a = 0x243f6a88
  #b = 0x85a308d3

  /** @param recorded list for the actions; `undefined`: only the hash is made */
  constructor(public recorded: Happening[] | undefined) {}

  /** Adds an action to the hash. @param content hash of the action's content */
  note(kind: number, time: number, node: number, content: number): void {
    if (this.isSealed) return
    this.count++
    this.lastTime = time
    // `>>> 0` takes the lower 32 bits of the time. The upper ones follow from the order of the events.
    let a = imul(this.#a ^ (time >>> 0), 0x85ebca6b)
    let b = imul(this.#b ^ content, 0xc2b2ae35)
    a = imul(((a << 13) | (a >>> 19)) ^ (kind + 32 * node), 0x9e3779b1)
    b = imul(((b << 17) | (b >>> 15)) + a, 0x27d4eb2f)
    this.#a = a ^ (b >>> 15)
    this.#b = b ^ (a >>> 13)
  }

  /** Attaches the choices that a step made to the most recently logged action. */
  noteChoices(picks: readonly number[]): void {
    // The pick of a random number is a fraction.
    if (!this.isSealed) for (const pick of picks) this.#b = mix(this.#b + (pick < 1 ? pick * 2 ** 32 : pick) + 1)
    const last = this.recorded?.pop()
    if (last) this.recorded?.push({ ...last, picks })
  }

  /** 16 hexadecimal digits. */
  get hash(): string {
    const digits = (word: number) => (mix(word) >>> 0).toString(16).padStart(8, '0')
    return digits(this.#a ^ this.count) + digits(this.#b)
  }
}

/** The budget that the actions of a type need. A loss to a crash or a partition needs none. */
export const countSpent = (actions: readonly Happening[], type: Happening['type']): number =>
  actions.filter((action) => action.type === type && !('cause' in action)).length

export const isLostToPartition = (action: Happening): boolean => 'cause' in action && action.cause === 'partition'
