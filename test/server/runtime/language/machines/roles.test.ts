/** In these notebooks `§` stands for each name of the role that a renaming must change. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { indexMachines } from '../../../../../server/runtime/language/machines/machineIndex.js'
import { Occurrences } from '../../../../../server/runtime/language/machines/names/occurrences.js'
import { roleAt } from '../../../../../server/runtime/language/machines/roles/mentions.js'

/** The notebook after a renaming at the first letter of `‸`, or the refusal. */
function renamed(marked: string, to: string, kind: 'edits' | 'doubtful' = 'edits'): string | undefined {
  const texts = marked.replaceAll('§', 'desk').split('\n---\n')
  const cells = texts.map((text, at) => ({ id: `${at}`, text: text.replace('‸', '') }))
  const index = indexMachines(cells)
  const here = texts.findIndex((text) => text.includes('‸'))
  const role = roleAt(index, new Occurrences(index), `${here}`, texts[here].indexOf('‸'))
  const found = role?.renamed(to)
  if (!found || 'refusal' in found) return found?.refusal
  return cells
    .map(({ id, text }) =>
      found[kind]
        .filter(({ source }) => source === id)
        .sort((a, b) => b.start - a.start)
        .reduce((all, edit) => all.slice(0, edit.start) + edit.text + all.slice(edit.end), text),
    )
    .join('\n---\n')
}

const notebook = `import { setup } from 'xstate'
import { broadcast, check, type NodeId, protocol, replay, send, simulate, type View } from 'protocol-notebook'
const first = '§1'
const ask = (whom: string) => send(whom, { type: 'ask' })
const weights = { §1: 2, ...{ §2: 1 } }
const toAll = (role: string) => broadcast({ type: 'ask' }, { to: role })
const words = ['desk', 'desk1'].map((each) => each.length), nodes = [first].map((each) => each)
const labels = { desk1: 'left', desk: 'desk' }
// desk1 is the first desk
const holder = setup({ types: { context: {} as { boss: string; last: NodeId; note: string; desk: number } } }).createMachine({
  id: 'desk',
  context: ({ input }) => ({ boss: '§2', last: '§1', note: 'desk1', desk: input.nodes.§.length }),
  entry: [
    send('§1', { type: 'desk1', text: 'desk1', to: 'desk' }),
    send(first, { type: 'desk' }),
    send(({ context }) => context.boss, { type: 'ask' }),
    send(({ context }) => \`§\${context.desk}\`, { type: 'ask' }),
    send(({ context }) => '§' + context.desk, { type: 'ask' }),
    send('helpdesk1', { type: 'ask' }),
    ask('§2'),
    toAll('§'),
    broadcast({ type: 'ask' }, { to: ['§', 'helpdesk'] }),
    () => console.log('desk1', labels.desk1, \`desk\${1}\`),
  ],
  initial: 'desk1',
  states: { desk1: { on: { grant: { guard: ({ event }) => event.from === '§1' || weights[event.from] > 1, target: 'desk' } } }, desk: {} },
})
const desk = setup({}).createMachine({})
---
const idle = (state: View<{ §: typeof desk }>) => state.§.length > 0
const count = (all) => all['§'].length
const leases = protocol({
  name: 'desk',
  nodes: { holder: { machine: holder, input: (id, peers, all) => ({ boss: all.§[0] }) }, §: { machine: desk, count: 2 }, helpdesk: { machine: desk } },
  network: { links: [{ from: 'holder', to: '§' }, { from: '§1', to: 'holder1' }] },
  faults: { crash: { max: 1, nodes: ['§'] }, partition: { max: 1, nodes: ['§2'] } },
  capacity: { §: { queue: 1 }, §2: { queue: 2 } },
  inputs: { §: [{ event: { type: 'poke' }, max: 1, when: (s, { node }) => s.§[0].up && node.id !== '§2' }] },
  within: ({ messages }) => messages.every((each) => each.to !== '§2' && each.desk !== 'desk'),
  properties: ({ always, step }) => ({
    desk1: always(({ §, holder }) => §.every(({ id }) => id !== '§1') && holder[0].context.desk > 0),
    desk: step((before, after) => before.§.length === after.§.length && count(after) > 0),
    idle: always(idle),
  }),
})
---
const more = leases.with({ nodes: { §: { count: 3 } }, membership: { absent: ['§3'] } })
await check(more, { only: ['desk1'], expect: { desk: 'holds' } })
plot.states(await simulate(more), ['§'])
await replay(leases, [{ deliver: 'desk1', to: '§1' }, { crash: '§2' }])
await simulate(leases, { places: { east: ['§'] }, nodes: { §1: {} }, scenario: ({ at }) => [at(5).crash('§'), at(9).partition(['§1'], ['holder1'])] })
---
const client = setup({}).createMachine({ entry: send('desk1', { type: 'ask' }) })
const other = protocol({ name: 'Other', nodes: { client: { machine: client }, desk: { machine: desk } }, within: (s) => s.desk[0].up })
await replay(other, [{ crash: 'desk1' }])`

test('a role and its nodes get the new name from any place that names them, and nothing else does', () => {
  const expected = notebook.replaceAll('§', 'office')
  for (const { index } of notebook.matchAll(/(?<!=> )§/g)) {
    const marked = `${notebook.slice(0, index)}‸${notebook.slice(index)}`
    assert.equal(renamed(marked, 'office'), expected, `from ${notebook.slice(index - 20, index + 10)}`)
  }
})

test('a text that only looks like a node is no place to rename a role', () => {
  assert.equal(renamed(notebook.replace("note: 'desk1'", "note: '‸desk1'"), 'office'), undefined)
})

test('the new name of a node may have its number', () => {
  assert.equal(renamed(notebook.replace("send('§1'", "send('‸§1'"), 'office1'), notebook.replaceAll('§', 'office'))
})

test('protocols that share a machine which names a node are renamed together', () => {
  const shared = `const m = createMachine({ entry: send('§1', { type: 'ask' }) })
const a = protocol({ nodes: { ‸§: { machine: m } } })
const b = protocol({ nodes: { §: { machine: m, count: 2 } } })`
  assert.equal(renamed(shared, 'office'), shared.replace('‸', '').replaceAll('§', 'office'))
})

test('a variable keeps its name where the new one would mean something else', () => {
  const text = (key: string, view: string) =>
    `const desk = { machine }, office = 2\nprotocol({ nodes: { ${key} }, within: ({ ${view} }) => desk.length < office })`
  assert.equal(renamed(text('‸desk', 'desk'), 'office'), text('office: desk', 'office: desk'))
})

test('a name that is taken or impossible is refused', () => {
  const marked = notebook.replace('§: { machine', '‸§: { machine')
  assert.equal(renamed(marked, 'holder'), 'There is already a role "holder".')
  assert.match(renamed(marked, 'holder1') ?? '', /^"holder1" would be the name of two things/)
  for (const name of ['messages', 'front desk', "a'b", ''])
    assert.match(renamed(marked, name) ?? '', /^A role cannot be called/)
})

test('ids of timers, children and data stay, and less common ways to name the role change', () => {
  const marked = `const m = createMachine({
  context: { products: [{ id: 'desk' }], at: 'desk' },
  entry: [raise({ type: 'a' }, { id: 'desk', delay: 5 }), spawnChild('x', { id: 'desk1' })],
  exit: [cancel('desk'), stopChild('desk1'), send('§1', { type: 'go', to: 'desk' })],
  on: { go: { guard: ({ event }) => event.to === 'desk' && event.from.slice('§'.length) === '1' } },
})
const p = protocol({
  nodes: { ‸§: { machine: m, count: 2 } },
  properties: ({ always, step }) => ({
    cast: always((state) => (state as any).§[0].up),
    told: step(() => true, { because: (before, after) => before.§[0].id + after.§[0].id }),
  }),
})
await check(p, { symmetry: ['§'] })`
  assert.equal(renamed(marked, 'office'), marked.replace('‸', '').replaceAll('§', 'office'))
})

test('what only looks like the role or a node stays, and is offered if it may be one', () => {
  const marked = `import { send as post } from './socket.js'
const graph = { nodes: { ¿: 1 }, edges: [{ from: '¿1', to: '¿2' }] }, id = '¿1'
const say = (text: string) => console.log(text)
const far = (x, { ¿ }) => [graph.nodes.¿, x.¿1, x.nodes.¿, /^¿\\d$|helpdesk/, post('¿1'), x.send('¿1')]
const chair = { boss: '¿1', when: (s) => s.¿ }
const m = createMachine({
  context: { desk: 0, boss: '§1', seat: { id: '¿1' } },
  entry: [send(({ context }) => context.boss, { type: 'desk' }), ({ context }) => [say(context.boss), say('¿1')]],
})
const p = protocol({ name: 'desk', nodes: { ‸§: { machine: m } }, within: ({ messages, ...rest }) => rest.§[0].up })
await sweep(p, { at: () => ({ options: { nodes: { §: {} }, workload: workload.open({ to: '§' }) } }) })`
  const text = (known: string, doubtful: string) =>
    marked.replace('‸', '').replaceAll('§', known).replaceAll('¿', doubtful)
  const given = marked.replaceAll('¿', 'desk')
  assert.equal(renamed(given, 'office'), text('office', 'desk'))
  assert.equal(renamed(given, 'office', 'doubtful'), text('desk', 'office').replace('{ office }', '{ office: desk }'))
})
