/** How `designs.ts` writes a design and the outcomes that it expects. */
import type { Design, Outcome, Size } from './design.js'

/** An outcome that differs from the lesson's verdict, and why it may. */
interface Exception {
  readonly reason: string
  readonly outcome: Outcome
}

type Pin = Exclude<Outcome, readonly string[]> | Exception
type Search = Pick<Design, 'needsHunt' | 'states'>

export interface Row extends Design {
  /** In the order of `variations`. `undefined` for a wrong design that is still violated. */
  readonly pins: readonly [Pin?, Pin?, Pin?]
}

export const point = (reason: string, outcome: Outcome): Exception => ({
  reason: `the lesson's point: ${reason}`,
  outcome,
})

export const known = (reason: string, outcome: Outcome): Exception => ({
  reason: `known of the protocol: ${reason}`,
  outcome,
})

export const right = (
  protocol: string,
  size: Size,
  pins: readonly [Pin, Pin, Pin],
  options: Search & Pick<Design, 'only'> = {},
): Row => ({ protocol, size, isRight: true, pins, ...options })

export const wrong = (
  protocol: string,
  size: Size,
  property: string,
  { larger, ...search }: Search & { readonly larger?: Exception } = {},
): Row => ({ protocol, size, isRight: false, only: [property], pins: [undefined, undefined, larger], ...search })
