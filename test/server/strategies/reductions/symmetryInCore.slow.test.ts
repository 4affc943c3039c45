/** Symmetry in the core: the orbits of the plain search, and the same states, counts and traces for any number of threads. */

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type PropertyKinds, type Protocol, protocol, type View } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { now, pure } from '../../../../server/engine/confinement/index.js'
import { ComponentIds } from '../../../../server/engine/search/core/componentIds.js'
import type { Limits } from '../../../../server/engine/search/limits.js'
import { raft } from '../../../bench/raft.js'
import { effort, longTest, scaledTest, test } from '../../../effort.js'
import { follower } from '../../../models/followers.js'
import { twoPhaseCommit } from '../../../models/twoPhaseCommit.js'
import { protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { interchangeable } from '../../../oracles/reference/reducible.js'
import { replay } from '../../../oracles/reference/replay.js'
import { Counts, seedOr } from '../../../seeded.js'
import { directSearch } from '../searches.js'
import { inAnyOrder, searchedReduced } from './reducedSearches.js'
import { roleProtocol, tables } from './tables.js'

const seed = seedOr(20261226)
const symmetry = { symmetry: true } as const
const both = { symmetry: true, partialOrder: true } as const

/** Asserts that the core has the levels and counts of the plain search, and the same result in more threads. */
async function assertAsPlain(declared: Protocol, limits: Limits = {}) {
  const alone = await searchedReduced(declared, { reductions: symmetry, threads: 1, limits })
  assert.deepEqual(await searchedReduced(declared, { reductions: symmetry, threads: 3, limits }), alone)
  if (typeof alone === 'string') return undefined
  const plain = await inAnyOrder(declared, (model) =>
    pure(() => {
      const search = directSearch(model, { ...limits, complete: true }, { symmetry: true })
      search.run(now, Number.POSITIVE_INFINITY)
      return search
    }),
  )
  assert.ok(plain)
  assert.deepEqual(alone.levelEnds, plain.levelEnds)
  assert.deepEqual([alone.counts.generated, alone.counts.outside], [plain.generated, plain.outside])
  assert.deepEqual(Object.keys(alone.traces).sort(), plain.findings.map(({ property }) => property).sort())
  for (const trace of Object.values(alone.traces)) replay(declared, trace as never)
  return alone
}

scaledTest('random protocols have the orbits of the plain search, in one thread and in three', async () => {
  const counts = new Counts({ compared: effort(1, 5) })
  const property = fc.property(protocolSpec, async (spec) => {
    const declared = protocolOf(interchangeable({ ...spec, condition: undefined }))
    const result = await assertAsPlain(declared, { inFlight: 4, depth: 5 })
    counts.add(result ? 'compared' : 'refused')
  })
  await counts.draw(property, { seed, endOnFailure: true })
})

longTest('with partial order, random protocols have the same result in two threads as in one', async () => {
  const counts = new Counts({ compared: 12 })
  const property = fc.property(tables, fc.boolean(), async (spec, complete) => {
    const declared = roleProtocol(spec, undefined)
    const wanted = { reductions: both, limits: { inFlight: 5, depth: 8 }, complete }
    const alone = await searchedReduced(declared, { ...wanted, threads: 1 })
    assert.deepEqual(await searchedReduced(declared, { ...wanted, threads: 2 }), alone)
    counts.add(typeof alone === 'string' ? 'refused' : 'compared')
  })
  await counts.draw(property, { seed, endOnFailure: true })
})

longTest('Raft has the same orbits while keys are repacked piece by piece', async (t) => {
  const { maxStatesRepackedAtOnce } = ComponentIds
  ComponentIds.maxStatesRepackedAtOnce = 0
  t.after(() => {
    ComponentIds.maxStatesRepackedAtOnce = maxStatesRepackedAtOnce
  })
  assert.ok(await assertAsPlain(raft({ terms: 2, candidates: 3 }) as unknown as Protocol, { depth: 11 }))
})

type Followers = View<{ node: typeof follower }>

const followers = (count: number, rest: { properties: (kinds: PropertyKinds<Followers>) => object }) =>
  protocol({
    name: 'Followers',
    nodes: { node: { machine: follower, count } },
    ...rest,
  } as never) as unknown as Protocol

const isRing = ({ node }: Followers) =>
  new Set(node.map(({ context }) => context.follows).filter(Boolean)).size === node.length

longTest('nodes that look alike but cannot be exchanged, as in rings and under partitions', async () => {
  const properties = ({ reachable }: PropertyKinds<Followers>) => ({ 'each has a follower': reachable(isRing) })
  assert.ok(await assertAsPlain(followers(4, { properties })))
  const faults = { partition: { max: 1, shape: ['halves', 'one-way'] } }
  assert.ok(await assertAsPlain(followers(3, { properties, faults } as never)))
})

longTest('a step property judges the real step, also if it reads messages', async () => {
  const declared = followers(3, {
    properties: ({ step }) => ({
      'nobody changes whom it follows': step((before, after) =>
        before.node.every(({ context }, at) => [undefined, after.node[at]!.context.follows].includes(context.follows)),
      ),
      'two greetings stay': step((_, after) => after.messages.length >= 2),
    }),
  })
  assert.deepEqual(Object.keys((await assertAsPlain(declared))!.traces), ['two greetings stay'])
})

test('a predicate is refused if only a renaming makes it read the messages', async () => {
  // The representative has its one follower at one of these places. For the others, the predicate does not read them there.
  for (const index of [0, 1, 2]) {
    const naming = ({ node, messages }: Followers) =>
      !(node.filter((each) => each.matches('alone')).length === 2 && node[index]!.matches('following')) ||
      messages.length > 4
    const always = followers(3, { properties: ({ always }) => ({ named: always(naming) }) })
    const bounded = { ...followers(3, { properties: () => ({}) }), within: naming } as unknown as Protocol
    for (const declared of [always, bounded]) {
      await assert.rejects(check(declared, { reductions: symmetry }), /does not mean the same of all nodes of a role/)
    }
  }
})

test('15 equal nodes are searched in the core, and more in plain TypeScript', async () => {
  const wanted = { reductions: symmetry, threads: 1, limits: { depth: 4 } }
  assert.ok(await assertAsPlain(twoPhaseCommit(15) as unknown as Protocol, wanted.limits))
  const larger = twoPhaseCommit(16) as unknown as Protocol
  assert.equal(await searchedReduced(larger, wanted), 'not in the core')
  assert.equal((await check(larger, { reductions: symmetry, depth: 4 })).statistics.depth, 4)
})
