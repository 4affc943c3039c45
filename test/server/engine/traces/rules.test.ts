/** A counterexample names the rule that has let it happen, or that keeps it stuck, with its values and its line. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { assign, createMachine, enqueueActions } from 'xstate'
import { check, choose, type Protocol, protocol, reply, send } from '../../../../server/api.js'
import type { Trace, TraceRule } from '../../../../server/common/wire/trace/trace.js'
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

function lineOf({ place }: TraceRule): string {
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

scaledTest('a planted rule is named first, with its values and its line, however it is written', async () => {
  const property = fc.property(
    fc.integer({ min: 1, max: 3 }),
    fc.nat(),
    fc.integer({ min: 1, max: 50 }),
    async (length, place, first) => {
      for (const form of Object.values(forms)) {
        const [rule] = (await traceOf(chain(length, place % length, form, first))).rules!
        assert.match(rule.text, new RegExp(`^In step \\d+, relay${'abcd'[place % length]}1 `))
        assert.ok(
          rule.text.includes(`\`event.epoch + 1\` (${first + 1}) >= \`context.epoch\` (${first + 1})`),
          rule.text,
        )
        assert.ok(rule.text.includes(`sets \`epoch\` to \`event.epoch\` (${first})`), rule.text)
        assert.match(lineOf(rule), /isStale|isRecent|event\.epoch \+ 1/)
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
      context: { votedFor: null },
      on: { ask: { guard, actions: [assign({ votedFor: ({ event }) => event.from }), reply({ type: 'vote' })] } },
    }),
  },
  properties: ({ always }: Loose) => ({
    right: always(({ candidate }: Loose) => !candidate.every((each: Loose) => each.matches('elected'))),
  }),
  ...more,
})

test('a rule that reads what a crash has erased says so, and the value is traced', async () => {
  const trace = await traceOf(
    election(({ context }: Given) => context.votedFor === null, { faults: { crash: { max: 1, nodes: ['voter'] } } }),
  )
  assert.match(
    trace.rules![0].text,
    /because `context.votedFor` \(null\) === null\..* The crash in step \d has erased `votedFor`\.$/,
  )
  assert.deepEqual(trace.traced!.voter1, ['votedFor'])
})

test('a helper with simple arguments is shown with them', async () => {
  const mayVote = (_votedFor: unknown, _candidate: unknown) => true
  const trace = await traceOf(election(({ context, event }: Given) => mayVote(context.votedFor, event.from)))
  assert.match(
    trace.rules![0].text,
    /`mayVote\(context.votedFor, event.from\)` is true for `context.votedFor` \(candidate\d\)/,
  )
})

test('a name has no quotes, whether it is compared or written, and a computed value precedes its code', async () => {
  const count = assign({ asked: ({ context }) => context.asked + 1, last: ({ event }) => event.from })
  const { rules } = await traceOf({
    nodes: {
      candidate,
      voter: machineOf({
        context: { asked: 0, last: 'voter1' },
        on: { ask: { guard: ({ context, event }: Given) => context.last !== event.from, actions: count } },
      }),
    },
    properties: ({ always }: Loose) => ({
      right: always(({ voter: [{ context }] }: Loose) => context.asked === 0 || context.last === 'voter1'),
    }),
  })
  assert.equal(
    rules![0].text,
    "In step 1, voter1 accepts candidate1's `ask`, because `context.last` (voter1) !== `event.from` (candidate1). " +
      'It sets `asked` to 1 (`context.asked + 1`) and sets `last` to `event.from` (candidate1).',
  )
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
  const { rules } = await traceOf({ ...counting(3), properties })
  const waiting = 'counter1 never gets to `done`, because `context.votes.size` (2) < `context.needed` (3).'
  assert.ok(
    rules!.some(({ text }) => text === waiting),
    JSON.stringify(rules),
  )
})

test('a step that chooses is told with the outcome of the run', async () => {
  const roll = enqueueActions((({ context, enqueue }: Given) => {
    const eyes = choose(1, 2, 3)
    if (eyes > context.most) enqueue.assign({ eyes })
  }) as never)
  const { rules } = await traceOf({
    nodes: { player: machineOf({ context: { eyes: 0, most: 2 }, on: { roll: { actions: roll } } }) },
    inputs: { player: [{ event: { type: 'roll' }, max: 1 }] },
    properties: ({ always }: Loose) => ({ right: always(({ player }: Loose) => player[0].context.eyes === 0) }),
  })
  assert.match(rules![0].text, /`eyes` \(3\) > `context.most` \(2\)/)
})

test('the rule that answers a retry is named before the one that believes the answer', async () => {
  const write = send('server1', { type: 'write', seq: 1 })
  const onWrite = enqueueActions((({ context, event, enqueue }: Given) => {
    if (event.seq <= context.seen) return enqueue(reply({ type: 'ok', seq: event.seq }))
    enqueue.assign({ seen: event.seq })
    enqueue(send('disk1', { type: 'store' }))
  }) as never)
  const isAnswer = ({ context, event }: Given) => event.seq === context.seq
  const { rules } = await traceOf({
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
  assert.match(rules![0].text, /server1 .* `event.seq` \(1\) <= `context.seen` \(1\)/)
})
