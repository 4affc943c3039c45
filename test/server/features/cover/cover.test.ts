/** `cover`: traces that take every transition, and the files in which they are kept. */
import assert from 'node:assert/strict'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'
import { and, assign, setup } from 'xstate'
import { type Message, protocol, reply, send, toss } from '../../../../protocols/model/index.js'
import { neverTaken } from '../../../../server/common/wording/transitions.js'
import { check } from '../../../../server/engine/checker/index.js'
import { cover } from '../../../../server/features/cover/coverToFiles.js'
import { longTest, test } from '../../../effort.js'

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-test-'))
after(() => rmSync(folder, { recursive: true }))

type Request = Message<{ type: 'add'; value: number } | { type: 'lock' } | { type: 'read' } | { type: 'drop' }>

/** A counter that can be locked. Only the answer to `read` shows what it has done. */
const counterWith = (answer: string, open: string) =>
  setup({ types: { context: {} as { sum: number }, events: {} as Request } }).createMachine({
    context: { sum: 0 },
    initial: open,
    on: { read: { actions: reply(({ context }) => ({ type: answer, sum: context.sum })) }, drop: '.locked' },
    states: {
      [open]: {
        on: {
          add: { actions: assign({ sum: ({ context, event }) => context.sum + event.value }) },
          lock: 'locked',
        },
      },
      locked: { on: { add: { actions: reply({ type: 'refused' }) } } },
    },
  })

const client = setup({}).createMachine({
  entry: [
    send('counter1', { type: 'add', value: 1 }),
    send('counter1', { type: 'lock' }),
    send('counter1', { type: 'read' }),
  ],
})

const counting = (answer = 'is', open = 'open') =>
  protocol({
    name: 'Counting',
    nodes: { client: { machine: client }, counter: { machine: counterWith(answer, open), durable: ['sum'] } },
    faults: { crash: { max: 1, nodes: ['counter'] } },
  })

/** The steps of each trace, with what is sent. */
const textsOf = ({ properties }: Awaited<ReturnType<typeof cover>>) =>
  Object.fromEntries(
    Object.entries(properties).map(([name, { trace }]) => [
      name,
      trace?.steps.map(({ text, sent }) => [text, ...sent.map(({ type }) => type)].join(' → ')),
    ]),
  )

test('the traces take every transition that can be taken, and others are named', async () => {
  const report = await cover(counting())
  const taken = Object.values(report.properties).flatMap(({ trace }) =>
    trace?.steps.flatMap((step) => step.taken ?? []),
  )
  const known = new Set(taken.map((id) => JSON.stringify(id)))
  const { exercised = [], ...checked } = await check(counting())
  const possible = exercised.flatMap(({ transitions }) => transitions.filter(({ steps }) => steps > 0))
  assert.ok(possible.length >= 4)
  for (const { words, steps: _, ...id } of possible) assert.ok(known.has(JSON.stringify(id)), words)
  assert.deepEqual(report.vacuity.transitions, ['counter: on drop → locked'])
  assert.deepEqual(report.vacuity.transitions, neverTaken({ ...checked, exercised }))
})

test('a trace goes on until a message shows the transition, or the value that a node keeps in a crash', async () => {
  const traces = textsOf(await cover(counting(), { roles: ['counter'] }))
  for (const [name, steps = []] of Object.entries(traces)) assert.match(steps.at(-1) ?? '', / → (is|refused)$/, name)
  const kept = Object.values(traces).find((steps) => steps?.includes('counter1 starts again'))
  const [before, later] = [kept?.indexOf('counter1 crashes') ?? 0, kept?.indexOf('counter1 starts again') ?? 0]
  assert.ok(kept?.slice(0, before).some((step) => /add/.test(step)))
  assert.ok(kept?.slice(later).some((step) => /→ is/.test(step)))
})

test('each named guard has a run in which it forbids something, and a message shows that', async () => {
  type Asked = Message<{ type: 'take'; key: number }>
  const safe = setup({
    types: { context: {} as { taken: number }, events: {} as Asked },
    guards: { isRight: ({ event }) => event.key === 7, hasGold: ({ context }) => context.taken < 1 },
  }).createMachine({
    context: { taken: 0 },
    on: {
      take: [
        {
          guard: and(['isRight', 'hasGold']),
          actions: [assign({ taken: ({ context }) => context.taken + 1 }), reply({ type: 'gold' })],
        },
        { actions: reply({ type: 'nothing' }) },
      ],
    },
  })
  const thief = setup({}).createMachine({
    entry: [send('safe1', { type: 'take', key: 7 }), send('safe1', { type: 'take', key: 3 })],
  })
  const bank = protocol({ name: 'A safe', nodes: { thief: { machine: thief, count: 2 }, safe: { machine: safe } } })
  const traces = textsOf(await cover(bank, { roles: ['safe'] }))
  // A safe that does not check the key would open here, and one that does not count would open twice.
  assert.match(traces['safe-checks-isright']?.at(-1) ?? '', /take\(key 3\) from thief1 → nothing$/)
  assert.match(
    traces['safe-checks-hasgold']?.join() ?? '',
    /key 7\) from thief\d → gold,.*key 7\) from thief\d → nothing$/,
  )
})

test('traces that cannot be kept cost a warning', async () => {
  writeFileSync(join(folder, 'file'), '')
  const report = await cover(counting(), { folder: join(folder, 'file', 'traces') })
  assert.deepEqual(textsOf(report), textsOf(await cover(counting())))
  assert.match(String(report.warnings), /^Not all traces could be kept in ".*traces": E/)
})

longTest('files stay as they are, and only what is missing gets a new one', async () => {
  const place = join(folder, 'kept')
  const filesIn = () => readdirSync(place).map((file) => [file, readFileSync(join(place, file), 'utf8')])
  const first = await cover(counting(), { folder: place })
  const files = filesIn()
  assert.equal(files.length, Object.keys(first.properties).length)
  const second = await cover(counting(), { folder: place })
  assert.deepEqual(filesIn(), files)
  assert.deepEqual(textsOf(second), textsOf(first))
  for (const [file] of files) {
    rmSync(join(place, file))
    assert.equal((await cover(counting(), { folder: place })).asExpected, true)
  }
  const names = (each: readonly string[][]) => each.map(([file]) => file)
  assert.deepEqual(names(filesIn()), names(files))
  // New names for the same behaviour need no new traces.
  await cover(counting('is', 'ready'), { folder: place })
  assert.deepEqual(names(filesIn()), names(files))
  // Another folder gets the same traces.
  await cover(counting(), { folder: join(folder, 'again') })
  for (const [file, text] of files) assert.equal(readFileSync(join(folder, 'again', file), 'utf8'), text)
})

test('a kept trace that is no run any more says where, and how to renew it', async () => {
  const place = join(folder, 'stale')
  await cover(counting(), { roles: ['counter'], folder: place })
  const changed = await cover(counting('sum'), { roles: ['counter'], folder: place })
  assert.equal(changed.asExpected, false)
  const stale = Object.entries(changed.properties).filter(([, { verdict }]) => verdict === 'violated')
  assert.ok(stale.length > 0)
  for (const [name, { text }] of stale) {
    assert.match(
      text,
      /^Line \d+ of .* says: counter1 sends is\(sum \d\) to client1. In the protocol counter1 sends sum/,
    )
    assert.ok(text.endsWith(`delete stale/${name}.jsonl and run this again: then it gets a new trace.`), text)
    rmSync(join(place, `${name}.jsonl`))
  }
  assert.equal((await cover(counting('sum'), { roles: ['counter'], folder: place })).asExpected, true)

  writeFileSync(join(place, 'mine.jsonl'), '{"deliver":"drop","to":"counter1"}\n')
  const wrong = await cover(counting('sum'), { roles: ['counter'], folder: place })
  assert.match(
    wrong.properties.mine?.text ?? '',
    /^Line 1 of mine.jsonl is the first entry that the model does not allow/,
  )
})

test('a malformed trace is reported with its line, and the other traces are still replayed', async () => {
  const place = join(folder, 'malformed')
  const whole = await cover(counting(), { roles: ['counter'], folder: place })
  const lines = {
    cut: '{"deliver":',
    stranger: '{"deliver":"read","to":"nobody"}',
    unasked: '{"process":"client1","type":"respond"}',
  }
  for (const [name, line] of Object.entries(lines)) writeFileSync(join(place, `${name}.jsonl`), `${line}\n`)
  const { properties } = await cover(counting(), { roles: ['counter'], folder: place })
  for (const name of Object.keys(lines)) {
    assert.equal(properties[name]?.verdict, 'violated')
    assert.ok(properties[name].text.startsWith(`${name}.jsonl, line 1: `), properties[name].text)
  }
  for (const name of Object.keys(whole.properties)) assert.equal(properties[name]?.verdict, 'holds')
})

test('a search that ends early says so', async () => {
  const report = await cover(counting(), { states: 2 })
  assert.deepEqual(
    report.limits.map(({ limit }) => limit),
    ['states'],
  )
  assert.ok(report.vacuity.transitions.length > 1)
  await assert.rejects(cover(counting(), { roles: ['conter' as 'counter'] }), /is not a role; did you mean counter\?/)
})

test('each outcome of a choice gets its trace', async () => {
  const machine = setup({ guards: { isLucky: () => toss() } }).createMachine({
    on: {
      read: [
        { guard: 'isLucky', actions: send('client1', { type: 'won' }) },
        { actions: send('client1', { type: 'lost' }) },
      ],
    },
  })
  const report = await cover(protocol({ name: 'Luck', nodes: { client: { machine: client }, counter: { machine } } }))
  assert.deepEqual(
    Object.values(textsOf(report))
      .flatMap((texts) => texts ?? [])
      .sort(),
    [
      'counter1 receives read from client1; it chooses false → lost',
      'counter1 receives read from client1; it chooses true → won',
    ],
  )
})
