import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, enqueueActions, raise, sendParent } from 'xstate'
import { broadcast, invoke, reply, send } from '../../../../protocols/model/index.js'
import { actionTexts } from '../../../../server/engine/traces/actionTexts.js'

const vote = () => ({ type: 'vote' })
const post = { type: 'post' }

test('an action that sends names its message, however that is written', () => {
  const actions = [
    send('mailer1', post),
    reply(vote),
    reply(() => vote()),
    broadcast(({ context }) => (context.peers.length > 1 ? { type: 'ask' } : post)),
    send('mailer1', ({ event }) => event),
    raise({ type: 'again' }),
    sendParent({ type: 'done' }),
  ]
  assert.deepEqual(actionTexts(actions), [
    ...['send post', 'reply vote', 'reply vote', 'broadcast ask or post', 'send'],
    ...['raise again', 'sendParent done'],
  ])
})

test('other actions have their name, or that of their creator', () => {
  const actions = ['save', { type: 'note', params: 1 }, assign({}), invoke('read'), vote, () => {}]
  assert.deepEqual(actionTexts(actions), ['save', 'note', 'assign', 'invoke', 'vote', 'an action'])
})

test('`enqueueActions` lists what it may enqueue, and is not run', () => {
  const kept = send('mailer1', post)
  const tidy = (enqueue: (action: never) => void): void => {
    enqueue('tidy' as never)
    tidy(enqueue)
  }
  const action = enqueueActions(({ context, enqueue }) => {
    enqueue.assign({ count: 1 })
    if (context.count > 1) enqueue(send('server1', vote()))
    enqueue(kept as never)
    tidy(enqueue)
  })
  assert.deepEqual(actionTexts(action), ['assign {count}, send vote, send post, tidy'])
})

test('a variable of the function is not taken for one of the same name outside', () => {
  const action = send('mailer1', ({ event: post }) => post)
  assert.deepEqual(actionTexts(action), ['send'])
})

test('an assignment names its keys, as far as the syntax tells them', () => {
  const reset = () => ({ votes: [] })
  const endless = (): object => ({ depth: 1, ...endless() })
  const actions = [
    assign({ term: 1, type: 'a' }),
    assign(({ context }) => (context.term ? { term: 0, ...reset() } : { term: 1 })),
    assign(({ event }) => ({ term: 0, [event.key]: 1 })),
    assign(({ event }) => event.changes),
    assign(endless),
  ]
  assert.deepEqual(actionTexts(actions), [
    'assign {term, type}',
    'assign {term, votes}',
    'assign {term, …}',
    'assign',
    'assign {depth, …}',
  ])
})
