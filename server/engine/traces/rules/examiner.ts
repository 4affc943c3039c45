/** Takes a step of a node again, in a machine whose guards and actions report what decides it. */
import { isDeepStrictEqual } from 'node:util'
import type { AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import { givenTo, originOf } from '../../../../protocols/model/actions/action.js'
import { broadcast, reply, send } from '../../../../protocols/model/index.js'
import type { TransitionId } from '../../../common/report/trace/trace.js'
import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { toJson } from '../../../common/util/json.js'
import { type AnyFunction, isFunction } from '../../code/functions.js'
import { inOneSession } from '../../code/inspector.js'
import { type AnyTransition, faithfulCopyOf, stateNodes, transitionsOf, tryBriefly } from '../../confinement/index.js'
import { everyOutcome, isGuardTrue, Model, transitionId, treeOf } from '../../semantics/index.js'
import { type Condition, Copies, type Operand, type Reports, type Result, type Written } from './reporting.js'

export interface Tested extends Condition {
  /** `guard`: that of a transition on an event. `always`: that of an eventless one. Otherwise it is in an action. */
  readonly of?: 'guard' | 'always'
}

export interface Examined {
  /** In the order of their evaluation. */
  readonly conditions: readonly Tested[]
  readonly operands: readonly Operand[]
  readonly writes: readonly Written[]
  /** The guard whose error has stopped the node. */
  readonly throwing?: { readonly name: string | undefined; readonly code: AnyFunction } | undefined
}

/** Outcomes of a step that are tried, to find the one that a run has taken. */
const maxOutcomes = 64

/** What the step is known to have done. */
interface Known {
  readonly taken: readonly TransitionId[]
  /** The local state after it. */
  readonly next: number
  readonly isChosen?: (chosen: readonly unknown[]) => boolean
}

interface Given {
  readonly context: object
  readonly event: EventObject
}

const placesOf = (taken: readonly TransitionId[]): string =>
  JSON.stringify(taken.flatMap(({ actor, state, on, order }) => (actor ? [] : [state, on, order])))

const examiners = new WeakMap<Model, Examiner>()

/**
 * @param event `undefined` for a restart
 * @returns `undefined` if the step cannot be taken again apart from its run, as when it needs a child of the node
 */
export const examine = (
  model: Model,
  local: number,
  event: EventObject | undefined,
  known: Known,
): Examined | undefined =>
  unlessThrown(() =>
    tryBriefly(() =>
      inOneSession(() => getOrMake(examiners, model, () => new Examiner(model)).of(local, event, known)),
    ),
  )

/** A copy of one of XState's actions or guards, which is never called: XState reads its properties. */
const changed = <F extends object>(builtin: F, parts: object): F => Object.assign(() => {}, builtin, parts)

const noReports = (): Reports => ({ conditions: [], operands: [], writes: [] })

class Examiner {
  /** A second model, whose machines the examiner changes. Using the check's model would also distort its coverage. */
  readonly #scratch: Model
  readonly #copies = new Copies()
  readonly #changed = new Set<AnyStateMachine>()
  #reports: Reports = noReports()
  #throwing: Examined['throwing']

  constructor(readonly model: Model) {
    this.#scratch = new Model(model.protocol)
  }

  of(local: number, event: EventObject | undefined, { taken, next, isChosen }: Known): Examined | undefined {
    const { localStates, nodes, protocol } = this.model
    const { node, chart, context, shape, survivors } = localStates.all[local]
    if ((event && chart?.status !== 'active') || nodes[node].kind.isGenerated) return undefined
    const { stepper } = this.#scratch.nodes[node]
    this.#report(stepper.machine, protocol.nodes[nodes[node].role].machine)
    stepper.time = localStates.timeOf(local)
    // With its counters, the node generates the same ids as in the run.
    const tree = chart && treeOf(chart) && { ...treeOf(chart), actors: [], children: [] }
    const take = () => {
      this.#reports = noReports()
      this.#throwing = undefined
      const given = { context, event, durable: survivors?.[0].value as object | undefined }
      const own = faithfulCopyOf(given, (part) => stepper.inPlace!.isConstant(part)) as typeof given
      if (!own.event) return stepper.start(nodes[node].inputs[shape.input], own.durable)
      const snapshot = stepper.machine.resolveState({ value: chart!.value, context: own.context })
      return stepper.stepOnce(Object.assign(snapshot, tree && { tree }), own.event)
    }
    let tried = 0
    for (const { result, choices } of everyOutcome(take)) {
      if (tried++ === maxOutcomes) break
      if (choices.length > 0 && !isChosen?.(choices.map(({ options, index }) => options[index]))) continue
      const isSame =
        placesOf(result.transitions.map(transitionId)) === placesOf(taken) &&
        isDeepStrictEqual(toJson(result.snapshot.context), toJson(localStates.all[next].context))
      const failsAlike = (result.snapshot.status === 'error') === (localStates.all[next].chart?.status === 'error')
      return isSame && failsAlike ? { ...this.#reports, throwing: this.#throwing } : undefined
    }
    return undefined
  }

  /** Replaces the functions of a prepared machine. Its plain actions stay, since their text decides whether they run. */
  #report(machine: AnyStateMachine, declared: AnyStateMachine): void {
    if (this.#changed.has(machine)) return
    this.#changed.add(machine)
    const { guards, actions } = machine.implementations
    for (const [name, guard] of Object.entries(declared.implementations.guards)) guards[name] = this.#guard(guard, name)
    for (const [name, action] of Object.entries(actions)) actions[name] = this.#action(action)
    for (const node of stateNodes(machine.root)) {
      const originals = transitionsOf(declared.getStateNodeById(node.id))
      node.entry = node.entry.map(this.#action)
      node.exit = node.exit.map(this.#action)
      for (const [index, transition] of transitionsOf(node).entries()) {
        Object.assign(transition, { actions: transition.actions.map(this.#action) })
        transition.guard &&= this.#deciding(transition, this.#guard(originals[index].guard))
      }
    }
  }

  #reporting<F>(original: F, result?: Result): F {
    if (!isFunction(original)) return original
    const reporting = (...args: unknown[]) => this.#copies.run(original, result, args, this.#reports)
    return Object.defineProperty(reporting, 'length', { value: original.length }) as F
  }

  #guard<G>(guard: G, name?: string): G {
    if (!isFunction(guard)) return guard
    if ('check' in guard) {
      const guards = Object(guard).guards?.map((each: unknown) => this.#guard(each))
      return changed(guard, { guards })
    }
    return ((...args: unknown[]) => {
      const own = noReports()
      this.#throwing = { name, code: guard }
      const value = Boolean(this.#copies.run(guard, 'test', args, own))
      this.#throwing = undefined
      const last = own.conditions.at(-1)
      const told = own.conditions.flatMap(({ statements }) => statements)
      // All that can be said of a guard that reads nothing is its name.
      if (last && name && told.length === 0) {
        told.push({ text: `\`${name}\` is ${value}`, paths: [], fields: [] })
        own.operands.push({ ...told[0], value, place: last.place })
      }
      this.#reports.operands.push(...own.operands.map((each) => ({ ...each, name })))
      if (last) this.#reports.conditions.push({ ...last, value, statements: told })
      return value
    }) as G
  }

  /** A guard that reports as one condition. Of the parts of an `and` or an `or`, those that agree with the last decide. */
  #deciding(transition: AnyTransition, guard: unknown): never {
    const check = (snapshot: AnyMachineSnapshot, { context, event }: Given) => {
      const { conditions } = this.#reports
      const first = conditions.length
      const value = isGuardTrue(guard, { ...snapshot, context } as AnyMachineSnapshot, event)
      const parts = conditions.splice(first).filter((each, _, all) => each.value === all.at(-1)!.value)
      const statements = parts.flatMap((each) => each.statements)
      const of = transition.eventType === '' ? 'always' : 'guard'
      if (parts.length > 0) conditions.push({ ...parts.at(-1)!, value, statements, of } as Tested)
      return value
    }
    return Object.assign(() => false, { check }) as never
  }

  #action = <A>(action: A): A => {
    if (!isFunction(action)) return action
    const { assignment, collect, event } = Object(action)
    const { to, message, when, options } = givenTo(collect ?? event ?? action) ?? {}
    const sent = this.#reporting(message) as never
    switch (originOf(action)?.creator) {
      case 'send':
        return message ? (send(to as never, sent) as A) : action
      case 'reply':
        return message ? (reply(sent, (when && { when: this.#reporting(when, 'test') }) as never) as A) : action
      case 'broadcast':
        return message ? (broadcast(sent, options as never) as A) : action
      case undefined:
        break
      default:
        return action
    }
    if (collect) return changed(action, { collect: this.#reporting(collect) })
    if (isFunction(assignment)) return changed(action, { assignment: this.#reporting(assignment) })
    if (!assignment) return action
    const byKey = Object.entries(assignment).map(([key, each]) => [key, this.#reporting(each, { key })])
    return changed(action, { assignment: Object.fromEntries(byKey) })
  }
}
