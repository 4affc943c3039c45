/** A counterexample lists the code that it depends on, with its values and lines, and names a rule only if that is safe. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { runInThisContext } from 'node:vm'
import * as fc from 'fast-check'
import { assign, createMachine, enqueueActions } from 'xstate'
import { check, choose, type Protocol, protocol, reply, send } from '../../../../server/api.js'
import type { Trace, TraceCondition } from '../../../../server/common/report/trace/trace.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { assertRules } from '../../../oracles/laws/support/rules.js'
import { seedOr } from '../../../seeded.js'

// biome-ignore lint/suspicious/noExplicitAny: these machines are put together from parts
type Loose = any
type Given = { context: Loose; event: Loose; enqueue: Loose }

const machineOf = (config: object) => ({ machine: createMachine(config as never) })

async function traceOf(declared: object): Promise<Trace> {
  const { trace } = (await check(protocol({ name: 'Rules', ...declared } as never) as Protocol, { threads: 1 }))
    .properties.right
  assertRules(trace!)
  return trace!
}

const textsOf = ({ conditions = [] }: Trace): string[] => conditions.map(({ text }) => text)

function lineOf({ place }: TraceCondition): string {
  const [, file, line] = /^(.*):(\d+):\d+$/.exec(place!.text)!
  return readFileSync(file, 'utf8').split('\n')[Number(line) - 1]
}

const isRecent = (context: Given['context'], event: Given['event']) => event.epoch + 1 >= context.epoch
const adopt = assign(({ event }) => ({ epoch: event.epoch }))

/** The same wrong rule, as people write it. It lets the epoch before the current one through. */
const forms: Record<string, object> = {
  guard: { guard: ({ context, event }: Given) => event.epoch + 1 >= context.epoch, actions: adopt },
  helper: { guard: ({ context, event }: Given) => isRecent(context, event), actions: adopt },
  earlyReturn: {
    actions: enqueueActions((({ context, event, enqueue }: Given) => {
      if (event.epoch + 1 < context.epoch) return
      enqueue.assign({ epoch: event.epoch })
    }) as never),
  },
  constant: {
    actions: enqueueActions((({ context, event }: Given) => {
      const isStale = event.epoch + 1 < context.epoch
      if (!isStale) context.epoch = event.epoch
    }) as never),
  },
  ternary: {
    actions: assign(({ context, event }) => (event.epoch + 1 >= context.epoch ? { epoch: event.epoch } : {})),
  },
}

const rightRule = { guard: ({ context, event }: Given) => event.epoch > context.epoch, actions: adopt }

/** Two epochs pass along a chain of relays, of which one has the wrong rule. */
function chain(length: number, wrong: number, form: object, first: number): object {
  const relay = (index: number) => {
    const rule: Loose = index === wrong ? form : rightRule
    const passOn = send(`relay${'abcd'[index + 1]}1`, ({ event }: Loose) => ({ type: 'news', epoch: event.epoch }))
    return machineOf({
      context: { epoch: first - 1 },
      on: { news: { ...rule, actions: [rule.actions, ...(index + 1 < length ? [passOn] : [])] } },
    })
  }
  const relays = Array.from({ length }, (_, index) => [`relay${'abcd'[index]}`, relay(index)] as const)
  const entry = [first, first + 1].map((epoch) => send('relaya1', { type: 'news', epoch }))
  const epochsOf = (state: Loose) => relays.map(([role]) => state[role][0].context.epoch)
  return {
    nodes: { source: machineOf({ entry }), ...Object.fromEntries(relays) },
    properties: ({ step }: Loose) => ({
      right: step((before: Loose, after: Loose) => epochsOf(after).every((epoch, at) => epoch >= epochsOf(before)[at])),
    }),
  }
}

scaledTest('a planted rule is listed, with its values and its line, however it is written', async () => {
  const property = fc.property(
    fc.integer({ min: 1, max: 3 }),
    fc.nat(),
    fc.integer({ min: 1, max: 50 }),
    async (length, place, first) => {
      for (const form of Object.values(forms)) {
        const { rules, conditions } = await traceOf(chain(length, place % length, form, first))
        const text = `\`event.epoch + 1\` (${first + 1}) >= \`context.epoch\` (${first + 1})`
        assert.match(lineOf(conditions!.find((each) => each.text.includes(text))!), /event\.epoch \+ 1/)
        assert.deepEqual(rules, [])
      }
    },
  )
  await fc.assert(property, { numRuns: effort(2, 30), seed: seedOr(20270105) })
})

const candidate = machineOf({
  initial: 'asking',
  states: { asking: { entry: send('voter1', { type: 'ask' }), on: { vote: 'elected' } }, elected: {} },
})

const election = (guard: unknown, more = {}) => ({
  nodes: {
    candidate: { ...candidate, count: 2 },
    voter: machineOf({
      context: { term: 1, votedFor: null },
      on: { ask: { guard, actions: [assign({ votedFor: ({ event }) => event.from }), reply({ type: 'vote' })] } },
    }),
  },
  properties: ({ always }: Loose) => ({
    right: always(({ candidate }: Loose) => !candidate.every((each: Loose) => each.matches('elected'))),
  }),
  ...more,
})

test('a rule that reads what a crash has erased says so, and the value is traced', async () => {
  const crashing = election(({ context }: Given) => context.votedFor === null, {
    faults: { crash: { max: 1, nodes: ['voter'] } },
  })
  assert.deepEqual((await traceOf(crashing)).rules, [], 'A role without a disk may be meant to forget.')
  const trace = await traceOf({
    ...crashing,
    nodes: { ...crashing.nodes, voter: { ...crashing.nodes.voter, durable: ['term'] } },
  })
  const [{ text, fix }] = trace.rules!
  assert.match(
    text,
    /^The crash in step \d erases voter1's `votedFor`, which is not `durable`\. So in step \d, `context.votedFor` \(null\) === null\.$/,
  )
  assert.equal(fix, ".with({ nodes: { voter: { durable: ['term', 'votedFor'] } } })")
  assert.deepEqual(trace.traced!.voter1, ['votedFor'])
})

test('a helper with simple arguments is shown with them', async () => {
  const mayVote = (_votedFor: unknown, _candidate: unknown) => true
  const trace = await traceOf(election(({ context, event }: Given) => mayVote(context.votedFor, event.from)))
  assert.match(
    String(textsOf(trace)),
    /`mayVote\(context.votedFor, event.from\)` is true for `context.votedFor` \(candidate\d\)/,
  )
})

test('an erased key is named if only the property reads it', async () => {
  const { rules } = await traceOf({
    nodes: { server: machineOf({ context: { n: 0 }, on: { add: { actions: assign({ n: 1 }) } } }) },
    inputs: { server: [{ event: { type: 'add' }, max: 1 }] },
    faults: { crash: { max: 1 } },
    properties: ({ step }: Loose) => ({
      right: step(
        (before: Loose, after: Loose) => (after.server[0].context.n ?? 0) >= (before.server[0].context.n ?? 0),
      ),
    }),
  })
  assert.equal(rules![0].text, "The crash in step 2 erases server1's `n`, which is not `durable`.")
})

test('a guard that throws is named, with its line', async () => {
  const { rules } = await traceOf(
    election(({ context }: Given) => context.votedFor.length > 0, {
      properties: ({ eventually }: Loose) => ({
        right: eventually(({ candidate }: Loose) => candidate.some((each: Loose) => each.matches('elected'))),
      }),
    }),
  )
  assert.match(rules![0].text, /^In step 1, a guard throws, so voter1 fails with TypeError/)
  assert.match(lineOf(rules![0]), /votedFor\.length/)
})

test('in a table, the only guard that differs from a right row is named', async () => {
  const { nodes, properties } = election('mayVote')
  const voter = nodes.voter.machine
  const design = (name: string, mayVote: unknown) =>
    protocol({
      name,
      properties,
      nodes: { ...nodes, voter: { machine: voter.provide({ guards: { mayVote } } as never) } },
    } as never)
  const right = design('Right', ({ context }: Given) => context.votedFor === null)
  const wrong = design('Wrong', ({ context, event }: Given) => context.votedFor !== event.from)
  const ruleIn = async (...rows: unknown[]) =>
    (await check(rows as Protocol[], { threads: 1 })).Wrong.properties.right.trace!.rules?.[0]
  const rule = await ruleIn(wrong, right)
  assert.match(
    rule!.text,
    /only `mayVote` differs from “Right”.* in step 2, where `context.votedFor` \(candidate\d\) !== `event.from`/,
  )
  assert.match(lineOf(rule!), /design\('Wrong'/)
  assert.equal(
    await ruleIn(
      wrong,
      design('Also wrong', () => true),
    ),
    undefined,
  )
})

/** A store gets two writes, and the second violates the property. */
async function textsOfWrite(context: object, actions: unknown, isRight: (context: Loose) => boolean) {
  const entry = [2, 1].map((term) => send('store1', { type: 'write', term, value: term > 1 ? 'recent' : 'old' }))
  const trace = await traceOf({
    nodes: { client: machineOf({ entry }), store: machineOf({ context, on: { write: { actions } } }) },
    network: { order: 'fifo' },
    properties: ({ always }: Loose) => ({ right: always(({ store }: Loose) => isRight(store[0].context)) }),
  })
  return textsOf(trace).join('\n')
}

const acting = (action: (given: Given) => unknown) => enqueueActions(action as never)

test('a set is shown as it was when it was tested', async () => {
  const action = acting(({ context, event }) => {
    const isNew = !context.seen.has(event.value)
    context.seen.add(event.value)
    if (isNew) context.count++
  })
  assert.match(
    await textsOfWrite({ seen: new Set(), count: 0 }, action, ({ count }) => count < 2),
    /is false for `context.seen` \(Set \{recent\}\) and `event.value` \(old\)/,
  )
})

test('a write is quoted with its own expression, and its whole path', async () => {
  const nested = assign(({ event }) => ({ a: { n: event.term + 10 }, b: { n: event.term * 100 } }))
  assert.equal(
    await textsOfWrite({ a: { n: 0 }, b: { n: 0 } }, nested, ({ a }) => a.n !== 11),
    'sets `a.n` to 12 (`event.term + 10`)\nsets `a.n` to 11 (`event.term + 10`)',
  )
  const element = acting(({ context, event }) => (context.log[event.term * 0] = event.value))
  assert.equal(
    await textsOfWrite({ log: [] }, element, ({ log }) => log[0] !== 'old'),
    'sets `log[0]` to recent (`event.value`)\nsets `log[0]` to old (`event.value`)',
  )
})

test('constants of one name are told apart, and loops and callbacks are opened', async () => {
  const action = acting(({ context, event }) => {
    {
      const ok = event.term > 0
      if (ok) context.value = event.value
    }
    if (context.never) {
      const ok = event.term > context.term
      if (ok) return
    }
    while (context.term < 1) context.term++
    context.terms = context.terms.filter((term: number) => term !== event.term)
  })
  const context = { value: '', term: 0, never: false, terms: [1] }
  const texts = await textsOfWrite(context, action, ({ value }) => value !== 'old')
  for (const text of ['`event.term` (1) > 0', '`context.term` (1) >= 1', '`term` (1) === `event.term` (1)'])
    assert.ok(texts.includes(text), texts)
  assert.doesNotMatch(texts, /undefined/)
})

test('a step that is taken again generates the ids of the run', async () => {
  const action = assign(({ context }) => {
    const id = crypto.randomUUID()
    return context.id !== id ? { id, count: context.count + 1 } : {}
  })
  const texts = await textsOfWrite({ id: '', count: 0 }, action, ({ count }) => count < 2)
  const [, old, fresh] = /`context.id` \((\w+)…\) !== `id` \((\w+)…\)/.exec(texts)!
  assert.notEqual(old, fresh)
})

const operand = fc.constantFrom(
  'context.a',
  'context.b',
  'context.missing',
  'context.n++',
  'context.list[0]',
  'context.list.pop()',
  'event.term',
  '1',
)
const comparison = fc.tuple(operand, fc.constantFrom('<', '<=', '>', '>=', '===', '!==', '==', '!='), operand)
const literal = fc.constantFrom(0, 1, 2, -1, null, '1', '10', true, false)

scaledTest('each stated comparison has the stated result on the stated values', async () => {
  let stated = 0
  const property = fc.property(
    fc.array(comparison, { minLength: 1, maxLength: 3 }),
    fc.array(literal, { minLength: 4, maxLength: 4 }),
    async (tests, [a, b, ...list]) => {
      const body = tests.map((test) => `if (${test.join(' ')}) context.hits++`).join('\n')
      const action = acting(runInThisContext(`({ context, event }) => { context.count++\n${body} }`))
      const texts = await textsOfWrite({ a, b, list, n: 0, hits: 0, count: 0 }, action, ({ count }) => count < 2)
      const side = /(?:`[^`]*` \(([^)]*)\)|(1))/.source
      for (const [text, left, one, sign, right, other] of texts.matchAll(
        new RegExp(`${side} ([<>=!]+) ${side}`, 'g'),
      )) {
        assert.ok(runInThisContext(`${left ?? one} ${sign} ${right ?? other}`), `${text} in ${body}`)
        stated++
      }
    },
  )
  await fc.assert(property, { numRuns: effort(25, 600), seed: seedOr(20270108) })
  assert.ok(stated > 10)
})

const counting = (needed: number) => ({
  nodes: {
    voter: { ...machineOf({ entry: send('counter1', { type: 'vote' }) }), count: 2 },
    counter: machineOf({
      context: { votes: new Set(), needed },
      initial: 'counting',
      states: {
        counting: { always: { guard: ({ context }: Given) => context.votes.size >= context.needed, target: 'done' } },
        done: {},
      },
      on: {
        vote: {
          actions: enqueueActions((({ context, event, enqueue }: Given) => {
            context.votes.add(event.from)
            if (context.votes.size < context.needed) return
            enqueue(reply({ type: 'thanks' }))
          }) as never),
        },
      },
    }),
  },
})

test('a step that counts a vote and then returns is not called refused', async () => {
  const properties = ({ always }: Loose) => ({ right: always(({ counter }: Loose) => !counter[0].matches('done')) })
  const { steps } = await traceOf({ ...counting(2), properties })
  assert.equal(steps[0].refusal, undefined)
  assert.equal(steps[0].condition!.text, '`context.votes.size` (1) < `context.needed` (2)')
})

test('a stuck system shows the condition that it waits for', async () => {
  const properties = ({ eventually }: Loose) => ({
    right: eventually(({ counter }: Loose) => counter[0].matches('done')),
  })
  const texts = textsOf(await traceOf({ ...counting(3), properties }))
  assert.ok(texts.includes('`context.votes.size` (2) < `context.needed` (3)'), String(texts))
})

test('a step that chooses is told with the outcome of the run', async () => {
  const roll = enqueueActions((({ context, enqueue }: Given) => {
    const eyes = choose(1, 2, 3)
    if (eyes > context.most) enqueue.assign({ eyes })
  }) as never)
  const trace = await traceOf({
    nodes: { player: machineOf({ context: { eyes: 0, most: 2 }, on: { roll: { actions: roll } } }) },
    inputs: { player: [{ event: { type: 'roll' }, max: 1 }] },
    properties: ({ always }: Loose) => ({ right: always(({ player }: Loose) => player[0].context.eyes === 0) }),
  })
  assert.match(textsOf(trace)[0], /`eyes` \(3\) > `context.most` \(2\)/)
})

test('the rule that answers a retry is listed before the one that believes the answer', async () => {
  const write = send('server1', { type: 'write', seq: 1 })
  const onWrite = enqueueActions((({ context, event, enqueue }: Given) => {
    if (event.seq <= context.seen) return enqueue(reply({ type: 'ok', seq: event.seq }))
    enqueue.assign({ seen: event.seq })
    enqueue(send('disk1', { type: 'store' }))
  }) as never)
  const isAnswer = ({ context, event }: Given) => event.seq === context.seq
  const trace = await traceOf({
    nodes: {
      client: machineOf({
        context: { seq: 1 },
        initial: 'waiting',
        states: {
          waiting: {
            entry: write,
            after: { 100: { actions: write } },
            on: { ok: { guard: isAnswer, target: 'done' } },
          },
          done: {},
        },
      }),
      server: machineOf({
        context: { seen: 0 },
        on: { write: { actions: onWrite }, stored: { actions: send('client1', { type: 'ok', seq: 1 }) } },
      }),
      disk: machineOf({
        initial: 'empty',
        states: { empty: { on: { store: { target: 'full', actions: reply({ type: 'stored' }) } } }, full: {} },
      }),
    },
    properties: ({ always }: Loose) => ({
      right: always(({ client, disk }: Loose) => !client[0].matches('done') || disk[0].matches('full')),
    }),
  })
  assert.match(String(textsOf(trace)), /`event.seq` \(1\) <= `context.seen` \(1\).*`event.seq` \(1\) === `context.seq`/)
})
