/** States that are judged by the roles that predicates read: fewer judgements, and the same findings. */

import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { assign, setup } from 'xstate'
import { type Protocol, protocol } from '../../../../../protocols/model/index.js'
import { pure } from '../../../../../server/engine/confinement/index.js'
import type { CoreSearch } from '../../../../../server/engine/search/assemble.js'
import { coreSearch } from '../../../../../server/engine/search/assemble.js'
import { CoreImage } from '../../../../../server/engine/search/checkpoint/coreImage.js'
import { PassingStates } from '../../../../../server/engine/search/core/passingStates.js'
import { Model } from '../../../../../server/engine/semantics/index.js'

const { minCallbacks } = PassingStates
before(() => {
  PassingStates.minCallbacks = Number.NEGATIVE_INFINITY
})
after(() => {
  PassingStates.minCallbacks = minCallbacks
})

const counter = (most: number) =>
  setup({ types: { context: {} as { count: number } } }).createMachine({
    context: { count: 0 },
    on: {
      count: {
        guard: ({ context }) => context.count < most,
        actions: assign({ count: ({ context }) => context.count + 1 }),
      },
    },
  })

type Counters = readonly { readonly context: { readonly count: number } }[]
type State = Readonly<Record<'a' | 'b' | 'c', Counters>>
const sum = (nodes: Counters) => nodes.reduce((all, { context }) => all + context.count, 0)

/** Nodes that count to 7: two of role `a`, and one each of `b` and `c`. */
function counting(isWanted: (state: State) => boolean) {
  const machine = counter(7)
  const inputs = [{ event: { type: 'count' }, max: 'unbounded' }] as const
  return protocol({
    name: 'Counting',
    nodes: { a: { machine, count: 2 }, b: { machine }, c: { machine } },
    inputs: { a: inputs, b: inputs, c: inputs },
    properties: ({ reachable }) => ({ wanted: reachable(isWanted) }),
  }) as unknown as Protocol
}

function searchOf(isWanted: (state: State) => boolean) {
  const model = new Model(counting(isWanted))
  return pure(() => coreSearch(model, {}))
}

/** Searches to the end. @returns the number of steps to the wanted state; `undefined` if there is none */
async function stepsIn(search: CoreSearch, threads = 1): Promise<number | undefined> {
  search.expander.startThreads(threads, 1)
  try {
    while (threads > 1 && !search.expander.threadsReady) await sleep(1)
    pure(() => search.run(() => 0, 1))
  } finally {
    search.expander.stopThreads()
  }
  const [finding] = search.findings
  return finding && search.levelEnds.filter((end) => end <= finding.state).length
}

test('configurations that differ only in roles that nothing reads are judged once', async () => {
  const search = searchOf(({ a }) => sum(a) < 0)
  assert.equal(await stepsIn(search), undefined)
  assert.equal(search.states.size, 8 ** 4)
  assert.ok(search.configurations.size < 2 * 8 ** 2, `${search.configurations.size} configurations`)
})

/** Ways to read the role `b`. */
const readers: Record<string, (state: State) => Counters> = {
  'by its name': (state) => state.b,
  'in a copy of the state': (state) => ({ ...state }).b,
  'among all values': (state) => Object.entries(state).find(([role]) => role === 'b')![1],
  'by its descriptor': (state) => Object.getOwnPropertyDescriptor(state, 'b')!.value,
}

for (const [name, read] of Object.entries(readers)) {
  test(`a role counts that is read late, and ${name}`, async () => {
    for (const threads of [1, 2])
      assert.equal(
        await stepsIn(
          searchOf((state) => sum(state.a) === 9 && sum(read(state)) === 5),
          threads,
        ),
        14,
      )
  })
}

test('states whose values do not fit into an excerpt are judged', async () => {
  // Each of 22 nodes has 2 bits in an excerpt, and needs 3.
  const machine = counter(4)
  const wide = protocol({
    name: 'Wide',
    nodes: { a: { machine, count: 21 }, b: { machine }, c: { machine } },
    inputs: { b: [{ event: { type: 'count' }, max: 'unbounded' }] },
    properties: ({ reachable }) => ({ wanted: reachable(({ a, b }) => sum(a) + sum(b) === 4) }),
  })
  const model = new Model(wide as unknown as Protocol)
  assert.equal(await stepsIn(pure(() => coreSearch(model, {}))), 4)
})

test('a search that goes on from saved excerpts finds the same', async () => {
  const late = (state: State) => sum(state.a) === 12 && sum(state.b) === 5
  const first = searchOf(late)
  const image = new CoreImage(first)
  while (first.schedule.depth < 8) pure(() => first.run(() => 1, 0))
  const second = searchOf(late)
  pure(() => new CoreImage(second).restore(image.save()))
  assert.equal(await stepsIn(second), 17)
})
