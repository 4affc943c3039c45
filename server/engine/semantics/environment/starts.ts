/**
 * Enumerates initial states. Nodes may start with several inputs, with different clock times, or make choices at their
 * start. Each combination is a mixed-radix number with one digit per node. If there are too many to list, a search
 * that proves nothing may draw some, which are then numbered in the order of their draws. A given run lists only
 * those that fit its start.
 */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { number } from '../../../common/util/amounts.js'
import { clockReads } from '../../confinement/values/nodeClock.js'
import { maxStarts } from '../choices/everyOutcome.js'
import { type Picker, pickerOf } from '../choices/tape.js'
import type { LocalStates } from '../locals/localStates.js'
import type { Step } from '../locals/steps.js'
import type { Clock } from '../timers/clock.js'

export class TooManyStarts extends ProtocolError {}

/** How to draw initial states. */
interface Sampling {
  readonly count: number
  readonly random: { unit(): number }
}

/** `initially` may reject nearly all combinations. */
const maxDraws = 100_000

/** The runs of a simulation after which the first steps are computed again. */
const recomputed = { first: 4, every: 64 }

const productOf = (counts: readonly number[]): number => counts.reduce((product, count) => product * count, 1)

export class Starts {
  /** Set only by a search that never gives `holds` without a witness. */
  sampling: Sampling | undefined
  /** Set by whoever follows a given run: may a node begin it with this step? Only asked if there are too many starts. */
  fits: ((node: number, step: Step) => boolean) | undefined
  /** The digits of each node that {@link fits} has left. */
  #fitting: readonly (readonly number[])[] | undefined
  /** The digits of the combinations, if they are drawn. */
  #drawn: (readonly number[])[] | undefined
  /**
   * Number of ways in which each node may start: its inputs times its possible clock times. A Byzantine node has one,
   * because its machine does not run. Unless only single runs are followed (`isSampled`), {@link possible} multiplies
   * each count by the number of outcomes of the node's first step.
   */
  choices: readonly number[]
  /** In a simulation: picks the outcome of the choices at a node's start. */
  pickerOf: (node: number) => Picker = () => pickerOf()
  /**
   * Number of start settings (input and clock time) of each node: {@link choices} without the outcomes of `choose()`.
   */
  readonly #settings: readonly number[]
  /** Cache of each node's first step, for each combination of its input and its initial clock time. */
  readonly #steps: (Step | undefined)[][]
  #possible: readonly number[] | undefined
  #runs = 0

  /** @param clock `undefined` in an asynchronous model */
  constructor(
    readonly localStates: LocalStates,
    readonly clock: Clock | undefined,
  ) {
    const times = clock ? 1 + (clock.timing.skew ?? 0) / clock.tick : 1
    this.#settings = localStates.nodes.map(({ inputs, byzantine }) => (byzantine ? 1 : inputs.length * times))
    this.choices = this.#settings
    this.#steps = this.choices.map(() => [])
  }

  /** May some node start in several ways? See {@link choices}. */
  get areSeveral(): boolean {
    return this.choices.some((count) => count > 1)
  }

  /** Are there too many combinations to list all of them? */
  get areTooMany(): boolean {
    return productOf(this.choices) > maxStarts
  }

  /** Is {@link possible} only a sample? */
  get areDrawn(): boolean {
    return this.#drawn !== undefined
  }

  /** Decodes a combination into one digit per node. Without clock skew or `choose()`, a digit is an input's index. */
  inputs(combination: number): number[] {
    if (this.#drawn) return [...this.#drawn[combination]]
    let rest = combination
    return this.choices.map((choices, node) => {
      const digits = this.#fitting?.[node]
      const count = digits?.length ?? choices
      const input = rest % count
      rest = Math.floor(rest / count)
      return digits?.[input] ?? input
    })
  }

  /** First step of each node. @param inputs each node's digit, from {@link inputs} */
  steps(inputs: readonly number[]): Step[] {
    const { isSampled, runs } = this.localStates
    // With only one way to start, recomputing the step exposes a machine with hidden state. A simulation does that for
    // some of its runs. A search for bugs, which starts many runs, leaves it to the search beside it.
    const isDue = !isSampled || ++this.#runs <= recomputed.first || this.#runs % recomputed.every === 0
    const forgets = isDue && !this.areSeveral && runs.checksIdentities
    return inputs.map((input, node) => {
      const step = this.#step(node, input % this.#settings[node])
      if (forgets) this.#steps[node][0] = undefined
      if (!step.outcomes) return step
      return isSampled ? step.outcomes.picked(this.pickerOf(node)) : this.outcome(node, input)!
    })
  }

  /** First step of a node with one of its {@link choices}; `undefined` if that setting has fewer outcomes. */
  outcome(node: number, choice: number): Step | undefined {
    const settings = this.#settings[node]
    const step = this.#step(node, choice % settings)
    return (step.outcomes?.steps ?? [step])[Math.floor(choice / settings)]
  }

  #step(node: number, setting: number): Step {
    const { length } = this.localStates.nodes[node].inputs
    const clock = 1000 * (this.clock?.tick ?? 0) * Math.floor(setting / length)
    const reads = clockReads()
    const step = this.#steps[node][setting] ?? this.localStates.initial(node, setting % length, clock)
    if (!this.localStates.dependsOnClock(reads)) this.#steps[node][setting] = step
    return step
  }

  /** Largest number of outcomes that the start of a node has. */
  #maxOutcomes(node: number): number {
    let most = 1
    for (let setting = 0; setting < this.#settings[node]; setting++) {
      most = Math.max(most, this.#step(node, setting).outcomes?.steps.length ?? 1)
    }
    return most
  }

  /**
   * The combinations in which the protocol may start.
   *
   * @param isInitial does `initially` allow the combination? Called once for each.
   * @throws ProtocolError if there is none, or if there are too many to try
   */
  possible(isInitial: (combination: number) => boolean): readonly number[] {
    this.#possible ??= this.#find(isInitial)
    return this.#possible
  }

  /** The possible combination that differs from one only in that all clocks begin at 0. */
  withEqualClocks(combination: number): number | undefined {
    const wanted = this.inputs(combination).map((digit, node) => {
      const setting = digit % this.#settings[node]
      return digit - setting + (setting % this.localStates.nodes[node].inputs.length)
    })
    return this.#possible?.find((other) => this.inputs(other).every((digit, node) => digit === wanted[node]))
  }

  /** Does the slowest clock begin at 0? Only differences between clocks matter. */
  #isFirst(combination: number): boolean {
    if (!this.clock?.timing.skew) return true
    const { nodes } = this.localStates
    return this.inputs(combination).some(
      (input, node) => !nodes[node].byzantine && input % this.#settings[node] < nodes[node].inputs.length,
    )
  }

  /** Does every node have the outcome that the combination selects? */
  #exists(combination: number): boolean {
    return this.inputs(combination).every((input, node) => input < this.#settings[node] || this.outcome(node, input))
  }

  /** Independent digits would hardly ever be all equal, or all but one. So in half of the draws, some nodes agree. */
  #draw({ count, random }: Sampling, isPossible: (combination: number) => boolean): number[] {
    const drawn: (readonly number[])[] = []
    const seen = new Set<string>()
    const independence = [1, 1 / this.choices.length, 1, 0.5]
    this.#drawn = drawn
    for (let draw = 0; draw < maxDraws && drawn.length < count; draw++) {
      const common = random.unit()
      const unit = () => (random.unit() < independence[draw % independence.length] ? random.unit() : common)
      const digits = this.choices.map((choices) => Math.floor(choices * unit()))
      drawn.push(digits)
      if (!seen.has(digits.join()) && isPossible(drawn.length - 1)) seen.add(digits.join())
      else drawn.pop()
    }
    return [...drawn.keys()]
  }

  /** If none fits, any one serves to show where the run differs. */
  #fittingDigits(node: number): number[] {
    const digits = [...Array(this.choices[node]).keys()].filter((digit) => {
      const step = this.outcome(node, digit)
      return step && this.fits!(node, step)
    })
    return digits.length > 0 ? digits : [0]
  }

  #find(isInitial: (combination: number) => boolean): readonly number[] {
    const { name } = this.localStates.protocol
    const { isSampled } = this.localStates
    if (!isSampled) this.choices = this.#settings.map((settings, node) => settings * this.#maxOutcomes(node))
    const hasOutcomes = this.choices.some((choices, node) => choices > this.#settings[node])
    if (this.fits && this.areTooMany) this.#fitting = this.choices.map((_, node) => this.#fittingDigits(node))
    const count = productOf(this.#fitting?.map(({ length }) => length) ?? this.choices)
    const isPossible = (combination: number) =>
      (!hasOutcomes || this.#exists(combination)) && this.#isFirst(combination) && isInitial(combination)
    if (count > maxStarts) {
      const drawn = this.sampling && this.#draw(this.sampling, isPossible)
      if (drawn?.length) return drawn
      throw new TooManyStarts(
        `"${name}": the inputs of its nodes${hasOutcomes ? ' and the choices at their start' : ''} have ${number(count)} combinations, but at most ${number(maxStarts)} can be tried. ` +
          (drawn ? `None of ${number(maxDraws)} random ones is an initial state. ` : '') +
          `Use fewer nodes, ${hasOutcomes ? 'fewer options, ' : ''}fewer inputs in oneOf(...), or a smaller \`skew\`.` +
          (this.fits
            ? ' Or begin the run with a step `{ seen, context }` for each node, which says how it starts.'
            : ''),
      )
    }
    const found = [...Array(count).keys()].filter(isPossible)
    if (found.length > 0) return found
    if (this.#fitting)
      throw new ProtocolError(
        `The run does not begin in an initial state of "${name}". Change its start, or \`initially\`.`,
      )
    throw new ProtocolError(
      `"${name}" has no initial state, because \`initially\` is false ${count === 1 ? 'at the start' : `for all ${number(count)} combinations of the nodes' inputs`}. ` +
        'Change `initially`, or the inputs of the nodes.',
    )
  }
}
