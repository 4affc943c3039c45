/** Drifting timers are rounded outward to whole ticks. A run that only the rounding allows decides nothing. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { protocol, synchronous } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'

const alarm = (delay: number) =>
  createMachine({ initial: 'waiting', states: { waiting: { after: { [delay]: 'rung' } }, rung: {} } })

/** Does an alarm of 100 ms ring before a longer one? */
const race = (longer: number, drift: number, tick?: number) =>
  protocol({
    name: 'Race',
    nodes: { first: { machine: alarm(100) }, second: { machine: alarm(longer) } },
    timing: synchronous({ delta: 10, drift, tick }),
    properties: ({ always, reachable, leadsTo }) => ({
      'in order': always(({ first, second }) => first[0].matches('rung') || second[0].matches('waiting')),
      overtakes: reachable(({ first, second }) => first[0].matches('waiting') && second[0].matches('rung')),
      'for good': leadsTo(
        ({ first, second }) => first[0].matches('waiting') && second[0].matches('rung'),
        () => false,
      ),
      'both ring': reachable(({ first, second }) => first[0].matches('rung') && second[0].matches('rung')),
    }),
  })

const verdictsOf = async (of: ReturnType<typeof race>) =>
  Object.values((await check(of)).properties).map(({ verdict }) => verdict)

test('a run that a finer tick does not have is no run', async () => {
  // At most 101.01 ms against at least 108.9 ms. In ticks of 10 ms they overlap, and in ticks of 5 ms they touch.
  assert.deepEqual(await verdictsOf(race(110, 0.01)), ['holds', 'violated', 'holds', 'holds'])
  const { text, trace } = (await check(race(110, 0.01))).properties['in order']
  assert.match(text, /This is with `tick: 2`, because longer ticks round drifting timers too much\.$/)
  assert.equal(trace, undefined)
})

test('a real run stays', async () => {
  // At most 105.3 ms against at least 104.8 ms.
  assert.deepEqual(await verdictsOf(race(110, 0.05)), ['violated', 'holds', 'violated', 'holds'])
})

test('a tick that the author has chosen is kept, and the verdict says that it rounds', async () => {
  const { verdict, text } = (await check(race(110, 0.01, 10))).properties['in order']
  assert.equal(verdict, 'violated')
  assert.match(text, /Times are rounded to ticks of 10 ms/)
})

test('a way to a goal that only the rounding allows is none, and a witness says if it is rounded', async () => {
  const stopped = createMachine({
    initial: 'waiting',
    states: { waiting: { after: { 110: 'first', 100: 'second' } }, first: {}, second: { after: { 10: 'waiting' } } },
  })
  const possible = protocol({
    name: 'Race',
    nodes: { alarm: { machine: stopped } },
    timing: synchronous({ delta: 10, drift: 0.01 }),
    properties: ({ alwaysPossible }) => ({
      wins: alwaysPossible(({ alarm: [{ value }] }) => value !== 'waiting' && value !== 'second'),
    }),
  })
  assert.equal((await check(possible)).verdict, 'violated')
  assert.deepEqual((await check(race(110, 0.01, 10))).properties.overtakes.untested, [{ kind: 'roundedTimes' }])
})
