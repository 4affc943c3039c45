/** Coverage: the states, transitions, guards and messages that computed steps have used. */

import { type AnyMachineSnapshot, type AnyStateMachine, and, not, or, stateIn } from 'xstate'
import type { VacuityReport } from '../../common/report/report.js'
import type { TransitionId } from '../../common/report/trace/trace.js'
import { getOrMake } from '../../common/util/collections.js'
import { actorTrigger, anonymousGuard, transitionText as describe, siteText } from '../../common/wording/transitions.js'
import { kindOf } from '../code/nodeKind.js'
import { type AnyStateNode, type AnyTransition, stateNodes, transitionsOf } from '../confinement/effects/stateNodes.js'
import { Substitutions } from '../confinement/substitutions.js'
import { isObject } from '../confinement/values/identity/parts.js'
import { keysIn } from '../confinement/values/orders.js'
import { running } from '../confinement/values/running.js'
import { actorsBeyondBound, childNameOf } from './actors/tree.js'
import { OtherIds } from './ids/otherIds.js'

/** Parts of a protocol that no computed step has used, as texts such as `server: waiting`. */
export type Gaps = Record<Exclude<keyof VacuityReport, 'neverFalse' | 'antecedents'>, string[]>

/** Type of an event, and the role that receives it. */
interface Received {
  readonly role: string
  readonly type: string
}

type Guard = ((...args: unknown[]) => unknown) & { check?: unknown }

export class Coverage {
  /** Has a step left a node with the status `error`? */
  hasErrors = false
  /** Has a step recorded that an operation failed? */
  hasFailures = false
  /** Has a property, a bound or a condition read `messages`? */
  hasReadMessages = false
  /** The types of all observations. */
  readonly emitted = new Set<string>()
  /** For each type of operation that was invoked: has one got a result? Those without a type count as `''`. */
  readonly operations = new Map<string, boolean>()
  /** The monitors and refinements whose machines have changed, and the consistency models that a stale read would violate. */
  readonly testedObservers = new Set<string>()
  readonly questions = new Questions()
  readonly otherIds = new OtherIds()
  /** Has a process invoked the operation for whose result it was still waiting? */
  hasRepeatedOperation = false
  /** The inputs whose `when` has been true, as indices of `Model.inputs`. */
  readonly allowedInputs = new Set<number>()
  /** The bounds on live children that steps have exceeded. */
  readonly excesses = new Map<string, { readonly role: string; readonly name: string; readonly max: number }>()
  /** What the machines of properties and their copies have skipped, each with the name of its machine. */
  readonly propertySubstitutions = new Map<Substitutions, string>()
  readonly #guards = new Map<string, { true: boolean }>()
  /** Each guard at each transition, and each member of an `and` there. */
  readonly #sites: { role: string; transition: AnyTransition; guard: unknown; wasFalse: boolean }[] = []
  readonly #machines = new Map<string, AnyStateMachine>()
  readonly #judging: { name: string; machine: AnyStateMachine; awaits: boolean }[] = []
  readonly #observed = new Set<string>()
  readonly #taken = new Set<AnyTransition>()
  readonly #entered = new Set<AnyStateNode>()
  /** For each delivered message type: has a receiver ever handled it? */
  readonly #delivered = new Map<string, boolean>()
  /** Types of the delivered messages, by the role of the receiver. */
  readonly #received = new Map<string, Set<string>>()
  /** By type of message: a role that has handled it, so that there is nothing more to note. */
  readonly #latestHandlers = new Map<string, string>()
  readonly #occurred = new Set<string>()

  /** Copy of a machine that records the evaluations of its named guards. */
  watch(role: string, machine: AnyStateMachine): AnyStateMachine {
    const guards: Record<string, Guard> = {}
    for (const [name, guard] of Object.entries((machine.implementations.guards ?? {}) as Record<string, Guard>)) {
      const results = { true: false }
      this.#guards.set(`${role}: ${name}`, results)
      // XState reads properties of the functions that and(), or() and not() return, so these functions are not wrapped.
      // They are never listed as gaps, because the named guards inside them are recorded separately.
      if (typeof guard !== 'function' || 'check' in guard) {
        results.true = true
        continue
      }
      guards[name] = (...args: unknown[]) => {
        const result = guard(...args)
        results.true ||= Boolean(result)
        return result
      }
    }
    return machine.provide({ guards } as never)
  }

  machines(byRole: Readonly<Record<string, AnyStateMachine>>): void {
    for (const [role, machine] of Object.entries(byRole)) {
      this.#machines.set(role, machine)
      for (const transition of transitionsIn(machine))
        transition.guard &&= this.#watchSite(role, transition, transition.guard) as never
    }
  }

  #watchSite(role: string, transition: AnyTransition, guard: unknown): unknown {
    if (operatorOf(guard) === 'and')
      return and(Object(guard).guards.map((member: unknown) => this.#watchSite(role, transition, member)))
    const site = { role, transition, guard, wasFalse: false }
    this.#sites.push(site)
    const noteFalse = () => {
      site.wasFalse = true
      return false
    }
    return Object.assign(or([guard as never, noteFalse]), { written: guard })
  }

  /** Guards that have never blocked a transition that was taken, as `role: guard in state on event`. */
  neverFalse(): string[] {
    return this.#sites.flatMap(({ role, transition, guard, wasFalse }) =>
      wasFalse || !this.#taken.has(transition)
        ? []
        : [`${role}: ${guardText(guard)} in ${siteText(transitionId(transition))}`],
    )
  }

  /** A place for the assumptions about the running property or condition. */
  substitutionsOfCondition(): Substitutions {
    const substitutions = new Substitutions()
    this.propertySubstitutions.set(substitutions, running.property ?? 'a condition')
    return substitutions
  }

  /**
   * Adds the machine of a property: a monitor, or the abstract machine of a refinement.
   *
   * @param awaits true if the machine receives the nodes' observations as events
   */
  judging(name: string, machine: AnyStateMachine, substitutions: Substitutions, awaits = false): void {
    this.propertySubstitutions.set(substitutions, name)
    // Keep only the first machine with this name, which the search uses. Minimising a counterexample adds copies.
    if (!this.#judging.some((known) => known.name === name)) this.#judging.push({ name, machine, awaits })
  }

  operation(operation: unknown, hasResult: boolean): void {
    const { type } = Object(operation) as { type?: unknown }
    const name = typeof type === 'string' ? type : ''
    if (hasResult || !this.operations.has(name)) this.operations.set(name, hasResult)
  }

  /** Records an observation. @param transitions transitions that a monitor took on it */
  observed(type: string, transitions: readonly AnyTransition[]): void {
    this.#observed.add(type)
    this.#pass(transitions)
  }

  /** Records the observations that the monitors of another model of the same protocol have received. */
  observedIn(other: Coverage): void {
    for (const type of other.#observed) this.#observed.add(type)
  }

  took(transitions: readonly AnyTransition[]): void {
    for (const transition of transitions) {
      if (this.#taken.has(transition)) continue
      this.#taken.add(transition)
      this.#occurred.add(transition.eventType)
      this.#pass([transition])
    }
  }

  hasTaken(transition: AnyTransition): boolean {
    return this.#taken.has(transition)
  }

  #pass(transitions: readonly AnyTransition[]): void {
    for (const transition of transitions) {
      // Count the source too: a state that an eventless transition leaves at once appears in no snapshot.
      for (const node of [transition.source, ...(transition.target ?? [])])
        for (let at: AnyStateNode | undefined = node; at; at = at.parent) this.#entered.add(at)
    }
  }

  /** Records a snapshot of a node's machine. */
  reached(role: string, snapshot: AnyMachineSnapshot): void {
    this.visited(snapshot._nodes)
    this.hasErrors ||= snapshot.status === 'error'
    const excess = actorsBeyondBound(snapshot)
    if (excess) this.excesses.set(`${role} ${excess.name}`, { role, ...excess })
  }

  /** Records the active states of a snapshot. */
  visited(nodes: readonly AnyStateNode[]): void {
    for (const node of nodes) this.#entered.add(node)
  }

  delivered(type: string, role: string, handled: boolean): void {
    if (this.#latestHandlers.get(type) === role) return
    if (handled) this.#latestHandlers.set(type, role)
    // A service needs this method only if a connection can hold something.
    const isOptional = type === 'disconnected' && kindOf(this.#machines.get(role)!).isGenerated
    this.#delivered.set(type, handled || isOptional || (this.#delivered.get(type) ?? false))
    getOrMake(this.#received, role, () => new Set()).add(type)
  }

  /**
   * Lists everything that no step has used.
   *
   * @param given events that the declared inputs send, with the roles that receive them
   * @param messages messages that were sent, with the roles of their receivers
   */
  gaps(given: readonly Received[], messages: readonly Received[]): Gaps {
    const inputs = given.map(({ type }) => type)
    const sent = messages.map(({ type }) => type)
    const nameOf = ({ role, type }: Received) => `${role}: ${type}`
    const received = [...this.#received].flatMap(([role, types]) => [...types].map((type) => nameOf({ role, type })))
    const undelivered = new Set(messages.map(nameOf).filter((name) => !received.includes(name)))
    const reached = new Set([...received, ...undelivered, ...given.map(nameOf)])
    const byRole = (list: (machine: AnyStateMachine) => string[]) =>
      [...this.#machines].flatMap(([role, machine]) => list(machine).map((text) => `${role}: ${text}`))
    const isUntaken = (transition: AnyTransition) => !this.#taken.has(transition)
    const isUnsent = (type: string) => !this.#occurred.has(type) && !inputs.includes(type) && !sent.includes(type)
    // Sort the two lists whose order depends on threads and workers. The others are in declaration order.
    const gaps: Gaps = {
      states: byRole((machine) => this.unentered(machine)),
      transitions: byRole((machine) => transitionsIn(machine).filter(isUntaken).map(transitionText)),
      guards: [...this.#guards].flatMap(([name, results]) => (results.true ? [] : name)),
      unhandledMessages: [...this.#delivered].flatMap(([type, handled]) => (handled ? [] : type)).sort(),
      unsentMessages: awaitedBy([...this.#machines.values()]).filter(isUnsent),
      undeliveredMessages: [...undelivered].sort(),
      unreceivedMessages: byRole((machine) => this.#unreceived(machine, sent)).filter((name) => !reached.has(name)),
      unseenObservations: [],
    }
    for (const { name, machine, awaits } of this.#judging) this.#gapsOfJudging(name, machine, awaits, gaps)
    return gaps
  }

  /** Paths of the states of a machine that were never entered. */
  unentered({ root }: AnyStateMachine): string[] {
    return stateNodes(root)
      .filter((node) => node !== root && node.type !== 'history' && !this.#entered.has(node))
      .map(({ path }) => path.join('.'))
  }

  /** Messages that were sent and for which a machine has transitions, but never took one. */
  #unreceived(machine: AnyStateMachine, sent: readonly string[]): string[] {
    const all = transitionsIn(machine)
    const types = new Set(all.map(({ eventType }) => eventType).filter((type) => sent.includes(type)))
    for (const transition of all) if (this.#taken.has(transition)) types.delete(transition.eventType)
    return [...types]
  }

  /**
   * Adds the gaps of a property's machine: states, and observations that were never made. States tagged `violation` are
   * not gaps, because a correct protocol never enters them. Transitions and guards are left out, because most of them
   * lead to such states.
   */
  #gapsOfJudging(name: string, machine: AnyStateMachine, awaits: boolean, gaps: Gaps): void {
    for (const node of stateNodes(machine.root)) {
      const entered = node === machine.root || node.type === 'history' || this.#entered.has(node)
      if (!entered && !isViolation(node)) gaps.states.push(`${name}: ${node.path.join('.')}`)
    }
    for (const type of awaitedBy([machine])) {
      if (awaits && !this.#observed.has(type)) gaps.unseenObservations.push(`${name}: ${type}`)
    }
  }
}

/** The transitions that the author answers for. Nobody needs every command of a ready-made store. */
export const transitionsIn = (machine: AnyStateMachine): AnyTransition[] =>
  kindOf(machine).hidden ? [] : stateNodes(machine.root).flatMap(transitionsOf)

/** Types of the events for which machines have transitions, without wildcards and XState's own events. */
function awaitedBy(machines: readonly AnyStateMachine[]): string[] {
  const types = new Set(machines.flatMap(transitionsIn).map(({ eventType }) => eventType))
  return [...types].filter((type) => !/^xstate\.|\*|^$/.test(type))
}

/** Does the state, or a state around it, have the tag `violation`? */
export const isViolation = (node: AnyStateNode): boolean =>
  node.tags.includes('violation') || (node.parent !== undefined && isViolation(node.parent))

/** Readable parts of a transition. `on` is one of "on requestVote", "after electionTimeout", "always", "when done", "onError". */
export function transitionParts({ source, eventType, guard, target }: AnyTransition) {
  const path = (node: unknown) => (node as AnyStateNode).path.join('.')
  const after = /^xstate\.after\.(.*)$/s.exec(eventType)?.[1]
  const delay = after?.endsWith(`.${source.id}`) ? after.slice(0, -source.id.length - 1) : after
  const done = eventType.startsWith('xstate.done.state.')
  return {
    source: path(source),
    on: delay !== undefined ? `after ${delay}` : done ? 'when done' : eventType ? onEvent(source, eventType) : 'always',
    guard: guard === undefined ? undefined : guardText(guard),
    target: target?.map((node) => path(node) || 'any state') ?? [],
  }
}

/** Type prefixes of the events that an `invoke` handles. The id of the actor follows the prefix. */
const actorEvents = [
  ['onDone', 'xstate.done.actor.'],
  ['onError', 'xstate.error.actor.'],
  ['onSnapshot', 'xstate.snapshot.'],
] as const

/** Trigger of a transition on an event, as the user has written it. */
function onEvent({ invoke }: AnyStateNode, type: string): string {
  for (const [key, prefix] of actorEvents) {
    const invocation = invoke.findIndex((each) => each[key] !== undefined && type === prefix + each.id)
    if (invocation >= 0) return actorTrigger(key, invocation)
  }
  return `on ${type}`
}

/** Identifies a transition in its machine. `order` is its index among the state's transitions on the same event. */
export function transitionId(transition: AnyTransition): TransitionId {
  const { source, eventType } = transition
  const alike = eventType ? (source.transitions.get(eventType) ?? []) : (source.always ?? [])
  const actor = childNameOf(source.machine)
  const { source: state, on, guard, target } = transitionParts(transition)
  return { state, on, order: alike.indexOf(transition), ...(actor && { actor }), ...(guard && { guard }), target }
}

/** A transition in words: "follower on requestVote [upToDate] → candidate"; of a child: "job: working onDone → done". */
export function transitionText(transition: AnyTransition): string {
  const actor = childNameOf(transition.source.machine)
  return `${actor ? `${actor}: ` : ''}${describe(transitionParts(transition))}`
}

/** Function with which XState evaluates a combined guard. It shows whether and(), or() or not() made the guard. */
const checkOf = (guard: unknown) => (guard as { check?: unknown }).check
const operators = new Map([
  [checkOf(and([])), 'and'],
  [checkOf(or([])), 'or'],
  [checkOf(not('')), 'not'],
])
export const operatorOf = (guard: unknown): string | undefined => operators.get(checkOf(guard))
const inState = checkOf(stateIn(''))

export function guardText(guard: unknown): string {
  if (typeof guard === 'string') return guard
  const { guards, type, written } = guard as { guards?: readonly unknown[]; type?: string; written?: unknown }
  if (written) return guardText(written)
  const operator = operatorOf(guard)
  if (guards && operator === 'not') return `not ${guards.map(guardText).join()}`
  if (guards && operator) return guards.map(guardText).join(` ${operator} `)
  // A bundler numbers the name of this function.
  if (checkOf(guard) === inState) return 'stateIn'
  if (typeof guard === 'function') return guard.name && guard.name !== 'guard' ? guard.name : anonymousGuard
  return type ?? anonymousGuard
}

/** A call of `matches` or `hasTag`. */
export interface Question {
  readonly method: string
  readonly argument: unknown
  /** `undefined` if it may be any machine, as for a child. */
  readonly role?: string | undefined
}

interface Answer {
  readonly isYes: boolean
  readonly askers: Set<string>
}

/** The states and tags that properties and conditions have asked views for. */
export class Questions {
  /** The names of the properties and conditions that have asked, by the JSON of the question. */
  readonly askers = new Map<string, Set<string>>()

  /** Wraps a method of a view, so that each call is noted for whoever is being evaluated. */
  noting<T>(method: string, role: string | undefined, answer: (argument: T) => boolean): (argument: T) => boolean {
    let known: Map<unknown, Map<unknown, Answer>> | undefined
    return (argument) => {
      // Most questions name a state, or a region and its state.
      const keys = isObject(argument) ? keysIn(argument) : []
      const [region, state] = keys.length === 1 ? [keys[0], (argument as never)[keys[0]]] : [undefined, argument]
      let found = known?.get(region)?.get(state)
      if (!found) {
        found = { isYes: answer(argument), askers: this.askersOf(JSON.stringify({ method, argument, role })) }
        if (typeof state === 'string') getOrMake((known ??= new Map()), region, () => new Map()).set(state, found)
      }
      if (running.property !== undefined) found.askers.add(running.property)
      return found.isYes
    }
  }

  askersOf(json: string): Set<string> {
    return getOrMake(this.askers, json, () => new Set())
  }

  /** The questions are sorted, because the order in which a search finds them depends on its threads. */
  askedBy(isAsker: (name: string) => boolean): Question[] {
    const asked = [...this.askers.keys()].filter((json) => [...this.askersOf(json)].some(isAsker))
    return asked.sort().map((json) => JSON.parse(json))
  }
}
