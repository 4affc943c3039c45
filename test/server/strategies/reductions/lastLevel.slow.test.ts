/** Nodes that turn out to differ in the last level of a search with symmetry. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { createMachine } from 'xstate'
import { type PropertyKinds, type Protocol, protocol, type View } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import type { CheckOptions } from '../../../../server/engine/search/options.js'
import { ReductionRefused } from '../../../../server/engine/search/reductions/refusal.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { replay } from '../../../oracles/reference/replay.js'
import { Counts, seedOr } from '../../../seeded.js'
import { type Named, roleProtocol, tables } from './tables.js'

const seed = seedOr(20261226)
const symmetry = { symmetry: true } as const

test('a violation is reported if it comes before an asymmetry in the same level', async () => {
  const machine = createMachine({
    initial: 'idle',
    states: { idle: { on: { fail: 'failed', stray: 'astray' } }, failed: {}, astray: {} },
  })
  const given = (...types: ('fail' | 'stray')[]) =>
    protocol({
      name: 'Strays',
      nodes: { node: { machine, count: 3 } },
      inputs: { node: types.map((type) => ({ event: { type }, max: 1 })) },
      within: ({ node }) => !node[0]!.matches('astray'),
      properties: ({ always }) => ({ fine: always(({ node }) => !node.some((each) => each.matches('failed'))) }),
    })
  const declared = given('fail', 'stray')
  const { properties, limits } = await check(declared, { reductions: symmetry })
  assert.equal(properties.fine.verdict, 'violated')
  assert.deepEqual(limits, [])
  replay(declared as never, properties.fine.trace as never)
  const asymmetry = /does not mean the same of all nodes of a role/
  await assert.rejects(check(declared, { reductions: symmetry, complete: true }), asymmetry)
  await assert.rejects(check(given('stray'), { reductions: symmetry }), asymmetry)
})

/** Only the node with a certain number can finish its task. No constant of the machine gives that away. */
const worker = (favourite: number) =>
  createMachine({
    types: {} as { context: { id: string }; input: { id: string } },
    context: ({ input }) => ({ id: input.id }),
    initial: 'idle',
    states: {
      idle: { on: { task: 'busy' } },
      busy: { on: { finish: { target: 'done', guard: ({ context }) => Number(context.id.slice(4)) === favourite } } },
      done: {},
    },
  })

type Kinds = PropertyKinds<View<{ node: ReturnType<typeof worker> }>>

/**
 * Checks protocols in which one node gets a task. The representative has the task at one of the places, so some
 * favourite is hidden from it. 3 nodes are searched in the core, and 16 are not.
 *
 * @returns the reports of the checks that were not refused
 */
async function withEachFavourite(properties: (kinds: Kinds) => object, options: CheckOptions) {
  const reports: (Awaited<ReturnType<typeof check>> & { declared: Protocol })[] = []
  for (const count of [3, 16]) {
    for (const favourite of [1, 2, count]) {
      const declared = protocol({
        name: 'Favoured',
        nodes: { node: { machine: worker(favourite), count } },
        inputs: { node: ['task', 'finish'].map((type) => ({ event: { type }, max: 1 })) },
        properties,
      } as never) as Protocol
      try {
        reports.push({ declared, ...(await check(declared, { reductions: symmetry, ...options })) })
      } catch (error) {
        if (!(error instanceof ReductionRefused)) throw error
      }
    }
  }
  return reports
}

test('a representative without successors at the limit on the depth does not make a property hold', async () => {
  const properties = ({ always }: Kinds) => ({ open: always(({ node }) => !node.some((each) => each.matches('done'))) })
  for (const reductions of [symmetry, { ...symmetry, partialOrder: true }]) {
    for (const { verdict } of await withEachFavourite(properties, { depth: 2, reductions }))
      assert.equal(verdict, 'unknown')
  }
})

test('a deadlock is only shown if the real nodes of its run are stuck', async () => {
  const properties = ({ noDeadlock }: Kinds) => ({ moves: noDeadlock() })
  let shown = 0
  for (const options of [{}, { depth: 2 }]) {
    for (const { declared, properties: found } of await withEachFavourite(properties, options)) {
      if (!found.moves!.trace) continue
      replay(declared, found.moves!.trace)
      shown++
    }
  }
  assert.ok(shown > 0)
})

test('a run whose steps real nodes do not take is refused with the reason', async () => {
  const properties = ({ reachable }: Kinds) => ({
    finished: reachable(({ node }) => node.some((each) => each.matches('done'))),
  })
  for (const { declared, properties: found } of await withEachFavourite(properties, {}))
    replay(declared, found.finished!.trace!)
})

scaledTest(
  'random protocols that name a node are refused, or have the verdicts of all states up to any depth',
  async () => {
    const counts = new Counts({ compared: effort(4, 26) })
    const named = fc.constantFrom<Named>('receiver', 'facts')
    const property = fc.property(tables, named, fc.integer({ min: 1, max: 6 }), async (spec, names, depth) => {
      // The reference, which replays the traces, has no crashes in the middle of a step.
      const declared = roleProtocol({ ...spec, crash: spec.crash && { ...spec.crash, midStep: false } }, names)
      for (const only of Object.keys(declared.properties)) {
        const options = { only: [only], depth, inFlight: 4, threads: 1 }
        const reduced = await check(declared, { ...options, reductions: symmetry }).catch((error) => {
          if (!(error instanceof ReductionRefused)) throw error
          counts.add('refused')
        })
        if (!reduced) continue
        const { verdict, trace } = reduced.properties[only]!
        if (trace) replay(declared, trace)
        // An asymmetry at the limit may hide a stuck state, so the reduced search may know less.
        if (verdict !== 'unknown') assert.equal(verdict, (await check(declared, options)).properties[only]!.verdict)
        counts.add(verdict === 'unknown' ? 'undecided' : 'compared')
      }
    })
    await counts.draw(property, { seed, endOnFailure: true })
  },
)
