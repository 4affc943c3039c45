/**
 * A guard may read what a skipped action changes without naming it. These tests combine the ways to reach an object, to
 * read it and to change it. Running the action and then the guard shows whether the guard depends on it.
 */
import assert from 'node:assert/strict'
import { compileFunction } from 'node:vm'
import { assign, createMachine } from 'xstate'
import { longTest } from '../../../../effort.js'
import { type Any, checked } from './doing.js'

const application = `
  const app = { cart: { items: [], seen: new Set(), isPaid: false }, log: [] }
  const carts = [app.cart]
  const byName = new Map([['own', app.cart]])
  const getApp = () => app
  const store = { getState: () => app }
  const service = new (class { #app = app; get cart() { return this.#app.cart } })()
`

const reaches = {
  argument: 'return read(app.cart)',
  destructuring: 'const { cart } = app; return read(cart)',
  result: 'return read(getApp().cart)',
  store: 'return read(store.getState().cart)',
  getter: 'return read(service.cart)',
  callback: 'return carts.some(read)',
  loop: 'for (const cart of carts) if (read(cart)) return true; return false',
  entry: `return read(byName.get('own'))`,
  default: 'return read(app.cart ?? {})',
  copy: 'return read({ ...app }.cart)',
}

const reads = [
  'cart.items.length > 0',
  'cart.seen.has(1)',
  'cart.isPaid',
  `'coupon' in cart`,
  'Object.keys(cart).length > 3',
  // biome-ignore lint/suspicious/noTemplateCurlyInString: this is source code
  '`${cart.items}`.length > 0',
]
const writes = ['app.cart.items.push(1)', 'app.cart.seen.add(1)', 'app.cart.isPaid = true', 'app.cart.coupon = 1']
const unrelated = 'app.log.push(1)'

async function outcomeOf(reach: string, read: string, write: string) {
  const { guard, entry } = compileFunction(`${application}
    const read = (cart) => ${read}
    return { guard: () => { ${reach} }, entry: () => { ${write} } }
  `)()
  const machine = createMachine({ context: { pings: 0 }, entry, on: { go: { guard, actions: assign({ pings: 1 }) } } })
  const outcome = await checked(machine).then(
    ({ verdict, warnings }) => (/A skipped action would change/.test(String(warnings)) ? 'no tick' : verdict),
    (error) => (/which the machine reads/.test(error.message) ? 'refused' : Promise.reject(error)),
  )
  assert.equal(guard(), false, 'the check ran the action')
  entry()
  return { outcome, depends: guard() }
}

for (const [name, reach] of Object.entries(reaches)) {
  longTest(`an action is refused if a guard reads what it changes, through: ${name}`, async () => {
    for (const read of reads) {
      const outcomes: Any[] = []
      for (const write of writes) outcomes.push({ read, write, ...(await outcomeOf(reach, read, write)) })
      const dependent = outcomes.filter(({ depends }) => depends)
      assert.equal(dependent.length, 1)
      assert.deepEqual(dependent[0], { ...dependent[0], outcome: 'refused' })
    }
  })

  longTest(
    `a verdict has no tick if the guard passes that to code that is not followed, through: ${name}`,
    async () => {
      const found = await outcomeOf(reach, `JSON.stringify(cart).includes('1')`, writes[0])
      assert.deepEqual(found, { outcome: 'no tick', depends: true })
    },
  )

  longTest(`an action may change another part, through: ${name}`, async () => {
    for (const read of [...reads, `JSON.stringify(cart).includes('1')`])
      assert.deepEqual(
        { read, ...(await outcomeOf(reach, read, unrelated)) },
        { read, outcome: 'holds', depends: false },
      )
  })
}
