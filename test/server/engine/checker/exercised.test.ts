/** Compares the number of steps of each transition with a separate walk over all states. */

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { Protocol } from '../../../../protocols/model/index.js'
import { exercisedBy } from '../../../../server/audits/vacuity/exercised.js'
import { pure } from '../../../../server/engine/confinement/index.js'
import { coreSearch, directSearch } from '../../../../server/engine/search/assemble.js'
import { ActionKind, Model, type Step, Successors, transitionText } from '../../../../server/engine/semantics/index.js'
import { effort, scaledTest } from '../../../effort.js'
import { protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { Counts, seedOr } from '../../../seeded.js'
import type { SearchKind } from '../search/searches.js'

const now = performance.now.bind(performance)
const most = 1500

/**
 * Number of steps by `role: transition`, and number of local states by `role`; `undefined` if there are too many
 * states.
 */
function counted(create: SearchKind, protocol: Protocol): Map<string, number> | undefined {
  return pure(() => {
    const model = new Model(protocol)
    const search = create(model, { states: most, complete: true })
    search.run(now, Number.POSITIVE_INFINITY)
    if (!search.done || search.cutByStates) return undefined
    const counts = new Map<string, number>()
    for (const { role, localStates, transitions } of exercisedBy(search) ?? []) {
      counts.set(role, localStates)
      for (const { words, steps } of transitions) add(counts, `${role}: ${words}`, steps)
    }
    return counts
  })
}

/** Adds to a count, because two transitions may have the same text. */
const add = (counts: Map<string, number>, key: string, more: number) => counts.set(key, (counts.get(key) ?? 0) + more)

function countedByHand(protocol: Protocol): Map<string, number> {
  const model = new Model(protocol)
  const successors = new Successors(model)
  const counts = new Map<string, number>()
  const seen = new Set<string>()
  const locals = new Map<string, Set<number>>()
  const took = (node: number, cause: string, step: Step) => {
    const { role } = model.nodes[node]
    locals.set(role, (locals.get(role) ?? new Set()).add(step.next))
    if (seen.has(cause)) return
    seen.add(cause)
    for (const transition of new Set(step.transitions)) add(counts, `${role}: ${transitionText(transition)}`, 1)
  }
  const keyNow = () => `${successors.configuration}|${successors.network}`
  const states = new Map<string, Int32Array[]>()
  for (const start of successors.starts) {
    const inputs = model.starts.inputs(start)
    successors.initialise(start).forEach((step, node) => {
      took(node, `start ${node} ${inputs[node]}`, step)
    })
    states.set(keyNow(), [successors.configuration.slice(), successors.network.slice()])
  }
  for (const [configuration, network] of states.values()) {
    successors.configuration.set(configuration)
    successors.network.set(network)
    const inside = () => {
      const key = keyNow()
      assert.ok(states.size <= most, 'by hand there are more states than the search has found')
      if (!states.has(key)) states.set(key, [successors.configuration.slice(), successors.network.slice()])
    }
    successors.expand({
      successor: (kind, a, b, step) => {
        const envelope = kind === ActionKind.deliver || kind === ActionKind.duplicate
        const node = envelope ? model.envelopes.all[a].to : a
        const cause = envelope ? `message ${model.envelopes.all[a].content}` : `${kind} ${b}`
        if (step && kind !== ActionKind.byzantine) took(node, `${configuration[node]} ${cause}`, step)
        inside()
        return true
      },
    })
  }
  for (const [role, all] of locals) counts.set(role, all.size)
  return counts
}

scaledTest('each transition is counted once for each local state and what came to it there', async () => {
  const counts = new Counts({ compared: effort(4, 20) })
  await counts.draw(
    fc.property(protocolSpec, (spec) => {
      // The walk ignores `within` and the local states that ticks make, so the protocol has neither.
      // A history in which more and more operations never end takes minutes, and counts no transition.
      const properties = spec.properties.filter(({ kind }) => kind !== 'linearizable')
      const protocol = protocolOf({ ...spec, properties, timing: undefined, within: undefined, starts: undefined })
      if (protocol.faults.storage) return counts.add('withStorage')
      const inCore = counted(coreSearch, protocol)
      assert.deepEqual(inCore, counted(directSearch, protocol))
      if (!inCore) return counts.add('skipped')
      const taken = new Map([...inCore].filter(([, count]) => count > 0))
      assert.deepEqual(new Map([...taken].sort()), new Map([...pure(() => countedByHand(protocol))].sort()))
      counts.add('compared')
    }),
    { seed: seedOr(1), endOnFailure: true },
  )
})
