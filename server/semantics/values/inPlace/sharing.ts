/**
 * Which objects of a machine's contexts are one. A state only says which are equal, but a change in place shows in all
 * places of one object, and in no other. So the results of all steps are watched. For two places, equal objects have
 * either always been one, or always been two. If they have been both, or if something outside of the context may hold
 * the object, the place stays frozen, and a change of it is refused.
 */
import { isBytes } from '../instances/classes.js'
import { copyOf } from './copies.js'
import { groupsOf, type Placed, Places } from './places.js'

const pairOf = (one: string, other: string): string => JSON.stringify([one, other].sort())

export class Sharing {
  /** Number of times that earlier steps have turned out to have run with wrong copies. */
  revisions = 0
  /** By pair of places: are equal objects one? */
  readonly #areOne = new Map<string, boolean>()
  #hasAliases = false
  readonly #frozen = new Set<string>()

  /**
   * Copies of a context and an event, as XState would have them.
   *
   * @param outside the other values of the node
   */
  copies<C extends object, E extends object>(context: C, event: E, outside: object): { context: C; event: E } {
    const places = new Places()
    const all = places.of(context)
    const likenesses = new Map(all.map(({ object, likeness }) => [object, likeness]))
    const frozen = new Set([...this.#frozen, ...this.#unseen(all)])
    const made = new Map<unknown, Map<string, object>>()
    const ofContext = copyOf(context, (part, place, make) => {
      if (frozen.has(place)) return part
      const equal = made.get(likenesses.get(part)) ?? new Map<string, object>()
      made.set(likenesses.get(part), equal)
      const [, copy = make()] = [...equal].find(([other]) => this.#areOne.get(pairOf(place, other))) ?? []
      equal.set(place, copy)
      return copy
    })
    // The event of a timer may hold an object that the node holds elsewhere, too.
    const held = [...all.filter(({ place }) => isWithin(place, frozen)), ...places.of(outside), ...places.of(event)]
    const repeated = new Set(groupsOf(held, 'likeness').flatMap((equal) => (equal.length > 1 ? equal[0].likeness : [])))
    const ofEvent = copyOf(event, (part, _, make) => (repeated.has(places.likenessOf(part)) ? part : make()))
    return { context: ofContext as C, event: ofEvent as E }
  }

  /** Places of equal objects that no step has left so. A symmetry may have renamed the context. */
  #unseen(all: readonly Placed[]): string[] {
    if (!this.#hasAliases) return []
    return groupsOf(all, 'likeness').flatMap((equal) =>
      pairsOf(equal.map(({ place }) => place)).flatMap((pair) => (this.#areOne.has(pairOf(...pair)) ? [] : pair)),
    )
  }

  /**
   * Notes the context after a step.
   *
   * @param outside the other values of the node
   * @param isConstant may something outside of the node hold an object?
   */
  note(context: object, outside: object, isConstant: (object: object) => boolean): void {
    const places = new Places()
    const all = places.of(context)
    for (const equal of groupsOf(all, 'likeness')) if (equal.length > 1) this.#noteEqual(equal)
    const fixed = all.filter(
      ({ object, place }) =>
        this.#frozen.has(place) || Object.isFrozen(object) || isBytes(object) || isConstant(object),
    )
    const held = new Set(
      [...fixed, ...places.of([outside, fixed.map(({ object }) => object)])].map(({ object }) => object),
    )
    for (const { object, place } of all) if (held.has(object)) this.#freeze(place)
  }

  #noteEqual(equal: readonly Placed[]): void {
    // What is frozen has not been copied, so it says nothing.
    const objects = groupsOf(
      equal.filter(({ place }) => !isWithin(place, this.#frozen)),
      'object',
    )
    const lists = objects.map((same) => same.map(({ place }) => place))
    for (const list of lists) for (const pair of pairsOf(list)) this.#notePair(pair, true)
    for (const pair of pairsOf(lists.map((list) => JSON.stringify([...new Set(list)])))) {
      const [ones, others] = pair.map((text): string[] => JSON.parse(text))
      for (const one of ones) for (const other of others) this.#notePair([one, other], false)
    }
  }

  #notePair(pair: readonly [string, string], isOne: boolean): void {
    const known = this.#areOne.get(pairOf(...pair))
    if (known === undefined) this.#areOne.set(pairOf(...pair), isOne)
    else if (known !== isOne) for (const place of pair) this.#freeze(place)
    if (isOne && !this.#hasAliases) this.revisions++
    this.#hasAliases ||= isOne
  }

  #freeze(place: string): void {
    if (!this.#frozen.has(place)) this.revisions++
    this.#frozen.add(place)
  }
}

const isWithin = (place: string, places: ReadonlySet<string>): boolean =>
  [...places].some((outer) => place.startsWith(outer) && /^($|[.[])/.test(place.slice(outer.length)))

/** The different pairs among some texts. One that occurs twice is also a pair with itself. */
function pairsOf(texts: readonly string[]): [string, string][] {
  const distinct = [...new Set(texts)]
  return distinct.flatMap((one, at) =>
    distinct
      .slice(texts.indexOf(one) === texts.lastIndexOf(one) ? at + 1 : at)
      .map((other): [string, string] => [one, other]),
  )
}
