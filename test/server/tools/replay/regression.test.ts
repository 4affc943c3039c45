import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, fromPromise, setup } from 'xstate'
import { type Protocol, protocol, type RunStep, reply, send } from '../../../../protocols/model/index.js'
import { regressionCell } from '../../../../server/common/exchange/regression.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { check } from '../../../../server/engine/checker/index.js'
import { isGone, taken } from '../../../../server/tools/replay/claims.js'
import { replay } from '../../../../server/tools/replay/index.js'

const buggy = {
  retries: true,
  deduplicates: false,
  throws: false,
  server: 'bank',
  pay: 'pay',
  retry: 'retry',
  order: 'order',
}

function payment(changes: Partial<typeof buggy> = {}): Protocol {
  const { retries, deduplicates, throws, server, pay, retry, order } = { ...buggy, ...changes }
  const request = send(`${server}1`, { type: pay })
  const client = setup({ delays: { [retry]: 100 } }).createMachine({
    initial: 'idle',
    on: { paid: '.paid' },
    states: {
      idle: { on: { [order]: 'asking' } },
      asking: { entry: request, after: retries ? { [retry]: 'again' } : {} },
      // No machine handles `complaint`.
      again: { entry: [request, send(`${server}1`, { type: 'complaint' })] },
      paid: {},
    },
  })
  const charged = (charges: number): number => (throws && charges > 0 ? JSON.parse('') : deduplicates ? 1 : charges + 1)
  const bank = setup({ types: { context: {} as { charges: number } } }).createMachine({
    context: { charges: 0 },
    on: {
      [pay]: { actions: [assign({ charges: ({ context }) => charged(context.charges) }), reply({ type: 'paid' })] },
    },
  })
  return protocol({
    name: 'Payment',
    // Only the types assume the original name of the role.
    nodes: { client: { machine: client }, ...({ [server]: { machine: bank } } as { bank: { machine: typeof bank } }) },
    network: { loss: { max: 1 } },
    inputs: { client: [{ event: { type: order }, max: 1 }] },
    properties: ({ always, leadsTo, reachable }) => ({
      'charged once': always((state) => state[server as 'bank'][0].context.charges <= 1),
      'never charged': always((state) => state[server as 'bank'][0].context.charges === 0),
      answered: leadsTo(
        ({ client }) => client[0].matches('asking'),
        ({ client }) => client[0].matches('paid'),
      ),
      'can be paid': reachable(({ client }) => client[0].matches('paid')),
    }),
  }) as unknown as Protocol
}

/** Writes the regression cell of a counterexample. @returns a function that runs the cell on any protocol */
async function regressionOf(model: Protocol, property: string): Promise<(other: Protocol) => Promise<CheckReport>> {
  const { trace } = (await check(model, { only: [property] })).properties[property]
  const cell = regressionCell(trace!, 'the bug', 'model', false).replace('await replay', 'return replay')
  return (other) => new Function('replay', 'model', cell)(replay, other)
}

const verdictsOf = ({ properties }: CheckReport): object =>
  Object.fromEntries(Object.entries(properties).map(([name, { verdict }]) => [name, verdict]))

const doubleCharge = await regressionOf(payment(), 'charged once')

test('a regression cell fails with the bug, and judges no other property', async () => {
  const report = await doubleCharge(payment())
  assert.deepEqual([report.asExpected, verdictsOf(report)], [false, { [taken]: 'holds', 'charged once': 'violated' }])
})

test('it passes if the fix makes the steps harmless', async () => {
  const report = await doubleCharge(payment({ deduplicates: true }))
  assert.deepEqual([report.asExpected, verdictsOf(report)], [true, { [isGone]: 'holds' }])
  assert.match(report.properties[isGone].text, /They do not violate “charged once”; other runs may\.$/)
})

test('it fails if the fix throws', async () => {
  const report = await doubleCharge(payment({ throws: true }))
  assert.deepEqual([report.asExpected, report.properties['no unhandled error'].verdict], [false, 'violated'])
})

const tooEarly: RunStep[] = [
  { input: 'order', at: 'client1' },
  { deliver: 'paid', to: 'client1' },
  { timer: 'retry', at: 'client1' },
  { deliver: 'complaint', to: 'bank1' },
]

test('it passes if a step is impossible, and names that step, even before a message that nobody handles', async () => {
  const { asExpected, properties } = await replay(payment(), tooEarly, { regression: 'charged once' })
  assert.equal(asExpected, true)
  assert.match(properties[isGone].text, /^Step 2 cannot happen: .* The steps before it do not violate “charged once”/)
  assert.equal(properties[isGone].trace?.purpose, 'witness')
})

test('without the option, an impossible step fails, and an expected violation passes', async () => {
  const stuck = await replay(payment(), tooEarly)
  assert.deepEqual([stuck.asExpected, verdictsOf(stuck)], [false, { [taken]: 'violated' }])
  const steps: RunStep[] = [tooEarly[0], { deliver: 'pay', to: 'bank1' }]
  assert.ok((await replay(payment(), steps, { expect: { 'never charged': 'violated' } })).asExpected)
})

test('it says so if it names something that does not exist', async () => {
  await assert.rejects(doubleCharge(payment({ server: 'shop' })), /"bank1" is not a node of "Payment"/)
  await assert.rejects(doubleCharge(payment({ pay: 'charge' })), /names the message type "pay", which "Payment" does/)
  await assert.rejects(doubleCharge(payment({ retry: 'resend' })), /names the timer "retry" of client1, which/)
  await assert.rejects(doubleCharge(payment({ order: 'buy' })), /Step 1 of the run names the input "order", which/)
  await assert.rejects(replay(payment(), [], { regression: 'paid once' }), /names the property "paid once", which/)
  await assert.rejects(replay(payment(), [], { regression: 'can be paid' }), /no single run can violate/)
})

test('the outcome of a promise is no missing timer', async () => {
  const mailing = (initial: 'idle' | 'mailing'): Protocol => {
    const machine = setup({ actors: { mail: fromPromise(async () => {}) } }).createMachine({
      initial,
      states: { idle: {}, mailing: { invoke: { src: 'mail', onDone: 'idle', onError: 'lost' } }, lost: {} },
    })
    return protocol({
      name: 'Mail',
      nodes: { shop: { machine } },
      properties: ({ always }) => ({ arrives: always(({ shop }) => !shop[0].matches('lost')) }),
    }) as unknown as Protocol
  }
  const lostMail = await regressionOf(mailing('mailing'), 'arrives')
  assert.ok((await lostMail(mailing('idle'))).asExpected)
})

test('the cell of a liveness property fails with the bug, and passes once a retry leads on from its steps', async () => {
  const hang = await regressionOf(payment({ retries: false }), 'answered')
  const [before, after] = [await hang(payment({ retries: false })), await hang(payment())]
  assert.deepEqual([before.asExpected, verdictsOf(before)], [false, { [taken]: 'holds', answered: 'violated' }])
  assert.deepEqual([after.asExpected, verdictsOf(after)], [true, { [isGone]: 'holds' }])
})
