/** A check after the user has changed a captured value is the same as a first check with that value. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { protocol } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { test } from '../../../effort.js'

const stepping = (first: object, second: object = {}, context: object = {}) => {
  const states = { a: { on: { go: { ...first, target: 'b' } } }, b: { after: { 1: second } }, good: {}, bad: {} }
  const machine = createMachine({ context, initial: 'a', states, on: { fail: '.bad' } })
  return protocol({
    name: 'Captures',
    nodes: { node: { machine } },
    // An object in an input makes the check look for constants in the closures.
    inputs: { node: [{ event: { type: 'go', by: { id: 4 } }, max: 1 }] },
    properties: ({ always }) => ({ fine: always(({ node }) => !node[0].matches('bad')) }),
  })
}

test('a comparison by identity with a new constant is refused', async () => {
  const banned: object[] = []
  const isBanned = ({ context }: { context: { user: object } }) => banned.includes(context.user)
  const actions = assign({ user: () => banned[0] ?? { id: 2 } })
  const subject = stepping({ actions }, [{ guard: isBanned, target: 'bad' }, { target: 'good' }], { user: { id: 3 } })
  assert.equal((await check(subject)).verdict, 'holds')
  banned.push({ id: 1 })
  await assert.rejects(check(subject), /by identity/)
})

test('an action that was skipped runs once it only sends', async () => {
  const calls: unknown[] = []
  let hook = (_self: { send(event: object): void }): unknown => calls.push(1)
  const subject = stepping({ actions: ({ self }: { self: never }) => hook(self) })
  assert.equal((await check(subject)).verdict, 'holds')
  hook = (self) => self.send({ type: 'fail' })
  assert.equal((await check(subject)).verdict, 'violated')
})

test('a trace shows the current text of a constant', async () => {
  class Price {
    cents = 1
    toString() {
      return `${this.cents} cents`
    }
  }
  const price = new Price()
  const subject = stepping({}, { target: 'bad' }, { price })
  await check(subject)
  price.cents = 2
  assert.match(JSON.stringify((await check(subject)).properties.fine.trace), /Price 2 cents/)
})

for (const through of ['an action', 'a method'])
  test(`${through} that has gained a side effect is skipped`, async () => {
    const calls: unknown[] = []
    let hook = () => 1
    class Counter {
      next() {
        return hook()
      }
    }
    const asking = ({ context }: { context: { counter: Counter } }) => context.counter.next() + 1
    const actions = through === 'a method' ? asking : () => hook()
    const subject = stepping({ actions }, {}, { counter: new Counter() })
    await check(subject)
    hook = () => calls.push(1)
    await check(subject)
    assert.deepEqual(calls, [])
  })
