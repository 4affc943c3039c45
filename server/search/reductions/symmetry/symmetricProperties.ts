/**
 * Verifies that the properties are symmetric. A predicate that names a node or an index can have different values in a
 * state and in its renaming. So each predicate is evaluated in the states that a search judges and in their renamings:
 * in all of them if there are few, otherwise in a sample.
 */
import type { Action, Property } from '../../../../protocols/model/index.js'
import { propertiesOf } from '../../../properties/index.js'
import { areEqual, inAnyOrder, type Model, OrderMatters, type VectorPair, Views } from '../../../semantics/index.js'
import { Random } from '../../random.js'
import { NumberedPairs } from '../numbered.js'
import { examination } from '../partialOrder/notedViews.js'
import { ReductionRefused } from '../refusal.js'
import type { Canonical } from './canonical.js'
import type { Renaming } from './renaming.js'
import type { SymmetricNodes } from './symmetricNodes.js'

interface Predicate {
  readonly name: string
  readonly evaluate: (state: object) => unknown
  /** Configurations in which the predicate is compared and does not depend on the network, by number. */
  readonly settled: boolean[]
  /**
   * Comparisons in which the predicate read only some roles: the set of these roles as bits, and for each set the
   * numbers of the local states that the nodes of these roles had.
   */
  readonly byRoles: Map<number, Set<number>>
}

type StepProperty = Extract<Property<never>, { kind: 'step' }>

export class SymmetricProperties {
  readonly #predicates: Predicate[] = []
  readonly #steps: { readonly name: string; readonly property: StepProperty }[] = []
  readonly #random = new Random(1)
  /** Nodes of each role, and the role's bit, by name. */
  readonly #roles = new Map<string, { readonly bit: number; readonly nodes: readonly number[] }>()
  readonly #keys = new NumberedPairs()
  /** Roles that the current evaluation has read, as bits; {@link everything} if it has read anything else. */
  #rolesRead = 0
  readonly #renamed: VectorPair
  readonly #after: VectorPair

  constructor(
    readonly model: Model,
    readonly nodes: SymmetricNodes,
    readonly renaming: Renaming,
    readonly canonical: Canonical,
    readonly views = new Views(model),
  ) {
    for (const role of new Set(model.nodes.map((node) => node.role))) {
      const members = model.nodes.flatMap((node, number) => (node.role === role ? [number] : []))
      this.#roles.set(role, { bit: 1 << this.#roles.size, nodes: members })
    }
    const vectors = () => ({
      configuration: new Int32Array(model.width),
      network: new Int32Array(model.nodes.length),
    })
    this.#renamed = vectors()
    this.#after = vectors()
    const { within } = model.protocol
    const add = (name: string, evaluate: (state: never) => unknown) =>
      this.#predicates.push({ name, evaluate: evaluate as Predicate['evaluate'], settled: [], byRoles: new Map() })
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
          this.#steps.push({ name, property })
          break
        case 'path':
          throw new ReductionRefused(
            'symmetry',
            `"${name}" is about fair paths, and the fairness of a single node or link is lost when nodes are exchanged.`,
          )
        case 'observations':
          if (property.judges === 'pairs') {
            throw new ReductionRefused('symmetry', `"${name}" compares what single nodes observed.`)
          }
          // `RenamedObservers` verifies that the monitor treats ids as mere names.
          if (!model.observers.all.some((observer) => observer.property === name && observer.mayPend)) break
          throw new ReductionRefused(
            'symmetry',
            `${property.kind === 'monitor' ? `the monitor of "${name}" has states tagged pending, which` : `"${name}"`} is about ` +
              'fair paths, and the fairness of a single node or link is lost when nodes are exchanged.',
          )
      }
    }
    for (const { event, when } of model.inputs) if (when) add(`the condition of input ${event.type}`, when)
    if (within) add('`within`', within as (state: never) => unknown)
  }

  get judgesSteps(): boolean {
    return this.#steps.length > 0
  }

  /**
   * Compares the predicates in a state and in its renamings.
   *
   * @param number number of the configuration
   * @throws ReductionRefused if a predicate has another value in a renaming of the state
   */
  compare(number: number, state: VectorPair): void {
    for (let i = 0; i < this.#predicates.length; i++) {
      const predicate = this.#predicates[i]
      if (!predicate.settled[number] && this.#compare(predicate, state)) predicate.settled[number] = true
    }
  }

  /** Does the same as {@link compare} for one predicate. `views` has noticed all that it reads in the renamings. */
  compareOne(evaluate: unknown, state: VectorPair): void {
    const predicate = this.#predicates.find((each) => each.evaluate === evaluate)
    if (predicate) this.#compare(predicate, state)
  }

  /** @returns `true` if the comparison holds for all states with the same configuration */
  #compare(predicate: Predicate, state: VectorPair): boolean {
    if (this.#isCompared(predicate, state.configuration)) return true
    this.views.networkRead = false
    this.#rolesRead = 0
    const value = this.#valueOf(predicate, state)
    for (const to of this.nodes.sample((bound) => this.#random.below(bound))) {
      const { networkRead } = this.views
      this.canonical.imageOfConfiguration(state.configuration, to, this.#renamed)
      if (!networkRead && areEqual(this.#renamed.configuration, state.configuration)) continue
      if (!networkRead && this.#valueOf(predicate, this.#renamed) === value && !this.views.networkRead) continue
      // The predicate reads the network, in the state or in its renaming.
      this.canonical.image(state.configuration, state.network, to, this.#renamed)
      if (this.#valueOf(predicate, this.#renamed) !== value) this.#refuse(predicate.name, to)
    }
    if (this.views.networkRead) return false
    if (this.#rolesRead === everything) return true
    const known = predicate.byRoles.get(this.#rolesRead) ?? new Set()
    predicate.byRoles.set(this.#rolesRead, known.add(this.#keyOf(this.#rolesRead, state.configuration)))
    return true
  }

  /** Was the predicate compared in a configuration that differs only in roles which it did not read there? */
  #isCompared({ byRoles }: Predicate, configuration: Int32Array): boolean {
    for (const [roles, known] of byRoles) if (known.has(this.#keyOf(roles, configuration))) return true
    return false
  }

  #keyOf(roles: number, configuration: Int32Array): number {
    let key = roles
    for (const { bit, nodes } of this.#roles.values()) {
      if ((roles & bit) === 0) continue
      for (const node of nodes) key = this.#keys.of(-1 - key, configuration[node])
    }
    return key
  }

  /** Compares the step properties for a transition and its renamings. @throws ReductionRefused if a value differs */
  compareStep(before: VectorPair, after: VectorPair, action: Action): void {
    for (const { name, property } of this.#steps) {
      const evaluate = (from: VectorPair, to: VectorPair, what: Action) =>
        outcome(() =>
          property.predicate(
            this.views.of(from.configuration, from.network) as never,
            this.views.of(to.configuration, to.network) as never,
            what,
          ),
        )
      const value = evaluate(before, after, action)
      for (const to of this.nodes.sample((bound) => this.#random.below(bound))) {
        this.canonical.image(before.configuration, before.network, to, this.#renamed)
        this.canonical.image(after.configuration, after.network, to, this.#after)
        const renamed = this.renaming.value(action, to) as Action
        if (evaluate(this.#renamed, this.#after, renamed) !== value) this.#refuse(`the property "${name}"`, to)
      }
    }
  }

  /** Does a transition violate a step property? */
  violates(name: string, before: VectorPair, after: VectorPair, action: Action): boolean {
    const found = this.#steps.find((step) => step.name === name)
    return (
      found !== undefined &&
      !found.property.predicate(
        this.views.of(before.configuration, before.network) as never,
        this.views.of(after.configuration, after.network) as never,
        action,
      )
    )
  }

  #valueOf(predicate: Predicate, { configuration, network }: VectorPair): boolean | 'throws' {
    return outcome(() => predicate.evaluate(this.#noting(this.views.of(configuration, network))))
  }

  /** Returns a view that records which roles are read. */
  #noting(view: object): object {
    const noteAll = () => {
      this.#rolesRead = everything
    }
    return new Proxy(view, {
      get: (target, key) => {
        const bit = typeof key === 'string' ? this.#roles.get(key)?.bit : undefined
        // `Views` records itself whether the messages are read.
        if (bit !== undefined) this.#rolesRead |= bit
        else if (key !== 'messages') noteAll()
        return Reflect.get(target, key, target)
      },
      ...examination(noteAll),
    })
  }

  #refuse(what: string, to: readonly number[]): never {
    const { nodes } = this.model
    const moved = to.flatMap((other, index) => (other === index ? [] : [`${nodes[index].id} → ${nodes[other].id}`]))
    throw new ReductionRefused(
      'symmetry',
      `${what} does not mean the same of all nodes of a role: its value changes when nodes are renamed ` +
        `(${moved.join(', ')}). If it names a node or an index, write it with some, every or filter instead.`,
    )
  }
}

/** All bits: the predicate may depend on anything. */
const everything = -1

/**
 * Value of a predicate, or `'throws'`. An error is treated like a value, because the search may never judge this state.
 * Only a difference between renamings counts.
 */
function outcome(evaluate: () => unknown): boolean | 'throws' {
  try {
    return inAnyOrder(() => Boolean(evaluate()))
  } catch (error) {
    if (error instanceof OrderMatters) throw error
    return 'throws'
  }
}
