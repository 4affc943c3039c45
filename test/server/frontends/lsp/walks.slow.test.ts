/** A run that follows edits, and the checker as its adversary. */
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { after, afterEach, before } from 'node:test'
import { walk } from '../../../../server/common/editor/messages.js'
import { test } from '../../../effort.js'
import { Editor } from './editor.js'
import { holdRun, walkedIn } from './heldRun.js'

let editor: Editor
before(async () => {
  editor = await Editor.start()
})
afterEach(() => editor.closeNotebooks())
after(() => editor.close())

/** A leader sends its rising epoch with each heartbeat. */
const design = (guard = 'true') => `import { assign, createMachine } from 'xstate'
import { check, protocol, send } from 'protocol-notebook'
const beat = [assign({ epoch: ({ context }) => context.epoch + 1 }), send('follower1', ({ context }) => ({ type: 'beat', epoch: context.epoch }))]
const leader = createMachine({ context: { epoch: 0 }, initial: 'on', states: { on: { after: { 100: { target: 'on', reenter: true, actions: beat } } } } })
const design = (isFixed: boolean) => protocol({
  name: 'Epochs',
  nodes: { leader: { machine: leader }, follower: { machine: createMachine({
    context: { seen: 0 },
    on: { beat: { guard: ({ context, event }) => isFixed ? event.epoch > context.seen : ${guard}, actions: assign({ seen: ({ event }) => event.epoch }) } },
  }) } },
  within: ({ leader }) => leader[0].context.epoch <= 3,
  properties: ({ step }) => ({ rises: step((before, after) => after.follower[0].context.seen >= before.follower[0].context.seen) }),
})`
const checks = "await check(design(true))\nawait check(design(false), { expect: { rises: 'violated' } })"
const fixed = design('event.epoch > context.seen')

test('a held run follows the edits of its own protocol, and comes back when they are undone', async () => {
  const notebook = await editor.open('held.protocol.md', [design(), checks])
  const { adapt } = await holdRun(editor, notebook, 1, 1)
  assert.equal(walkedIn(await adapt()).changed, undefined)
  await notebook.type(0, fixed)
  const { changed, exploration } = walkedIn(await adapt())
  assert.match(changed!.text!, /^follower1 now refuses `beat` in step 4, because /)
  assert.deepEqual(exploration.moments[exploration.at].values, ['holds'])
  await notebook.type(0, design('event.epoch >'))
  assert.ok('gone' in (await adapt()))
  await notebook.type(0, `${design()}\nthrow new Error('half done')`)
  assert.match(JSON.stringify(await adapt()), /"fault":.*half done/)
  await notebook.type(0, design())
  assert.equal(walkedIn(await adapt()).changed, undefined)
})

test('the adversary finds a violation from a moment of the walk, or says what it has searched', async () => {
  const notebook = await editor.open('broken.protocol.md', [design(), checks])
  const { adapt, ask } = await holdRun(editor, notebook, 1, 1)
  const breakAfterOneStep = async () => {
    const { walk, path } = walkedIn(await adapt()).exploration
    await ask({ do: 'go', walk, moment: path[1] })
    return walkedIn(await ask({ do: 'break', walk }))
  }
  const { said, exploration } = await breakAfterOneStep()
  assert.equal(said, '“rises” is violated after 3 more steps.')
  assert.deepEqual([exploration.path.indexOf(exploration.at), exploration.trace.purpose], [1, 'violation'])
  await notebook.type(0, fixed)
  assert.match(
    (await breakAfterOneStep()).said!,
    /^No run from here violates a property within the bounds \(\d+ states\)/,
  )
})

test('no edit with a side effect runs for a held run, and nothing in an untrusted workspace', async (context) => {
  const notebook = await editor.open('effects.protocol.md', [design(), checks])
  const { adapt, adaptation } = await holdRun(editor, notebook, 1, 1)
  const file = join(editor.folder, 'written')
  await notebook.type(
    0,
    `import { writeFileSync } from 'node:fs'\n${fixed}\nwriteFileSync(${JSON.stringify(file)}, '')`,
  )
  assert.match(JSON.stringify(await adapt()), /"gone":.*side effects/)
  assert.equal(existsSync(file), false)

  const untrusted = await Editor.start({ trusted: false })
  context.after(() => untrusted.close())
  const other = await untrusted.open('untrusted.protocol.md', [design(), checks])
  const asked = { ...adaptation, call: { cell: other.cell(1), nth: 1 } }
  const answer = await untrusted.connection.sendRequest(walk.method, { notebook: other.uri, asked })
  assert.match(JSON.stringify(answer), /"gone":.*not trusted/)
})
