/**
 * Verifies that machines treat ids as opaque names: renaming a local state and a message must rename the step's result
 * in the same way. This is checked for every local step that a search takes, under all renamings.
 * Not every renaming has to be computed. Let x be a local state and a message, f(x) the result of the step, and P the
 * stabiliser of x. It suffices to verify that each p in P also fixes f(x), and that f(c x) = c f(x) for one member c of
 * each coset of P. Every other renaming is a product cp, and `f(cp x) = f(c x) = c f(x) = cp f(x)`.
 */

import { eventText } from '../../../common/wording/values.js'
import { inAnyOrder } from '../../confinement/index.js'
import { PairMemo } from '../../interning/index.js'
import { doesAsExpected, emptyMailbox, type Model, Step, type StepOutcome, slot } from '../../semantics/index.js'
import { ReductionRefused } from '../reductions/refusal.js'
import type { RenamedObservers } from './renamedObservers.js'
import type { Renaming } from './renaming.js'
import { inOrder, StepComparison } from './stepComparison.js'
import {
  forEachArrangement,
  interchangeableSets,
  movedNodes,
  type Permutation,
  type SymmetricNodes,
} from './symmetricNodes.js'

export class Equivariance {
  /** Local states whose timer, crash and restart steps are verified: one list for untimed states, one for timed. */
  readonly #verifiedLocalStates: readonly [untimed: boolean[], timed: boolean[]] = [[], []]
  /** Local states whose steps on inputs have been compared with their renamings. */
  readonly #verifiedInputs: boolean[] = []
  /** Pairs of a local state and a message or input whose step has been compared with its renamings. */
  readonly #verifiedSteps = new PairMemo()
  readonly #comparison: StepComparison
  /** Pairs of a local state and a mailbox whose deliveries have been compared with their renamings. */
  readonly #seenInboxes = new PairMemo()

  constructor(
    readonly model: Model,
    readonly nodes: SymmetricNodes,
    readonly renaming: Renaming,
    readonly observers: RenamedObservers,
  ) {
    this.#comparison = new StepComparison(model, nodes, renaming, observers)
    this.#verifyByzantineMessages()
  }

  /**
   * Compares all steps that are possible in a state with their renamings.
   *
   * @throws ReductionRefused if a machine orders ids or computes with them
   */
  verify(configuration: Int32Array, network: Int32Array): void {
    const { localStates, mailboxes } = this.model
    for (let node = 0; node < network.length; node++) {
      const local = configuration[node]
      this.verifySpontaneousSteps(local, configuration[network.length])
      const mailbox = network[node]
      if (mailbox === emptyMailbox || !localStates.all[local].isReachable || this.#seenInboxes.get(local, mailbox) >= 0)
        continue
      this.#seenInboxes.add(local, mailbox, 0)
      for (let position = 0; position < mailboxes.count(mailbox); position++) {
        this.verifyDelivery(local, mailboxes.at(mailbox, position))
      }
    }
  }

  /**
   * Verifies a local state's timer, crash, restart and input steps under all renamings.
   *
   * @param environment the environment's state, which says whether time passes. By default it does not.
   * @throws ReductionRefused as {@link verify}
   */
  verifySpontaneousSteps(local: number, environment?: number): void {
    const { clock, environment: all } = this.model
    const isTimed = clock !== undefined && environment !== undefined && all.at(environment, slot.stabilise) === 0
    const verified = this.#verifiedLocalStates[isTimed ? 1 : 0]
    if (!verified[local]) this.#verifyLocal(local, verified, isTimed)
    if (!this.#verifiedInputs[local]) this.#verifyInputs(local)
  }

  /** Verifies the delivery of a message under all renamings. @throws ReductionRefused as {@link verify} */
  verifyDelivery(local: number, envelope: number): void {
    const { localStates, envelopes } = this.model
    if (localStates.all[local].isReachable) this.#verifyDelivery(local, envelopes.all[envelope].content)
  }

  /** @throws ReductionRefused if the messages that Byzantine nodes may send are not closed under renaming */
  #verifyByzantineMessages(): void {
    const { lies, nodes, envelopes } = this.model
    const all = new Set(lies.map(({ envelope }) => envelope))
    for (const { envelope, node } of lies) {
      for (const to of this.nodes.generators) {
        if (all.has(this.renaming.envelope(envelope, to))) continue
        const [a, b] = movedNodes(to).map((index) => nodes[index].id)
        throw new ReductionRefused(
          'symmetry',
          `${nodes[node].id} is byzantine and may send ${eventText(envelopes.all[envelope].sent)}, but with ${a} and ${b} ` +
            'exchanged that is not among `faults.byzantine.messages`. Allow this message for every node of the role.',
        )
      }
    }
  }

  #verifyLocal(first: number, verified: boolean[], isTimed: boolean): void {
    const open = [first]
    verified[first] = true
    const { timers, up } = this.model.localStates.all[first]
    // A running node has no steps to compare if it has no timers and cannot crash or leave. Nor do its renamings.
    const { faults, membership } = this.model.protocol
    if (up && timers.length === 0 && !faults.crash?.max && !membership) return
    for (let local = open.pop(); local !== undefined; local = open.pop()) {
      for (const to of this.nodes.minimalGenerators) {
        const other = this.renaming.local(local, to)
        this.#comparison.compareSpontaneousSteps(local, to, isTimed)
        if (verified[other]) continue
        verified[other] = true
        open.push(other)
      }
    }
  }

  /** Verifies a local state's inputs. Renamed states accept the same inputs, since only the input's type matters. */
  #verifyInputs(local: number): void {
    this.#verifiedInputs[local] = true
    const { inputs, nodes, localStates } = this.model
    const { role } = nodes[localStates.all[local].node]
    for (let input = 0; input < inputs.length; input++) {
      if (inputs[input].role !== role || !localStates.accepts(local, inputs[input].event)) continue
      if (this.#verifiedSteps.get(local, -1 - input) >= 0) continue
      this.#verifyOrbit(local, -1 - input, this.#outcomeOfInput(local, input))
    }
  }

  #verifyDelivery(local: number, envelope: number): void {
    const { localStates, envelopes } = this.model
    if (this.#verifiedSteps.get(local, envelope) >= 0) return
    // Renamings of an ignored delivery are ignored too, unless the message type is itself a node id.
    if (
      localStates.ignores(local, envelope) &&
      this.renaming.numberOf(envelopes.all[envelope].event.type) === undefined
    )
      return
    // Run the step only once here: `#verifyOrbit` repeats it, because the identity is one of the renamings.
    const step = localStates.runs.once(() => localStates.onMessage(local, envelope))
    this.#verifyOrbit(local, envelope, step)
  }

  /**
   * Compares a step with all its renamings.
   *
   * @param cause the envelope's id, or -1 minus the input's index
   */
  #verifyOrbit(local: number, cause: number, step: StepOutcome | Step): void {
    const { next, observations, handled, silent } = step
    const { renaming, nodes, model } = this
    const sent = inOrder(model, Int32Array.from(step.sent))
    // A step that makes choices has no single outcome to expect, so it is always compared in full.
    const outcome = step instanceof Step && step.outcomes ? undefined : { next, sent, observations, handled, silent }
    const cells = renaming.locals.cells(local)
    const ofCause =
      cause < 0 ? renaming.inputs.named[-1 - cause].map((node) => 1 << node) : renaming.envelopes.cells(cause)
    const sets = interchangeableSets(nodes, [cells, ofCause])
    for (const set of sets.flat()) {
      for (let i = 1; i < set.length; i++) {
        const to = nodes.exchange(set[i - 1], set[i])
        if (!outcome || !isSameOutcome(this.#renamedOutcome(outcome, to), outcome))
          this.#comparison.compare(local, cause, to)
      }
    }
    let repeated = !outcome
    forEachArrangement(nodes, sets, (to) => {
      const at = renaming.local(local, to)
      const by = renaming.cause(cause, to)
      const { event } = cause < 0 ? model.inputs[-1 - by] : model.envelopes.all[by]
      const expected = outcome && this.#renamedOutcome(outcome, to)
      const asExpected = expected && inAnyOrder(() => doesAsExpected(model, at, event, expected))
      if (!asExpected) {
        if (!repeated) this.#repeatStep(local, cause)
        repeated = true
        this.#comparison.compare(local, cause, to)
      }
      if (this.#verifiedSteps.get(at, by) < 0) this.#verifiedSteps.add(at, by, 0)
    })
  }

  /** Repeats a step. @throws NondeterminismError if the result differs from the first one */
  #repeatStep(local: number, cause: number): void {
    const { localStates } = this.model
    if (cause >= 0) localStates.repeat(local, { envelope: cause }, localStates.onMessage(local, cause))
    else {
      const taken = localStates.onInputs(local).find(({ input }) => input === -1 - cause)
      if (taken) localStates.repeat(local, { input: taken.input }, taken.step)
    }
  }

  #renamedOutcome({ next, sent, observations, handled, silent }: StepOutcome, to: Permutation): StepOutcome {
    return {
      next: this.renaming.local(next, to),
      sent: sent.length === 0 ? sent : this.#renamedMessages(sent, to),
      observations: this.observers.observations(observations, to),
      handled,
      silent,
    }
  }

  #renamedMessages(sent: StepOutcome['sent'], to: Permutation): StepOutcome['sent'] {
    const renamed = new Int32Array(sent.length)
    for (let i = 0; i < renamed.length; i++) renamed[i] = this.renaming.envelope(sent[i], to)
    return inOrder(this.model, renamed)
  }

  /** Outcome of an input. If the node refuses the input, nothing changes. */
  #outcomeOfInput(local: number, input: number): StepOutcome {
    const { localStates } = this.model
    const taken = localStates.runs.once(() => localStates.onInputs(local)).find((entry) => entry.input === input)
    return taken?.step ?? { next: local, sent: [], observations: 0, handled: false, silent: true }
  }
}

/** Whether two step outcomes have the same next state, observations and messages. */
const isSameOutcome = (a: StepOutcome, b: StepOutcome): boolean =>
  a.next === b.next &&
  a.observations === b.observations &&
  a.sent.length === b.sent.length &&
  Array.prototype.every.call(a.sent, (envelope, index) => envelope === b.sent[index])
