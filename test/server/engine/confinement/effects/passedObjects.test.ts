/** A guard may read what a skipped action changes without naming it: it passes the object to other code. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { test } from '../../../../effort.js'
import { checked } from './doing.js'

const app = { cart: { items: [] as number[] }, limits: { most: 3 } }
const hasItems = ({ cart }: typeof app) => cart.items.length > 0
const isReady = (each: typeof app) => hasItems(each)

const checkedWith = (guard: () => boolean) =>
  checked(
    createMachine({
      context: { pings: 0 },
      entry: () => void app.cart.items.push(1),
      on: { go: { guard, actions: assign({ pings: 1 }) } },
    }),
  )

test('an action is refused if the helper of a guard reads what it changes', async () => {
  const byAlias = () => {
    const all = app
    return hasItems(all)
  }
  const store = { getState: () => app }
  for (const guard of [() => hasItems(app), () => isReady({ ...app }), byAlias, () => hasItems(store.getState())])
    await assert.rejects(checkedWith(guard), /may also change (app|all), which the machine reads/)
  assert.deepEqual(app.cart.items, [])
})

test('a verdict is unknown if a guard passes what an action changes to code that is not followed', async () => {
  const { verdict, properties } = await checkedWith(() => JSON.stringify(app.cart).includes('1'))
  assert.equal(verdict, 'unknown')
  assert.match(JSON.stringify(properties), /A skipped action would change `app\.cart`/)
})

test('a guard may pass another part of the same object', async () => {
  const isZero = (limits: Record<string, number>, key: string) => limits[key] === 0
  for (const guard of [() => JSON.stringify(app.limits).includes('1'), () => isZero(app.limits, 'most')]) {
    const { verdict, warnings } = await checkedWith(guard)
    assert.deepEqual([verdict, warnings], ['holds', undefined])
  }
})
