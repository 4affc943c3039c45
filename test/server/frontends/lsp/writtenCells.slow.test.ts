/** No cell that the editor writes, and no bound that it inserts, has a type error. */
import assert from 'node:assert/strict'
import { after, afterEach, before, test } from 'node:test'
import ts from 'typescript'
import * as xstate from 'xstate'
import { planCall } from '../../../../extension/notebook/protocols/callPlan.js'
import * as kit from '../../../../protocols/model/index.js'
import { type Insertion, insertionsForAdvice } from '../../../../server/common/editor/advice.js'
import { type CheckProtocol, exploringCell, keptRun } from '../../../../server/common/editor/messages.js'
import { check } from '../../../../server/engine/checker/index.js'
import { factsOf } from '../../../../server/runtime/language/cellFacts.js'
import { liveRunOf } from '../../../../server/tools/simulator/live/play.js'
import type { Editor } from './editor.js'
import { acquireEditor, releaseEditor } from './sharedEditor.js'

let editor: Editor
before(async () => {
  editor = await acquireEditor()
})
afterEach(() => editor.closeNotebooks())
after(releaseEditor)

const imports = `import { assign, setup } from 'xstate'
import { anyNode, broadcast, check, explore, type Message, type NodeId, play, protocol, simulate } from 'protocol-notebook'
`

function modelIn(code: string): kit.Protocol {
  const library = { ...xstate, ...kit }
  const body = `${ts.transpile(code, { target: ts.ScriptTarget.ESNext })}\nreturn model`
  return new Function(...Object.keys(library), body)(...Object.values(library))
}

let opened = 0
const open = (cells: readonly string[]) => editor.open(`written${++opened}.protocol.md`, cells)

async function assertTyped(code: string, cells: readonly string[]): Promise<void> {
  const notebook = await open([imports + code, ...cells])
  for (const [at, text] of [code, ...cells].entries()) {
    const errors = (await notebook.diagnostics(at)).filter(({ source, severity }) => source === 'ts' && severity === 1)
    assert.deepEqual(
      errors.map(({ message }) => message),
      [],
      text,
    )
  }
}

const faulty = `const peer = setup({
  types: {
    context: {} as { seen: number; ids: Set<NodeId> },
    events: {} as { type: 'put'; value: string; to: NodeId; sizes: Map<string, bigint> } | Message<{ type: 'copy'; ids: Set<NodeId> }>,
  },
}).createMachine({
  context: { seen: 0, ids: new Set() },
  after: { 50: {} },
  on: {
    put: { actions: broadcast(({ event }) => ({ type: 'copy', ids: new Set([event.to]) })) },
    copy: { actions: assign(({ context, event }) => ({ seen: context.seen + 1, ids: event.ids })) },
  },
})
const victims = ['peer1'] as const
const model = protocol({
  name: 'Faulty',
  nodes: { peer: { machine: peer, count: 3, durable: ['ids'] } },
  network: { loss: { max: 1 }, duplication: { max: 1 } },
  faults: {
    crash: { max: 1, nodes: victims },
    partition: { max: 1, nodes: ['peer'], shape: 'isolate' },
    byzantine: { nodes: ['peer3'], messages: [{ type: 'copy', ids: new Set<NodeId>() }], max: 0 },
  },
  inputs: {
    peer: [{
      event: { type: 'put', value: 'x', to: anyNode('peer'), sizes: new Map([['x', 1n]]) },
      max: 1,
      when: (_, { node, event }) => event.to !== node.id && !node.context.ids.has(event.to),
    }],
  },
  properties: ({ always }) => ({ up: always(({ peer }) => peer[0].up || peer[0].context.ids.size === 0) }),
})`

test('the cells of the lenses', async () => {
  const notebook = await open([imports + faulty])
  const lenses = await editor.connection.sendRequest<{ command?: { arguments?: CheckProtocol[] } }[]>(
    'textDocument/codeLens',
    { textDocument: { uri: notebook.cell(0) } },
  )
  const options = lenses.map(({ command }) => command?.arguments?.[0]?.add?.options).find(Boolean)
  assert.match(options!, /chaos/)
  const cells = (['check', 'doubt', 'explore', 'play', 'simulate'] as const).map((name) => {
    const { callee, imports: own = '' } = planCall(name, [factsOf({ id: 'cell', text: imports })])
    return `${own}\nawait ${callee}(model${name === 'simulate' ? `, ${options}` : ''})`
  })
  await assertTyped(faulty, cells)
})

test('a walk from each step of a counterexample', async () => {
  const trace = (await check(modelIn(faulty))).properties.up.trace!
  const ask = (steps: number) =>
    editor.connection.sendRequest<string>(exploringCell.method, { trace, steps, protocol: 'model' })
  assert.ok(trace.steps.length >= 3)
  await assertTyped(faulty, await Promise.all(trace.steps.map((_, at) => ask(at + 1))))
})

test('a kept run with payloads and a violation', async () => {
  const live = liveRunOf(modelIn(faulty), { network: { latency: 10 } })
  const [event] = live.show({ at: 0, interventions: [] }).nodes[1].inputs!
  const options = live.keep({
    at: 100,
    interventions: [
      { at: 1, fault: 'input', node: 'peer2', event },
      { at: 2, fault: 'delay', from: 'peer2', to: 'peer1', type: 'copy', by: 5 },
      { at: 30, fault: 'lie', node: 'peer3', to: 'peer2', message: { type: 'copy', ids: { $set: [] } } },
      { at: 40, fault: 'cut', id: 'a', links: [['peer1', 'peer2']] },
      { at: 60, fault: 'crash', node: 'peer1' },
    ],
  })
  const asked = {
    text: 'await play(model, { network: { latency: 10 } })',
    tool: 'play',
    report: 0,
    reports: 1,
    options,
  }
  const { text } = await editor.connection.sendRequest<{ text: string }>(keptRun.method, asked)
  assert.match(text, /up: 'violated'/)
  const timeline =
    "await simulate(model, { timeline: ({ at }) => [at(1).input('peer1', { type: 'put', value: 'x' })] })"
  await assertTyped(faulty, [text, timeline])
})

const bounds = [
  ['number', '0', 'context.n + 1', /context\.n <=/],
  ['number | null', '0', '(context.n ?? 0) + 1', /context\.n! <=/],
  [
    '{ log?: number[] } | null',
    '{ log: [] }',
    '({ log: [...(context.n?.log ?? []), 1] })',
    /context\.n!\.log!\.length <=/,
  ],
  ['unknown', '0', 'Number(context.n) + 1', /context: any/],
] as const

for (const [type, first, next, spelling] of bounds) {
  test(`an inserted bound on a key of the type ${type}`, async () => {
    const code = `const counter = setup({ types: { context: {} as { n: ${type} } } }).createMachine({
  context: { n: ${first} },
  initial: 'on',
  states: { on: { after: { 10: { target: 'on', reenter: true, actions: assign({ n: ({ context }) => ${next} }) } } } },
})
const model = protocol({
  name: 'Counter',
  nodes: { counter: { machine: counter } },
  properties: ({ always }) => ({ fine: always(({ counter }) => JSON.stringify(counter[0].context.n) !== '') }),
})`
    const { properties } = await check(modelIn(code), { states: 700, threads: 1 })
    const tried = properties.fine.hints!.find((hint) => hint.kind === 'tried')!
    const text = 'await check(model)'
    await open([imports + code, text])
    const [inserted] = await editor.connection.sendRequest<Insertion[]>(insertionsForAdvice.method, {
      text,
      code: tried.code,
      report: 0,
      reports: 1,
    })
    assert.match(inserted.text, spelling)
    const at = inserted.offset - imports.length
    await assertTyped(code.slice(0, at) + inserted.text + code.slice(at), [text])
  })
}
