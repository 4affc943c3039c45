import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'
import { longTest, test } from '../../../effort.js'
import { runWith } from './program.js'

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
after(() => rmSync(folder, { recursive: true }))

/** A bank that charges twice. */
const payment = `import { assign, setup } from 'xstate'
import { check, type Message, protocol, reply, send } from 'protocol-notebook'
const shop = setup({
  types: { events: {} as Message<{ type: 'receipt' }> },
  delays: { timeout: 100 },
}).createMachine({
  initial: 'waiting',
  states: {
    waiting: {
      entry: send('bank1', { type: 'charge', order: 42 }),
      after: { timeout: { target: 'waiting', reenter: true } },
      on: { receipt: 'paid' },
    },
    paid: {},
  },
})
const bankSetup = setup({
  types: {
    context: {} as { charges: number; lastOrder: number },
    events: {} as Message<{ type: 'charge'; order: number }>,
  },
  actions: {
    takeMoney: assign(({ context, event }) => ({ charges: context.charges + 1, lastOrder: event.order })),
    confirm: reply({ type: 'receipt' }),
  },
})
const bank = bankSetup.createMachine({
  context: { charges: 0, lastOrder: 0 },
  on: { charge: { actions: ['takeMoney', 'confirm'] } },
})
const payment = protocol({
  name: 'Payment',
  nodes: { shop: { machine: shop }, bank: { machine: bank } },
  within: ({ messages }) => messages.length <= 3,
  properties: ({ always, reachable }) => ({
    'charged at most once': always(({ bank }) => bank[0].context.charges <= 1),
    'the shop can get paid': reachable(({ shop }) => shop[0].matches('paid')),
  }),
})
await check(payment)`

async function printed(cell: string, options: readonly string[] = [], prose = ''): Promise<string> {
  const file = join(folder, 'payment.protocol.md')
  writeFileSync(file, `${prose}\`\`\`ts protocol\n${cell}\n\`\`\`\n`)
  const { out, errors } = await runWith(
    { cacheFolder: join(folder, 'cache') },
    'run',
    '--types',
    'ignore',
    ...options,
    file,
  )
  return (out + errors.replace(/^.*: running for .*\n/gm, '')).trimEnd()
}

test('a bug of three steps takes at most 20 lines, and --verbose has the rest', async () => {
  const brief = await printed(payment)
  assert.ok(brief.split('\n').length <= 20, brief)
  assert.match(
    brief,
    /^✗ “charged at most once” is violated .*\n {2}bank1's `charges` is 2\.\n {2}What goes wrong: shop1 times out .*\n\n +shop1 +bank1\n(?:.+\n)+ {2}3 {2}bank1, on charge: sets `charges` to 2/m,
  )
  const whole = await printed(payment, ['--verbose'])
  for (const more of [/Witness for/, /^ *Why$/m, /no partitions|no losses/, /bank1 receives charge/]) {
    assert.match(whole, more)
    assert.doesNotMatch(brief, more)
  }
})

longTest('a check that holds takes three lines, with its sizes and faults', async () => {
  const harmless = payment
    .replace('context.charges + 1', '1')
    .replace(
      "name: 'Payment',",
      "name: 'An idempotent bank', network: { loss: { max: 2 } }, faults: { crash: { max: 1 } },",
    )
  const [, verdict, assumed, next] = (await printed(harmless)).split('\n')
  assert.match(verdict, /^✓ .* hold · An idempotent bank/)
  assert.match(assumed, /^ {2}Assumes 1 shop, 1 bank · ≤ 2 losses · .* no other faults/)
  assert.equal(next, '')
})

longTest('an expected violation has no tick', async () => {
  const expected = payment.replace(
    'check(payment)',
    "check(payment, { expect: { 'charged at most once': 'violated' } })",
  )
  for (const options of [[], ['--verbose']])
    assert.match(await printed(expected, options), /✗ .*violated.*as expected/i)
})

longTest('a verdict names the expectation that it misses', async () => {
  const options = "{ states: 1, expect: { 'charged at most once': 'violated' } }"
  const brief = await printed(payment.replace('check(payment)', `check(payment, ${options})`))
  assert.match(brief, /“charged at most once” is unknown · expected: violated/)
})

longTest('the cache names no line that has moved', async () => {
  const failing = payment.replace('context.charges + 1', '[][0].x')
  const lineIn = (text: string) => Number(/\.md:(\d+)\)\./.exec(text)?.[1])
  const line = failing.split('\n').findIndex((text) => text.includes('[][0]')) + 2
  assert.equal(lineIn(await printed(failing)), line)
  assert.match(await printed(failing), /from the cache/)
  assert.equal(lineIn(await printed(failing, [], '# Title\n\n')), line + 2)
})
