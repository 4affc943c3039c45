/**
 * Takes a stored run again in another model of the same protocol. The two models number their states differently, so
 * states are compared by content. The first model is only read: it computes no step and interns no value.
 */
import { range } from 'es-toolkit'
import { firstResult, getOrMake } from '../../common/util/collections.js'
import { toJson } from '../../common/util/json.js'
import { StateSpace } from '../properties/index.js'
import { envelopesIn, pairOf } from '../search/index.js'
import {
  ActionKind,
  type CodedAction,
  indexIn,
  isAboutMessage,
  Model,
  nodeStateOf,
  type VectorPair,
} from '../semantics/index.js'
import { keyOf } from './likeTrace.js'
import { pathsFrom, type TakenRun, type Transition, transitionsOf } from './retake.js'

/** A step of a stored run. It has the state to which it leads, or its action, or both. */
export interface StoredStep {
  readonly action?: CodedAction
  readonly to?: VectorPair
}

/** Numbers the parts of states so that equal contents get equal numbers, in all models that share `numberOf`. */
class Contents {
  readonly #locals = new Map<number, number>()
  readonly #messages = new Map<number, number>()

  constructor(
    readonly model: Model,
    readonly numberOf: (...parts: unknown[]) => number,
  ) {}

  ofLocal(local: number): number {
    const { all, table } = this.model.localStates
    return getOrMake(this.#locals, local, () => {
      const timers = all[local].timers.map(({ name, left }) => JSON.stringify([name, left])).sort()
      return this.numberOf(nodeStateOf(all[local]), timers, table.timeOf(local))
    })
  }

  ofMessage(envelope: number): number {
    const { from, to, left, sent } = this.model.envelopes.all[envelope]
    return getOrMake(this.#messages, envelope, () => this.numberOf(from, to, left, toJson(sent)))
  }

  ofNodes({ configuration }: VectorPair): number[] {
    return this.model.nodes.map((_, node) => this.ofLocal(configuration[node]))
  }

  ofMessages({ network }: VectorPair): number[] {
    return [...network].flatMap((mailbox) => envelopesIn(this.model, mailbox).map((each) => this.ofMessage(each)))
  }

  ofState(state: VectorPair): string {
    const { environment, nodes } = this.model
    const budgets = environment.contentOf(state.configuration[nodes.length])
    return `${this.ofNodes(state)} ${budgets} ${this.ofMessages(state).sort()}`
  }

  /** Leaves out the outcomes of choices, and the position of a message in its mailbox. */
  ofAction({ kind, a, b }: CodedAction): string {
    return isAboutMessage(kind) ? `${kind} ${this.ofMessage(a)}` : `${kind} ${a} ${indexIn(b)}`
  }
}

/** The runs of a new model that look like a stored run. Hidden parts of states, such as observers, may differ. */
export class RunsLike {
  readonly space: StateSpace
  readonly #stored: Contents
  readonly #own: Contents

  constructor(
    searched: Model,
    readonly start: VectorPair,
    readonly steps: readonly StoredStep[],
  ) {
    const model = new Model(searched.protocol)
    model.datesMatter = searched.datesMatter
    Object.assign(model.localStates.runs, { twice: 0, checksIdentities: false })
    const numbers = new Map<string, number>()
    const textOf = searched.values.forgotten ? keyOf : JSON.stringify
    const numberOf = (...parts: unknown[]) => getOrMake(numbers, textOf(parts), () => numbers.size)
    this.#stored = new Contents(searched, numberOf)
    this.#own = new Contents(model, numberOf)
    model.starts.fits = (node, { next }) => this.#own.ofLocal(next) === this.#stored.ofLocal(start.configuration[node])
    this.space = new StateSpace(model)
  }

  /** Yields `undefined` between two steps. */
  *all(): Generator<TakenRun | undefined, void> {
    const first = this.#stored.ofState(this.start)
    for (const start of this.space.initial.filter((state) => this.#contentOf(state) === first))
      for (const steps of pathsFrom(start, this.steps.length, (from, index) => this.#stepsLike(from, index)))
        yield steps && { start, steps }
  }

  #contentOf(state: number): string {
    return this.#own.ofState(pairOf(this.space, state))
  }

  /** Each action that is tried runs a machine, so the likely nodes and messages come first. */
  #stepsLike(from: number, index: number): Transition[] {
    const [stored, own] = [this.#stored, this.#own]
    const before = this.steps[index - 1]?.to ?? this.start
    const { action, to } = this.steps[index]
    const wanted = to && stored.ofState(to)
    const changed = range(this.space.model.nodes.length).filter(
      (node) => to && to.configuration[node] !== before.configuration[node],
    )
    const actors = new Set([...(changed.length === 1 ? changed : []), -1, ...this.space.model.nodes.keys()])
    const gone = stored.ofMessages(before)
    for (const message of to ? stored.ofMessages(to) : [])
      if (gone.includes(message)) gone.splice(gone.indexOf(message), 1)
    const isLikely = ({ kind, a }: CodedAction) =>
      isAboutMessage(kind) ? kind !== ActionKind.duplicate && gone.includes(own.ofMessage(a)) : gone.length === 0
    const tests = action
      ? [(other: CodedAction) => own.ofAction(other) === stored.ofAction(action)]
      : [isLikely, () => true]
    const stepsBy = (node: number, test: (other: CodedAction) => boolean) => {
      const found = transitionsOf(this.space, from, node, test).filter(
        (each) => !to || this.#contentOf(each.to) === wanted,
      )
      return found.length > 0 ? found : undefined
    }
    return firstResult(actors, (node) => firstResult(tests, (test) => stepsBy(node, test))) ?? []
  }
}
