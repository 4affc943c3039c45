/**
 * Verifies that a predicate has the same value in all renamings of a state.
 * Testing the group's generators would prove nothing, because only representatives are visited. But a predicate reads
 * only part of the state, and that {@link Projection} has few distinct renamings. So the predicate is evaluated once
 * for each, and again with a finer projection if it reads more in one of them. Verified projections are cached, so a
 * search without symmetry would need at least as many evaluations.
 */
import { type Action, idsByRole } from '../../../../protocols/model/index.js'
import { number } from '../../../common/util/amounts.js'
import { getOrMake, numberIn, sumOf } from '../../../common/util/collections.js'
import { inAnyOrder, restartFor } from '../../confinement/index.js'
import {
  messageReads,
  messageReadsOf,
  type PredicateArguments,
  type PredicateReads,
  Projection,
  propertiesOf,
} from '../../properties/index.js'
import {
  actionOf,
  blockedLinks,
  type CodedAction,
  continuesStep,
  FactViews,
  type RoleFact,
  slot,
  type VectorPair,
  type Views,
  watchObject,
} from '../../semantics/index.js'
import { ReductionRefused } from '../reductions/refusal.js'
import type { Canonicaliser } from './canonical.js'
import { countArrangements, forEachArrangement, movedNodes, type Permutation } from './symmetricNodes.js'

/** Limit on evaluations for one state. This many take a few seconds, during which the check cannot be interrupted. */
const maxRenamingsPerState = 500_000
/** Limits on the cache of verified predicate inputs. Clearing the cache only costs repeated evaluations. */
const cacheLimits = { projections: 64, bytes: 64 * 2 ** 20 }

class SymmetricPredicate {
  /** For each read set, keys of the verified inputs: in all their renamings, the predicate agrees and reads no more. */
  readonly #verified = new Map<Projection, Set<number>>()
  readonly #renamedStates: readonly VectorPair[]

  /** @param name how error messages refer to the predicate */
  constructor(
    readonly name: string,
    readonly predicate: (...subject: never[]) => unknown,
    readonly canonical: Canonicaliser,
    readonly views: FactViews,
  ) {
    const { configuration, network } = canonical
    this.#renamedStates = [0, 1].map(() => ({ configuration: configuration.slice(), network: network.slice() }))
  }

  get bytes(): number {
    return sumOf(this.#verified, ([projection, keys]) => projection.bytes + 16 * keys.size)
  }

  /**
   * @returns all that the predicate reads in the subject and in its renamings
   * @throws ReductionRefused if it has another value in a renaming, or if there are too many to try
   */
  verify(subject: PredicateArguments): PredicateReads {
    for (const [projection, keys] of this.#verified) if (keys.has(projection.keyOf(subject))) return projection.reads
    if (this.#verified.size > cacheLimits.projections || this.bytes > cacheLimits.bytes) this.#verified.clear()
    const { value, reads } = this.#evaluate(subject)
    const ids = new Map<string, number>()
    let wanted = new Projection({ ...reads, facts: new Set(reads.facts) }, this.views.model, (local, facts) =>
      numberIn(ids, contentOf(this.views.plain, local, facts)),
    )
    for (;;) {
      const same = [...this.#verified.keys()].find((known) => known.covers(wanted.reads) && wanted.covers(known.reads))
      const projection = same ?? wanted
      const more = this.#tryRenamings(subject, value, projection)
      if (!more) return projection.reads
      wanted = projection.with(more)
    }
  }

  /** @returns the reads of a renaming that reads data outside `projection`; `undefined` if all renamings agree */
  #tryRenamings(subject: PredicateArguments, value: TruthValue, projection: Projection): PredicateReads | undefined {
    const { nodes } = this.canonical
    const key = projection.keyOf(subject)
    const sets = this.#interchangeableSetsOf(subject, projection, key)
    const count = countArrangements(sets)
    if (count > maxRenamingsPerState) this.#refuseTooManyRenamings(count)
    const keys = new Set([key])
    let more: PredicateReads | undefined
    forEachArrangement(nodes, sets, (to) => {
      if (more) return
      const renamed = this.#renameArguments(subject, projection, to)
      const key = projection.keyOf(renamed)
      if (keys.has(key)) return
      keys.add(key)
      const there = this.#evaluate(renamed)
      if (!projection.covers(there.reads)) more = there.reads
      else if (there.value !== value) this.#refuseAsymmetry(to)
    })
    if (more) return more
    const verified = this.#verified.get(projection) ?? new Set()
    for (const key of keys) verified.add(key)
    this.#verified.set(projection, verified)
    return undefined
  }

  /** Splits each role into sets of nodes that can be swapped without changing the data that the predicate reads. */
  #interchangeableSetsOf(subject: PredicateArguments, projection: Projection, key: number): number[][][] {
    const { nodes } = this.canonical
    return nodes.classes.map((members) => {
      const sets: number[][] = []
      for (const node of members) {
        const isLike = ([other]: readonly number[]) =>
          projection.keyOf(this.#renameArguments(subject, projection, nodes.exchange(other, node))) === key
        const set = sets.find(isLike)
        if (set) set.push(node)
        else sets.push([node])
      }
      return sets
    })
  }

  /** Renames the predicate's arguments, skipping messages and action if unread. The next call overwrites the result. */
  #renameArguments({ states, action }: PredicateArguments, { reads }: Projection, to: Permutation): PredicateArguments {
    const readsContents = reads.messages > messageReads.count
    const renamed = states.map(({ configuration, network }, index) => {
      const into = this.#renamedStates[index]
      if (readsContents) this.canonical.image(configuration, network, to, into)
      else this.canonical.imageOfConfiguration(configuration, to, into)
      return readsContents ? into : { configuration: into.configuration, network }
    })
    return { states: renamed, action: action && reads.action ? this.#renameAction(action, renamed[1], to) : action }
  }

  /** The action that the renamed nodes take. @param after the renamed state after the action */
  #renameAction(action: Action, after: VectorPair, to: Permutation): Action {
    const { model, renaming } = this.canonical
    if (action.type === 'input') {
      const event = renaming.inputs.event(action.node, action.event, to)
      return { ...action, event, node: renaming.value(action.node, to) as typeof action.node }
    }
    // Timer names are not renamed: all nodes of a role have the same timers, even if a name contains an id.
    if (action.type === 'timer') return { ...action, node: renaming.value(action.node, to) as typeof action.node }
    if (action.type === 'disconnect') {
      const ends = renaming.value(action.between, to) as readonly string[]
      const [one, other] = model.envelopes.ids.filter((id) => ends.includes(id))
      return { ...action, between: [one, other] }
    }
    if (action.type !== 'partition') return model.values.of(renaming.value(action, to)).value as Action
    const partition = model.environment.at(after.configuration[model.nodes.length], slot.partition)
    return { ...action, blocked: blockedLinks(model, partition) }
  }

  /** Evaluates the predicate and records what it reads. The returned `reads.facts` is valid until the next call. */
  #evaluate({ states, action }: PredicateArguments): { readonly value: TruthValue; readonly reads: PredicateReads } {
    const { views } = this
    let isActionRead = false
    const note = () => {
      isActionRead = true
    }
    const recorded = action ? [watchObject(action, note)] : []
    views.forget()
    const value = truthOf(() => {
      const seen = states.map(({ configuration, network }) => views.of(configuration, network))
      return this.predicate(...([...seen, ...recorded] as never[]))
    })
    const reads = { facts: views.read, messages: messageReadsOf(views), action: isActionRead }
    return { value, reads }
  }

  #refuseAsymmetry(to: Permutation): never {
    const { nodes } = this.canonical.model
    const names = movedNodes(to).map((node) => `${nodes[node].id} → ${nodes[to[node]].id}`)
    throw new ReductionRefused(
      'symmetry',
      `${this.name} does not mean the same of all nodes of a role: its value changes when nodes are renamed ` +
        `(${names.join(', ')}). If it names a node or an index, write it with some, every or filter instead.`,
    )
  }

  #refuseTooManyRenamings(count: number): never {
    throw new ReductionRefused(
      'symmetry',
      `to establish that ${this.name} treats all nodes alike, it would have to be evaluated in ${number(count)} ` +
        `renamings of one state; the limit is ${number(maxRenamingsPerState)}. Use fewer nodes, let it read less of each node, ` +
        'or check without `symmetry`.',
    )
  }
}

/** Describes facts by their content, so that if two states have the same projection, so do their renamings. */
function contentOf(views: Views, local: number, facts: ReadonlySet<RoleFact>): string {
  const { localStates, nodes, values } = views.model
  const { role } = nodes[localStates.all[local].node]
  const own = [...facts].filter((fact) => fact.role === role)
  return JSON.stringify(own.map((fact) => values.of(dataOf(fact, views.node(local))).name))
}

/**
 * Wraps a key's value in a list, which is empty if the key is missing. Existing checkpoints rely on these lists,
 * because the choice of representatives depends on how many values have been interned.
 */
function dataOf({ fact }: RoleFact, node: ReturnType<Views['node']>): unknown {
  if (fact.kind !== 'key') return fact.dataIn(node)
  return Object.hasOwn(node.context, fact.name) ? [fact.valueIn(node)] : []
}

type TruthValue = boolean | 'throws'

/** Treats a throw as a third truth value: the search may never reach this state, and only differences matter. */
export function truthOf(evaluate: () => unknown): TruthValue {
  try {
    return inAnyOrder(() => Boolean(evaluate()))
  } catch (error) {
    if (restartFor(error, 'order')) throw error
    return 'throws'
  }
}

/**
 * Verifies that the properties, the bound and the conditions of inputs are symmetric. A predicate that names a node or
 * an index can have different values in a state and in its renaming. So each predicate is compared in the states where
 * a search evaluates it, and in all their renamings; see {@link SymmetricPredicate}.
 */
export class SymmetricProperties {
  /** State predicates. `settled` marks the configurations in which the predicate is verified and reads no messages. */
  readonly #statePredicates: {
    readonly symmetric: SymmetricPredicate
    readonly action?: Action
    readonly settled: boolean[]
  }[] = []
  /** Predicates of the step properties, by name. */
  readonly #steps = new Map<string, SymmetricPredicate>()

  /** @throws ReductionRefused if symmetry does not preserve the verdict of a property */
  constructor(readonly canonical: Canonicaliser) {
    const { model, renaming } = canonical
    const views = new FactViews(model, (text) => renaming.numberOf(text) !== undefined)
    const { within } = model.protocol
    const add = (name: string, predicate: (state: never) => unknown) =>
      this.#statePredicates.push({ symmetric: new SymmetricPredicate(name, predicate, canonical, views), settled: [] })
    for (const [name, property] of propertiesOf(model.protocol)) {
      switch (property.decidedBy) {
        case 'state':
        case 'deadlock':
          if (property.judges) add(`the property "${name}"`, property.predicate)
          break
        case 'step':
          if (!property.judges) {
            throw new ReductionRefused(
              'symmetry',
              `"${name}" is about steps of an abstract machine. Its \`map\` may depend on single nodes, so renamed nodes may give ` +
                'other steps.',
            )
          }
          this.#steps.set(name, new SymmetricPredicate(`the property "${name}"`, property.predicate, canonical, views))
          break
        case 'observations':
          if (property.judges === 'pairs') {
            throw new ReductionRefused('symmetry', `"${name}" compares what single nodes observed.`)
          }
        // `RenamedObservers` verifies that the monitor treats ids as opaque names.
      }
    }
    const ids = idsByRole(model.protocol)
    const ofInputs = new Map<unknown, SymmetricPredicate>()
    for (const { input, node, name, predicate } of model.conditions.all) {
      if (node === undefined) add(name, predicate)
      else {
        // The node and the event are renamed with the state, like the action of a step.
        const { when, role, event, declared } = model.inputs[input]
        const isAllowed = (state: never, action: Action & { type: 'input' }) =>
          when!(state, { node: state[role][ids[role].indexOf(action.node)], event: action.event })
        const symmetric = getOrMake(ofInputs, declared, () => new SymmetricPredicate(name, isAllowed, canonical, views))
        this.#statePredicates.push({
          symmetric,
          action: { type: 'input', node: model.nodes[node].id, event },
          settled: [],
        })
      }
    }
    if (within) add('`within`', within as (state: never) => unknown)
  }

  get bytes(): number {
    const all = new Set([...this.#statePredicates.map(({ symmetric }) => symmetric), ...this.#steps.values()])
    return sumOf(all, ({ bytes }) => bytes)
  }

  /**
   * Compares the predicates in a state and in its renamings.
   *
   * @param number id of the configuration
   * @throws ReductionRefused if a predicate has a different value in a renaming of the state
   */
  compare(number: number, state: VectorPair): void {
    for (const { symmetric, action, settled } of this.#statePredicates) {
      settled[number] ||= !symmetric.verify({ states: [state], action }).messages
    }
  }

  forgetConfigurations(): void {
    for (const { settled } of this.#statePredicates) settled.length = 0
  }

  /** Index of a state predicate, for {@link comparePredicate}; -1 for any other function. */
  indexOf(predicate: unknown): number {
    return this.#statePredicates.findIndex(({ symmetric }) => symmetric.predicate === predicate)
  }

  /** Like {@link compare}, for one predicate. @returns what the predicate reads in the state and its renamings */
  comparePredicate(index: number, state: VectorPair): PredicateReads | undefined {
    return this.#statePredicates[index]?.symmetric.verify({ states: [state] })
  }

  /**
   * Compares the step properties for a transition and its renamings.
   *
   * @returns `true` if none of them reads the messages in flight
   * @throws ReductionRefused if a value differs
   */
  compareStep(before: VectorPair, coded: CodedAction, after: VectorPair): boolean {
    const action = actionOf(this.canonical.model, coded, before.configuration[coded.a])
    if (continuesStep(action)) return true
    let isOfConfiguration = true
    for (const symmetric of this.#steps.values()) {
      if (symmetric.verify({ states: [before, after], action }).messages) isOfConfiguration = false
    }
    return isOfConfiguration
  }
}
