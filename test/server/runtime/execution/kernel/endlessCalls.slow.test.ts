import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { longTest } from '../../../../effort.js'
import { Recording } from '../recording.js'

const checking = (inAction: string, inProperty = '') => `import { check, protocol } from 'protocol-notebook'
import { assign, createMachine } from 'xstate'
const charge = assign(({ context }) => {
  ${inAction}
  return { charges: context.charges + 1 }
})
const machine = createMachine({
  context: { charges: 0 },
  initial: 'idle',
  states: { idle: { after: { 10: 'ready' } }, ready: { after: { 10: { target: 'done', actions: charge } } }, done: {} },
})
await check(protocol({
  name: 'Charges',
  nodes: { node: { machine } },
  properties: ({ always }) => ({ few: always(({ node }) => {
    ${inProperty}
    return node[0].context.charges < 2
  }) }),
}))`

const loops = [
  'while (true) {}',
  'for (let i = context.charges; ; i = (i + 1) % 3) if (i === 3) break',
  'while (context.charges < 1) { Math.max(1, 2) }',
]
for (const [index, loop] of loops.entries())
  (index < 2 ? test : longTest)(`${loop} in an action is shown with its line and its run`, async (context) => {
    const notebook = new Recording(context)
    notebook.edit([checking(loop)])
    await notebook.run()
    const { text, steps, thrownAt } = notebook.reports[0].properties['no unhandled error'].trace!
    assert.match(text, /^node1 hangs in an endless loop: its code has not returned after 3 s/)
    assert.deepEqual([steps.length, thrownAt?.line], [2, 3])
    notebook.edit([checking('')])
    await notebook.run()
    assert.equal(notebook.reports[0].verdict, 'holds')
    assert.equal(notebook.statuses.filter(([status]) => status === 'starting').length, 1)
  })

longTest('an endless loop in a property is an error at its line', async (context) => {
  const notebook = new Recording(context)
  notebook.edit([checking('', "while (node[0].matches('ready')) {}")])
  await notebook.run()
  const [{ message, frames }] = notebook.errors
  assert.match(message, /"few" failed: its code has not returned after 3 s/)
  assert.equal(frames[0].position?.line, 15)
})

test('a slow step is not endless, although the same code has been in an earlier check', async (context) => {
  const notebook = new Recording(context)
  notebook.edit([
    `import { check, protocol } from 'protocol-notebook'
import { assign, createMachine } from 'xstate'
const work = (rounds: number) => { let x = 1; for (let i = 0; i < rounds; i++) x = (x + i) % 1000003; return x }
for (const rounds of [Infinity, 1e8]) {
  const machine = createMachine({ context: { n: 0 }, on: { go: { actions: assign({ n: () => work(rounds) }) } } })
  await check(protocol({
    name: 'Work',
    nodes: { node: { machine } },
    inputs: { node: [{ event: { type: 'go' }, max: 1 }] },
    properties: ({ noUnhandledError }) => ({ ends: noUnhandledError() }),
  }), { expect: { ends: rounds === Infinity ? 'violated' : 'holds' } })
}`,
  ])
  await notebook.run()
  assert.deepEqual(
    notebook.reports.map(({ verdict }) => verdict),
    ['violated', 'holds'],
  )
})

test("only the user's code counts, and only on its own thread", () => {
  const script = fileURLToPath(new URL('longCalls.js', import.meta.url))
  assert.deepEqual(JSON.parse(execFileSync(process.execPath, [script], { encoding: 'utf8' })), {
    afterAnalysis: 'returns',
    besideBusyThread: 'returns',
    endless: 'its code has not returned after 3 s',
  })
})
