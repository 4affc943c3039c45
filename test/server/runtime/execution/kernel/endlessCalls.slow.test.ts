import assert from 'node:assert/strict'
import { test } from 'node:test'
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

for (const [index, loop] of ['while (true) {}', 'while (context.charges < 1) { Math.max(1, 2) }'].entries())
  (index === 0 ? test : longTest)(`${loop} in an action is shown with its line and its run`, async (context) => {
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
