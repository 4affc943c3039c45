/** Random faults. */

import type { Chaos, Distribution, Fault, Link, PartitionShape } from '../../../../protocols/model/index.js'
import type { Random } from '../../../engine/search/index.js'
import { mayHit, type Node } from '../../../engine/semantics/index.js'
import { samplerOf } from '../chance/sampling.js'
import { toMicros } from '../run/time.js'
import type { FaultableWorld } from '../run/world.js'
import type { Overlaps } from './overlaps.js'

/** Nodes that may crash at random. */
const mayCrash = ({ crash }: Chaos, all: readonly Node[]): number[] =>
  all.flatMap((node, number) => (!node.byzantine && mayHit(crash?.nodes, node) ? [number] : []))

/** Maximum number of nodes that random crashes may have down at the same time. */
export const maxDown = (chaos: Chaos, all: readonly Node[]): number =>
  chaos.crash?.atMost ?? Math.max(1, Math.floor((mayCrash(chaos, all).length - 1) / 2))

const bothWays = (a: string, b: string): Link[] => [
  [a, b],
  [b, a],
]

export class ChaosSource {
  readonly #nodes: readonly Node[]
  #count = 0
  /** Strikes at once with the crash that waits for its node to send. */
  #overdue: (() => void) | undefined

  constructor(
    readonly run: FaultableWorld,
    readonly chaos: Chaos,
    readonly overlaps: Overlaps,
  ) {
    this.#nodes = run.memory.model.nodes
  }

  start(): void {
    const { crash, partition, oneWay, delay, slow, clockJump, lie } = this.chaos
    const any = (random: Random) => this.#nodes[random.below(this.#nodes.length)].id
    if (crash) this.#repeat('crash', crash.every, (random) => this.#crash(random, crash))
    if (partition) {
      const shapes = [partition.shape ?? 'halves'].flat()
      this.#repeat('partition', partition.every, (random) => {
        const links = this.#split(random, shapes[random.below(shapes.length)], partition.nodes)
        this.#cut(links, samplerOf(partition.lasts)(random))
      })
    }
    if (oneWay)
      this.#repeat('oneWay', oneWay.every, (random) =>
        this.#cut(this.#split(random, 'one-way'), samplerOf(oneWay.lasts)(random)),
      )
    if (delay) {
      this.#repeat('delay', delay.every, (random) => {
        const node = any(random)
        const links = this.#nodes.flatMap(({ id }) => (id === node ? [] : bothWays(id, node)))
        const id = `chaos ${++this.#count}`
        const latency = samplerOf(delay.by)(random)
        const poison: Fault = { fault: 'poison', id, links, toxic: { type: 'latency', latency } }
        this.#during(poison, { fault: 'cure', id }, samplerOf(delay.lasts)(random))
      })
    }
    if (slow) {
      this.#repeat('slow', slow.every, (random) => {
        const node = any(random)
        const lasts = samplerOf(slow.lasts)(random)
        this.#during({ fault: 'slow', node, factor: slow.factor }, { fault: 'slow', node, factor: 1 }, lasts)
      })
    }
    if (clockJump) {
      this.#repeat('clockJump', clockJump.every, (random) => {
        const by = samplerOf(clockJump.by)(random)
        this.run.inflict({ fault: 'clockJump', node: any(random), by: random.unit() < 0.5 ? by : -by })
      })
    }
    const { lies } = this.run.memory.model
    if (lie && lies.length > 0) {
      this.#repeat('lie', lie.every, (random) => {
        const { lies, envelopes, nodes } = this.run.memory.model
        const { node, to, envelope } = lies[random.below(lies.length)]
        // As in a check, a Byzantine node does not repeat a message that is still in flight.
        if (this.run.traffic.flights.messages.includes(envelope)) return
        const message = envelopes.all[envelope].sent
        this.run.inflict({ fault: 'lie', node: nodes[node].id, to: nodes[to].id, message })
      })
    }
  }

  #crash(random: Random, { down }: NonNullable<Chaos['crash']>): void {
    const { run } = this
    const may = mayCrash(this.chaos, this.#nodes)
    // Always draw these numbers, even if no crash follows, so that later faults do not depend on which nodes are down.
    const node = may[random.below(Math.max(1, may.length))]
    const lasts = down === undefined ? undefined : samplerOf(down)(random)
    const loses = random.unit() < (this.chaos.syncLoss ?? 1)
    const which = random.below(2 ** 31)
    const afterSends = run.memory.model.nodes[node]?.breaksOff ? this.#sendsBeforeCrash(node, random) : undefined
    this.#overdue?.()
    this.#overdue = undefined
    const isDown = this.#nodes.filter((_, each) => !run.isUp(each)).length
    const limit = maxDown(this.chaos, this.#nodes)
    if (node === undefined || !run.isUp(node) || isDown >= limit) return
    const { id } = this.#nodes[node]
    const struck = (): void => {
      this.#overdue = undefined
      this.#hold({ fault: 'crash', node: id }, { fault: 'restart', node: id }, lasts)
    }
    const crash = (afterSends?: number): void => {
      if (!run.isUp(node)) return
      const { localStates, nodes } = run.memory.model
      const waits = afterSends !== undefined
      // The interrupted step may add a write.
      const left = localStates.crashes(run.steps.interned(node)).length + (waits && nodes[node].storage ? 1 : 0)
      const loss = loses && left > 1 && { survives: which % left }
      run.inflict({ fault: 'crash', node: id, ...loss, ...(waits && { afterSends, losesSent: true }) }, struck)
    }
    this.#overdue = crash
    crash(afterSends)
  }

  /**
   * Steps take no time, so a crash at a random moment never hits one. Half of the crashes therefore wait for some
   * messages: about one broadcast on average, with a geometric distribution. If a step is split only at its syncs, they
   * wait for the next such step, provided that the node has taken one: most nodes never do.
   */
  #sendsBeforeCrash(node: number, random: Random): number | undefined {
    if (this.#nodes[node].onlyAtSyncs)
      return this.run.faults.haveSplitWrites.has(node) && random.below(2) > 0 ? 0 : undefined
    if (random.below(2) === 0) return undefined
    let sends = 0
    while (random.below(this.#nodes.length) > 0) sends++
    return sends
  }

  #split(random: Random, shape: PartitionShape, targets?: readonly string[]): Link[] {
    const ids = this.#nodes.filter((node) => mayHit(targets, node)).map(({ id }) => id)
    const order = random.shuffled(ids.length).map((place) => ids[place])
    if (shape === 'isolate' && ids.length > 0)
      return this.#nodes.flatMap(({ id }) => (id === order[0] ? [] : bothWays(order[0], id)))
    // The last node is the bridge: it belongs to neither side, so it keeps all its links.
    if (shape === 'bridge') order.pop()
    if (order.length < 2) return []
    if (shape === 'one-way') return [[order[0], order[1]]]
    const size = 1 + random.below(order.length - 1)
    const [a, b] = [order.slice(0, size), order.slice(size)]
    return a.flatMap((x) => b.flatMap((y) => bothWays(x, y)))
  }

  #cut(links: readonly Link[], lasts: number): void {
    const id = `chaos ${++this.#count}`
    if (links.length > 0) this.#during({ fault: 'cut', id, links }, { fault: 'mend', id }, lasts)
  }

  #during(fault: Fault, end: Fault, lasts: number): void {
    this.run.inflict(fault)
    this.#hold(fault, end, lasts)
  }

  #hold(fault: Fault, end: Fault, lasts: number | undefined): void {
    const { run, overlaps } = this
    overlaps.begin(fault, true)
    if (lasts !== undefined) run.later(run.now + toMicros(lasts), () => overlaps.end(fault, end))
  }

  /** Repeats a fault at random intervals. Each kind of fault has its own random numbers. */
  #repeat(kind: string, every: Distribution, act: (random: Random) => void): void {
    const { run } = this
    const random = run.random(`chaos ${kind}`)
    const pause = samplerOf(every)
    const until = toMicros(this.chaos.until ?? Number.POSITIVE_INFINITY)
    const next = (from: number) => {
      const time = from + Math.max(1, toMicros(pause(random)))
      if (time > until) return
      run.laterIfRunning(time, () => {
        const before = run.timeline.length
        act(random)
        run.effects.note(`chaos ${kind}`, run.timeline.length > before)
        next(time)
      })
    }
    next(toMicros(this.chaos.from ?? 0))
  }
}
