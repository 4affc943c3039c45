/** Builds the protocols that have a mutant in them, and the one that probes for all mutants at once. */
import { partition } from 'es-toolkit'
import { type AnyStateMachine, and, assign, or } from 'xstate'
import type { Protocol } from '../../../../protocols/model/index.js'
import { withActions } from '../../../../protocols/model/roles/actionNames.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { AnyNode } from '../../../engine/code/syntax.js'
import { type Changes, copyOf, opaque, type Rewrite, unread } from '../code/copy.js'
import { CodeGraph } from '../code/graph.js'
import { allows } from '../variations.js'
import { operators } from './comparisons.js'
import type { ComparisonMutant, Mutant } from './mutant.js'
import { mutantsOf } from './mutants.js'
import { referenceOf, replaced } from './sites.js'

/** A forced guard often makes an eventless transition loop, and each microstep may add to the context. */
const maxIterations = 1000

const named = <F extends object>(name: string, action: F): F => Object.defineProperty(action, 'name', { value: name })

const isNumbered = (action: unknown): action is () => void =>
  typeof action === 'function' && ('resolve' in action || /^(|actions|entry|exit)$/.test(action.name))

/** Plain data, because a check reads all that a probe can reach, and a mutant leads to the whole engine. */
interface ProbedComparison {
  readonly operator: string
  readonly changes: { readonly index: number; readonly becomes: ComparisonMutant['becomes'] }[]
}

/** A disk matters only after a crash, and a sync only if the storage waits for it. */
function mayMatter({ kind }: Mutant, { faults, membership }: Protocol): boolean {
  if (kind !== 'durable' && kind !== 'sync') return true
  return (allows(faults.crash) || Boolean(membership)) && (kind === 'durable' || faults.storage?.sync === 'explicit')
}

export class Mutator {
  readonly mutants: readonly Mutant[]
  /** The names of those that are left out, because they cannot matter with the declared faults. */
  readonly needless: readonly string[]
  readonly #machines: Record<string, AnyStateMachine>
  readonly #graph: CodeGraph

  constructor(protocol: Protocol) {
    this.#machines = Object.fromEntries(Object.entries(protocol.nodes).map(([role, { machine }]) => [role, machine]))
    this.#graph = new CodeGraph(this.#machines)
    const [mutants, needless] = partition(mutantsOf(protocol, this.#graph), (each) => mayMatter(each, protocol))
    this.mutants = mutants
    this.needless = needless.map(({ name }) => name)
  }

  /** @param protocol has the original machines, in any environment */
  mutated(protocol: Protocol, mutant: Mutant | undefined, tick: Changes['tick']): Protocol {
    const rewrites = new Map<AnyNode, Rewrite>()
    if (mutant?.kind === 'comparison') {
      const { node, becomes } = mutant
      rewrites.set(node, (print) => {
        const [left, right] = [node.left, node.right].map((side) => `(${print(side)})`)
        // A parenthesis at the start of a line would continue the line before it.
        return typeof becomes === 'string'
          ? ` Boolean(${left} ${becomes} ${right})`
          : ` Boolean((${left}, ${right}, ${becomes}))`
      })
    }
    if (mutant?.kind === 'call') rewrites.set(mutant.node, () => ' undefined')
    // The protocol may name the action or its timer, so the machine keeps it among its implementations.
    const removed: Record<string, unknown> = {}
    const effects: Record<string, undefined> = {}
    const config: Changes['config'] = (machine, own) => {
      if (!mutant || !('machine' in mutant) || mutant.machine !== machine) return own
      const { forced, path } = mutant
      if (mutant.kind === 'guard') return replaced(own, path, () => unread(() => forced)) as object
      // `effects` names inline actions by their kind and number, so an empty one of the same kind takes the place.
      let empty: unknown
      const changed = replaced(own, path, (old: unknown) => {
        removed[referenceOf(old) ?? (isNumbered(old) ? 'removed action' : Object(old).name.replace(/^bound /, ''))] =
          typeof old === 'function' ? old : () => {}
        empty = isNumbered(old) ? named(old.name, 'resolve' in old ? assign({}) : () => {}) : []
        return empty
      }) as object
      return withActions(changed, (action, name) => {
        if (action === empty && protocol.nodes[mutant.role].effects?.[name]) effects[name] = undefined
        return action
      })
    }
    const spareActions: Changes['spareActions'] = (machine) => (machine === Object(mutant).machine ? removed : {})
    const copy = this.#with(protocol, { rewrites, config, tick, spareActions })
    if (!mutant) return copy
    const durable = protocol.nodes[mutant.role].durable?.filter(
      (key) => mutant.kind !== 'durable' || key !== mutant.key,
    )
    // Explicit storage without any durable key would be refused.
    const isDurable = Object.values({ ...protocol.nodes, [mutant.role]: { durable } }).some(
      (role) => role.durable?.length,
    )
    return copy.with({
      name: protocol.name,
      ...(!isDurable && { faults: { storage: undefined } }),
      nodes: {
        [mutant.role]: { durable, effects, ...(mutant.kind === 'isolation' && { machine: mutant.makeStore() }) },
      },
    })
  }

  /**
   * A protocol that behaves like the original. A mutant that it never reports has the same states, and needs no search.
   * @param infected receives the index of each mutant that would have computed another value
   */
  probed(protocol: Protocol, infected: Set<number>, tick: Changes['tick']): Protocol {
    const note = opaque((index: number) => void infected.add(index))
    const rewrites = new Map<AnyNode, Rewrite>()
    const entries = [...this.mutants.entries()]
    const comparisons: ProbedComparison[] = []
    const numbers = new Map<AnyNode, number>()
    for (const [index, mutant] of entries) {
      if (mutant.kind === 'durable' || mutant.kind === 'isolation' || mutant.kind === 'call') note(index)
      if (mutant.kind !== 'comparison') continue
      const { node, becomes } = mutant
      const number = getOrMake(numbers, node, () => comparisons.push({ operator: node.operator, changes: [] }) - 1)
      comparisons[number].changes.push({ index, becomes })
      rewrites.set(node, (print) => ` __probe(${number}, (${print(node.left)}), (${print(node.right)}))`)
    }
    const probe = (number: number, a: number, b: number) => {
      const { operator, changes } = comparisons[number]
      const result = operators[operator](a, b)
      for (const { index, becomes } of changes)
        if (result !== (typeof becomes === 'string' ? operators[becomes](a, b) : becomes)) infected.add(index)
      return result
    }
    // Inner and later sites come first, because a probe moves what is inside it and what follows it.
    const sites = entries
      .flatMap(([index, mutant]) => ('path' in mutant ? [{ index, ...mutant }] : []))
      .sort((a, b) => b.path.length - a.path.length || (Number(b.path.at(-1)) || 0) - (Number(a.path.at(-1)) || 0))
    const config: Changes['config'] = (machine, own) =>
      sites
        .filter((site) => site.machine === machine)
        .reduce((all, { index, path, kind, forced }) => {
          const noting = assign(unread(() => note(index) ?? {}))
          const probing = (old: never) =>
            kind === 'guard'
              ? (forced ? or : and)([old, unread(() => note(index) ?? !forced)])
              : [named('probe', noting), old]
          return replaced(all, path, probing) as typeof own
        }, own)
    return this.#with(protocol, { rewrites, config, probe, tick })
  }

  #with(protocol: Protocol, changes: Changes): Protocol {
    const config: Changes['config'] = (machine, own) => {
      const asked = own.options?.maxIterations
      const options = { ...own.options, maxIterations: Number.isFinite(asked) ? asked : maxIterations }
      return { ...changes.config?.(machine, own), options }
    }
    const machines = Object.entries(copyOf(this.#machines, this.#graph, { ...changes, config }))
    return protocol.with({
      name: protocol.name,
      nodes: Object.fromEntries(machines.map(([role, machine]) => [role, { machine }])),
    })
  }
}
