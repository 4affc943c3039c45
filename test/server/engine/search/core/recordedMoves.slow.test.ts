/** What the core remembers beyond plain moves must be what `Successors` says: conditions, full queues, and edges. */

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type Protocol, ProtocolError } from '../../../../../protocols/model/index.js'
import { now, pure } from '../../../../../server/engine/confinement/index.js'
import { coreSearch, directSearch } from '../../../../../server/engine/search/assemble.js'
import { StateGraph } from '../../../../../server/engine/search/liveness/stateGraph.js'
import type { Search } from '../../../../../server/engine/search/search.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { Minimiser } from '../../../../../server/engine/traces/index.js'
import { effort, scaledTest } from '../../../../effort.js'
import { ask, service } from '../../../../models/service.js'
import { protocolOf, protocolSpec } from '../../../../oracles/reference/random/randomProtocol.js'
import { Counts, seedOr } from '../../../../seeded.js'
import { described } from '../../checker/described.js'

function finished(search: Search): Search {
  pure(() => search.run(now, Number.POSITIVE_INFINITY))
  return search
}

function outcome(search: Search) {
  const states = Array.from({ length: finished(search).states.size }, (_, state) => described(search, state))
  return { generated: search.generated, states: states.sort() }
}

const small = service(effort(2, 4))
type Condition = Parameters<typeof small.with>[0]['within']
const only = (when: Condition) => small.with({ inputs: { client: [{ ...ask, when }] } })
const variants = {
  'a condition that reads another node late': only(
    ({ client }) => client[0]!.context.round < 1 || client[3]!.matches('idle'),
  ),
  'a condition that counts messages': only(({ messages }) => messages.length < 2),
  'a condition that reads messages': only(({ messages }) => messages.every(({ to }) => to !== 'client2')),
  'a full queue': small.with({ capacity: { server: { queue: 1, refuse: 'full' } } }),
  'a full queue with faults': service(1).with({
    capacity: { server: { queue: 1 } },
    faults: { crash: { max: 1, nodes: ['server'] }, partition: { max: 1 } },
  }),
}

for (const [name, variant] of Object.entries(variants)) {
  scaledTest(`the core finds the states of the direct expander with ${name}`, () => {
    const [core, direct] = [coreSearch, directSearch].map((create) =>
      outcome(pure(() => create(new Model(variant as unknown as Protocol), {}))),
    )
    assert.deepEqual(core, direct)
  })
}

scaledTest('edges from recorded moves have the targets and labels of computed ones', async () => {
  const counts = new Counts({ compared: effort(8, 100) })
  const fairness = { deliveries: 'strong', inputs: 'weak', restarts: 'weak', heals: 'weak' } as const
  const edgesOf = (graph: StateGraph, state: number) => {
    const count = graph.expand(state)
    const { mustLeave } = graph
    const targets = [...graph.targets.subarray(0, count)]
    const looping = targets.flatMap((target, edge) => (target === state ? graph.discharged[edge]! : []))
    if (mustLeave) assert.ok(graph.enabled.some((label) => !looping.includes(label)))
    return { targets, owed: graph.enabled, settled: graph.discharged.slice(0, count) }
  }
  /** The edges of all states, with labels numbered in the order in which they occur. */
  const allOf = (graph: StateGraph) => {
    const numbers = new Map<number, number>()
    const named = (labels: readonly number[]) =>
      labels.map((label) => numbers.get(label) ?? numbers.set(label, numbers.size).size - 1)
    return Array.from({ length: graph.search.expander.cursor }, (_, state) => {
      const { targets, owed, settled } = edgesOf(graph, state)
      return { targets, owed: named(owed), settled: settled.map(named) }
    })
  }
  await counts.draw(
    fc.property(protocolSpec, (spec) => {
      let search: Search
      try {
        search = finished(pure(() => coreSearch(new Model(protocolOf(spec)), { states: 300, complete: true })))
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error
        return counts.add('refused')
      }
      const recorded = new StateGraph(search, fairness, undefined, true)
      search.expander.recordedEdges = undefined
      const computed = new StateGraph(search, fairness, undefined, true)
      pure(() => assert.deepEqual(allOf(recorded), allOf(computed)))
      counts.add('compared')
    }),
    { seed: seedOr(20261227) },
  )
})

scaledTest('minimising along recorded edges gives the same runs as along computed ones', async () => {
  const counts = new Counts({ compared: effort(15, 150) })
  const minimalRuns = (search: Search) => {
    const minimiser = new Minimiser(search)
    pure(() => [...minimiser.run()])
    return [...minimiser.runs].map(([property, run]) => ({ ...run, property, run: undefined }))
  }
  await counts.draw(
    fc.property(protocolSpec, fc.boolean(), (spec, complete) => {
      try {
        const search = finished(pure(() => coreSearch(new Model(protocolOf(spec)), { states: 500, complete })))
        const recorded = minimalRuns(search)
        search.expander.recordedEdges = undefined
        assert.deepEqual(recorded, minimalRuns(search))
        counts.add(recorded.length > 0 ? 'compared' : 'without findings')
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error
        counts.add('refused')
      }
    }),
    { seed: seedOr(20261231) },
  )
})
