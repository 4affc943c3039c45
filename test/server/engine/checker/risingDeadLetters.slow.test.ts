/** Rounds that rise forever, while messages pile up at a node that has crashed permanently. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { boot, type Protocol, protocol, reply, send, synchronous } from '../../../../protocols/model/index.js'
import { assertRepeats } from '../../../oracles/reference/judging/risingLoops.js'
import { checkAt, randomSearches } from './withThresholds.js'

const node = createMachine({ on: { lead: { actions: reply(({ event }) => ({ type: 'led', round: event.round })) } } })

/** Two nodes lead in turn. @param wraps gives the finite twin, in which the round comes again */
function rotation(crash: object, more: object = {}, wraps = false): Protocol {
  const driver = createMachine({
    context: { round: 1 },
    initial: 'asking',
    states: {
      asking: {
        entry: send(
          ({ context }) => `node${(context.round % 2) + 1}`,
          ({ context }) => ({ type: 'lead', round: context.round }),
        ),
        on: { led: { guard: ({ context, event }) => event.round === context.round, target: 'decided' } },
        after: { 30: 'raising' },
      },
      decided: { after: { 10: 'raising' } },
      raising: {
        entry: assign({ round: ({ context }) => (wraps ? context.round % 2 : context.round) + 1 }),
        always: 'asking',
      },
    },
  })
  return protocol({
    name: 'rotation',
    nodes: { driver: { machine: driver }, node: { machine: node, count: 2 } },
    timing: synchronous({ delta: 10, tick: 10 }),
    faults: { crash: { max: 1, nodes: ['node'], restart: false, ...crash } },
    properties: ({ infinitelyOften }) => ({ decides: infinitelyOften(({ driver }) => driver[0].matches('decided')) }),
    ...more,
  }) as unknown as Protocol
}

const checkSoon = (subject: Protocol, states = 3000) =>
  checkAt({ first: 2, waitsForProvers: 4, idle: [...randomSearches, 'mishaps'] }, subject, { threads: 1, states })

test('a rotating leader survives a permanent crash, in as many states as with a round that wraps', async () => {
  const [rising, wrapping] = [await checkSoon(rotation({})), await checkSoon(rotation({}, {}, true))]
  assert.deepEqual([rising.verdict, wrapping.verdict], ['holds', 'holds'])
  assert.equal(rising.statistics.distinct, wrapping.statistics.distinct)
})

const variants = {
  'a declared `growing`': [{}, { growing: { keys: ['round'], period: 2 } }],
  '`losesMessages`': [{ losesMessages: true }, {}],
  '`fifo` and a loss': [{}, { network: { order: 'fifo', loss: { max: 1 } } }],
}
for (const [name, [crash, more]] of Object.entries(variants)) {
  test(`one leader suffices, and without one a real loop is shown, with ${name}`, async () => {
    assert.equal((await checkSoon(rotation(crash, more))).verdict, 'holds')
    const leaderless = rotation({ ...crash, max: 2 }, more)
    const { verdict, trace } = (await checkSoon(leaderless)).properties.decides
    assert.equal(verdict, 'violated')
    assertRepeats(leaderless, trace!, ['round'])
  })
}

test('a property that counts dead letters does not hold without them', async () => {
  const counting = rotation({}).with({
    properties: ({ infinitelyOften }) => ({ few: infinitelyOften(({ messages }) => messages.length < 1000) }),
  })
  assert.equal((await checkSoon(counting, 150)).verdict, 'unknown')
})

test('a message to a node that may restart, or be booted, is no dead letter', async () => {
  const booter = createMachine({ after: { 10: { actions: boot('node1') } } })
  const alone = rotation({}, { membership: {} })
  const booted = { ...alone, nodes: { ...alone.nodes, booter: { ...alone.nodes.driver, machine: booter } } }
  // Any number of requests may wait for the node, so no search of all states can end.
  for (const subject of [rotation({ restart: true }), booted as Protocol])
    assert.equal((await checkSoon(subject, 200)).verdict, 'unknown')
})
