import type { EventObject } from 'xstate'
import { getOrMake } from '../../../common/wire/collections.js'
import type { CanonicalValues } from '../../confinement/values/values.js'

/** Observations of one step of a node, in order. */
export interface Observed {
  readonly node: number
  readonly events: readonly EventObject[]
  /** Messages of the step. `undefined` if no observer follows messages. */
  readonly traffic?: Traffic | undefined
}

/** Messages of a step, as envelope ids. */
export interface Traffic {
  /** Message that the node received; `undefined` if the step has another cause. */
  readonly received?: number | undefined
  /** True if the `received` message is lost, because the node was absent. */
  readonly isLost?: boolean
  readonly sent: readonly number[]
}

const none: Traffic = { sent: [] }

/** Gives each distinct {@link Observed} an id from 1. 0 stands for no observations. */
export class Observations {
  readonly #all: (Observed | undefined)[] = [undefined]
  readonly #numbers = new Map<string, number>()

  /** @param followsMessages does an observer need the messages of the steps? */
  constructor(
    readonly values: CanonicalValues,
    readonly followsMessages: boolean,
  ) {}

  /** @param events canonical values @param traffic only used if an observer follows messages */
  intern(node: number, events: readonly EventObject[], traffic: Traffic = none): number {
    const isSilent = !this.followsMessages || (traffic.received === undefined && traffic.sent.length === 0)
    if (events.length === 0 && isSilent) return 0
    const messages = isSilent ? '' : `${traffic.received}${traffic.isLost ? ' lost' : ''}>${traffic.sent}`
    const key = `${node}:${this.values.of(events).name}:${messages}`
    return getOrMake(
      this.#numbers,
      key,
      () => this.#all.push({ node, events, traffic: isSilent ? undefined : traffic }) - 1,
    )
  }

  /** The ids given so far. */
  get numbers(): number[] {
    return [...this.#numbers.values()]
  }

  /** Looks up the observations of a step. @param number their id; must not be 0 */
  at(number: number): Observed {
    return this.#all[number] as Observed
  }
}
