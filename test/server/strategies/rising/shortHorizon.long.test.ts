/** A report says that the horizon is too short, why, and with which one the check gets a verdict. */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { assign, emit, setup } from 'xstate'
import { type Protocol, protocol, readClock, synchronous } from '../../../../protocols/model/index.js'
import { growthText } from '../../../../server/common/wording/estimate.js'
import { unknownSummaries } from '../../../../server/common/wording/unknown/summary.js'
import { check } from '../../../../server/engine/checker/check.js'

const isOld = (at: number) => readClock() - at > 50
const expiryOf = (at: number) => at + 10
const isStale = (now: number, at: number) => now - at >= 70

type Rule = (at: number) => boolean

/** A cache that is filled at its start, and applies a rule to that time whenever it is asked. */
function cached(horizon: number, rule: Rule, renew?: (at: number) => number) {
  const cache = setup({ types: { context: {} as { at: number }, events: {} as { type: 'get' } } }).createMachine({
    context: () => ({ at: readClock() }),
    initial: 'fresh',
    states: {
      fresh: {
        on: {
          get: [
            { guard: ({ context }) => rule(context.at), target: 'stale' },
            {
              guard: () => renew !== undefined,
              target: 'stale',
              actions: assign({ at: ({ context }) => renew!(context.at) }),
            },
            { actions: emit(({ context }) => ({ type: 'seen', at: context.at, now: readClock() })) },
          ],
        },
      },
      stale: {},
    },
  })
  return protocol({
    name: 'Cache',
    nodes: { cache: { machine: cache } },
    inputs: { cache: [{ event: { type: 'get' }, max: 'unbounded' }] },
    timing: synchronous({ delta: 10, skew: 0, horizon }),
    properties: ({ always }) => ({ past: always(({ cache: [node] }) => node.up) }),
  })
}

/** @param isKnown is a horizon known that suffices? A guess is no next step. */
async function adviceOf(checked: unknown, isKnown = true): Promise<string> {
  const report = await check(checked as Protocol, { states: 100, threads: 1 })
  const { verdict, limits, growing } = report
  assert.equal(/`horizon/.test(unknownSummaries(report)[0].step), isKnown)
  assert.equal(verdict, 'unknown')
  return `${limits[0].advice}${growing ? ` ${growthText(growing)}` : ''}`
}

/** The line of code at the first place that a text names. */
function lineAt(text: string): string {
  const [, file, line] = /\((\S+?):(\d+):\d+[,)]/.exec(text)!
  return readFileSync(file.startsWith('file:') ? new URL(file) : file, 'utf8').split('\n')[Number(line) - 1]
}

test('the advice names the age that a machine compares, its line, and a horizon that is enough', async () => {
  const advice = await adviceOf(cached(20, isOld))
  assert.match(
    advice,
    /^The horizon of 20 ms is too short: when cache1 in state fresh gets get, the machine compares an age of 50 ms \(/,
  )
  assert.match(lineAt(advice), /^const isOld =/)
  assert.match(advice, /Set `horizon: 60` in the timing\./)
  assert.doesNotMatch(advice, /Give the timing|infinite/)
  assert.equal((await check(cached(60, isOld), { threads: 1 })).verdict, 'holds')
})

test('the advice names the line that computes with an old time', async () => {
  const advice = await adviceOf(
    cached(20, () => false, expiryOf),
    false,
  )
  assert.match(advice, /the machine computes with a time that is 20 ms old \(.*A longer horizon helps only if/)
  assert.match(lineAt(advice), /^const expiryOf =/)
})

test('the advice names a condition that compares an age', async () => {
  const advice = await adviceOf(
    cached(20, () => false).with({
      inputs: {
        cache: [{ event: { type: 'get' }, max: 1, when: ({ cache: [node] }) => isStale(node.clock, node.context.at) }],
      },
    }),
  )
  assert.match(advice, /too short: "get" compares an age of 70 ms \(.*Set `horizon: 80`/)
  assert.match(lineAt(advice), /^const isStale =/)
})

test('the advice names a monitor that compares an age', async () => {
  const watcher = setup({ types: { events: {} as { type: 'seen'; at: number; now: number } } }).createMachine({
    initial: 'calm',
    states: {
      calm: { on: { seen: { guard: ({ event }) => isStale(event.now, event.at), target: 'late' } } },
      late: {},
    },
  })
  const watched = cached(20, () => false).with({ properties: ({ monitor }) => ({ calm: monitor(watcher) }) })
  assert.match(await adviceOf(watched), /too short: "calm" compares an age of 70 ms\. /)
})

test('the horizon is not blamed for a rule about the date', async () => {
  assert.doesNotMatch(await adviceOf(cached(20, (at) => at % 86_400_000 === 12_340)), /horizon/)
})

test('a check without limits says so while it runs', async () => {
  const stop = new AbortController()
  let text = ''
  await check(cached(20, isOld), {
    threads: 1,
    signal: stop.signal,
    progress({ growing }) {
      if (!growing) return
      text = growthText(growing)
      stop.abort()
    },
  })
  assert.match(text, /^the state space seems infinite, because the horizon of 20 ms is too short: .* an age of 50 ms/)
})

test('a check that resumes a checkpoint still knows the reason', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'horizon-'))
  try {
    const run = (signal?: AbortSignal, progress?: () => void) =>
      check(cached(20, isOld), { threads: 1, checkpoint: join(folder, 'saved'), signal, progress })
    const stop = new AbortController()
    const first = await run(stop.signal, () => stop.abort())
    assert.match(first.assumptions.join('\n'), /since the start, because the horizon of 20 ms is too short/)
    const again = new AbortController()
    const resumed = await run(again.signal, () => again.abort())
    assert.match(resumed.assumptions.join('\n'), /since the start, because the horizon of 20 ms is too short/)
  } finally {
    await rm(folder, { recursive: true })
  }
})
