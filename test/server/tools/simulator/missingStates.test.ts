/** A simulation refuses the states and tags that a check refuses. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { check, protocol, simulate } from '../../../../server/api.js'

const machine = createMachine({
  initial: 'waiting',
  states: { waiting: { after: { 100: 'leading' } }, leading: { tags: 'boss' } },
})

type Server = { matches(state: string): boolean; hasTag(tag: string): boolean }

const election = (leads: (server: Server) => boolean, count = 2) =>
  protocol({
    name: 'Everybody leads',
    nodes: { server: { machine, count } },
    properties: ({ always }) => ({ one: always(({ server }) => server.filter(leads).length <= 1) }),
  })

const options = { runs: 2, duration: 1000, threads: 1 }

test('a simulation refuses a state or a tag that does not exist, in the words of a check', async () => {
  const slips = [(server: Server) => server.matches('leader'), (server: Server) => server.hasTag('chief')]
  for (const leads of slips) {
    const { message } = await check(election(leads)).then(() => assert.fail(), Object)
    assert.match(message, /asks for the (state "leader"|tag "chief")/)
    await assert.rejects(simulate(election(leads), options), { message })
  }
})

test('a simulation judges a state that exists', async () => {
  const judged = async (count: number) =>
    (
      await simulate(
        election((server) => server.matches('leading'), count),
        options,
      )
    ).properties.one.judgement
  assert.deepEqual([await judged(2), await judged(1)], ['violated', 'not violated'])
})
