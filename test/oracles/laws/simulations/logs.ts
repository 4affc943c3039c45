/** Gets the logs of a report's runs, by repeating them without any measurement. */
import assert from 'node:assert/strict'
import type { AnyEventObject } from 'xstate'
import type { Protocol } from '../../../../protocols/model/index.js'
import type { RunSummary } from '../../../../server/common/report/simulation/simulation.js'
import { pure } from '../../../../server/engine/confinement/index.js'
import type { Happening } from '../../../../server/tools/simulator/record/eventLog.js'
import { Run } from '../../../../server/tools/simulator/run/run.js'
import { type Options, Setting } from '../../../../server/tools/simulator/setting.js'

/** A request that a workload has given to a node, whether or not the node took it. */
interface Offer {
  readonly id: string
  /** Index of the workload. */
  readonly load: number
  readonly node: number
  readonly at: number
}

/** Times are in milliseconds. */
export interface Log {
  readonly nodes: readonly string[]
  readonly events: readonly Happening[]
  readonly offers: readonly Offer[]
  /** When a workload, given by its index, had a request due, with or without a receiver. */
  dueTimes(load: number): number[]
}

export function logOf(protocol: Protocol, options: Options, { seed, hash }: RunSummary): Log {
  const recorded: Happening[] = []
  const offers: Offer[] = []
  class WatchedRun extends Run {
    override give(...args: Parameters<Run['give']>): boolean {
      const { type, id, load } = args[1] as AnyEventObject
      if (type === 'ask') offers.push({ id, load, node: args[0], at: this.now / 1000 })
      return super.give(...args)
    }
  }
  const run = new WatchedRun(new Setting(protocol, options), seed, options.stop, { recorded })
  const due = [options.workload ?? []].flat().map((): number[] => [])
  pure(() => {
    while (!run.advance(1)) {
      for (const [load, times] of due.entries())
        if (run.effects.of(`workload ${load}`).due > times.length) times.push(run.now / 1000)
    }
  })
  assert.equal(run.log.hash, hash, 'Measuring has changed the run.')
  return {
    nodes: run.memory.model.nodes.map(({ id }) => id),
    events: recorded.map((event) => ({ ...event, at: event.at / 1000 })),
    offers,
    dueTimes: (load) => due[load],
  }
}
