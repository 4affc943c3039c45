/**
 * Finds out if a change of a node's local state can make a difference to a predicate, now or later. It evaluates the
 * predicate in all combinations of the local states that the nodes may have. Local states are only told apart if the
 * predicate reads a fact in which they differ, so a few evaluations stand for many combinations.
 */
import {
  type InnerNodeView,
  type Model,
  type NodeFact,
  runOnProxies,
  Views,
  watchNode,
} from '../../../semantics/index.js'
import { getOrMake, groupBy } from '../../../wire/collections.js'
import type { Named } from './propertyReads.js'

/** Possible changes of a node's local state. */
export interface LocalChange {
  readonly node: number
  readonly pairs: readonly (readonly [before: number, after: number])[]
}

/** Largest number of evaluations of one predicate for one change. Beyond it, the change counts as visible. */
const maxRuns = 300

/** Error that ends the evaluation of a predicate which reads the messages in flight. */
class ReadsMessages extends Error {}

export class PossibleStates {
  readonly #views: Views
  /** Name of the value of each fact, by the fact's id and the number of the local state. */
  readonly #values = new Map<string, (string | undefined)[]>()

  constructor(
    readonly model: Model,
    readonly predicates: readonly Named[],
  ) {
    this.#views = new Views(model)
  }

  /**
   * Does no predicate read a fact that the change concerns?
   *
   * @param locals local states that each node may have before the change
   * @returns `false` also if this is unknown
   */
  areBlindTo(change: LocalChange, locals: readonly (readonly number[])[]): boolean {
    const areKnown = locals.every(({ length }) => length > 0)
    return this.predicates.every(({ predicate }) => areKnown && this.#isBlindTo(predicate, change, locals))
  }

  #isBlindTo(predicate: Named['predicate'], { node, pairs }: LocalChange, locals: readonly (readonly number[])[]) {
    /** Backtracking stack: for each read that splits the possible local states, the chosen group and group count. */
    const choices: { group: number; readonly groups: number }[] = []
    for (let runs = 0; runs < maxRuns; runs++) {
      const possible = locals.slice()
      const facts: NodeFact[] = []
      let depth = 0
      const view = this.#view(possible, (at, fact) => {
        if (at === node) facts.push(fact)
        const groups = this.#groups(possible[at], fact)
        if (groups.length > 1) {
          choices[depth] ??= { group: 0, groups: groups.length }
          possible[at] = groups[choices[depth++].group]
        }
      })
      try {
        runOnProxies(() => predicate(view))
      } catch {
        return false
      }
      const isSeen = pairs.some(
        ([before, after]) =>
          possible[node].includes(before) &&
          facts.some((fact) => this.#valueOf(before, fact) !== this.#valueOf(after, fact)),
      )
      if (isSeen) return false
      while (choices.length > 0 && choices[choices.length - 1].group + 1 === choices[choices.length - 1].groups)
        choices.pop()
      if (choices.length === 0) return true
      choices[choices.length - 1].group++
    }
    return false
  }

  #view(possible: readonly (readonly number[])[], report: (node: number, fact: NodeFact) => void): object {
    const view: Record<string, unknown> = { stabilised: false }
    this.model.nodes.forEach(({ role }, node) => {
      const peers = (view[role] ??= []) as InnerNodeView[]
      peers.push(
        watchNode(
          () => this.#views.node(possible[node][0]),
          (fact) => report(node, fact.withoutGuards),
        ),
      )
    })
    return Object.defineProperty(view, 'messages', {
      get: () => {
        throw new ReadsMessages()
      },
    })
  }

  /** Groups of local states in which a fact is the same. */
  #groups(locals: readonly number[], fact: NodeFact): number[][] {
    return [...groupBy(locals, (local) => this.#valueOf(local, fact)).values()]
  }

  #valueOf(local: number, fact: NodeFact): string {
    const values = getOrMake(this.#values, fact.id, () => [])
    values[local] ??= this.model.values.of(fact.dataIn(this.#views.node(local))).name
    return values[local]
  }
}
