/** Message sets against the reference search, on random machines that are tables of states, messages and replies. */
import assert from 'node:assert/strict'
import { createMachine } from 'xstate'
import { broadcast, type NodeInput, type Protocol, protocol, reply } from '../../../../protocols/model/index.js'
import { directSearch } from '../../../../server/engine/search/assemble.js'
import { Random } from '../../../../server/engine/search/index.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { effort, longTest, scaledTest } from '../../../effort.js'
import { search } from '../../../oracles/reference/search.js'
import { seedsFrom } from '../../../seeded.js'
import { searchedSets } from './searchedSets.js'

const types = ['a', 'b', 'c', 'd']
const length = 6

/** Paths through the machine join and forget what they have sent, and most states ignore most messages. */
function drawn(seed: number, count: number, duplication: 'unbounded' | { max: number }, seen: Set<string>): Protocol {
  const random = new Random(seed)
  const message = () => ({ type: types[random.below(types.length)] })
  const stateAt = (at: number) => {
    const target = () => `s${Math.min(length - 1, at + 1 + random.below(2))}`
    const reactions = () => [
      { target: target() },
      { target: target(), actions: reply(message()) },
      { actions: reply(message()) },
    ]
    const timer = () => ({ target: target(), actions: broadcast(message()) })
    return {
      on: Object.fromEntries(types.map((type) => [type, reactions()[random.below(at < 2 ? 16 : 6)] ?? []])),
      after: at === 0 ? { 1: timer(), 2: timer() } : at === 1 ? { 1: { target: target() } } : {},
    }
  }
  const states = Object.fromEntries(Array.from({ length }, (_, at) => [`s${at}`, stateAt(at)]))
  return protocol({
    name: `table ${seed}`,
    nodes: {
      node: {
        machine: createMachine({
          initial: 's0',
          states,
          context: ({ input }: { input: NodeInput }) => ({ peers: input.peers }),
        } as never),
        count,
      },
    },
    network: { duplication },
    properties: ({ always }) => ({
      seen: always(({ node }) =>
        Boolean(
          seen.add(
            node
              .map(({ value }) => value)
              .sort()
              .join(),
          ),
        ),
      ),
    }),
  }) as unknown as Protocol
}

function seenBy(run: (protocol: Protocol) => unknown, seed: number, count: number, max?: number): string[] {
  const seen = new Set<string>()
  run(drawn(seed, count, max === undefined ? 'unbounded' : { max }, seen))
  return [...seen].sort()
}

scaledTest('message sets reach the same configurations as the reference', () => {
  for (const seed of seedsFrom(1, effort(5, 100)))
    assert.deepEqual(
      seenBy((each) => searchedSets(each, {}), seed, 2),
      seenBy(search, seed, 2),
      `seed ${seed}`,
    )
})

longTest('with symmetry and counted messages, they miss no configuration of three nodes', () => {
  const all = (each: Protocol) => directSearch(new Model(each), { states: 20_000 }).run(() => 0, 1)
  for (const seed of seedsFrom(1, 150)) {
    const max = [undefined, 0, 1][seed % 3]
    const counted = max === undefined ? [] : types.slice(seed % 4)
    const [plain, reduced] = [false, true].map((symmetry) =>
      seenBy((each) => searchedSets(each, { reductions: { symmetry } }, counted), seed, 3, max),
    )
    assert.deepEqual(reduced, plain, `seed ${seed}`)
    for (const key of seenBy(all, seed, 3, max)) assert.ok(plain.includes(key), `seed ${seed}: ${key}`)
  }
})
