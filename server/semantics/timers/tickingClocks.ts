/** Movement of the nodes' clocks with a tick. The rules are at `Timing` in the kit. */
import type { Model } from '../model.js'
import { driftOf } from './drift.js'

export class TickingClocks {
  /** By node: the times by which its clock may go on with a tick, in microseconds. The first is the exact one. */
  readonly #paces: readonly (readonly number[])[]
  readonly #most: number
  /** Number of ways in which the clocks may go on. Each way is a number: the choices of the nodes are its digits. */
  readonly ways: number

  /** @param skew largest difference between two clocks, in milliseconds */
  constructor(
    readonly model: Model,
    skew: number,
  ) {
    const { protocol, nodes, clock } = model
    const tick = 1000 * clock!.tick
    this.#paces = nodes.map((node) => {
      const off = Math.round(tick * driftOf(protocol, node))
      // The machine of a byzantine node does not run, so nobody reads its clock.
      if (node.byzantine) return [0]
      return off === 0 ? [tick] : [tick, tick - off, tick + off]
    })
    this.#most = 1000 * skew
    this.ways = this.#paces.reduce((product, { length }) => product * length, 1)
  }

  /**
   * Moves the clocks of a state on.
   *
   * @returns `false` if two clocks would get too far apart
   */
  move(way: number, configuration: Int32Array): boolean {
    const { table } = this.model.localStates
    const before = this.#spread(configuration)
    let rest = way
    for (const [node, paces] of this.#paces.entries()) {
      const local = configuration[node]
      configuration[node] = table.at(local, table.all[local].timerList.clock + paces[rest % paces.length])
      rest = Math.floor(rest / paces.length)
    }
    return way === 0 || this.#spread(configuration) <= Math.max(this.#most, before)
  }

  /** Largest difference between two clocks if no machine had turned them, in microseconds. */
  #spread(configuration: Int32Array): number {
    const { all, nodes } = this.model.localStates
    let [least, most] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY]
    for (const [node, { byzantine }] of nodes.entries()) {
      if (byzantine) continue
      const { clock, turned } = all[configuration[node]].timerList
      least = Math.min(least, clock - turned)
      most = Math.max(most, clock - turned)
    }
    return most - least
  }
}
