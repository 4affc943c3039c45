/**
 * Initial states of a protocol whose machines may start with several inputs, or with clocks that do not agree. Each
 * combination of these choices has a number: the choices of the nodes are its digits.
 */
import { ProtocolError } from '../../../protocols/model/index.js'
import { number } from '../../wire/text/amounts.js'
import type { LocalStates } from '../locals/localStates.js'
import type { Step } from '../locals/steps.js'
import type { Clock } from '../timers/clock.js'
import { clockReads } from '../timers/nodeClock.js'

/** Largest number of combinations that are tried. */
const mostCombinations = 1 << 20

export class Starts {
  /**
   * Number of choices of each node: its inputs, at each time that its clock may show. A byzantine node has one, because
   * its machine does not run.
   */
  readonly choices: readonly number[]
  /** May some node start in several ways? */
  readonly areSeveral: boolean
  /** First step of each node with each of its choices. */
  readonly #steps: (Step | undefined)[][]
  #possible: readonly number[] | undefined

  /** @param clock `undefined` in an asynchronous model */
  constructor(
    readonly localStates: LocalStates,
    readonly clock: Clock | undefined,
  ) {
    const times = clock ? 1 + (clock.timing.skew ?? 0) / clock.tick : 1
    this.choices = localStates.nodes.map(({ inputs, byzantine }) => (byzantine ? 1 : inputs.length * times))
    this.areSeveral = this.choices.some((count) => count > 1)
    this.#steps = this.choices.map(() => [])
  }

  /** Choice of each node in a combination. If clocks agree, it is the index of the node's input. */
  inputs(combination: number): number[] {
    let rest = combination
    return this.choices.map((count) => {
      const input = rest % count
      rest = Math.floor(rest / count)
      return input
    })
  }

  /** First step of each node. @param inputs choice of each node */
  steps(inputs: readonly number[]): Step[] {
    return inputs.map((input, node) => {
      // Without a choice, the step is computed anew, so that a machine with hidden state is noticed.
      if (!this.areSeveral) return this.localStates.initial(node)
      const { length } = this.localStates.nodes[node].inputs
      const clock = 1000 * (this.clock?.tick ?? 0) * Math.floor(input / length)
      const reads = clockReads()
      const step = this.#steps[node][input] ?? this.localStates.initial(node, input % length, clock)
      if (!this.localStates.isOfItsMoment(reads)) this.#steps[node][input] = step
      return step
    })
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

  /** Does the slowest clock begin at 0? Only differences between clocks matter. */
  #isFirst(combination: number): boolean {
    if (!this.clock?.timing.skew) return true
    const { nodes } = this.localStates
    return this.inputs(combination).some((input, node) => !nodes[node].byzantine && input < nodes[node].inputs.length)
  }

  #find(isInitial: (combination: number) => boolean): readonly number[] {
    const { name } = this.localStates.protocol
    const count = this.choices.reduce((product, choices) => product * choices, 1)
    if (count > mostCombinations) {
      throw new ProtocolError(
        `"${name}": the inputs of its nodes have ${number(count)} combinations, but at most ${number(mostCombinations)} can be tried. ` +
          'Use fewer nodes, fewer inputs in oneOf(...), or a smaller `skew`.',
      )
    }
    const found: number[] = []
    for (let combination = 0; combination < count; combination++) {
      if (this.#isFirst(combination) && isInitial(combination)) found.push(combination)
    }
    if (found.length > 0) return found
    throw new ProtocolError(
      `"${name}" has no initial state, because \`initially\` is false ${count === 1 ? 'at the start' : `for all ${number(count)} combinations of the nodes' inputs`}. ` +
        'Change `initially`, or the inputs of the nodes.',
    )
  }
}
