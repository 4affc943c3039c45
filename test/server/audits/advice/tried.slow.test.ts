/** A smaller model is proposed only after a trial, and its code gives the verdict of that trial. */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, setup } from 'xstate'
import { type Protocol, protocol, send } from '../../../../protocols/model/index.js'
import { SizeAdvisor } from '../../../../server/audits/advice/sizeAdvisor.js'
import { unknownSummaries } from '../../../../server/common/wording/unknown/summary.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/index.js'
import { SearchRunner } from '../../../../server/engine/search/runner.js'
import { Stopwatch } from '../../../../server/engine/search/stopwatch.js'
import { extensions } from '../../../../server/strategies/extensions.js'
import { withAdvice } from './withAdvice.js'

const server = setup({
  types: { context: {} as { round: number; epoch: number } },
  guards: { isOld: ({ context }) => context.round > 5 && context.epoch > 0 },
}).createMachine({
  context: { round: 0, epoch: 1 },
  initial: 'booting',
  states: {
    booting: { after: { 5: 'trying' } },
    trying: { after: { 10: { target: 'resting', actions: assign({ round: ({ context }) => context.round + 1 }) } } },
    resting: {
      exit: assign({ epoch: ({ context }) => context.epoch + 1 }),
      after: { 20: [{ guard: 'isOld', target: 'trying' }, { target: 'trying' }] },
    },
  },
})
const rounds = protocol({
  name: 'Rounds',
  nodes: { server: { machine: server } },
  properties: ({ always }) => ({ fine: always(({ server }) => server[0].context.round >= 0) }),
})

const pinger = setup({ delays: { resend: 10 } }).createMachine({
  initial: 'on',
  states: { on: { after: { resend: { target: 'on', reenter: true, actions: send('peer1', { type: 'ping' }) } } } },
})
const peer = createMachine({
  initial: 'even',
  states: { even: { on: { ping: 'odd' } }, odd: { on: { ping: 'even' } } },
})
const pings = protocol({
  name: 'Pings',
  nodes: { pinger: { machine: pinger }, peer: { machine: peer } },
  network: { order: 'fifo' },
  properties: ({ infinitelyOften }) => ({ fine: infinitelyOften(({ peer }) => peer[0].matches('odd')) }),
})

/** Also follows the advice, as an author who pastes it. */
async function adviceOn(model: object, more: CheckOptions = {}) {
  const options = { states: 700, threads: 1, ...more }
  const report = await check(model as Protocol, options)
  assert.equal(report.verdict, 'unknown')
  assert.equal(report.properties.fine.verdict, 'unknown')
  const tried = report.properties.fine.hints?.find((hint) => hint.kind === 'tried')
  if (tried) {
    const changed = withAdvice(model, tried.code)
    assert.equal((await check(changed, options)).verdict, tried.verdict)
  }
  return { ...unknownSummaries(report)[0], tried }
}

test('all keys that grow are named, and get the largest bound that is tried', async () => {
  const advice = await adviceOn(rounds)
  assert.match(advice.cause, /`round` and `epoch` keep growing/)
  assert.match(advice.step, /context.round <= 100 && context.epoch <= 101/)
  assert.deepEqual(await adviceOn(rounds, { threads: 2 }), advice)
})

test("the author's bound is extended", async () => {
  const { tried, step } = await adviceOn(rounds.with({ within: ({ server }) => server[0].context.round < 10_000 }))
  assert.match(tried!.code, /^\.with\({ within: \(state\) => base\.within!\(state\) && state\.server\.every/)
  assert.match(step, /where `base` is the protocol\.$/)
})

test('the timer that resends is named, and no other timing or network is advised', async () => {
  const { cause, step } = await adviceOn(pings, { reductions: 'none' })
  assert.match(cause, /timer `resend` piles up messages/)
  assert.match(step, /^Check it `\.with\({ prematureTimeouts: \d+ }\)`\.$/)
})

test('a stored report that advises another timing or network does not show that advice', async () => {
  const report = await check(pings, { states: 700, threads: 1, reductions: 'none' })
  for (const code of [
    '.with({ timing: synchronous({ delta: 0 }) })',
    ".with({ network: { duplication: 'unbounded' } })",
  ]) {
    const hints = [{ kind: 'tried', code, verdict: 'holds' }, { kind: 'setNetwork' }] as const
    const stored = { ...report, properties: { fine: { ...report.properties.fine, hints } } }
    assert.match(unknownSummaries(stored)[0].step, /^No smaller model is known/)
  }
})

test('a value that long runs have named stays the cause when messages provably pile up', async () => {
  const growing = { of: 'term of peer', unit: 'value', largest: 9 } as const
  const unordered = pings.with({ network: { order: 'unordered' } })
  const runner = await SearchRunner.begin(
    extensions,
    unordered as never,
    { states: 100 },
    undefined,
    false,
    new Stopwatch(),
  )
  try {
    await runner.run()
    const advisor = new SizeAdvisor(true, undefined, { work: 0, hasLikelyProver: false, growing })
    const { of, others } = advisor.conclude(runner.search, () => false).growing!
    assert.deepEqual([of, others?.[0].endless?.with], ['term of peer', 'ping'])
  } finally {
    runner.close()
  }
})

test('a bound is not proposed if its search does not end', async () => {
  const stock = setup({ types: { context: {} as { left: number } } }).createMachine({
    context: { left: 1_000_000 },
    on: { take: { actions: assign({ left: ({ context }) => context.left - 1 }) } },
  })
  const wide = protocol({
    name: 'Wide',
    nodes: { server: { machine: server }, stock: { machine: stock } },
    inputs: { stock: [{ event: { type: 'take' }, max: 'unbounded' }] },
    properties: ({ always }) => ({ fine: always(({ stock }) => stock[0].context.left > 0) }),
  })
  const { step, tried } = await adviceOn(wide, { states: 3000 })
  assert.match(step, /^No smaller model is known/)
  assert.equal(tried, undefined)
})

test('a bound is not proposed if it hides the goal', async () => {
  const far = rounds.with({
    properties: ({ reachable }) => ({ fine: reachable(({ server }) => server[0].context.round > 10_000) }),
  })
  assert.equal((await adviceOn(far)).tried, undefined)
})
