/** What stands in for sharing and for the application is right, or else stated. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyStateMachine, assign, createActor, createMachine, fromPromise } from 'xstate'
import { check, protocol, simulate } from '../../../../server/api.js'

type Rows = { rows: number[][] }

const modelOf = (machine: AnyStateMachine, actors = {}) =>
  protocol({
    name: 'Rows',
    nodes: { app: { machine, actors } },
    properties: ({ always }) => ({ empty: always(({ app: [node] }) => node.context.rows[1].length === 0) }),
  })

function pushed(data: Rows): Rows {
  data.rows[0].push(1)
  return data
}

const cloning = (context: () => Rows) =>
  modelOf(
    createMachine({
      context,
      after: { 1: { actions: assign(({ context }) => pushed(structuredClone(context as Rows))) } },
    }),
  )

test('a clone keeps equal lists apart', async () => {
  const { verdict, assumed } = await check(cloning(() => ({ rows: [[], []] })))
  assert.equal(verdict, 'holds')
  assert.ok(assumed?.some(({ kind }) => kind === 'separateClones'))
})

test('a clone does not separate a list that is in two places', async () => {
  assert.equal((await check(cloning(() => ({ rows: Array(2).fill([]) })))).verdict, 'violated')
  await assert.rejects(check(cloning(() => ({ rows: [...Array(2).fill([]), []] }))), /by identity/)
})

test('the output of a promise may be changed in place', async () => {
  const machine = createMachine({
    context: { rows: [[], []] } as Rows,
    invoke: {
      id: 'load',
      src: fromPromise(async () => ({})),
      onDone: { actions: assign(({ event }) => pushed(event.output)) },
    },
  })
  const { verdict, assumed } = await check(modelOf(machine, { load: { resolves: [{ rows: [[], []] }], rejects: [] } }))
  assert.equal(verdict, 'holds')
  assert.ok(assumed?.some(({ kind }) => kind === 'separateOutcomes'))
})

test('an actor of createActor in a context is refused by its name', async () => {
  const entry = assign({ job: () => createActor(createMachine({})) })
  await assert.rejects(check(modelOf(createMachine({ entry }))), /context\.job is an actor of createActor.*spawn/)
})

test('a check and a simulation state storage and an actor that is not found', async () => {
  const entry = assign(({ system }) => ({
    rows: [[], system.get('session') || Reflect.get(globalThis, 'localStorage').getItem('user') ? [1] : []],
  }))
  const model = modelOf(createMachine({ entry }))
  for (const texts of [(await check(model)).assumptions, (await simulate(model, { runs: 1 })).world])
    assert.match(texts.join(), /registers "session".*browser storage/)
})
