/** A property that is true whatever the machines do gets no check mark. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign } from 'xstate'
import { type Machines, protocol } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { type Claim, node } from '../../../trap.js'

const client = {
  context: { isInside: false, visits: 0 },
  type: 'parallel',
  states: {
    lock: {
      initial: 'idle',
      states: {
        idle: { on: { enter: { target: 'inside', actions: assign({ isInside: true, visits: 1 }) } } },
        inside: { tags: 'busy' },
      },
    },
    light: { initial: 'off', states: { off: { on: { enter: 'on' } }, on: {} } },
  },
} as const

/** Only the first client ever enters. */
async function notesOn(claim: Claim, count: number) {
  const { properties } = await check(
    protocol<Machines, string>({
      name: 'A lock',
      nodes: { a: node(client as never, { count }) },
      inputs: { a: [{ event: { type: 'enter' }, max: 2, when: (_, { node }) => Object(node).id === 'a1' }] },
      properties: (kinds) => ({ claim: claim(kinds as never) }),
    }),
  )
  assert.equal(properties.claim.verdict, 'holds')
  return properties.claim.untested?.map(({ kind }) => kind) ?? []
}

test('mutual exclusion needs two nodes', async () => {
  const claims: Claim[] = [
    ({ always }) => always(({ a }) => a.filter((each) => each.matches('lock.inside')).length <= 1),
    ({ always }) => always(({ a }) => a.filter((each) => each.context.isInside).length < 2),
    ({ always }) => always(({ a }) => a.filter((each) => each.up && each.hasTag('busy')).length !== 2),
  ]
  for (const claim of claims) {
    assert.deepEqual(await notesOn(claim, 1), ['cannotFail'])
    assert.deepEqual(await notesOn(claim, 2), [])
  }
})

test('two states exclude each other anyway, unless they are in parallel regions', async () => {
  const excluding =
    (other: string): Claim =>
    ({ always }) =>
      always(({ a }) => a.every((each) => !each.matches('lock.inside') || !each.matches(other)))
  assert.deepEqual(await notesOn(excluding('lock.idle'), 2), ['cannotFail'])
  assert.deepEqual(await notesOn(excluding('light.off'), 2), [])
})

test('a property of steps has to depend on the state after the step', async () => {
  const growing =
    (isRight: boolean): Claim =>
    ({ step }) =>
      step((before, after) =>
        before.a.every((each, at) => (isRight ? after : before).a[at].context.visits >= each.context.visits),
      )
  assert.deepEqual(await notesOn(growing(false), 2), ['cannotFail'])
  assert.deepEqual(await notesOn(growing(true), 2), [])
})

test('a property that only an unusual value violates keeps its check mark', async () => {
  assert.deepEqual(await notesOn(({ always }) => always(({ a }) => a[0].context.visits !== 1 << 20), 1), [])
})
