/** Reduced searches that are large enough for threads, for the disk, and to be interrupted within a level. */

import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { assign, createMachine } from 'xstate'
import { nodesOf, type Protocol, protocol } from '../../../../../protocols/model/index.js'
import { atOnce, ForgottenOrders, now, pure, Slices } from '../../../../../server/engine/confinement/index.js'
import type { CoreSearch } from '../../../../../server/engine/search/assemble.js'
import { CoreImage } from '../../../../../server/engine/search/checkpoint/coreImage.js'
import type { SearchPlan } from '../../../../../server/engine/search/plan.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { traceOf } from '../../../../../server/engine/traces/writer.js'
import { longTest, test } from '../../../../effort.js'
import { replay } from '../../../../oracles/reference/replay.js'
import { coreSearch } from '../../../strategies/searches.js'

/** The property sees each count, but not the rest between two of them. */
function counting(most: number): Protocol {
  const machine = createMachine({
    context: { count: 0 },
    initial: 'working',
    states: {
      working: { after: { 1: { target: 'resting', actions: assign({ count: ({ context }) => context.count + 1 }) } } },
      resting: {
        after: { 1: [{ guard: ({ context }) => context.count < most, target: 'working' }, { target: 'done' }] },
      },
      done: {},
    },
  })
  return protocol({
    name: 'Counting',
    nodes: { node: { machine, count: 3 } },
    properties: ({ always }) => ({
      small: always(({ node }) => node.reduce((sum, { context }) => sum + context.count, 0) < 3 * most),
    }),
  }) as unknown as Protocol
}

const declared = counting(14)

/** @param interrupt is called once, in the middle of the search, and returns the search that continues */
async function outcome(plan: Partial<SearchPlan>, interrupt: (search: CoreSearch, image: CoreImage) => CoreSearch) {
  let search = begin(plan)
  const image = new CoreImage(search)
  try {
    await runUntil(search, 2000)
    assert.ok(!search.done)
    search = pure(() => interrupt(search, image))
    await runUntil(search, Number.POSITIVE_INFINITY)
    const trace = atOnce(
      traceOf(
        search,
        search.findings[0]!,
        'violation',
        '',
        await new Slices().run(search.chooseRun(search.findings[0]!)),
      ),
    )
    replay(declared, trace)
    return { states: search.states.size, generated: search.generated, usedDisk: search.store.files.peakBytes > 0 }
  } finally {
    search.expander.stopThreads()
    search.store.files.close()
  }
}

const begin = (plan: Partial<SearchPlan>) =>
  pure(() =>
    coreSearch(
      new Model(declared, undefined, new ForgottenOrders(nodesOf(declared).map(({ id }) => id))),
      { complete: true },
      plan,
    ),
  )

async function runUntil(search: CoreSearch, states: number): Promise<void> {
  search.expander.startThreads(2, 1)
  while (!search.expander.threadsReady) await sleep(1)
  while ((search.states.size < states || !search.isConsistent) && !pure(() => search.run(now, 0)));
}

for (const plan of [{ symmetry: true }, { partialOrder: true }] as const) {
  const declare = 'symmetry' in plan ? test : longTest
  declare(`${Object.keys(plan)} continues in threads from an image, and on disk`, async () => {
    const whole = await outcome(plan, (search) => search)
    const resumed = await outcome(plan, (first, image) => {
      first.expander.stopThreads()
      const second = new CoreImage(begin(plan))
      second.restore(image.save())
      for (const _ of second.judgeAgain());
      return second.search
    })
    assert.deepEqual(resumed, whole)
    const onDisk = await outcome(plan, (search) => {
      for (const _ of search.compact('full'));
      return search
    })
    assert.ok(onDisk.usedDisk)
    assert.ok(plan.partialOrder ? onDisk.states < 29 ** 3 : onDisk.states === whole.states)
  })
}
