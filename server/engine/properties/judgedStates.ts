/**
 * Base class for anything that numbers states and checks properties on them, whether it searches or follows a given
 * run.
 */

import { withCure } from '../../../protocols/model/errorSubject.js'
import { ProtocolError } from '../../../protocols/model/index.js'
import {
  actionOf,
  type CodedAction,
  MachineError,
  type Model,
  type PrefixRun,
  type States,
  type StateVectors,
  type Successors,
  type VectorPair,
  type Vectors,
  type Views,
} from '../semantics/index.js'
import { codeOf, Judge } from './judge.js'
import { propertyOf } from './known.js'
import { awaitsOnlyExpiries } from './runEnds.js'

/** State, or transition out of a state, in which a property was decided. */
export interface Finding {
  readonly property: string
  readonly state: number
  /** Action of the transition; `undefined` if the state itself decides the property. */
  readonly last?: CodedAction
}

/** Numbered states with their successors and a judge: enough to replay a run through them. */
export type ReplayableStates = Pick<
  JudgedStates,
  'judge' | 'model' | 'successors' | 'configurations' | 'states' | 'load' | 'numberOf'
>

/** Numbered states, and the findings of their judge. Each subclass stores the states in its own way. */
export abstract class JudgedStates {
  abstract readonly configurations: Vectors
  abstract readonly states: States
  readonly judge: Judge
  readonly findings: Finding[] = []
  hasJudgedStuck = false
  /** Vectors of the state that is judged, or of the state before a transition that is judged. */
  readonly #locals: Int32Array
  readonly #mailboxes: Int32Array

  /** @param views makes the views of states that properties read */
  constructor(
    readonly model: Model,
    readonly successors: Successors,
    views?: Views,
  ) {
    this.judge = new Judge(model, views)
    const { configuration, network } = successors
    this.#locals = new Int32Array(configuration.length)
    this.#mailboxes = new Int32Array(network.length)
  }

  /** Copies a state into the vectors of `successors`. */
  load(state: number): void {
    this.readState(state, this.successors.configuration, this.successors.network)
  }

  /** Copies a state into two vectors. */
  abstract readState(state: number, locals: Int32Array, network: Int32Array): void

  /** @returns the id of a state; -1 if it is unknown */
  abstract numberOf(state: VectorPair): number

  /**
   * Copies each initial state into the vectors of `successors`, one after the other. Equal ones may occur several
   * times.
   *
   * @yields the id of its configuration; `undefined` if the state violates `within`
   * @throws ProtocolError if all of them violate `within`, so that nothing can be explored
   */
  protected *initialStates(): Generator<number | undefined, void> {
    const { configuration, network } = this.successors
    let isAnyInside = false
    for (const start of this.successors.starts) {
      this.successors.initialise(start)
      const number = this.configurations.intern(configuration)
      const isInside = this.judge.inside(number, configuration, network)
      isAnyInside ||= isInside
      yield isInside ? number : undefined
    }
    if (isAnyInside) return
    const [excess] = this.model.coverage.excesses.values()
    if (excess) {
      const { role, name, max } = excess
      throw new ProtocolError(
        `"${this.model.protocol.name}": ${role} spawns more actors "${name}" at its start than the ${max} that may live at ` +
          `once. Allow more beside its machine: actors: { '${name}': { max: ... } }.`,
      )
    }
    const [subject, there] = this.model.starts.areSeveral
      ? ['all initial states are', 'in one of them']
      : ['the initial state is', 'there']
    const error = new ProtocolError(
      `"${this.model.protocol.name}": ${subject} outside of \`within\`. Change \`within\` so that it is true ${there}.`,
    )
    throw withCure(error, { kind: 'admitStart' })
  }

  /** Is this the id of an initial state? */
  isInitial(state: number): boolean {
    return this.states.predecessor(state) < 0
  }

  /** Judges an initial state, which is in the vectors of `successors`. */
  protected judgeInitial(state: number, configuration: number): void {
    const { configuration: locals, network: mailboxes } = this.successors
    try {
      this.#report(this.judge.state(configuration, locals, mailboxes), state)
      this.#report(this.judge.initial({ configuration, locals, network: mailboxes }), state)
    } catch (error) {
      throw (error instanceof ProtocolError && this.#failedStart(locals)) || error
    }
  }

  /**
   * The error of a machine that failed at its start, if any. Such a machine has no context, so properties that read it
   * throw, and their errors must not hide the cause.
   */
  #failedStart(locals: Int32Array): ProtocolError | undefined {
    for (const [node, { id }] of this.model.nodes.entries()) {
      const { chart } = this.model.localStates.all[locals[node]]
      if (chart?.status === 'error') return new MachineError({ text: `${id} at its start` }, chart.error)
    }
    return undefined
  }

  /** Judges a new state that is given by its vectors. */
  judgeVectors(state: number, configuration: number, locals: Int32Array, network: Int32Array): void {
    this.#report(this.judge.state(configuration, locals, network), state)
  }

  /**
   * Judges a transition out of a state.
   *
   * @returns `true` if the same action in the same configuration need not be judged again
   */
  judgeStepTo(state: number, action: CodedAction, after: StateVectors): boolean {
    const before = this.states.configuration(state)
    const code = codeOf(this.model, action)
    if (this.judge.knowsStep(before, code)) return true
    this.readState(state, this.#locals, this.#mailboxes)
    const violated = this.judge.step(
      { configuration: before, locals: this.#locals, network: this.#mailboxes },
      after,
      code,
      actionOf(this.model, action, this.#locals[action.a]),
    )
    for (const property of violated) this.findings.push({ property, state, last: action })
    if (violated.length) this.afterFinding()
    return this.judge.knowsStep(before, code)
  }

  /** Judges a state in which only faults can happen. */
  judgeStuck(state: number): void {
    this.hasJudgedStuck = true
    const configuration = this.states.configuration(state)
    this.readState(state, this.#locals, this.#mailboxes)
    this.#report(this.judge.stuck(configuration, this.#locals, this.#mailboxes), state)
  }

  /** Judges the loaded state, which is not stuck, if only expiries are left in it. */
  judgeLivingKeys(state: number): void {
    if (this.judge.judgesStuck && awaitsOnlyExpiries(this.successors))
      this.#report(this.judge.beforeExpiry(this.successors), state)
  }

  /** Called after each state or transition that has decided a property. */
  protected afterFinding(): void {}

  #report(properties: readonly string[], state: number): void {
    if (properties.length === 0) return
    for (const property of properties) this.findings.push({ property, state })
    this.afterFinding()
  }
}

// Connects the states in which a search begins with the runs of its prefix. Several may end in one state.

/** Is a property's goal pending in any run when the search begins? */
export const awaitsAtStart = ({ prefixRuns, protocol }: Model, name: string): boolean =>
  prefixRuns?.some((run) => run.awaits(name)) ?? propertyOf(protocol, name)!.demand === 'once'

/**
 * One run of the prefix for each state in which a search begins, by the id of that state.
 *
 * @param name of a property. A run in which its goal is pending is preferred, because the others may not violate it.
 * @param instance see `PrefixRun.awaits`
 */
export function prefixRunsByEnd(space: ReplayableStates, name = '', instance?: number): Map<number, PrefixRun> {
  const found = new Map<number, PrefixRun>()
  for (const run of space.model.prefixRuns ?? []) {
    // The stored state may differ from this one in absolute times, or in numbers that only grow.
    const end = space.numberOf(run.states.at(-1)!)
    const known = found.get(end)
    if (!known || (!known.awaits(name, instance) && run.awaits(name, instance))) found.set(end, run)
  }
  return found
}
