/** A bound that has truncated the search. */
export interface BoundReport {
  /**
   * `messages`: a part of `within` that bounds the number of messages in flight. `within`: any other part of it.
   * `timer`: a budget of `timers`. `premature`: that of `prematureTimeouts`. `apart`: that of `growing`. `children`: the `max` of a spawned actor. `inFlight` and
   * `depth`: these options of the check.
   */
  readonly kind: 'within' | 'messages' | 'timer' | 'premature' | 'apart' | 'children' | 'inFlight' | 'depth'
  /** The bound with its value, such as `term ≤ 2` or `≤ 3 messages`; or else its source, shortened. */
  readonly text: string
  /** The number in `text`, if the bound compares something with a constant. */
  readonly value?: number
  /** Transitions that lead out of the bound, or that it holds back, whenever they can be taken, as `role: state on event → target`. */
  readonly alwaysCuts?: readonly string[]
}

/** The bounds without repetitions, in an order that does not depend on the search. */
export function joinBounds(bounds: readonly BoundReport[]): BoundReport[] {
  const groups = Map.groupBy(bounds, ({ kind, text }) => `${kind === 'within' ? 0 : 1} ${kind} ${text}`)
  return [...groups.keys()].sort().map((key) => {
    const alike = groups.get(key)!
    const alwaysCuts = [...new Set(alike.flatMap((each) => each.alwaysCuts ?? []))].sort()
    return { ...alike[0], ...(alwaysCuts.length > 0 && { alwaysCuts }) }
  })
}
