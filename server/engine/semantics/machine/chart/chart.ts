/**
 * A machine as a table of microsteps. For a configuration and a type of event, a tree names the guard to ask next, and
 * its leaf has the actions to run and the next configuration.
 *
 * XState fills a missing branch by taking that microstep on a *skeleton*: a copy of the machine whose guards ask us,
 * and whose actions only write themselves down. So nothing here selects transitions, or knows which states they exit
 * and enter.
 */
import { type AnyMachineSnapshot, type AnyStateMachine, type EventObject, raise } from 'xstate'
import { getOrMake } from '../../../../common/util/collections.js'
import {
  type AnyStateNode,
  type AnyTransition,
  stateNodes,
  transitionsOf,
} from '../../../confinement/effects/stateNodes.js'
import { withData } from '../snapshots.js'

/** The active states and the history of a machine. */
export interface Configuration {
  /** A snapshot of the machine without data. */
  readonly snapshot: AnyMachineSnapshot
  readonly ofSkeleton: AnyMachineSnapshot
  readonly on: Map<string, Branch>
  readonly always: Branch
}

export interface Microstep {
  readonly transitions: readonly AnyTransition[]
  /** Exit, transition and entry actions, in order, as the machine lists them. */
  readonly actions: readonly unknown[]
  readonly to: Configuration
  /** True if XState makes a new snapshot, even if no action does. */
  readonly moves: boolean
  /** As in XState's `can`, a transition without target and actions does not count. */
  readonly isHandled: boolean
}

/** Evaluates the guards of a microstep. */
export interface Asker {
  holds(guard: unknown): boolean
}

/**
 * A node of a decision tree. It has a guard and two branches, or a microstep, or neither until XState has been asked.
 */
class Branch {
  guard: unknown
  yes: Branch | undefined
  no: Branch | undefined
  microstep: Microstep | undefined

  /** @param answers those of the guards above it */
  constructor(readonly answers: readonly boolean[]) {}
}

/** What XState has done so far in a microstep of the skeleton. */
interface Recording {
  ask(guard: unknown): boolean
  readonly actions: unknown[]
  /** XState's internal queue, into which it puts an event for each state that is done. */
  raised: EventObject[]
}

/** The event of a machine's start, on which XState goes straight to the eventless transitions. */
const start = 'xstate.init'
/** These mean more as a macrostep's first event than if they are raised. So the skeleton gets them in a wrapper. */
const reserved = ['*', start, 'xstate.stop']
const wrapper = 'xstate.raised'
/** Ends the skeleton's macrostep after its first microstep. */
const recorded = Symbol('recorded')

/** An invocation and an output depend on more than guards and actions, so their machines stay with XState. */
export const isCompilable = ({ root }: AnyStateMachine): boolean =>
  stateNodes(root).every(({ invoke, output }) => invoke.length === 0 && output === undefined)

export class Chart {
  readonly #skeleton: AnyStateMachine
  /** The machine's transitions, by those of the skeleton. */
  readonly #real = new Map<AnyTransition, AnyTransition>()
  readonly #byKey = new Map<string, Configuration>()
  /** By the list of active states, which snapshots share as long as the machine does not move. */
  readonly #byStates = new WeakMap<object, { readonly history: object; readonly configuration: Configuration }>()
  #recording: Recording | undefined

  /** @param machine a result of `prepareMachine` that is {@link isCompilable} */
  constructor(readonly machine: AnyStateMachine) {
    const StateMachine = machine.constructor as new (config: object, implementations: object) => AnyStateMachine
    this.#skeleton = new StateMachine(machine.config, machine.implementations)
    const select = this.#skeleton.getTransitionData.bind(this.#skeleton)
    this.#skeleton.getTransitionData = (snapshot, event) => select(snapshot, event.wrapped ?? event)
    const realNodes = stateNodes(machine.root)
    for (const [at, node] of stateNodes(this.#skeleton.root).entries()) this.#strip(node, realNodes[at])
  }

  configurationOf(snapshot: AnyMachineSnapshot): Configuration {
    const known = this.#byStates.get(snapshot._nodes)
    if (known?.history === snapshot.historyValue) return known.configuration
    const configuration = this.#configurationLike(snapshot)
    this.#byStates.set(snapshot._nodes, { history: snapshot.historyValue, configuration })
    return configuration
  }

  /** The microstep on an event. Only guards run. */
  on(from: Configuration, type: string, asker: Asker): Microstep {
    let root = from.on.get(type)
    if (!root) from.on.set(type, (root = new Branch([])))
    return this.#select(from, root, type, asker)
  }

  /** The eventless microstep, which has no transitions if none is enabled. */
  always(from: Configuration, asker: Asker): Microstep {
    return this.#select(from, from.always, undefined, asker)
  }

  #select(from: Configuration, root: Branch, type: string | undefined, asker: Asker): Microstep {
    let branch = root
    try {
      while (branch.guard !== undefined) branch = (asker.holds(branch.guard) ? branch.yes : branch.no)!
    } catch (error) {
      // XState words the error of a guard.
      return this.#record(from, branch, type, {
        holds() {
          throw error
        },
      })
    }
    return branch.microstep ?? this.#record(from, branch, type, asker)
  }

  /** Lets XState take the microstep. The guards that lead to `reached` are not asked again. */
  #record(from: Configuration, reached: Branch, type: string | undefined, asker: Asker): Microstep {
    let [branch, asked] = [reached, 0]
    const ask = (guard: unknown): boolean => {
      if (asked < reached.answers.length) return reached.answers[asked++]
      const answer = asker.holds(guard)
      const [yes, no] = [true, false].map((each) => new Branch([...branch.answers, each]))
      Object.assign(branch, { guard, yes, no })
      branch = answer ? yes : no
      return answer
    }
    this.#recording = { ask, actions: [], raised: [] }
    let microstep: Microstep = { transitions: [], actions: [], to: from, moves: false, isHandled: false }
    const _sendInspectionEvent = (event: { snapshot: AnyMachineSnapshot; _transitions?: AnyTransition[] }) => {
      if (event._transitions?.length) microstep = this.#recorded(from, event._transitions, event.snapshot)
      throw recorded
    }
    const event = type && reserved.includes(type) ? { type: wrapper, wrapped: { type } } : { type: type ?? start }
    try {
      this.#skeleton.transition(from.ofSkeleton, event, { self: {}, system: { _sendInspectionEvent } } as never)
    } catch (error) {
      if (error !== recorded) throw error
    }
    return (branch.microstep = microstep)
  }

  #recorded(from: Configuration, taken: readonly AnyTransition[], after: AnyMachineSnapshot): Microstep {
    const transitions = taken.map((transition) => this.#real.get(transition)!)
    return {
      transitions,
      actions: this.#note([]),
      to: this.#configurationLike(after),
      moves: after !== from.ofSkeleton,
      isHandled: transitions.some(({ target, actions }) => target !== undefined || actions.length > 0),
    }
  }

  /** Adds actions to the recording, after the events that XState has raised by itself. @returns all so far */
  #note(more: readonly unknown[]): unknown[] {
    const { actions, raised } = this.#recording!
    actions.push(...raised.splice(0).map((event) => raise(() => ({ ...event }))), ...more)
    return actions
  }

  #strip(node: AnyStateNode, real: AnyStateNode): void {
    const noting = (actions: readonly unknown[]) => {
      const resolve = (...[, snapshot, , , , extra]: unknown[]) => {
        this.#recording!.raised = (extra as { internalQueue: EventObject[] }).internalQueue
        this.#note(actions)
        return [snapshot]
      }
      return [Object.assign(() => {}, { resolve })] as never
    }
    node.entry = noting(real.entry)
    node.exit = noting(real.exit)
    if (node.config.initial !== undefined) node.initial.actions = noting(real.initial.actions)
    const reals = transitionsOf(real)
    for (const [at, transition] of transitionsOf(node).entries()) {
      const { actions, guard } = reals[at]
      this.#real.set(transition, reals[at])
      transition.actions = noting(actions)
      if (guard) transition.guard = () => this.#recording!.ask(guard)
    }
  }

  /** The order of the states counts, because XState moves regions in that order. */
  #configurationLike(snapshot: AnyMachineSnapshot): Configuration {
    const ordersOf = (nodes: readonly AnyStateNode[]) => nodes.map(({ order }) => order).join()
    const history = Object.entries<AnyStateNode[]>(snapshot.historyValue)
    const key = [snapshot.status, ordersOf(snapshot._nodes), ...history.map(([id, nodes]) => [id, ordersOf(nodes)])]
    return getOrMake(this.#byKey, JSON.stringify(key), () => {
      const movedTo = (machine: AnyStateMachine) => {
        const byOrder = new Map(stateNodes(machine.root).map((node) => [node.order, node]))
        const own = (nodes: readonly AnyStateNode[]) => nodes.map(({ order }) => byOrder.get(order))
        const historyValue = Object.fromEntries(history.map(([id, nodes]) => [id, own(nodes)]))
        return withData({ ...snapshot, machine, _nodes: own(snapshot._nodes), historyValue } as never, {}, {})
      }
      return {
        snapshot: movedTo(this.machine),
        ofSkeleton: movedTo(this.#skeleton),
        on: new Map(),
        always: new Branch([]),
      }
    })
  }
}
