/** An option is advised only if the bug is gone with it. Each case has a twin in which the bug stays. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, setup } from 'xstate'
import { type Protocol, protocol, reply, send } from '../../../../protocols/model/index.js'
import { causeLines } from '../../../../server/common/wording/trace/deviations.js'
import { check } from '../../../../server/engine/checker/index.js'

const checked = (model: object) => check(model as Protocol, { threads: 1 })

/** @param isForgetful does the store skip its work after a restart, whatever arrives? */
function storing(fault: 'crash' | 'partition', isForgetful: boolean) {
  const client = createMachine({ entry: send('store1', { type: 'put' }) })
  const store = createMachine({
    initial: 'empty',
    states: {
      empty: { on: { put: 'writing' } },
      writing: { after: { 10: 'flushing' } },
      flushing: { after: { 10: 'syncing' } },
      syncing: { after: { 10: isForgetful ? 'failed' : 'full' } },
      failed: {},
      full: {},
    },
  })
  return protocol({
    name: 'Storing',
    nodes: { client: { machine: client }, store: { machine: store } },
    faults: fault === 'crash' ? { crash: { max: 1, nodes: ['client'], restart: false } } : { partition: { max: 1 } },
    fairness: fault === 'crash' ? {} : { heals: 'weak' },
    properties: ({ eventually }) => ({ stored: eventually(({ store }) => store[0].matches('full')) }),
  })
}

for (const fault of ['crash', 'partition'] as const) {
  test(`\`losesMessages: false\` is advised only if the property then holds: ${fault}`, async () => {
    const { warnings } = await checked(storing(fault, false))
    assert.match(
      String(warnings),
      new RegExp(`\`losesMessages: false\` in \`faults.${fault}\`. With that, “stored” holds`),
    )
    const twin = await checked(storing(fault, true))
    assert.ok(twin.properties.stored.trace!.steps.some(({ action }) => action.type === 'lose'))
    assert.doesNotMatch(String(twin.warnings), /losesMessages/)
  })
}

/** @param maxVotes the votes that the voter gives even without a crash */
function voting(maxVotes: number) {
  const voter = setup({ types: { context: {} as { term: number; votes: number; asked: number } } }).createMachine({
    context: { term: 0, votes: 0, asked: 0 },
    on: {
      ask: [
        { guard: ({ context }) => context.votes === 0, actions: [assign({ votes: 1 }), reply({ type: 'vote' })] },
        { guard: ({ context }) => maxVotes > 1 && context.asked === 3, actions: reply({ type: 'vote' }) },
        { actions: [assign({ asked: ({ context }) => context.asked + 1 })] },
      ],
    },
  })
  const candidate = createMachine({
    initial: 'running',
    states: { running: { on: { run: { actions: send('voter1', { type: 'ask' }) }, vote: 'elected' } }, elected: {} },
  })
  return protocol({
    name: 'Voting',
    nodes: { voter: { machine: voter, durable: ['term'] }, candidate: { machine: candidate, count: 2 } },
    inputs: { candidate: [{ event: { type: 'run' }, max: 5 }] },
    faults: { crash: { max: 1, nodes: ['voter'] } },
    properties: ({ always }) => ({
      one: always(({ candidate }) => !candidate.every((each) => each.matches('elected'))),
    }),
  })
}

test('a key is offered as durable only if the violation is gone with that', async () => {
  const ruleIn = async (maxVotes: number) => (await checked(voting(maxVotes))).properties.one.trace!.rules![0]
  assert.match((await ruleIn(1)).fix!, /durable: \['term', 'votes'\]/)
  const { text, fix } = await ruleIn(2)
  assert.match(text, /erases voter1's `votes`/)
  assert.equal(fix, undefined)
})

/** The copier saves a checkpoint of all items after the first, so after a crash it skips the rest. */
function copying(losesMessages: boolean) {
  const store = setup({ types: { context: {} as { items: number; isSaved: boolean } } }).createMachine({
    context: { items: 0, isSaved: false },
    on: {
      load: { actions: reply(({ context }) => ({ type: context.isSaved ? 'nothing' : 'work' })) },
      first: { actions: reply({ type: 'written' }) },
      save: { actions: [assign({ isSaved: true }), reply({ type: 'saved' })] },
      second: { actions: assign({ items: 2 }) },
    },
  })
  const step = (type: string, answer: string, next: string) => ({
    entry: send('store1', { type }),
    on: { [answer]: next },
  })
  const copier = createMachine({
    initial: 'loading',
    states: {
      loading: step('load', 'work', 'first'),
      first: step('first', 'written', 'saving'),
      saving: step('save', 'saved', 'second'),
      second: { entry: send('store1', { type: 'second' }) },
    },
  } as never)
  return protocol({
    name: 'Copying',
    nodes: { store: { machine: store }, copier: { machine: copier } },
    faults: { crash: { max: 1, nodes: ['copier'], ...(!losesMessages && { losesMessages }) } },
    fairness: { restarts: 'weak' },
    properties: ({ eventually }) => ({ copied: eventually(({ store }) => store[0].context.items === 2) }),
  })
}

test('a crash is not blamed on a message whose fate makes no difference', async () => {
  for (const losesMessages of [true, false]) {
    const { properties, warnings } = await checked(copying(losesMessages))
    assert.match(String(causeLines(properties.copied.trace!)), /^What goes wrong: copier1 crashes \(step \d+\)\.$/)
    assert.doesNotMatch(String(warnings), /losesMessages/)
  }
})

test('a crash is named with a message whose loss is the cause', async () => {
  const model = storing('crash', false).with({
    faults: { crash: { nodes: ['store'], restart: true } },
    fairness: { restarts: 'weak' },
  })
  const waiting = model.with({
    nodes: {
      store: { machine: createMachine({ initial: 'empty', states: { empty: { on: { put: 'full' } }, full: {} } }) },
    },
  } as never)
  const { properties } = await checked(waiting)
  assert.match(String(causeLines(properties.stored.trace!)), /store1 crashes, with client1's `put` still in flight/)
})
