/** A timed run shows its time in one unit, and names the clocks that it needs to be wrong. */
import assert from 'node:assert/strict'
import { assign, createMachine, enqueueActions } from 'xstate'
import {
  type Protocol,
  partiallySynchronous,
  protocol,
  readClock,
  send,
  synchronous,
} from '../../../../protocols/model/index.js'
import { mermaidOf } from '../../../../server/common/exchange/mermaid.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { plainLayout } from '../../../../server/common/text/style.js'
import { traceText } from '../../../../server/common/text/trace.js'
import { causeLines } from '../../../../server/common/wording/trace/deviations.js'
import { check } from '../../../../server/engine/checker/index.js'
import { replay } from '../../../../server/tools/replay/index.js'
import { simulate } from '../../../../server/tools/simulator/index.js'
import { test } from '../../../effort.js'

// biome-ignore lint/suspicious/noExplicitAny: the protocols are put together from parts
type Loose = any

/** Grants the lease to each client in turn. */
const serverOf = (term: number, grant: () => Loose) =>
  createMachine({
    context: { turn: 1 },
    initial: 'lent',
    states: {
      lent: {
        entry: send(({ context }: Loose) => `client${context.turn}`, grant) as never,
        after: {
          [term]: { target: 'lent', reenter: true, actions: assign(({ context }) => ({ turn: 3 - context.turn })) },
        },
      },
    },
  })

const leaseOf = (timing: object, server: object, client: object, acts: (client: Loose) => boolean) =>
  protocol({
    name: 'Lease',
    nodes: { server: { machine: server }, client: { machine: client, count: 2 } },
    timing,
    properties: ({ always }: Loose) => ({ right: always(({ client }: Loose) => !client.every(acts)) }),
  } as never) as Protocol

/** A client acts for a while after it gets the lease. */
const timed = (timing: object, hold: number, term = 60) =>
  leaseOf(
    timing,
    serverOf(term, () => ({ type: 'grant' })),
    createMachine({
      initial: 'waiting',
      states: { waiting: { on: { grant: 'acting' } }, acting: { after: { [hold]: 'waiting' } } },
    }),
    (client) => client.matches('acting'),
  )

/** A client acts until its own clock shows the end of the lease. */
const dated = (bounds: object, lasts: number) =>
  leaseOf(
    synchronous({ delta: 10, ...bounds }),
    serverOf(20, () => ({ type: 'grant', until: readClock() + lasts })),
    createMachine({
      context: { until: 0 },
      on: { grant: { actions: assign({ until: ({ event }) => event.until }) } },
    }),
    ({ clock, context }) => clock < context.until,
  )

const traceOf = async (model: Protocol): Promise<Trace> => (await check(model, { threads: 1 })).properties.right.trace!
const causesOf = async (model: Protocol): Promise<string> => causeLines(await traceOf(model)).join(' ')
const faultless = 'No fault or delay is needed for this.'

test('a run that needs skew says whose clock is wrong, and one that does not says so', async () => {
  assert.match(
    await causesOf(dated({ skew: 10 }, 20)),
    /^What goes wrong: (client1's clock starts 10 ms behind|server1's clock starts 10 ms ahead of) \w+'s\.$/,
  )
  assert.equal(await causesOf(dated({ skew: 10 }, 30)), faultless)
})

test('a run that needs drift names the timers that run fast and slow, and one that does not says so', async () => {
  const timing = synchronous({ delta: 10, drift: 0.25, tick: 2 })
  assert.equal(
    await causesOf(timed(timing, 30)),
    "What goes wrong: client1's clock is slow, so its timer of 30 ms is still running after 40 ms; " +
      "server1's clock is fast, so its timer of 60 ms runs out after 48 ms.",
  )
  assert.equal(await causesOf(timed(timing, 80)), faultless)
})

test('where machines read drifting clocks, a run says how much each gains or loses', async () => {
  const model = dated({ skew: 10, drift: 0.1, tick: 10 }, 20).with({
    initially: ({ server, client }: Loose) => client.every(({ clock }: Loose) => clock === server[0].clock),
  })
  assert.match(await causesOf(model), /^What goes wrong: \w+'s clock (gains|loses) \d+ ms in \d+ ms/)
})

test('a timer that fires early before the network stabilises is not put down to drift', async () => {
  assert.doesNotMatch(await causesOf(timed(partiallySynchronous({ delta: 10, drift: 0.25, tick: 2 }), 30)), /clock/)
})

test('a simulated run names the clocks that are wrong, and no others', async () => {
  const textWith = async (clock: object) => {
    const options = { duration: 500, threads: 1, shortest: 0, nodes: { client1: { clock } } }
    const { properties } = await simulate(timed(synchronous({ delta: 10 }), 70), options as never)
    return properties.right.causes[0].trace!.text
  }
  assert.match(await textWith({ drift: -0.2 }), / At the start, client1's clock is 20% slow\.$/)
  assert.doesNotMatch(await textWith({}), /clock/)
})

test('the diagram, the causes and the export of a timed run have its time, all in milliseconds', async () => {
  const trace = await traceOf(timed(partiallySynchronous({ delta: 500 }), 1000, 3000))
  const [untimed, slow] = [trace, await traceOf(timed(synchronous({ delta: 500 }), 3000, 3000))].map((each) =>
    traceText(each, { ...plainLayout, verbose: false }),
  )
  assert.match(untimed, /timer of 3,000 ms runs out before/)
  assert.doesNotMatch(untimed, /^ *\d+ +[\d,]+ ms/m)
  assert.match(slow, /^ *[\d–]+ +3,000 ms +──/m)
  assert.doesNotMatch(slow, /\d s\b/)
  assert.match(
    mermaidOf(await traceOf(timed(synchronous({ delta: 500 }), 3000, 3000))),
    /\d\. \[3,000 ms\] Time passes/,
  )
})

test('a timer with an id is drawn by its event, and still replayed by its id', async () => {
  const expiring = (id: string) =>
    protocol({
      name: 'Session',
      nodes: {
        group: {
          machine: createMachine({
            entry: enqueueActions(({ enqueue }) =>
              enqueue.raise({ type: 'expire', member: 'a' } as never, { id, delay: 10 }),
            ),
            initial: 'open',
            states: { open: { on: { expire: 'closed' } }, closed: {} },
          }),
        },
      },
      properties: ({ always }) => ({ right: always(({ group }) => group[0].matches('open')) }),
    }) as unknown as Protocol
  const trace = await traceOf(expiring('a'))
  assert.match(traceText(trace, plainLayout), /◷ expire\(member a\).*group1's timer expire\(member a\) fires/s)
  assert.equal(Object(trace.steps[0].action).timer, 'a')
  assert.equal((await replay(expiring('a'), [{ timer: 'a', at: 'group1' }])).properties.right.verdict, 'violated')
  assert.match(traceText(await traceOf(expiring('expire')), plainLayout), /◷ expire$/m)
})
