/** The advised bound names the value that grows, and keeps the bug. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { reportText } from '../../../../server/common/text/report.js'
import { unknownSummaries } from '../../../../server/common/wording/unknown/summary.js'
import { thresholds } from '../../../../server/engine/checker/attempts/thresholds.js'
import { checkWith } from '../../../../server/engine/checker/check.js'
import { check } from '../../../../server/engine/checker/index.js'
import { duellingProposers } from '../../../models/duellingProposers.js'
import { fencedLock } from '../../../models/fencedLock.js'
import { withAdvice } from './withAdvice.js'

const adviceOn = (report: CheckReport) => unknownSummaries(report).find(({ names }) => names.includes('safe'))!

const codes = {
  '.with({ prematureTimeouts: N })': [],
  '.with({ within: ({ lock }) => lock.every(({ context }) => context.token <= N) })': ['timeoutBounds'],
}

/** A bound on premature timeouts comes first. Without that strategy, the rising value gets one. */
for (const [expected, idle] of Object.entries(codes))
  test(`with a rising \`token\`, the fix holds and the bug is violated ${expected}`, async () => {
    const options = { threads: 1, states: 2000 }
    const report = await checkWith({ thresholds: { ...thresholds, idle } }, fencedLock(true), options)
    const { cause, code } = adviceOn(report)
    assert.match(cause, /infinite: .*`token` keeps growing/)
    assert.equal(code?.replace(/\d+/, 'N'), expected)
    const fixed = await check(withAdvice(fencedLock(true), code), { threads: 1, only: ['safe'] })
    assert.equal(fixed.verdict, 'holds')
    const buggy = await check(withAdvice(fencedLock(false), code), { threads: 1, only: ['safe'] })
    assert.equal(buggy.verdict, 'violated')
  })

test('with a rising `ballot`, only bounds without a retry can be searched, and none of them is offered', async () => {
  const report = await check(duellingProposers(true), { threads: 1, states: 120_000, reductions: 'none' })
  const { cause, code } = adviceOn(report)
  assert.match(cause, /infinite: .*`ballot` keeps growing/)
  assert.equal(code, undefined)
  const tried = report.properties.safe.hints!.filter((hint) => hint.kind === 'tried')
  assert.ok(tried.length > 0 && tried.every(({ triedBound }) => triedBound?.isTooNarrow))
})

test('duelling proposers are not live under a bound either', async () => {
  const bounded = duellingProposers(true).with({
    within: ({ proposer }) => proposer.every(({ context }) => context.ballot <= 2),
  })
  assert.notEqual((await check(bounded, { threads: 1, only: ['live'], reductions: 'none' })).verdict, 'holds')
})

test('a check without options ends with the advice, and asks for no more time', async () => {
  const overdue = { thresholds: { ...thresholds, portion: 2000, endlessSeconds: 0 } }
  const report: CheckReport = await checkWith(overdue, fencedLock(true), { threads: 1 })
  assert.match(adviceOn(report).code!, /prematureTimeouts: \d/)
  assert.doesNotMatch(reportText(report), /more time|raise `seconds`|multiply/i)
})

/** A node whose context is changed by an input, any number of times. */
const changing = <Context extends object>(context: Context, next: (context: Context) => Context, count = 1) =>
  protocol({
    name: 'Changing',
    nodes: {
      node: {
        count,
        machine: createMachine({
          context: context as object,
          on: { go: { actions: assign(({ context }) => next(context as Context)) } },
        }),
      },
    },
    inputs: { node: [{ event: { type: 'go' }, max: 'unbounded' }] },
    properties: ({ always }) => ({ safe: always(({ node }) => node.every(({ up }) => up)) }),
  })

const shapes: Record<string, object> = {
  'context.ballot.round <= 100': changing({ ballot: { round: 0 } }, ({ ballot }) => ({
    ballot: { round: ballot.round + 1 },
  })),
  '(context.lease?.end ?? 0) <= 1010': changing<{ lease?: { end: number } }>({}, ({ lease }) => ({
    lease: { end: (lease?.end ?? 0) + 10 },
  })),
  'context.log.length <= 100': changing({ log: [] as string[] }, ({ log }) => ({ log: [...log, 'entry'] })),
  'context.clock.every((each) => each <= 100)': changing({ clock: [0] }, ({ clock }) => ({ clock: [clock[0] + 1] })),
  'Math.abs(context.balance) <= 100': changing({ balance: 0 }, ({ balance }) => ({ balance: balance - 1 })),
}

for (const [condition, model] of Object.entries(shapes)) {
  test(`the bound fits the value: ${condition}`, async () => {
    const { code } = adviceOn(await check(model as Protocol, { threads: 1, states: 700 }))
    assert.equal(code, `.with({ within: ({ node }) => node.every(({ context }) => ${condition}) })`)
    assert.equal((await check(withAdvice(model, code), { threads: 1 })).verdict, 'holds')
  })
}

test('a counter that two roles raise gets the same bound in both', async () => {
  const from = (term: number) => changing({ term }, ({ term }) => ({ term: term + 1 })).nodes.node
  const go = [{ event: { type: 'go' }, max: 'unbounded' }] as const
  const model = protocol({
    name: 'Two roles',
    nodes: { leader: from(1), follower: from(0) },
    inputs: { leader: go, follower: go },
    properties: ({ always }) => ({ safe: always(({ leader }) => leader[0].up) }),
  })
  const { code } = adviceOn(await check(model, { threads: 1, states: 700 }))
  assert.match(code!, /(leader|follower)\.every.* <= (\d+)\) && (leader|follower)\.every.* <= \2\)/)
})

test('a violation inside a tried bound is a violation of the declared protocol', async () => {
  const model = protocol({
    name: 'Deep',
    nodes: { node: changing({ term: 0 }, ({ term }) => ({ term: term + 1 })).nodes.node },
    inputs: { node: [{ event: { type: 'go' }, max: 'unbounded' }] },
    properties: ({ always }) => ({ safe: always(({ node }) => (node[0].context as { term: number }).term < 90) }),
  })
  const small = { thresholds: { ...thresholds, few: 50, first: 60 } }
  const { verdict, properties } = await checkWith(small, model, { threads: 1, states: 60 })
  assert.deepEqual(
    [verdict, properties.safe.trace?.steps.length, properties.safe.trace?.shortest],
    ['violated', 90, false],
  )
  assert.equal((await check(model, { threads: 1, from: properties.safe.trace })).verdict, 'violated')
  assert.equal((await checkWith(small, model, { threads: 1, depth: 60 })).verdict, 'unknown')
})
