import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { setup } from 'xstate'
import { type PropertyKinds, type Protocol, protocol, send, type View } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { ForgottenOrders, pure, restartFor } from '../../../../server/engine/confinement/index.js'
import { coreSearch, directSearch } from '../../../../server/engine/search/assemble.js'
import { ReductionRefused } from '../../../../server/engine/search/reductions/refusal.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { effort, longTest, scaledTest, test } from '../../../effort.js'
import { ballot } from '../../../models/ballot.js'
import { twoPhaseCommit } from '../../../models/twoPhaseCommit.js'
import { protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { interchangeable, reorderable } from '../../../oracles/reference/reducible.js'
import { replay } from '../../../oracles/reference/replay.js'
import { Counts, seedOr } from '../../../seeded.js'
import { onStuck, reducedBy, type SearchKind } from '../../engine/search/searches.js'
import { type Named, roleProtocol, tables } from './tables.js'

const seed = seedOr(20261224)

/** Searches a protocol. `undefined` if it has too many states. */
function searched(create: SearchKind, protocol: Protocol) {
  return pure(() => {
    const model = new Model(protocol, undefined, new ForgottenOrders([]))
    const stuck = new Set<string>()
    const search = create(model, { states: 1500, inFlight: 6, complete: true })
    // Partial order refuses deadlocks in a set of messages.
    if (model.mailboxes.discipline !== 'set')
      onStuck(search, ({ configuration, network }) => stuck.add(orbitText(model, configuration, network)))
    search.run(() => 0, 1)
    if (search.cutByStates || search.cutByInFlight) return undefined
    const found = search.findings.map(({ property }) => property).sort()
    return { found, stuck: [...stuck].sort(), states: search.states.size, isCut: search.outside > 0 }
  })
}

/** Text of a state that is the same for all renamings of its nodes: the smallest of their texts. */
function orbitText(model: Model, configuration: Int32Array, network: Int32Array): string {
  const { nodes, localStates, mailboxes, envelopes } = model
  const all = nodes.map(({ id }, node) => {
    const { up, chart, context, timers } = localStates.all[configuration[node]!]!
    const messages = Array.from({ length: mailboxes.count(network[node]!) }, (_, at) => {
      const { from, sent } = envelopes.all[mailboxes.at(network[node]!, at)]!
      return [nodes[from]!.id, sent.type]
    })
    return [id, up, chart?.value, context, timers.map(({ event, to }) => [event, to]), messages] as const
  })
  const texts = renamingsOf(nodes).map((renaming) => {
    const renamed = all.map(([...node]) => {
      const text = JSON.stringify(node).replace(/"([pqr]\d)"/g, (_, id) => `"${renaming.get(id)}"`)
      const [id, up, value, context, timers, messages] = JSON.parse(text) as (typeof node)[number][]
      const texts = (messages as unknown[]).map((message) => JSON.stringify(message))
      // In a fifo network, only the messages of one sender are in order. A stable sort leaves them so.
      const senderOf = (message: string) => (mailboxes.discipline === 'fifo' ? message.slice(0, 5) : message)
      texts.sort((a, b) => (senderOf(a) < senderOf(b) ? -1 : senderOf(a) > senderOf(b) ? 1 : 0))
      return JSON.stringify([id, up, value, context, timers, texts])
    })
    return renamed.sort().join()
  })
  return texts.sort()[0]!
}

function renamingsOf(nodes: Model['nodes']): ReadonlyMap<string, string>[] {
  const ordersOf = (ids: readonly string[]): string[][] =>
    ids.length === 0
      ? [[]]
      : ids.flatMap((first) => ordersOf(ids.filter((id) => id !== first)).map((rest) => [first, ...rest]))
  return [...new Set(nodes.map(({ role }) => role))].reduce<Map<string, string>[]>(
    (found, role) => {
      const ids = nodes.filter((node) => node.role === role).map(({ id }) => id as string)
      return found.flatMap((renaming) =>
        ordersOf(ids).map((order) => new Map([...renaming, ...ids.map((id, at) => [id, order[at]!] as const)])),
      )
    },
    [new Map()],
  )
}

for (const engine of [directSearch, coreSearch]) {
  const Both = reducedBy(engine, { symmetry: true, partialOrder: true })
  scaledTest(
    `${engine.name}, small random protocols with equal nodes: the same findings and the same stuck states`,
    async () => {
      const counts = new Counts({ compared: effort(4, 184), smaller: effort(4, 135), smallest: effort(4, 49) })
      const named = fc.constantFrom<(Named | undefined)[]>(
        undefined,
        undefined,
        undefined,
        undefined,
        'receiver',
        'facts',
      )
      const property = fc.property(tables, named, (spec, names) => {
        const protocol = roleProtocol(spec, names)
        const full = searched(directSearch, protocol)
        if (!full) return counts.add('tooLarge')
        let both: ReturnType<typeof searched>
        try {
          both = searched(Both, protocol)
        } catch (error) {
          if (!(error instanceof ReductionRefused || restartFor(error, 'savesTooLittle'))) throw error
          counts.add('refused')
          return
        }
        assert.ok(both, 'the reduced search is larger')
        counts.add('compared')
        if (both.states < full.states) counts.add('smaller')
        const symmetric = names ? undefined : searched(reducedBy(directSearch, { symmetry: true }), protocol)
        if (symmetric && both.states < symmetric.states) counts.add('smallest')
        assert.deepEqual(both.found, full.found)
        assert.deepEqual(both.stuck, full.stuck)
        assert.equal(both.isCut, full.isCut)
      })
      await counts.draw(property, { seed })
    },
  )
}

const both = { symmetry: true, partialOrder: true } as const

longTest('random protocols with timers, crashes and partitions: the same verdicts, real runs', async () => {
  const counts = new Counts({ compared: 128, smaller: 119 })
  const property = fc.property(protocolSpec, async (spec) => {
    const declared = protocolOf(interchangeable(reorderable(spec)))
    const full = await check(declared, { complete: true, states: 3000, inFlight: 4 }).catch(() => undefined)
    if (!full?.statistics.complete) return counts.add(full ? 'tooLarge' : 'invalid')
    let reduced: Awaited<ReturnType<typeof check>>
    try {
      reduced = await check(declared, { complete: true, inFlight: 4, reductions: both })
    } catch (error) {
      if (error instanceof ReductionRefused) return counts.add('refused')
      throw error
    }
    counts.add('compared')
    if (reduced.statistics.distinct < full.statistics.distinct) counts.add('smaller')
    for (const [name, { verdict, trace }] of Object.entries(reduced.properties)) {
      assert.equal(verdict, full.properties[name]!.verdict, name)
      if (trace) replay(declared, trace)
    }
  })
  await counts.draw(property, { seed, verbose: fc.VerbosityLevel.None })
})

longTest('known models: fewer states than with one of the two reductions', async () => {
  const sizeOf = async (declared: Protocol, reductions: object) => {
    const { verdict, statistics } = await check(declared, { complete: true, reductions })
    assert.equal(verdict, 'holds')
    return statistics.distinct
  }
  for (const declared of [ballot, twoPhaseCommit(4)] as unknown as Protocol[]) {
    const alone = await Promise.all([{ symmetry: true }, { partialOrder: true }].map((one) => sizeOf(declared, one)))
    const together = await sizeOf(declared, both)
    assert.ok(together < Math.min(...alone), `${together} of ${alone}`)
  }
})

const stepping = setup({ types: { events: {} as { type: 'go' } } }).createMachine({
  initial: 'idle',
  states: { idle: { on: { go: 'busy' } }, busy: { on: { go: 'done' } }, done: {} },
})

/** Nodes that go from idle to busy to done, each by itself. */
const steppers = (
  machine: typeof stepping,
  properties: (kinds: PropertyKinds<View<{ node: typeof stepping }>>) => object,
  count = 3,
) =>
  protocol({
    name: 'Steppers',
    nodes: { node: { machine, count } },
    inputs: { node: [{ event: { type: 'go' }, max: 'unbounded' }] },
    properties,
  } as never) as unknown as Protocol

test('a property that names nodes is noticed, although no visited state shows it', async () => {
  // One node after the other could go all the way, and then the first and the last one are never busy together.
  for (const count of [3, 6]) {
    const declared = steppers(
      stepping,
      ({ always }) => ({
        'the first and the last are not busy together': always(
          ({ node }) => !(node[0]!.matches('busy') && node.at(-1)!.matches('busy')),
        ),
      }),
      count,
    )
    assert.equal((await check(declared)).verdict, 'violated')
    await assert.rejects(check(declared, { reductions: both }), /does not mean the same of all nodes of a role/)
  }
})

test('a machine that names nodes is noticed, although the step is postponed', async () => {
  const naming = setup({ types: { events: {} as { type: 'go' | 'hello' } } }).createMachine({
    initial: 'idle',
    states: {
      idle: { on: { go: 'busy' } },
      busy: { on: { go: { target: 'done', actions: send('node2', { type: 'hello' }) } } },
      done: { on: { hello: 'idle' } },
    },
  })
  const declared = steppers(naming as never, ({ noDeadlock }) => ({ lives: noDeadlock() }))
  await assert.rejects(check(declared, { reductions: both }), /the machine of node uses ids as more than names/)
})
