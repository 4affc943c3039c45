/** A kernel remembers the bugs of a call, and can end a check without ending its cell. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bugsIn, type ShownBug } from '../../../../../server/common/wording/fixes.js'
import { Recording } from '../recording.js'

const counter = (guard: string) => `import { check, protocol } from 'protocol-notebook'
import { assign, createMachine } from 'xstate'
const machine = createMachine({
  context: { count: 0 },
  on: { add: { guard: ({ context }) => ${guard}, actions: assign({ count: ({ context }) => context.count + 1 }) } },
})
const counter = protocol({
  name: 'Counter',
  nodes: { node: { machine } },
  inputs: { node: [{ event: { type: 'add' }, max: 'unbounded' }] },
  properties: ({ always }) => ({ safe: always(({ node }) => node[0].context.count !== LIMIT) }),
})`

test('a fix of an expected violation succeeds as a cell, but is not as expected', async (context) => {
  const notebook = new Recording(context)
  const run = async (guard: string) => {
    notebook.edit([counter(guard).replace('LIMIT', '2'), "await check(counter, { expect: { safe: 'violated' } })"])
    await notebook.run()
    const [{ asExpected, properties, fixes }] = notebook.reports
    return [notebook.ended.at(-1)![1], asExpected, properties.safe.isFixed, fixes?.[0].step]
  }
  assert.deepEqual(await run('context.count < 1'), [false, false, undefined, undefined])
  assert.deepEqual(await run('context.count < 2'), [true, true, undefined, undefined])
  assert.deepEqual(await run('context.count < 1'), [true, false, true, 2])
})

test('a new kernel learns the bugs of a cell from its outputs, also after the fix', async (context) => {
  let bugs: ShownBug[] = []
  const run = async (guard: string) => {
    const notebook = new Recording(context)
    const call =
      "await check(counter, { depth: 1, only: ['safe'] })\nawait check(counter, { expect: { safe: 'violated' } })"
    const cell = { id: 'cell', text: `${counter(guard).replace('LIMIT', '2')}\n${call}`, bugs }
    await notebook.session.run([cell], [cell.id])
    bugs = JSON.parse(JSON.stringify(bugsIn(notebook.reports)))
    return notebook.reports.map(({ properties, fixes }) => [properties.safe.isFixed, fixes?.[0].step])[1]
  }
  assert.deepEqual(await run('context.count < 2'), [undefined, undefined])
  assert.deepEqual(await run('context.count < 1'), [true, 2])
  assert.deepEqual(await run('context.count < 1'), [true, 2])
})

for (const restarts of [false, true])
  test(`a fix is told until the author goes on to another bug${restarts ? ', in new kernels' : ''}`, async (context) => {
    let notebook = new Recording(context)
    const run = async (guard: string, least: number) => {
      const both = counter(guard).replace(
        'LIMIT)',
        `2), other: always(({ node }) => node[0].context.count !== ${least})`,
      )
      const cell = { id: 'cell', text: `${both}\nawait check(counter)`, bugs: bugsIn(notebook.reports.slice(-1)) }
      if (restarts) notebook = new Recording(context)
      await notebook.session.run([cell], [cell.id])
      return (notebook.reports.at(-1)!.fixes ?? []).map(({ property }) => property)
    }
    await run('context.count < 2', 9)
    assert.deepEqual(await run('context.count < 1', 9), ['safe'])
    assert.deepEqual(await run('context.count < 1', 1), [])
    assert.deepEqual(await run('false', 1), ['other'])
  })

test('a check that is stopped keeps its report, and its cell and the next one go on', async (context) => {
  const notebook = new Recording(context)
  const checks = 'await check(counter)\nawait check(counter, { depth: 3 })'
  notebook.edit([counter('true').replace('LIMIT', '-1'), checks, "console.log('next')"])
  const ran = notebook.run()
  await notebook.until(() => notebook.progress.length > 0)
  notebook.session.stopChecks()
  await ran
  const limits = notebook.reports.map(({ limits }) => limits[0].limit)
  assert.deepEqual([limits, notebook.errors, notebook.printed], [['cancelled', 'depth'], [], 'next\n'])
})
