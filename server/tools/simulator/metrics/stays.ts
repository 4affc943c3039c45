/** Measures how long nodes are in their states. */
import type { NodeOfRole } from '../../../../protocols/model/index.js'
import type { StateSpan } from '../../../common/report/simulation/spans.js'
import { sumOf } from '../../../common/util/collections.js'
import { toMillis } from '../run/time.js'
import type { Numbers } from './series.js'

/** Maximum number of nodes whose states are drawn. */
const maxNodes = 32
/** Maximum number of spans that are kept for drawing. */
const maxSpans = 20_000

export class Stays {
  /** State of each node, as an index in `names`, and the time at which the node entered the state. */
  readonly #place: Int32Array
  readonly #since: Float64Array
  /** Index of each node's role in `roles`. */
  readonly #role: Int32Array
  /** Microseconds in a state, by role and state. */
  readonly #spent: number[][]
  #measuredFrom = 0
  /** Spans of time that nodes were in their states, for drawing. */
  readonly spans: StateSpan[] = []

  /**
   * @param names state names, by id; the list may grow
   * @param overTime whether spans are kept for drawing
   */
  constructor(
    readonly nodes: readonly NodeOfRole[],
    readonly roles: readonly string[],
    readonly names: readonly string[],
    readonly overTime: boolean,
  ) {
    this.#place = new Int32Array(nodes.length).fill(-1)
    this.#since = new Float64Array(nodes.length)
    this.#role = Int32Array.from(nodes, ({ role }) => roles.indexOf(role))
    this.#spent = roles.map(() => [])
  }

  /** Called when a node enters a state. @param state id of the state's name; -1 while the node is absent */
  entered(node: number, state: number, now: number): void {
    if (this.#place[node] === state) return
    this.#endStay(node, now)
    this.#place[node] = state
  }

  begin(now: number): void {
    this.#measuredFrom = now
    for (const times of this.#spent) times.fill(0)
  }

  end(now: number): void {
    for (const node of this.nodes.keys()) this.#endStay(node, now)
  }

  /** Adds the share of each state in the time that the nodes were present. @param role index of the role */
  numbers(role: number, all: Numbers): void {
    const present = sumOf(this.#spent[role], (spent) => spent ?? 0)
    for (const [state, spent] of this.#spent[role].entries()) {
      if (spent) all.add(['share of <role>s in <state>', this.roles[role], this.names[state]], spent / present)
    }
  }

  #endStay(node: number, now: number): void {
    const state = this.#place[node]
    const since = this.#since[node]
    this.#since[node] = now
    if (state < 0) return
    const spent = this.#spent[this.#role[node]]
    spent[state] = (spent[state] ?? 0) + (now - Math.max(since, this.#measuredFrom))
    if (this.overTime && node < maxNodes && this.spans.length < maxSpans && now > since) {
      this.spans.push({ node: this.nodes[node].id, state: this.names[state], from: toMillis(since), to: toMillis(now) })
    }
  }
}
