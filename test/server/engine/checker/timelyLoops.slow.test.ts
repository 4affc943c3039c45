/** A loop in which a timeout always beats its answer must neither hide a real bug, nor pass for one. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { protocol, reply, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'

const client = createMachine({
  initial: 'connecting',
  states: {
    connecting: {
      entry: send('server1', { type: 'connect' }),
      after: { 30000: 'offline' },
      on: { accepted: 'writing' },
    },
    offline: { after: { 1000: 'connecting' } },
    writing: { entry: send('server1', { type: 'write' }), on: { written: 'done' } },
    done: {},
  },
})
const design = (isFixed: boolean) =>
  protocol({
    name: isFixed ? 'Fixed' : 'Faulty',
    nodes: {
      client: { machine: client },
      server: {
        machine: createMachine({
          on: {
            connect: { actions: reply({ type: 'accepted' }) },
            write: { guard: () => isFixed, actions: reply({ type: 'written' }) },
          },
        }),
      },
    },
    network: { order: 'fifo' },
    properties: ({ eventually }) => ({ finishes: eventually(({ client }) => client[0].matches('done')) }),
  })

test('a counterexample without premature timeouts is preferred', async () => {
  const { verdict, trace } = (await check(design(false), { threads: 1 })).properties.finishes
  assert.equal(verdict, 'violated')
  assert.ok(trace!.steps.every(({ action }) => action.type !== 'timer'))
  assert.doesNotMatch(trace!.reason!, /premature/)
})

test('a loop that needs a premature timeout says so, and that it is not the old bug', async () => {
  const { verdict, trace } = (await check(design(true), { threads: 1, fixes: design(false) })).properties.finishes
  assert.equal(verdict, 'violated')
  assert.match(
    trace!.reason!,
    /Each round needs a premature timeout\. With `prematureTimeouts: 1`, the property holds\./,
  )
  assert.match(trace!.reason!, /This is not the bug of “Faulty”/)
  assert.equal((await check(design(true).with({ prematureTimeouts: 1 }), { threads: 1 })).verdict, 'holds')
})
