/** The bounds that a check chooses on premature timeouts and on inputs. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, setup } from 'xstate'
import { choose, type Message, type Protocol, protocol, reply, send } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { unknownSummaries } from '../../../../server/common/wording/unknown/summary.js'
import { check } from '../../../../server/engine/checker/index.js'
import { withAdvice } from '../../audits/advice/withAdvice.js'

/** A client that numbers its attempts. The faulty one takes an answer that is `late` attempts old for a fresh one. */
const attempts = (late?: number) => {
  const client = setup({
    types: {
      context: {} as { attempt: number; took: number },
      events: {} as Message<{ type: 'done'; attempt: number }>,
    },
  }).createMachine({
    context: { attempt: 1, took: 0 },
    initial: 'waiting',
    states: {
      waiting: {
        entry: send('server1', ({ context }) => ({ type: 'ask', attempt: context.attempt })),
        after: {
          100: { target: 'waiting', reenter: true, actions: assign({ attempt: ({ context }) => context.attempt + 1 }) },
        },
        on: {
          done: {
            guard: ({ context, event }) => [0, late].includes(context.attempt - event.attempt),
            target: 'served',
            actions: assign({ took: ({ event }) => event.attempt }),
          },
        },
      },
      served: {},
    },
  })
  const server = setup({ types: { events: {} as Message<{ type: 'ask'; attempt: number }> } }).createMachine({
    on: { ask: { actions: reply(({ event }) => ({ type: 'done', attempt: event.attempt })) } },
  })
  return protocol({
    name: late ? 'Stale answers' : 'Attempts',
    nodes: { client: { machine: client }, server: { machine: server } },
    properties: ({ always }) => ({
      fresh: always(({ client: [{ context }] }) => [0, context.attempt].includes(context.took)),
    }),
  }) as unknown as Protocol
}

const options = { threads: 1, states: 3000 }
const summaryOf = (report: CheckReport) => unknownSummaries(report)[0]

test('a fix gets the widest bound on premature timeouts, under which it holds and the old version does not', async () => {
  const report = await check(attempts(), { ...options, fixes: attempts(2) })
  assert.equal(report.verdict, 'unknown')
  const { triedBound, code, established } = summaryOf(report)
  assert.match(triedBound!, /^No violation with at most \d+ premature timeouts\. .* counterexample needed 2\.$/)
  assert.equal(established, undefined)
  assert.equal((await check(withAdvice(attempts(), code!))).verdict, 'holds')
  const faulty = await check(withAdvice(attempts(2), code!))
  const { steps } = faulty.properties.fresh.trace!
  assert.equal(steps.filter(({ action }) => action.type === 'timer' && action.isPremature).length, 2)
  assert.match(steps.find(({ action }) => action.type === 'timer')!.text, /fires in waiting, prematurely$/)
})

test('no bound is offered that excludes the old bug', async () => {
  const report = await check(attempts(), { ...options, fixes: attempts(150) })
  assert.equal(summaryOf(report).code, undefined)
})

test('a bound keeps a goal that the check has reached, and serves liveness', async () => {
  const asked = attempts().with({
    properties: ({ leadsTo, reachable }) => ({
      'a fifth attempt': reachable(({ client }) => client[0].context.attempt === 5),
      settled: leadsTo(
        ({ client }) => client[0].matches('served'),
        ({ messages }) => messages.length === 0,
      ),
    }),
  }) as unknown as Protocol
  const { code } = summaryOf(await check(asked, options))
  assert.ok(Number(/prematureTimeouts: (\d+)/.exec(code!)![1]) >= 4)
  assert.equal((await check(withAdvice(asked, code!))).verdict, 'holds')
})

test('`prematureTimeouts` needs asynchronous timing', () => {
  const timing = { kind: 'synchronous', delta: 10 } as const
  assert.throws(() => attempts().with({ prematureTimeouts: 1, timing }), /needs asynchronous timing/)
  assert.throws(() => attempts().with({ prematureTimeouts: -1 }), /prematureTimeouts/)
})

test('`prematureTimeouts: 0` is evidence, but is not offered', async () => {
  // A second attempt starts a counter that no search can finish.
  const counting = setup({}).createMachine({
    context: { count: 0 },
    initial: 'waiting',
    states: {
      waiting: {
        entry: send('server1', { type: 'ask', attempt: 0 }),
        after: { 100: 'counting' },
        on: { done: 'served' },
      },
      counting: { on: { count: { actions: assign({ count: ({ context }) => context.count + choose(1, 2) }) } } },
      served: {},
    },
  })
  const design = attempts().with({
    nodes: { client: { machine: counting } },
    inputs: { client: [{ event: { type: 'count' }, max: 'unbounded' }] },
    properties: ({ always }) => ({ even: always(({ client }) => client[0].context.count !== 0.5) }),
  }) as unknown as Protocol
  const report = await check(design, options)
  const hints = report.properties.even.hints!.filter((hint) => hint.kind === 'tried')
  assert.ok(hints.find(({ triedBound }) => triedBound?.prematureTimeouts === 0)?.triedBound?.isTooNarrow)
  assert.doesNotMatch(summaryOf(report).step, /prematureTimeouts: 0/)
  const timely = { ...report.properties.even, hints: hints.filter(({ code }) => code.includes('Timeouts: 0')) }
  const { triedBound, code } = summaryOf({ ...report, properties: { even: timely } })
  assert.match(triedBound!, /^No violation if no timeout is premature\. That leaves out .*“client: counting on count”/)
  assert.equal(code, undefined)
})

test('no bound is offered under which a property is vacuous', async () => {
  const from = (attempt: number) =>
    attempts().with({
      properties: ({ always }) => ({
        fresh: always(({ client: [{ context }] }) => [0, context.attempt].includes(context.took)),
        late: always(
          ({ client }) => client[0].context.attempt >= attempt,
          ({ client }) => client[0].context.took !== 1,
        ),
      }),
    }) as unknown as Protocol
  for (const { code } of unknownSummaries(await check(from(500), options))) assert.equal(code, undefined)
  const { code } = summaryOf(await check(from(2), options))
  assert.ok((await check(withAdvice(from(2), code!))).asExpected)
})
