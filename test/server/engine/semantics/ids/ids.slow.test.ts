/** Generated ids look like real ones, and one comes again only if it has left no trace. */

import assert from 'node:assert/strict'
import { createHash, randomBytes, randomInt } from 'node:crypto'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { assign, createMachine, emit, fromPromise, raise, stopChild } from 'xstate'
import { choose, type Protocol, protocol, send, sync } from '../../../../../protocols/model/index.js'
import { recordedSteps } from '../../../../../server/common/exchange/recorded.js'
import { unknownSummaries } from '../../../../../server/common/wording/unknown/summary.js'
import { eventText } from '../../../../../server/common/wording/values.js'
import type { Attempt } from '../../../../../server/engine/checker/attempts/attempt.js'
import { AttemptClock } from '../../../../../server/engine/checker/attempts/clock.js'
import { decideWithReusedIds } from '../../../../../server/engine/checker/attempts/followUps/reuseIds.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { generateId } from '../../../../../server/engine/semantics/ids/formats.js'
import { cover } from '../../../../../server/features/cover/coverToFiles.js'
import { conforms } from '../../../../../server/features/logs/conforms.js'
import { tlaOf } from '../../../../../server/features/tla/module.js'
import { withRepeatableIds } from '../../../../../server/runtime/execution/modules/packages.js'
import { walkOf } from '../../../../../server/tools/explorer/explore.js'
import { replay } from '../../../../../server/tools/replay/index.js'
import { longTest, test } from '../../../../effort.js'

// biome-ignore lint/suspicious/noExplicitAny: these machines are written as in a cell without types
type Any = any

const real = () => 'real'
const { v1, v6, v7 }: Any = withRepeatableIds('uuid', { v1: real, v6: real, v7: real })
const { nanoid, customAlphabet }: Any = withRepeatableIds('nanoid', { nanoid: real, customAlphabet: () => real })
const uuid = () => crypto.randomUUID()
const hash = (text: string) => createHash('sha256').update(text).digest('hex')

/** A node whose inputs run these actions. */
function node(actions: Record<string, unknown>, max: number | 'unbounded', holds = (_: Any) => true, more: Any = {}) {
  const on = Object.fromEntries(Object.entries(actions).map(([type, actions]) => [type, { actions }]))
  const actors = { work: fromPromise(async () => {}) }
  const machine = createMachine({ context: { id: null, all: [] }, on } as Any, { actors })
  const { role, ...rest } = more
  return protocol({
    name: 'ids',
    nodes: { p: { machine, ...role } },
    inputs: { p: Object.keys(on).map((type) => ({ event: { type }, max })) },
    properties: ({ always }: Any) => ({ fine: always(({ p }: Any) => p.every(({ context }: Any) => holds(context))) }),
    ...rest,
  }) as unknown as Protocol
}

const append = (make: (context: Any) => unknown) =>
  assign({ all: ({ context }: Any) => [...context.all, make(context)] })
const keep = (make: () => unknown) => assign({ id: () => make() })

async function sequenceOf(actions: unknown, length = 3): Promise<string[]> {
  const { properties } = await check(node({ go: actions }, length + 1, ({ all }) => all.length < length))
  return (properties.fine.trace!.steps.at(-1)!.nodes.p1.context as Any).all
}

const ofVersion = (version: number) =>
  new RegExp(`^[\\da-f]{8}-[\\da-f]{4}-${version}[\\da-f]{3}-[89ab][\\da-f]{3}-[\\da-f]{12}$`)

test('each source gives distinct ids of its own format', async () => {
  const formats: [() => string, RegExp][] = [
    [uuid, ofVersion(4)],
    [v1, ofVersion(1)],
    [v6, ofVersion(6)],
    [v7, ofVersion(7)],
    [nanoid, /^[\w-]{21}$/],
    [() => nanoid(4), /^[\w-]{4}$/],
    [customAlphabet('0123456789', 12), /^\d{12}$/],
    [() => customAlphabet('xyz', 12)(9), /^[xyz]{9}$/],
  ]
  for (const [make, format] of formats) {
    const ids = await sequenceOf(append(() => make()))
    assert.equal(new Set(ids.filter((id) => format.test(id))).size, 3, `${format}: ${ids}`)
    assert.ok(make === uuid || make() === 'real')
  }
})

test('ids and their substitutes have the values of release 0.3.0, on which checkpoints depend', () => {
  const uuids = ([1, 4, 6, 7] as const).map((uuid) => ({ uuid }))
  // The last one needs several blocks of the hash.
  const formats = [...uuids, { alphabet: 'abc', size: 5 }, { alphabet: '0123456789abcdefXYZ', size: 200 }]
  const ids: string[] = []
  for (const format of formats)
    for (const node of [0, 2])
      for (const number of [1, 2, 1000])
        for (const variant of [-2, -1, 0, 1, 2]) ids.push(generateId(format, node, number, variant))
  assert.equal(hash(ids.join()), 'e715e05eb8d18abcc20dc18d9c686750451bba0aef1593aa8dfa5bf82f215ac9')
})

test('random ids neither rise nor fall, those with a time rise, and the report names the one order', async () => {
  for (const make of [uuid, nanoid, v6, v7]) {
    const [a, b, c] = await sequenceOf(append(() => make()))
    assert.deepEqual([a < b, b < c], [make === v6 || make === v7, true])
  }
  assert.match((await check(node({ go: keep(uuid) }, 1))).assumptions.join('\n'), /p gets .* other orders/)
})

const derivations: Record<string, (id: string) => unknown> = {
  hash,
  tail: (id) => id.slice(-4),
  head: (id) => id.slice(0, 3),
  group: (id) => `order-${id.split('-')[1]}`,
  number: (id) => Number.parseInt(id, 16),
  base64: btoa,
}

test('what is computed from an id differs each time, also if a later step computes it', async () => {
  for (const [name, derive] of Object.entries(derivations)) {
    assert.equal(new Set(await sequenceOf(append(() => derive(uuid())))).size, 3, name)
    assert.equal(new Set(await sequenceOf([append(({ id }) => id && derive(id)), keep(uuid)], 4)).size, 4, name)
  }
})

test('a single bit of a hash takes both values', async () => {
  for (const salt of 'abcd') {
    const bits = await sequenceOf(
      append(() => hash(salt + uuid()) < '8'),
      8,
    )
    assert.equal(new Set(bits).size, 2)
  }
})

test('a single bit of a stored id takes both values', async () => {
  const bitsOfHashes = [...'abcd'].map((salt) => (id: string) => hash(salt + id) < '8')
  for (const bitOf of [(id: string) => id < '8', ...bitsOfHashes]) {
    const go = assign(({ context: { id, all } }: Any) => (id ? { id: null, all: [...all, bitOf(id)] } : { id: uuid() }))
    assert.equal((await check(node({ go }, 20, ({ all }) => new Set(all).size < 2))).verdict, 'violated')
  }
})

test('uuid gets the time and the buffer that a machine passes', async () => {
  const { v4, v7 }: Any = withRepeatableIds('uuid', {
    v4: ({ rng }: Any, buffer: Buffer) => buffer.fill(rng()),
    v7: ({ msecs }: Any) => `at ${msecs}`,
  })
  assert.deepEqual(
    await sequenceOf(
      append(() => v7({ msecs: 0 })),
      1,
    ),
    ['at 0'],
  )
  assert.equal(new Set(await sequenceOf(append(() => v4(undefined, Buffer.alloc(16)).join()))).size, 3)
})

test('randomInt and randomBytes give the random numbers of the role', async () => {
  for (const isRare of [() => randomInt(1000) === 0, () => randomInt(5, 1000) === 5, () => randomBytes(1)[0] === 0]) {
    const drawing = (role: object) => check(node({ go: keep(isRare) }, 1, ({ id }) => !id, { role }))
    assert.match(String((await drawing({})).assumptions), /randomInt\(\) in p return one fixed sequence/)
    assert.equal((await drawing({ random: [0, 0.5] })).verdict, 'violated')
  }
})

test('a receiver never gets the same hash twice, also after a crash', async () => {
  const actions = {
    go: send('p2', () => ({ type: 'key', key: hash(uuid()) })),
    key: assign(({ context, event }: Any) => ({ all: [...context.all, event.key] })),
  }
  const more = { role: { count: 2 }, inputs: { p: [{ event: { type: 'go' }, max: 2 }] }, faults: { crash: { max: 1 } } }
  const { verdict } = await check(node(actions, 2, ({ all }) => new Set(all).size === all.length, more))
  assert.equal(verdict, 'holds')
})

test('an id that a crash may bring back is not reused', async () => {
  const actions = { make: keep(uuid), drop: keep(() => null), other: append(uuid) }
  const more = { role: { durable: ['id', 'all'] }, faults: { crash: { max: 1 }, storage: { sync: 'explicit' } } }
  const steps = Object.keys(actions).map((input) => ({ input, at: 'p1' }))
  const { properties } = await replay(node(actions, 1, undefined, more), steps)
  const [first, , last] = Object.values(properties)[0].trace!.steps.map(({ nodes }): Any => nodes.p1.context)
  assert.notEqual(last.all[0], first.id)
  const syncing = node({ go: [keep(uuid), sync()] }, 'unbounded', undefined, more)
  assert.equal((await check(syncing, { states: 200 })).verdict, 'holds')
})

const lastTwo = (make: (args: Any) => unknown) =>
  assign({ all: (args: Any) => [...args.context.all, make(args)].slice(-2) })

const loops: Record<string, unknown> = {
  whole: keep(uuid),
  'cut short': keep(() => `job-${uuid().slice(0, 8)}`),
  'in upper case without dashes': keep(() => uuid().replaceAll('-', '').toUpperCase()),
  'its first four digits': keep(() => uuid().slice(0, 4)),
  'its last four digits': keep(() => uuid().slice(-4)),
  'of four characters': keep(() => nanoid(4)),
  'of random bytes': keep(() => randomBytes(8).toString('hex')),
  'with a time': keep(() => v7()),
  'of an unused byte': keep(() => randomBytes(1).length),
  'the last two with a time': lastTwo(() => v1()),
  'of nanoid': keep(() => nanoid()),
  'of six digits': keep(() => customAlphabet('0123456789', 6)()),
  'as keys': keep(() => ({ [uuid()]: new Set([uuid(), uuid()]) })),
  'in an error': keep(() => new Error(uuid())),
  sorted: keep(() => [uuid(), uuid(), uuid()].sort()),
  chosen: keep(() => choose([uuid(), uuid()])),
  'beside other output': [keep(uuid), emit({ type: 'made' })],
  'with a time, one at a time': assign({ id: ({ context }: Any) => (context.id ? null : v7()) }),
  'in place': ({ context }: Any) => void context.all.splice(0, 1, uuid()),
  'of children': [
    stopChild(({ context }: Any) => context.all.at(-2)),
    lastTwo(({ spawn }) => spawn('work', { id: uuid() })),
  ],
}

for (const [name, go] of Object.entries(loops)) {
  const declare = ['whole', 'its last four digits', 'with a time'].includes(name) ? test : longTest
  declare(`a loop that only stores ids is finite: ${name}`, async () => {
    const role = { actors: { work: { rejects: [] } } }
    assert.equal(
      (await check(node({ go }, 'unbounded', undefined, { role }), { states: name === 'of children' ? 200 : 30 }))
        .verdict,
      'holds',
    )
  })
}

const isSampled = (id: string) => Number.parseInt(hash(id).slice(0, 8), 16) % 100 === 0

/** A node that runs an action without end. */
const looping = (go: unknown, properties: (kinds: Any) => unknown) =>
  node({ go }, 'unbounded', undefined, { properties })

longTest('a rare derivation is found, also beside a property that needs reuse', async () => {
  const go = keep(() => isSampled(uuid()))
  assert.equal((await check(node({ go }, 500, ({ id }) => !id))).verdict, 'violated')
  const { properties } = await check(
    looping(go, ({ always }) => ({
      rare: always(({ p }: Any) => !p[0].context.id),
      up: always(({ p }: Any) => p[0].up),
    })),
  )
  assert.deepEqual([properties.rare.verdict, properties.up.verdict], ['violated', 'holds'])
})

test('a violation that only reuse causes is not reported', async () => {
  const sorted = node({ go: lastTwo(() => v7()) }, 'unbounded', ({ all }) => !(all[0] > all[1]))
  const comparing = [lastTwo(() => v7()), assign({ id: ({ context: { all } }: Any) => all[0] > all[1] })]
  for (const model of [sorted, node({ go: comparing }, 'unbounded', ({ id }) => !id)])
    assert.equal((await check(model, { states: 30 })).verdict, 'unknown')
})

longTest('a lasso with reused ids is replayed and explored', async () => {
  for (const make of [uuid, () => v7()]) {
    const machine = createMachine({
      initial: 'on',
      states: { on: { entry: keep(make), after: { 1: { target: 'on', reenter: true } } } },
    } as Any)
    const model = protocol({
      name: 'Renewing',
      nodes: { p: { machine } },
      properties: ({ eventually }) => ({ ends: eventually(({ p }) => !p[0].up) }),
    }) as unknown as Protocol
    const { properties, warnings } = await check(model, { states: 30 })
    assert.match(String(warnings), /The run for “ends” assumes that dropped ids come again/)
    const trace = properties.ends.trace!
    assert.equal((await replay(model, recordedSteps(trace) as Any)).properties['the run can be taken'].verdict, 'holds')
    assert.equal((await walkOf(model, { from: trace })).at, trace.steps.length)
  }
})

test('a loop is decided within `depth`, and ids stay fresh if reuse gets no further', async () => {
  for (const depth of [5, 12]) {
    assert.equal((await check(node({ go: keep(uuid) }, 'unbounded'), { depth })).verdict, 'holds')
    const { verdict, assumed } = await check(node({ go: keep(uuid) }, 20), { depth })
    assert.deepEqual([verdict, assumed!.some(({ kind }) => kind === 'reusedIds')], ['unknown', false])
  }
})

test('the searches of a loop get only the time that is left', async () => {
  const model = node({ go: keep(uuid) }, 'unbounded')
  const options = { seconds: 10, spentSeconds: 7 }
  const checker = { check: (derived: Attempt) => Promise.reject(derived.options) }
  const attempt = {
    protocol: model,
    declared: model,
    options,
    clock: new AttemptClock(options),
    checker,
  } as unknown as Attempt
  await assert.rejects(decideWithReusedIds(attempt, ['manyIds']), ({ seconds }) => seconds > 2 && seconds <= 3)
})

test('cover, conforms and a TLA+ module say that they reuse ids', async () => {
  const model = node({ go: keep(uuid) }, 'unbounded')
  const reports = [await cover(model), await conforms(model, [{ input: 'go', at: 'p1' }])]
  for (const text of [tlaOf(model).text, ...reports.map(({ assumptions }) => String(assumptions))])
    assert.match(text, /nothing depends on an id that p has dropped/)
})

longTest('a large finite model is decided with fresh ids', async () => {
  const { verdict, assumed } = await check(node({ go: keep(uuid) }, 12, undefined, { role: { count: 4 } }))
  assert.deepEqual([verdict, assumed!.some(({ kind }) => kind === 'reusedIds')], ['holds', false])
})

longTest('a loop has the same result with threads and after a checkpoint', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'ids-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const checkpoint = join(folder, 'checkpoint')
  const go = assign(({ context }: Any) => ({ id: uuid(), all: [((context.all[0] ?? 0) + 1) % 40] }))
  const model = node({ go }, 'unbounded', undefined, { role: { count: 3 } })
  const resultOf = async (options: object) => {
    const { verdict, assumed, statistics } = await check(model, { reductions: 'none', threads: 1, ...options })
    return [verdict, assumed, statistics.distinct]
  }
  const expected = await resultOf({})
  assert.equal(expected[0], 'holds')
  assert.deepEqual(await resultOf({ threads: 2 }), expected)
  for (const seconds of [0.02, 0.02]) await resultOf({ checkpoint, seconds })
  assert.ok(existsSync(checkpoint))
  assert.deepEqual(await resultOf({ checkpoint }), expected)
  assert.ok(!existsSync(checkpoint))
})

test('each result of a small randomInt is tried, and a refusal names the function', async () => {
  for (const face of [1, 6, 7]) {
    const { verdict } = await check(node({ go: keep(() => randomInt(1, 7)) }, 1, ({ id }) => id !== face))
    assert.equal(verdict, face < 7 ? 'violated' : 'holds')
  }
  await assert.rejects(check(node({ go: [] }, 1, () => randomInt(2) < 2)), /crypto\.randomInt\(\) is not/)
  await assert.rejects(check(node({ go: [] }, 1, () => randomBytes(2).length > 0)), /crypto\.randomBytes\(\) is not/)
})

test('an id that only a timer holds is not reused', async () => {
  const actions = {
    go: raise(() => ({ type: 'due', id: uuid() }), { delay: 1 }),
    due: lastTwo(({ event }) => event.id),
  }
  const inputs = { p: [{ event: { type: 'go' }, max: 2 }] }
  assert.equal((await check(node(actions, 2, ({ all }) => !all[1] || all[0] !== all[1], { inputs }))).verdict, 'holds')
})

test('a loop that computes with ids is unknown, and the advice names them', async () => {
  for (const make of [() => hash(uuid()), () => Math.random()]) {
    const model = node({ go: keep(make) }, 'unbounded', undefined, { role: { random: 'distinct' } })
    const report = await check(model, { states: 20 })
    assert.equal(unknownSummaries(report)[0].cause, 'Each new id of `p` makes new states.')
    assert.match(report.limits[0].advice, /Each new id of p makes new states/)
    assert.match(unknownSummaries(report)[0].step, /^No smaller model is known.*leads to new ids\.$/)
  }
})

test('symmetry is refused, because each node has ids of its own', async () => {
  const model = node({ go: keep(uuid) }, 2, undefined, { role: { count: 2 } })
  await assert.rejects(check(model, { reductions: { symmetry: true } }), /generates ids/)
})

test('texts shorten generated UUIDs, and no others', async () => {
  const [[id], [timed]] = [
    await sequenceOf(append(uuid), 1),
    await sequenceOf(
      append(() => v7()),
      1,
    ),
  ]
  const own = '00000000-0000-4000-8000-000000000001'
  assert.equal(
    eventText({ type: 'pay', key: `order-${id}`, timed, own }),
    `pay(key order-${id.slice(0, 8)}…, timed …${timed.slice(-8)}, own ${own})`,
  )
})

test('the start of a Byzantine node gets generated ids in a replay, too', async () => {
  const lying = protocol({
    name: 'lying',
    nodes: { p: { machine: createMachine({}) }, q: { machine: createMachine({ context: () => ({ id: uuid() }) }) } },
    faults: { byzantine: { nodes: ['q'], messages: [{ type: 'lie' }] } },
  })
  assert.equal((await replay(lying, [{ byzantine: 'lie', at: 'q1', to: 'p1' }])).verdict, 'holds')
})
