import { invariant } from '../../../../common/util/invariant.js'
import {
  ActionKind,
  emptyMailbox,
  type Model,
  type Step,
  type SuccessorSink,
  Successors,
  slot,
} from '../../../../engine/semantics/index.js'
import { ProofAbandoned } from '../work.js'

/** Marks the absence of a message, a budget or a class, and the local state of a node that has not started. */
export const none = -1

/** Budgets above this are treated as unbounded, which is sound because it only adds runs. */
const maxCountedUses = 16

export interface LocalStep {
  readonly next: number
  /** The sent envelopes that can arrive. */
  readonly sent: readonly number[]
  /** Index of the budget that the step spends, or `none`. */
  readonly budget: number
}

export interface Budget {
  /** The index in the environment's state at which the remaining budget is stored. */
  readonly slot: number
  readonly max: number
}

/** The recorder's view of a protocol. The steps must include every step that a node takes in any real run. */
export interface StepSource {
  readonly nodeCount: number
  readonly budgets: readonly Budget[]
  /** The steps that need no message. For the local state `none`, these are the steps that start the node. */
  own(node: number, local: number): readonly LocalStep[]
  deliveries(node: number, local: number, envelope: number): readonly LocalStep[]
  receiverOf(envelope: number): number
}

/**
 * Computes what one node can do while all budgets are full. Losses, partitions, `maxDown` and `when` only prevent
 * steps, so they are ignored.
 */
export class LocalSteps implements StepSource {
  readonly nodeCount: number
  readonly budgets: readonly Budget[]
  readonly #successors: Successors
  readonly #initialStepsByNode: Map<string, LocalStep>[]

  constructor(readonly model: Model) {
    const { nodes, environment } = model
    const ignored = [slot.loss, slot.duplication, slot.partitions, environment.downSlot]
    this.nodeCount = nodes.length
    this.budgets = environment
      .contentOf(environment.initial)
      .flatMap((max, slot) => (max > 0 && max <= maxCountedUses && !ignored.includes(slot) ? { slot, max } : []))
    this.#successors = new Successors(model)
    this.#initialStepsByNode = nodes.map(() => new Map())
    for (const start of this.#successors.starts) {
      for (const [node, step] of this.#successors.initialise(start).entries())
        this.#initialStepsByNode[node].set(`${step.next} ${step.sent}`, this.#toLocalStep(node, step))
    }
  }

  own(node: number, local: number): LocalStep[] {
    if (local === none) return [...this.#initialStepsByNode[node].values()]
    const successors = this.#successors
    return this.#collectSteps(node, local, ({ successor }) => {
      const conditional: number[] = []
      successors.expandOwn(node, { successor, conditional: (input) => conditional.push(input) })
      for (const input of conditional) successors.expandInput(node, input, { successor })
      for (let receiver = 0; receiver < this.nodeCount; receiver++)
        successors.expandLies(receiver, { successor: (kind, a, b, step) => a !== node || successor(kind, a, b, step) })
    })
  }

  deliveries(node: number, local: number, envelope: number): LocalStep[] {
    return this.#collectSteps(node, local, (sink) => {
      this.#successors.network[node] = this.model.mailboxes.with(emptyMailbox, envelope)
      this.#successors.expandMessage(node, 0, sink)
    })
  }

  receiverOf(envelope: number): number {
    return this.model.envelopes.all[envelope].to
  }

  #collectSteps(node: number, local: number, expand: (sink: SuccessorSink) => void): LocalStep[] {
    const steps: LocalStep[] = []
    this.#successors.configuration[node] = local
    this.#successors.network.fill(emptyMailbox)
    expand({
      successor: (kind, _a, _b, step) => {
        if (kind !== ActionKind.lose && kind !== ActionKind.duplicate) steps.push(this.#toLocalStep(node, step))
        return true
      },
    })
    return steps
  }

  /** Converts the step that produced the current state of `#successors` into a `LocalStep`. */
  #toLocalStep(node: number, step: Step | undefined): LocalStep {
    const { envelopes, environment } = this.model
    const { configuration } = this.#successors
    invariant(!step?.outcomes, 'no fork is taken for a step')
    const sent = step?.sent ?? []
    if (sent.some((envelope) => envelopes.all[envelope].from !== node))
      throw new ProofAbandoned('A node sends in the name of another.')
    const arrives = (envelope: number) => envelopes.arrives(node, this.receiverOf(envelope))
    return {
      next: configuration[node],
      sent: sent.every(arrives) ? sent : sent.filter(arrives),
      budget: this.budgets.findIndex(({ slot, max }) => environment.at(configuration[this.nodeCount], slot) < max),
    }
  }
}
