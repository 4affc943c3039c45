/**
 * Compares local steps with their renamings in full, and explains any difference in an error message. `equivariance.ts`
 * has a faster comparison, which only detects differences.
 */
import { errorMessage } from '../../../common/util/errors.js'
import { fullEventText, stateText, valueText } from '../../../common/wording/values.js'
import { walk } from '../../code/walk.js'
import { restartFor } from '../../confinement/index.js'
import { haveMadeIds, heldIn, type Model, outcomesOf, type Step } from '../../semantics/index.js'
import { ReductionRefused } from '../reductions/refusal.js'
import { verifySendOrder } from './refusal.js'
import type { RenamedObservers } from './renamedObservers.js'
import type { Renaming } from './renaming.js'
import { movedNodes, type Permutation, type SymmetricNodes } from './symmetricNodes.js'

const maxOutcomesShown = 4

export class StepComparison {
  constructor(
    readonly model: Model,
    readonly nodes: SymmetricNodes,
    readonly renaming: Renaming,
    readonly observers: RenamedObservers,
  ) {}

  /**
   * Compares a local state's step on a message or an input with the renamed step.
   *
   * @param at id of the local state
   * @param by the envelope's id, or -1 minus the input's index
   * @throws ReductionRefused if the steps differ
   */
  compare(at: number, by: number, to: Permutation): void {
    const { renaming } = this
    const other = renaming.local(at, to)
    try {
      if (by < 0) this.#compareInput(at, other, -1 - by, to)
      else this.#compareDelivery(at, by, other, renaming.envelope(by, to), to)
    } catch (error) {
      this.#throwForSwap(to, at, by, error)
    }
  }

  #compareDelivery(at: number, message: number, otherAt: number, otherMessage: number, to: Permutation): void {
    const { localStates } = this.model
    const occasion = () => `on ${this.#messageText(message)}`
    const step = localStates.onMessage(at, message)
    this.#compareSteps(at, to, step, () => localStates.onMessage(otherAt, otherMessage), occasion)
  }

  /**
   * Narrows a difference down to a swap of two nodes, which gives a clearer message than a full permutation. Every
   * permutation is a sequence of swaps, and one of those must cause the difference.
   *
   * @param occasion the envelope's id, or -1 minus the input's index. For other steps, whether time passes.
   * @param error thrown if no swap causes a difference
   */
  #throwForSwap(to: Permutation, local: number, occasion: number | boolean, error: unknown): never {
    let at = local
    let by = occasion
    for (const exchange of this.nodes.decomposeIntoSwaps(to)) {
      const other = this.renaming.local(at, exchange)
      if (typeof by === 'boolean') {
        this.#compareOwn(at, other, exchange, by)
      } else if (by < 0) {
        this.#compareInput(at, other, -1 - by, exchange)
        by = this.renaming.cause(by, exchange)
      } else {
        const otherMessage = this.renaming.envelope(by, exchange)
        this.#compareDelivery(at, by, other, otherMessage, exchange)
        by = otherMessage
      }
      at = other
    }
    throw error
  }

  /**
   * Compares the steps that a local state takes without a message or an input: timers, crash and restart.
   *
   * @param isTimed whether time passes in the state
   * @throws ReductionRefused if a renamed step differs
   */
  compareSpontaneousSteps(local: number, to: Permutation, isTimed: boolean): void {
    try {
      this.#compareOwn(local, this.renaming.local(local, to), to, isTimed)
    } catch (error) {
      this.#throwForSwap(to, local, isTimed, error)
    }
  }

  #compareOwn(local: number, other: number, to: Permutation, isTimed: boolean): void {
    const { localStates, protocol } = this.model
    const { all } = localStates
    const { timers, up } = all[local]
    const renamedTimer = (index: number) => {
      const only = { ...timers[index] }
      const name = this.model.values.of(this.renaming.value([only.event, only.to, only.left], to)).name
      return all[other].timers.findIndex(
        (timer) =>
          (only.outcome ? timer.id === only.id : timer.name === only.name) &&
          this.model.values.of([timer.event, timer.to, timer.left]).name === name,
      )
    }
    const firing = (of: number) => (isTimed ? localStates.onRipeTimers(of) : localStates.onTimers(of))
    firing(local).forEach((step, index) => {
      if (!step) return
      const occasion = () => `when timer ${timers[index].name} fires`
      const otherIndex = renamedTimer(index)
      if (otherIndex < 0) this.#refuseAsymmetry(local, to, occasion(), 'it sets that timer', 'it sets another one')
      this.#compareSteps(local, to, step, () => firing(other)[otherIndex] as Step, occasion)
    })
    if (protocol.membership && this.renaming.local(localStates.left(local), to) !== localStates.left(other)) {
      this.#refuseAsymmetry(local, to, 'when it leaves', 'some keys survive', 'others do')
    }
    if (!up) {
      const occasion = () => 'when it starts again'
      this.#compareSteps(local, to, localStates.restart(local), () => localStates.restart(other), occasion)
    } else if (protocol.faults.crash?.max) {
      const after = localStates.crashes(local).map((next) => this.renaming.local(next, to))
      if (sortedText(after) !== sortedText(localStates.crashes(other))) {
        this.#refuseAsymmetry(local, to, 'when it crashes', 'some keys survive', 'others do')
      }
    }
  }

  #compareInput(local: number, other: number, input: number, to: Permutation): void {
    const { localStates, inputs } = this.model
    const occasion = () => `on input ${fullEventText(inputs[input].event)}`
    const taken = (of: number, given: number) => localStates.onInputs(of).find((entry) => entry.input === given)
    const here = taken(local, input)
    const there = this.#runRenamed(local, to, occasion, () =>
      localStates.runs.once(() => taken(other, this.renaming.inputs.of(input, to))),
    )
    if (here && there ? this.#haveSameOutcomes(here.step, there.step, to) : here === there) return
    if (this.renaming.inputs.isAsymmetric(input)) this.#refuseInput(input)
    if (here && there) this.#refuseSteps(local, to, occasion, here.step, there.step)
    const [one, two] = [here, there].map((entry) => (entry ? 'it takes it' : 'it refuses it'))
    this.#refuseAsymmetry(local, to, occasion(), one, two)
  }

  #refuseInput(input: number): never {
    const { event } = this.model.inputs[input]
    const { id, role } = this.model.nodes[this.renaming.inputs.named[input][0]]
    throw new ReductionRefused(
      'symmetry',
      `the input ${fullEventText(event)} names ${id}, but the inputs ${event.type} are not the same for all nodes. ` +
        `Write anyNode('${role}'), or declare one for each node, with the same \`max\` and the same function as \`when\`.`,
    )
  }

  #compareSteps(local: number, to: Permutation, step: Step, two: () => Step, occasion: () => string): void {
    const other = this.#runRenamed(local, to, occasion, () => this.model.localStates.runs.once(two))
    if (!this.#haveSameOutcomes(step, other, to)) this.#refuseSteps(local, to, occasion, step, other)
  }

  /** Whether `step`, renamed by `to`, has the same outcomes as `other`, in any order. */
  #haveSameOutcomes(step: Step, other: Step, to: Permutation): boolean {
    const renamed = new Set(outcomesOf(step).map((outcome) => this.#outcomeKey(outcome, to)))
    const others = new Set(outcomesOf(other).map((outcome) => this.#outcomeKey(outcome, undefined)))
    return renamed.size === others.size && [...renamed].every((key) => others.has(key))
  }

  /** Comparison key for the outcome of a step. @param to renaming to apply first */
  #outcomeKey({ handled, silent, next, observations, sent }: Step, to: Permutation | undefined): string {
    const { renaming, observers } = this
    const messages = Int32Array.from(sent, (envelope) => (to ? renaming.envelope(envelope, to) : envelope))
    const results = to ? [renaming.local(next, to), observers.observations(observations, to)] : [next, observations]
    return `${handled} ${silent} ${results} ${inOrder(this.model, messages)}`
  }

  /**
   * Runs a renamed step. If it throws, the reduction is refused rather than the machine blamed, because the renamed
   * state may be unreachable.
   */
  #runRenamed<T>(local: number, to: Permutation, occasion: () => string, run: () => T): T {
    try {
      return run()
    } catch (error) {
      if (error instanceof ReductionRefused || restartFor(error, 'order')) throw error
      return this.#refuseAsymmetry(local, to, occasion(), 'it works', `it fails (${errorMessage(error)})`)
    }
  }

  #refuseSteps(local: number, to: Permutation, occasion: () => string, step: Step, other: Step): never {
    for (const { next } of outcomesOf(step)) {
      for (const outcome of outcomesOf(other)) verifySendOrder(this.model, outcome.next, this.renaming.local(next, to))
    }
    const { localStates, nodes } = this.model
    const ids = movedNodes(to).map((index) => nodes[index].id)
    const [own, others] = [this.#stringsIn(step), this.#stringsIn(other)]
    const hasId = (text: string) => ids.some((id) => text.includes(id)) && !nodes.some(({ id }) => id === text)
    const text = own.find((each) => hasId(each) && !others.includes(each))
    if (text === undefined)
      return this.#refuseAsymmetry(local, to, occasion(), this.#stepText(step, local), this.#stepText(other, undefined))
    const { role } = nodes[localStates.all[local].node]
    throw new ReductionRefused('symmetry', `${role} puts an id into a string, such as “${valueText(text)}”.`)
  }

  /** The strings in the contexts and messages that a step results in. */
  #stringsIn(step: Step): string[] {
    const { localStates, envelopes } = this.model
    const results = outcomesOf(step).flatMap(({ next, sent }) => [
      localStates.all[next].context,
      ...Array.from(sent, (envelope) => envelopes.all[envelope].sent),
    ])
    const strings: string[] = []
    walk(results, (value, follow) => {
      for (const part of value instanceof Set || value instanceof Map ? value : Object.values(value)) {
        if (typeof part === 'string') strings.push(part)
        else follow(part)
      }
    })
    return strings
  }

  #refuseAsymmetry(local: number, to: Permutation, occasion: string, one: string, two: string): never {
    const { localStates, nodes } = this.model
    const { node, snapshot } = localStates.all[local]
    const [a, b, ...others] = movedNodes(to).map((index) => nodes[index].id)
    const renamed = others.length
      ? `${[a, b, ...others].join(', ')} each renamed to the next`
      : `${a} and ${b} exchanged`
    const state = snapshot ? stateText(snapshot.value) : ''
    const where = `${nodes[node].id}${state && state !== '{}' ? ` in state ${state}` : ''}`
    const fault = haveMadeIds([nodes[node]])
      ? 'generates ids, which differ from node to node'
      : 'uses ids as more than names, as in an order or a comparison'
    throw new ReductionRefused(
      'symmetry',
      `the machine of ${nodes[node].role} ${fault}.`,
      `${where}, ${occasion}: ${one}; with ${renamed}: ${two}.`,
    )
  }

  #messageText(envelope: number): string {
    const { from, sent } = this.model.envelopes.all[envelope]
    return `${fullEventText(sent)} from ${this.model.nodes[from].id}`
  }

  /**
   * Describes the result of a step for an error message.
   *
   * @param before id of the local state before the step. If given, the text says when nothing changes.
   */
  #stepText(step: Step, before: number | undefined): string {
    const texts = [...new Set(outcomesOf(step).map((outcome) => this.#outcomeText(outcome, before)))]
    return `${texts.slice(0, maxOutcomesShown).join(', or ')}${texts.length > maxOutcomesShown ? ', or more' : ''}`
  }

  #outcomeText({ next, sent, observations }: Step, before: number | undefined): string {
    const { localStates, envelopes, nodes } = this.model
    const { node, snapshot, context, timers } = localStates.all[next]
    const messages = Array.from(sent, (envelope) => envelopes.all[envelope]).map(
      (message) => `${fullEventText(message.sent)} to ${nodes[message.to].id}`,
    )
    messages.push(...heldIn(timers).map(({ event, to }) => `${fullEventText(event)} to ${to}`))
    // A handler's context is the library's log of its calls, which would mean nothing to the user.
    const values = nodes[node].kind.isGenerated ? '' : ` ${valueText(context)}`
    const state = next === before ? 'nothing changes' : `${stateText(snapshot?.value ?? 'down')}${values}`
    const sends = messages.length ? `, sends ${messages.join(', ')}` : ''
    const observed = observations ? this.model.observations.at(observations).events.map(fullEventText) : []
    return `${state}${sends}${observed.length ? `, emits ${observed.join(', ')}` : ''}`
  }
}

/** Sorts messages in place. If the network keeps the order of messages, they are sorted by receiver only. */
export function inOrder({ envelopes, mailboxes }: Model, sent: Int32Array): Int32Array {
  if (mailboxes.discipline !== 'fifo') return sent.sort()
  // The sort is stable, so messages to the same receiver keep their order.
  return sent.sort((a, b) => envelopes.all[a].to - envelopes.all[b].to)
}

const sortedText = (numbers: readonly number[]): string => [...numbers].sort((a, b) => a - b).join()
