/** A beginner's slips, each with the one message that the editor shows for it: of TypeScript, or else of the lint. */
import assert from 'node:assert/strict'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { TypeService } from '../../../../server/runtime/language/types/typeServiceThread.js'
import { typeService } from '../../../bundles.js'
import { asyncCode, asyncSlips } from './slips/asyncCode.js'
import { newcomersSlips } from './slips/newcomers.js'
import { lineAt, type Underline, underlinedIn } from './slips/underlined.js'

const types = new TypeService({ ...typeService, failed: assert.fail })
after(() => types.dispose())

const right = `import { assign, setup, enqueueActions, raise } from 'xstate'
import { type Message, type NodeId, type NodeInput, protocol, reply, send, broadcast, check, simulate, sync, respond, boot } from 'protocol-notebook'
// constants
const holder = setup({
  types: { context: {} as { held: number; peers: readonly NodeId[] }, events: {} as Message<{ type: 'grant'; number: number }> | Message<{ type: 'deny' }> | { type: 'poke'; n: number }, input: {} as NodeInput },
  guards: { fresh: ({ context }) => context.held === 0 },
  actions: { forget: assign({ held: 0 }) },
  delays: { patience: 100 },
}).createMachine({
  context: ({ input }) => ({ held: 0, peers: input.peers }),
  initial: 'asking',
  states: {
    asking: {
      entry: send('desk1', { type: 'ask', want: 1 }),
      on: { grant: { guard: 'fresh', target: 'holding', actions: assign({ held: ({ event }) => event.number }) }, deny: {} },
    },
    holding: { after: { patience: { target: 'asking', actions: 'forget' } }, on: { poke: { actions: [assign({ held: 2 }), raise({ type: 'poke', n: 1 })] } } },
  },
})
const granting = setup({ types: { events: {} as Message<{ type: 'ask'; want: number }> } }).createMachine({
  on: { ask: [{ guard: ({ event }) => event.want > 0, actions: reply({ type: 'grant', number: 1 }) }, { actions: reply({ type: 'deny' }) }] },
})
---
const leases = protocol({
  name: 'Leases',
  nodes: { holder: { machine: holder, count: 2, durable: ['held'] }, desk: { machine: granting } },
  network: { order: 'fifo', loss: { max: 1 } },
  faults: { crash: { max: 1, nodes: ['desk'] } },
  inputs: { holder: [{ event: { type: 'poke', n: 1 }, max: 1 }] },
  properties: ({ always }) => ({
    'one holder': always(({ holder }) => holder.filter((node) => node.matches('holding') && node.context.held > 0).length <= 1),
  }),
})
---
const report = await check(leases, { depth: 5, only: ['one holder'], expect: { 'one holder': 'violated' } })
console.log(report.properties['one holder'].verdict)
await simulate(leases, { runs: 3 })
const v = leases.with({ nodes: { desk: { count: 2 } } })`

type Replacements = readonly (readonly [string, string])[]

function underlinedAfter(...replacements: Replacements): Promise<Underline[]> {
  const text = replacements.reduce((all, [from, to]) => {
    assert.ok(all.includes(from), from)
    return all.replace(from, to)
  }, right)
  const cells = text.split('\n---\n').map((text, at) => ({ id: `${at}`, text }))
  const path = join(tmpdir(), 'slips', 'slips.protocol.md')
  return underlinedIn(types, path, cells)
}

/** What is marked, and the message, after some replacements. */
const shownAfter = async (...replacements: Replacements): Promise<string[]> =>
  (await underlinedAfter(...replacements)).map(({ marked, message }) => `${marked}: ${message}`)

const slips: readonly (readonly [right: string, wrong: string, shown: RegExp])[] = [
  ["'ask', want", "'aks', want", /^aks: .* Did you mean "ask"/],
  ['want: 1', 'wnat: 1', /^wnat: .* Did you mean "want"/],
  ['want: 1', "want: 'one'", /^want: `want` is a string here, but "desk" expects a number/],
  ['on: { grant', 'on: { grnat', /^grnat: .* Did you mean "grant"/],
  ["guard: 'fresh'", "guard: 'frsh'", /^frsh: .* Did you mean "fresh"/],
  ["guard: 'fresh'", "cond: 'fresh'", /^cond: .* Did you mean "guard"/],
  ['entry:', 'enrty:', /^enrty: .* Did you mean "entry"/],
  ["entry: send('desk1', ", 'entry: reply(', /^reply.*: `reply` has nobody to answer when the machine starts/],
  ['assign({ held: (', 'assign({ hled: (', /^hled: .* in the context. Did you mean 'held'/],
  ['=> event.number', '=> event.from', /^event.from: .* must be a number/],
  ['held: 0, peers', 'peers', /Property 'held' is missing here. Add `held: 1`/],
  [
    '  context: ({ input }) => ({ held: 0, peers: input.peers }),\n',
    '',
    /^createMachine: Property 'context' is missing/,
  ],
  [', input: {} as NodeInput', '', /^types: .* Add `input: {} as NodeInput`/],
  [
    "Message<{ type: 'ask'; want: number }>",
    "{ type: 'ask'; want: number }",
    /^{ type: 'ask'.* Declare it as `Message/,
  ],

  ["['held']", "['hled']", /^'hled': .* Did you mean 'held'/],
  ['({ holder }) => holder', '({ holdr }) => holdr', /^holdr: .* among the roles. Did you mean 'holder'/],
  ['network:', 'netwrk:', /^netwrk: .* 'network'/],
  ['{ machine: granting }', 'granting', /^desk: .* Write `{ machine: granting }`/],
  ['{ machine: granting }', '[granting, granting]', /^desk: .* Write `{ machine: granting, count: 2 }`/],
  ['{ machine: granting }', '[granting, holder]', /^desk: .* give each other machine its own role/],
  ['({ holder }) => holder', '({ granting }) => granting', /^granting: .* the name of its role, `desk`/],
  ['.length <= 1', '', /This is a list, not a condition/],
  ['runs: 3', 'rnus: 3', /^rnus: .* Did you mean 'runs'/],
  ["{ 'one holder': 'v", "{ 'one holdr': 'v", /^one holdr: .* Did you mean "one holder"/],
  ['= await check', '= check', /^check: .* Add `await`/],
  ['check, simulate', 'check', /^simulate: .* Import it from 'protocol-notebook'/],
]

test('the notebook without a slip has no message', async () => assert.deepEqual(await shownAfter(), []))

for (const [from, to, expected] of slips) {
  test(`one short message for ${to || `no ${from.trim()}`}`, async () => {
    const shown = await shownAfter([from, to])
    assert.equal(shown.length, 1, shown.join('\n'))
    assert.match(shown[0], expected)
    assert.ok(shown[0].length < 200, shown[0])
  })
}

for (const [from, to, advice] of newcomersSlips) {
  test(`one error at its line, with advice, for ${to}`, async () => {
    const shown = await underlinedAfter([from, to])
    const above = right.slice(0, right.indexOf(from)).split('\n---\n')
    const place = { cell: `${above.length - 1}`, line: lineAt(above.at(-1)!, right.length) }
    assert.deepEqual(
      shown.map(({ cell, line }) => ({ cell, line })),
      [place],
      JSON.stringify(shown),
    )
    assert.ok(shown[0].message.includes(advice), shown[0].message)
  })
}

test('correct async code has no underline', async () => {
  assert.deepEqual(await shownAfter([right, asyncCode]), [])
})

for (const [from, to, marked, advice] of asyncSlips) {
  test(`one error with advice in async code, for ${to}`, async () => {
    const shown = await underlinedAfter([right, asyncCode], [from, to])
    assert.deepEqual(
      shown.map((each) => each.marked),
      [marked],
      JSON.stringify(shown),
    )
    assert.ok(shown[0].message.includes(advice), shown[0].message)
  })
}

const allSlips: readonly Replacements[] = [
  ...[...slips, ...newcomersSlips].map(([from, to]) => [[from, to]] as const),
  ...asyncSlips.map(
    ([from, to]) =>
      [
        [right, asyncCode],
        [from, to],
      ] as const,
  ),
]

test('a quick fix removes its error, and nearly always leaves a notebook without any', async () => {
  const remaining: string[] = []
  let count = 0
  for (const replacements of allSlips) {
    const [slip] = await underlinedAfter(...replacements)
    for (const cells of await slip.fixed()) {
      const left = await underlinedAfter([right, cells.map(({ text }) => text).join('\n---\n')])
      assert.ok(!left.some(({ message }) => message === slip.message), slip.message)
      if (left.length > 0) remaining.push(`${slip.message} Then: ${left[0].message}`)
      count++
    }
  }
  assert.ok(count >= 130, `${count} fixes`)
  assert.ok(remaining.length <= count / 20, remaining.join('\n'))
})

test('of several slips that hold each other back, one is shown until all are fixed', async () => {
  const all: Replacements = [
    ["initial: 'asking',", "initial: 'asking'"],
    ['entry:', 'enter:'],
    ['held: 2', "held: '2'"],
    ['count: 2,', 'count: true,'],
  ]
  for (const [fixed, marked] of ["'asking'", 'enter', 'held', 'count'].entries())
    assert.deepEqual(
      (await underlinedAfter(...all.slice(fixed))).map((each) => each.marked),
      [marked],
    )
})

test('a role that two conditions read is missed once, in `nodes`', async () => {
  const shown = await shownAfter(
    ['// constants', 'const auditor = setup({}).createMachine({})'],
    ['({ holder }) => holder', '({ holder, auditor }) => auditor[0].up && holder'],
    ['  network:', '  within: ({ auditor }) => auditor[0].up,\n  network:'],
  )
  assert.equal(shown.length, 1, shown.join('\n'))
  assert.match(shown[0], /^nodes: .* Add `auditor: { machine: auditor }`/)
})

test('two slips give two messages', async () => {
  assert.equal((await shownAfter(["guard: 'fresh'", "guard: 'frsh'"], ['runs: 3', 'rnus: 3'])).length, 2)
})

test('slips that do not follow from each other are all underlined at once', async () => {
  const shown = await underlinedAfter(
    ["send('desk1',", "send('desk',"],
    ["target: 'holding'", "target: 'holdng'"],
    ['enqueueActions, raise', 'enqueueActions'],
    ["raise({ type: 'poke', n: 1 })", "raise({ type: 'poke', n: count })"],
    ["reply({ type: 'deny' })", "reply({ type: 'denny' })"],
    ['loss: { max: 1 }', 'drop: true'],
    ["node.matches('holding')", "node.state === 'holding'"],
    ['node.context.held > 0', 'holder.context.held > 0'],
    ['runs: 3', 'rnus: 3'],
  )
  assert.deepEqual(
    shown.map(({ marked }) => marked).sort(),
    ['desk', 'holdng', 'raise', 'count', 'denny', 'drop', 'state', 'context', 'rnus'].sort(),
  )
})

const constants = [
  '// constants',
  `const tell = send('desk1', ({ context }) => ({ type: 'ask', want: context.held }))
const no = reply({ type: 'deny' })
const all = broadcast({ type: 'deny' })
const save = sync(), done = respond(1), grow = boot('desk1')`,
] as const

test('actions in constants fit several machines, and setup', async () => {
  const inSetup = ['actions: { forget', 'actions: { tell, no, all, save, done, grow, forget'] as const
  const inHolder = ['deny: {}', 'deny: { actions: [tell, no, all, save, done, grow] }'] as const
  assert.deepEqual(
    await shownAfter(constants, inSetup, inHolder, ["actions: reply({ type: 'deny' })", 'actions: [no, save]']),
    [],
  )
})

test('a field of an emitted event is to be declared in `emitted`, and the advice works', async () => {
  const emitting = [
    'deny: {}',
    "deny: { actions: enqueueActions(({ enqueue }) => enqueue.emit({ type: 'denied', count: 1 })) }",
  ] as const
  const declaring = (emitted: string) => [', input: {} as', `, ${emitted}, input: {} as`] as const
  const advised = "emitted: {} as { type: 'denied'; count: number }"
  const lead = "count: Property 'count' is not declared for `emit`."
  assert.deepEqual(await shownAfter(emitting), [`${lead} Add \`${advised}\` to \`types\` in \`setup\`.`])
  assert.deepEqual(await shownAfter(emitting, declaring(advised)), [])
  assert.deepEqual(await shownAfter(emitting, declaring("emitted: {} as { type: 'denied' }")), [
    `${lead} Add it to this event in \`types.emitted\`.`,
  ])
  const [typo] = await shownAfter(emitting, declaring(advised), ['count: 1', 'cuont: 1'])
  assert.match(typo, /^cuont: .* Did you mean 'count'/)
})

test('a machine without types may reply', async () => {
  const untyped = `const plain = setup({}).createMachine({ on: { ask: { actions: reply({ type: 'deny' }) } } })
const bare = createMachine({ on: { ask: { actions: reply({ type: 'deny' }) } } })`
  assert.deepEqual(await shownAfter(['// constants', untyped], ['assign, setup', 'assign, createMachine, setup']), [])
})

test('an action in a constant is refused where it lacks what it needs', async () => {
  const [reply, ...others] = await shownAfter(constants, ['[assign({ held: 2 }),', '[no, assign({ held: 2 }),'])
  assert.match(reply, /^no: `reply` needs a message/)
  assert.deepEqual(others, [])
})

test('inputs that are made from a list need `as const`, and the advice works', async () => {
  const written = "[{ event: { type: 'poke', n: 1 }, max: 1 }]"
  const mapped = "[1, 2].map((n) => ({ event: { type: 'poke', n }, max: 1 }))"
  const variants: Replacements[] = [
    [[written, mapped]],
    [[written, `[...${mapped}]`]],
    [
      [written, 'pokes'],
      ['// constants', `const pokes = ${mapped}`],
    ],
  ]
  for (const edits of variants) {
    assert.match((await shownAfter(...edits)).join(), /`type: 'poke' as const`\.$/)
    assert.deepEqual(await shownAfter(...edits, ["'poke', n }", "'poke' as const, n }"]), [])
  }
})

test('a role in a constant needs `as const` for its durable keys, and the advice works', async () => {
  const role = "{ machine: holder, count: 2, durable: ['held'] }"
  const declaration = 'const leases = protocol({'
  const shownFor = (written: string) =>
    shownAfter([role, 'role'], [declaration, `const role = ${written}\n${declaration}`])
  assert.match((await shownFor(role)).join(), /widened `durable` to `string\[\]`\. Write `as const` after its list/)
  assert.deepEqual(await shownFor(role.replace(']', '] as const')), [])
})

test('a message in flight has the fields that the machines declare, and may still be cast', async () => {
  const shownFor = (condition: string) =>
    shownAfter([
      '({ always }) => ({',
      `({ always, step }) => ({
        sent: always(({ messages }) => messages.every(({ message }) => ${condition})),
        taken: step((_, __, action) => action.type !== 'deliver' || [action.message].every((message) => ${condition})),`,
    ])
  for (const condition of [
    "message.type !== 'grant' || message.number < 2",
    "message.type !== 'undeclared'",
    "(message as { type: 'other'; size: number }).size < 2",
    "message.type !== 'grant' || (message as { type: string; size: number }).size < 2",
    "'want' in message && message.want === 1",
  ])
    assert.deepEqual(await shownFor(condition), [], condition)
  assert.match((await shownFor("message.type !== 'grant' || message.nubmer < 2"))[0], /Did you mean 'number'/)
  assert.match((await shownFor('message.number < 2'))[0], /Test `message.type === 'grant'` first/)
})
