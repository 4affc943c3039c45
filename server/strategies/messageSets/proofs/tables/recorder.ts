import { getOrMake } from '../../../../common/util/collections.js'
import { ProofAbandoned, type Resumable, type WorkMeter } from '../work.js'
import { type Budget, type LocalStep, none, type StepSource } from './localSteps.js'
import { AtomPairs } from './pairs.js'

export interface RecordedStep extends LocalStep {
  /** The sent envelopes. Empty if the step's target is outside `within`, because a run ends there. */
  sent: readonly number[]
  /** The atom (see `AtomPairs`) of the message that the step receives, or `none`. */
  readonly cause: number
  /** The atoms that the step makes true: a changed local state and the sent messages. Unset until it is taken. */
  begun: readonly number[] | undefined
}

export interface RecordedState {
  readonly local: number
  readonly atom: number
  readonly steps: RecordedStep[]
  /** By index in the node's inbox: whether the steps for that message have been recorded. */
  readonly isDelivered: boolean[]
  /** `AtomPairs.version` at the start of this state's last visit; `none` before the first visit. */
  visitedAt: number
}

export interface RecordedMessage {
  readonly envelope: number
  readonly atom: number
  readonly from: number
  readonly to: number
}

/** The recorded steps of all nodes, and the matrix of compatible atoms, which is closed under those steps. */
export interface Recording {
  readonly pairs: AtomPairs
  readonly budgets: readonly Budget[]
  /** The atom for each budget and number of uses. */
  readonly budgetAtoms: readonly (readonly number[])[]
  /** The messages that may be sent, by envelope id. */
  readonly messages: ReadonlyMap<number, RecordedMessage>
  readonly nodes: readonly {
    /** The node's recorded states, by local state id. The first is `none`: the node before its start. */
    readonly states: Map<number, RecordedState>
    readonly inbox: RecordedMessage[]
    /** The local states that `within` excludes, whatever the other nodes do. They are checked, but have no steps. */
    readonly outside: Set<number>
  }[]
}

/** Determines which local states are not expanded because `within` excludes them. */
export interface LocalStateFilter {
  /** Guesses whether `within` excludes a local state. {@link wronglyExcluded} corrects wrong guesses. */
  seemsOutside(node: number, local: number): boolean
  /** The local states in `outside` that may be inside the bound after all, given the other nodes' recorded states. */
  wronglyExcluded(recording: Recording): Resumable<number[]>
}

/** Delivers to each local state every message that, according to the atom pairs, may have been sent by then. */
export class Recorder implements Recording {
  readonly pairs: AtomPairs
  readonly budgets: readonly Budget[]
  readonly budgetAtoms: number[][]
  readonly messages = new Map<number, RecordedMessage>()
  readonly nodes: Recording['nodes']
  readonly #readmittedLocals = new Set<number>()
  #stepCount = 0
  /** Whether to record steps into states outside `within`. Set once no local state is wrongly excluded. */
  #recordsStepsOutOfBound = false

  constructor(
    readonly source: StepSource,
    readonly bound: LocalStateFilter | undefined,
    readonly meter: WorkMeter,
  ) {
    this.pairs = new AtomPairs(meter)
    this.budgets = source.budgets
    this.budgetAtoms = this.budgets.map(({ max }) => Array.from({ length: max + 1 }, () => this.pairs.addAtom()))
    this.nodes = Array.from({ length: source.nodeCount }, () => ({ states: new Map(), inbox: [], outside: new Set() }))
    const unstarted = this.nodes.map((_, node) => this.#stateOf(node, none).atom)
    this.pairs.addInitial([...unstarted, ...this.budgetAtoms.map(([unused]) => unused)])
  }

  get bytes(): number {
    return this.pairs.bytes + 150 * this.#stepCount
  }

  *record(): Resumable {
    for (;;) {
      yield* this.#runToFixedPoint()
      const wronglyExcluded = this.bound ? yield* this.bound.wronglyExcluded(this) : []
      const hasCut = this.nodes.some(({ outside }) => outside.size > 0)
      if (wronglyExcluded.length === 0 && (this.#recordsStepsOutOfBound || !hasCut)) return
      if (this.#recordsStepsOutOfBound)
        throw new ProofAbandoned('The steps that leave the bound have made new ones possible.')
      this.#recordsStepsOutOfBound = wronglyExcluded.length === 0
      for (const local of wronglyExcluded) {
        this.#readmittedLocals.add(local)
        for (const { outside } of this.nodes) outside.delete(local)
      }
    }
  }

  *#runToFixedPoint(): Resumable {
    for (let version = none; version !== this.pairs.version;) {
      version = this.pairs.version
      this.pairs.beginRound()
      for (const [node, { states, outside }] of this.nodes.entries()) {
        for (const state of states.values()) {
          if (!outside.has(state.local)) this.#visitLocalState(node, state)
          yield
        }
      }
    }
  }

  #visitLocalState(node: number, state: RecordedState): void {
    const { pairs } = this
    const { atom, local, visitedAt } = state
    state.visitedAt = pairs.version
    if (visitedAt === none) this.#addSteps(state, none, this.source.own(node, local))
    if (local !== none && pairs.changedAt[atom] > visitedAt) this.#recordDeliveries(node, state)
    const [left, stayed] = [[atom], []]
    for (const step of state.steps) {
      const ended = step.next === local ? stayed : left
      if (step.budget !== none) {
        this.#addBudgetedStep(node, state, step, ended)
        continue
      }
      const cause = step.cause === none ? atom : step.cause
      const isRepeated = step.begun !== undefined
      if (isRepeated && pairs.changedAt[atom] <= visitedAt && pairs.changedAt[cause] <= visitedAt) continue
      step.begun ??= this.#atomsMadeTrueBy(node, local, step)
      if (step.begun) pairs.addStep(atom, cause, ended, step.begun, isRepeated)
    }
    this.meter.count('edge', state.steps.length)
  }

  #recordDeliveries(node: number, state: RecordedState): void {
    this.nodes[node].inbox.forEach(({ atom, envelope }, place) => {
      if (state.isDelivered[place]) return
      state.isDelivered[place] = this.pairs.has(state.atom, atom)
      if (state.isDelivered[place]) this.#addSteps(state, atom, this.source.deliveries(node, state.local, envelope))
    })
  }

  #addSteps(state: RecordedState, cause: number, steps: readonly LocalStep[]): void {
    this.meter.count('localStep', Math.max(1, steps.length))
    for (const { next, sent, budget } of steps) {
      if (next === state.local && sent.length === 0 && budget === none) continue
      state.steps.push({ next, sent, budget, cause, begun: undefined })
      this.#stepCount++
    }
  }

  #addBudgetedStep(node: number, { atom, local }: RecordedState, step: RecordedStep, ended: readonly number[]): void {
    const uses = this.budgetAtoms[step.budget]
    for (let used = 0; used + 1 < uses.length; used++) {
      if (!this.pairs.has(atom, uses[used])) continue
      step.begun ??= this.#atomsMadeTrueBy(node, local, step)
      if (step.begun)
        this.pairs.addStep(atom, uses[used], [...ended, uses[used]], [...step.begun, uses[used + 1]], false)
    }
  }

  /** @returns `undefined` if the step's target is outside `within`, and such steps are not recorded yet */
  #atomsMadeTrueBy(node: number, local: number, step: RecordedStep): number[] | undefined {
    const { states, outside } = this.nodes[node]
    const { next } = step
    const isKept = local === none || states.has(next) || this.#readmittedLocals.has(next)
    if (outside.has(next) || (!isKept && this.bound?.seemsOutside(node, next))) {
      outside.add(next)
      if (!this.#recordsStepsOutOfBound) return undefined
      step.sent = []
    }
    const atoms = step.sent.map((envelope) => this.#messageOf(node, envelope).atom)
    return next === local ? atoms : atoms.concat(this.#stateOf(node, next).atom)
  }

  #stateOf(node: number, local: number): RecordedState {
    const make = () => ({ local, atom: this.pairs.addAtom(), steps: [], isDelivered: [], visitedAt: none })
    return getOrMake(this.nodes[node].states, local, make)
  }

  #messageOf(from: number, envelope: number): RecordedMessage {
    return getOrMake(this.messages, envelope, () => {
      const message = { envelope, atom: this.pairs.addAtom(), from, to: this.source.receiverOf(envelope) }
      this.nodes[message.to].inbox.push(message)
      return message
    })
  }
}

export const localsByNode = ({ nodes }: Recording): number[][] => nodes.map(({ states }) => [...states.keys()].slice(1))
