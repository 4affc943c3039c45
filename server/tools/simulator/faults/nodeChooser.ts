/** Finds the nodes that a timeline or a workload names. */

import type { AnyStateMachine } from 'xstate'
import type { AnyOf, NodeView, Who } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { stateNodes } from '../../../engine/confinement/index.js'
import type { Random } from '../../../engine/search/index.js'
import type { VisibleWorld } from '../run/world.js'
import { OptionError, type Setting } from '../setting.js'

/** A node selector of a timeline, without its type parameters. */
type Named = Who<string, never>

export class NodeChooser {
  readonly #nodes: readonly { readonly id: string; readonly role: string }[]
  /** A workload asks again for each request. */
  readonly #byName = new Map<string, readonly number[]>()

  constructor(
    readonly run: VisibleWorld,
    readonly random: Random,
    /** The option that names the nodes, for error messages. */
    readonly option = 'timeline',
  ) {
    this.#nodes = run.memory.model.nodes
  }

  /**
   * Indices of the named nodes, in order.
   *
   * @throws OptionError if no node, role, place, state or tag has the name
   */
  nodes(who: Named): readonly number[] {
    if (typeof who === 'function') {
      const named = (who as (state: object) => string | readonly string[] | undefined)(this.run.view)
      return [named ?? []].flat().flatMap((id) => this.nodes(id))
    }
    if (typeof who === 'object') {
      const all = this.nodes((who as AnyOf).anyOf as Named)
      return all.length > 0 ? [all[this.random.below(all.length)]] : []
    }
    const { names, options } = this.run.setting
    const byName = getOrMake(this.#byName, who, () =>
      names.flatMap((own, number) => (own.includes(who) ? [number] : [])),
    )
    return byName.length > 0 || Object.hasOwn(options.places ?? {}, who) ? byName : this.#inState(who)
  }

  #inState(name: string): number[] {
    const views = Object.values(this.run.view).flatMap((role) => (Array.isArray(role) ? role : []))
    const known = this.run.memory.model.nodes.some(({ stepper }) => hasState(stepper.machine, name))
    if (!known) {
      const nodes = this.#nodes.slice(0, 5).map(({ id }) => id)
      throw new OptionError(
        `The simulation of "${this.run.setting.protocol.name}": ${this.option} names "${name}", which is not a node (${nodes.join(', ')}${this.#nodes.length > 5 ? ', ...' : ''}), a role, a place, or a state or tag of a machine.`,
      )
    }
    const ids = (views as NodeView<AnyStateMachine>[])
      .filter((node) => node.hasTag(name as never) || isIn(node.value, name))
      .map(({ id }) => id)
    return this.#nodes.flatMap(({ id }, number) => (ids.includes(id) ? [number] : []))
  }
}

/** Could a selector ever name a node of this role? */
export function mayName({ names, memory }: Setting, who: unknown, role: string): boolean {
  if (typeof who !== 'string') return true
  const isState = !names.some((own) => own.includes(who))
  return memory.model.nodes.some(
    (node, number) =>
      node.role === role && (isState ? hasState(node.stepper.machine, who) : names[number].includes(who)),
  )
}

/** Is a state of this name active? */
const isIn = (value: unknown, name: string): boolean =>
  typeof value === 'string'
    ? value === name
    : Object.entries((value ?? {}) as object).some(([key, below]) => key === name || isIn(below, name))

const hasState = ({ root }: AnyStateMachine, name: string): boolean =>
  stateNodes(root).some((state) => (state !== root && state.key === name) || state.tags.includes(name))
