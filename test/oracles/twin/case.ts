/** A random machine with the events that it receives, and the dice that draw them. */
import type { Random } from '../../../server/engine/search/random.js'

/** A machine, its input and its events, as terms. */
export interface Case {
  readonly machine: { readonly [key: string]: unknown }
  readonly input: unknown
  readonly script: readonly Happening[]
}

/** An event, and the delay before it in hundreds of milliseconds. */
export interface Happening {
  readonly after?: number
  readonly event: { readonly type: string; readonly v?: unknown }
}

export class Dice {
  constructor(readonly chance: Random) {}

  /** @param percent probability of `true` */
  is(percent: number): boolean {
    return this.chance.below(100) < percent
  }

  one<T>(list: readonly T[]): T {
    return list[this.chance.below(list.length)]
  }

  some<T>(least: number, most: number, make: () => T): T[] {
    return Array.from({ length: least + this.chance.below(most - least + 1) }, make)
  }
}
