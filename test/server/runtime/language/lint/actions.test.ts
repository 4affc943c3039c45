/** What the lint says of plain actions and of actors. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { problemsIn } from '../../../../../server/runtime/language/lint/lint.js'
import { indexMachines } from '../../../../../server/runtime/language/machines/machineIndex.js'

const imports = `import { assign, createMachine, enqueueActions, fromPromise, raise, sendParent, sendTo } from 'xstate'
import { protocol, reply, send } from 'protocol-notebook'\n`

const problemsOf = (text: string) => problemsIn(indexMachines([{ id: '1', text }]))

const machineWith = (action: string) => `${imports}const machine = createMachine({ entry: ${action} })`

/** The text after the fix of its first dropped action; `undefined` if that has no fix. */
function fixed(text: string): string | undefined {
  const [{ fix }] = problemsOf(text).filter(({ rule }) => rule.code === 'PN132')
  const edits = fix?.edits.toSorted((a, b) => b.start - a.start)
  return edits?.reduce((now, edit) => now.slice(0, edit.start) + edit.text + now.slice(edit.end), text)
}

const fixes: readonly (readonly [wrong: string, right: string | undefined])[] = [
  ['() => assign({ n: 1 })', 'assign({ n: 1 })'],
  ['() => { assign({ n: ({ context }) => context.n }) }', 'assign({ n: ({ context }) => context.n })'],
  ['() => assign({ list: make() })', 'assign(() => ({ list: make() }))'],
  ['(_, params) => assign({ n: params.n })', 'assign((_, params) => ({ n: params.n }))'],
  ["({ event }) => send(event.to, { type: 'a' })", "send(({ event }) => event.to, { type: 'a' })"],
  [
    "({ event }) => raise({ type: 'a' }, { delay: event.ms })",
    "enqueueActions(({ enqueue, event }) => enqueue(raise({ type: 'a' }, { delay: event.ms })))",
  ],
  [
    "() => [assign({}), reply({ type: 'a' })]",
    "enqueueActions(({ enqueue }) => [enqueue(assign({})), enqueue(reply({ type: 'a' }))])",
  ],
  [
    "(args) => args.context.peers.forEach((to) => send(to, { type: 'a' }))",
    "enqueueActions((args) => args.context.peers.forEach((to) => args.enqueue(send(to, { type: 'a' }))))",
  ],
  ['enqueueActions(({ enqueue }) => { assign({}) })', 'enqueueActions(({ enqueue }) => { enqueue(assign({})) })'],
  ["() => { setTimeout(() => raise({ type: 'a' })) }", undefined],
  ['async () => { await save(); assign({}) }', undefined],
  ['() => { save(); assign({}) }', undefined],
]

for (const [wrong, right] of fixes) {
  test(`PN132 finds ${wrong}`, () => assert.equal(fixed(machineWith(wrong)), right && machineWith(right)))
}

test('the fix of PN132 imports enqueueActions', () => {
  const text = machineWith('() => [assign({})]').replace(' enqueueActions,', '')
  assert.match(fixed(text)!, /sendTo, enqueueActions } from 'xstate'/)
})

test('effects, actors and what they send are no problem', () => {
  const text = `${imports}
const job = createMachine({ on: { start: { actions: sendParent({ type: 'started' }) } } })
const shop = createMachine({
  entry: ['provided', async () => { await fetch('/shop'); setTimeout(() => {}, Date.now()) }],
  invoke: [{ id: 'job', src: job }, { src: 'charge' }],
  on: {
    go: { actions: [sendTo('job', { type: 'start' }), enqueueActions(({ enqueue }) => { enqueue(assign({})); enqueue(() => fetch('/go')) })] },
    started: { actions: assign({ ref: ({ spawn }) => spawn(fromPromise(async () => await fetch('/started'))) }) },
  },
}, { actors: { charge: fromPromise(async () => await fetch('/charge')) } })
const bank = createMachine({ on: { charge: { actions: reply({ type: 'charged' }) } } })
protocol({
  name: 'Shop',
  nodes: { shop: { machine: shop, actors: { charge: { calls: 'bank1' } } }, bank: { machine: bank } },
  inputs: { shop: [{ event: { type: 'go' }, max: 1 }] },
})`
  assert.deepEqual(
    problemsOf(text).map(({ rule, message }) => `${rule.code} ${message}`),
    [],
  )
})

test('the result of a getter inside a predicate is not the result of the predicate', () => {
  const predicate = '(state) => { const box = { get size() { return 1 } }; return true }'
  const text = `${imports}protocol({ nodes: {}, properties: ({ always }) => ({ safe: always(${predicate}) }) })`
  assert.match(problemsOf(text).find(({ rule }) => rule.code === 'PN117')?.message ?? '', /is true in every state/)
})

test('a counter that is changed in place is not replaced by a set', () => {
  const hasFix = (statement: string) =>
    problemsOf(`${imports}const machine = setup({
      types: { context: {} as { votes: number }, events: {} as Message<{ type: 'vote' }> },
    }).createMachine({
      context: { votes: 0 },
      entry: ({ context }) => { ${statement} },
      on: { vote: { guard: ({ context }) => context.votes < 2, actions: assign({ votes: ({ context }) => context.votes + 1 }) } },
    })`).some(({ rule, fix }) => rule.code === 'PN113' && fix)
  assert.ok(hasFix('shown = [context.votes]'))
  const changes = ['V++', '(V)++', 'V! += 1', 'delete V', '[V] = list', '({ n: V } = all)', 'for (V of list);']
  for (const change of changes) assert.ok(!hasFix(change.replace('V', 'context.votes')), change)
})

test('a counter of messages is a warning if it decides something, whatever its name', () => {
  const warns = (key: string, guard: string, target = '') =>
    problemsOf(`${imports}const keeper = createMachine({
      context: { ${key}: 0 },
      initial: 'open',
      states: {
        open: {
          always: { guard: ({ context }) => ${guard}, target: 'full' },
          on: { hello: { ${target} actions: assign({ ${key}: ({ context }) => context.${key} + 1 }) } },
        },
        full: {},
      },
    })
    const guest = createMachine({ entry: send('keeper1', { type: 'hello' }) })
    protocol({ nodes: { keeper: { machine: keeper }, guest: { machine: guest, count: 3 } } })`).some(
      ({ rule }) => rule.code === 'PN113',
    )
  assert.ok(!warns('grants', 'context.isFull'))
  assert.ok(warns('heard', 'context.heard > 1'))
  assert.ok(!warns('round', 'context.round > 1', "target: 'open',"))
})

test('a quick fix moves a key of the state out of `on`', () => {
  const fixed = (state: string) => {
    const text = `${imports}const machine = createMachine({ initial: 'a', states: { a: ${state} } })`
    const { edits } = problemsOf(text).find(({ rule }) => rule.code === 'PN133')!.fix!
    const after = edits
      .toSorted((one, other) => other.start - one.start)
      .reduce((all, { start, end, text }) => all.slice(0, start) + text + all.slice(end), text)
    return after.slice(text.indexOf(state), -' } })'.length)
  }
  assert.equal(fixed("{ on: { after: { 9: 'a' } } }"), "{ after: { 9: 'a' } }")
  assert.equal(fixed("{ on: { after: { 9: 'a' }, go: 'a' } }"), "{ on: { go: 'a' }, after: { 9: 'a' } }")
  assert.equal(
    fixed("{\n  on: {\n    go: 'a', // Why.\n    after: {\n      9: 'a',\n    },\n  },\n}"),
    "{\n  on: {\n    go: 'a', // Why.\n  },\n  after: {\n    9: 'a',\n  },\n}",
  )
})

test('a forwarded or unreadable message silences no other warning', () => {
  const codes = (message: string, { sent = 'write', tail = 'write: {}' } = {}) =>
    problemsOf(`${imports}
      const client = createMachine({ entry: send('head1', { type: '${sent}' }) })
      const head = createMachine({ on: { write: { actions: send('tail1', ({ context, event }) => (${message})) } } })
      const tail = createMachine({ on: { ${tail} } })
      protocol({ nodes: { client: { machine: client }, head: { machine: head }, tail: { machine: tail } } })`)
      .map(({ rule }) => rule.code)
      .filter((code) => code !== 'PN130')
  for (const message of ['event', '{ ...event, hops: 1 }']) {
    assert.deepEqual(codes(message), [])
    assert.deepEqual(codes(message, { sent: 'wirte' }), ['PN104'])
    assert.deepEqual(codes(message, { tail: '' }), ['PN104'])
    assert.deepEqual(codes(message, { tail: 'write: {}, read: {}' }), ['PN106'])
  }
  assert.deepEqual(codes("{ ...event, type: 'read' }", { tail: 'read: {}' }), [])
  assert.deepEqual(codes('context.event', { sent: 'wirte', tail: 'read: {}' }), ['PN104'])
})
