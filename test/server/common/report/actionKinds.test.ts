/** Each row of the table of actions works in a check, its trace and its replay. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyStateMachine, createMachine } from 'xstate'
import {
  broadcast,
  type Machines,
  type Protocol,
  partiallySynchronous,
  protocol,
  type RunStep,
} from '../../../../protocols/model/index.js'
import {
  type ActionName,
  actionKinds,
  actionNames,
  actionTraits,
} from '../../../../server/common/report/actionKinds.js'
import { actionName, messagesOf, writtenStep } from '../../../../server/common/report/trace/actions.js'
import { check } from '../../../../server/engine/checker/check.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { replay } from '../../../../server/tools/replay/index.js'

const machine: AnyStateMachine = createMachine({
  entry: broadcast({ type: 'ping' }, { to: 'peer' }),
  initial: 'waiting',
  states: { waiting: { on: { ping: 'woken' }, after: { 10: 'woken' } }, woken: {} },
})
const once = { max: 1 }
const timing = partiallySynchronous({ delta: 10 })

/** Options that allow an action of each kind. */
const allowing: Record<ActionName, object> = {
  deliver: {},
  duplicate: { network: { duplication: once } },
  lose: { network: { loss: once } },
  timer: {},
  input: { inputs: { peer: [{ event: { type: 'ping' }, max: 2 }] } },
  crash: { faults: { crash: once } },
  restart: { faults: { crash: once } },
  partition: { faults: { partition: once } },
  heal: { faults: { partition: once } },
  byzantine: { faults: { byzantine: { nodes: ['peer1'], messages: [{ type: 'ping' }], max: 1 } } },
  stabilise: { timing },
  tick: { timing },
  join: { membership: { absent: ['peer1'], join: once } },
  leave: { membership: { leave: once } },
  disconnect: { network: { order: 'fifo', connections: { breaks: once } } },
}

const forbidding = (name: ActionName, options = allowing[name]): Protocol =>
  protocol<Machines, string>({
    name: 'peers',
    nodes: { peer: { machine, count: 2 } },
    ...options,
    properties: ({ step }) => ({ never: step((_before, _after, action) => action.type !== name) }),
  })

for (const name of actionNames) {
  test(`a check finds a run with the action ${name}, and replay follows it`, async () => {
    const subject = forbidding(name)
    const report = await check(subject)
    const { trace } = report.properties.never!
    assert.ok(trace, 'server/engine/semantics/nodeActions.ts or successors.ts must offer the action')
    assert.equal(actionName(trace.steps.at(-1)!.action), name)
    const steps = trace.steps.map((step) => writtenStep(step, messagesOf(trace)) as unknown as RunStep)
    assert.equal((await replay(subject, steps)).properties.never!.verdict, 'violated')
    if (!actionTraits(name).budget) return
    const { assumptions } = await check(forbidding(name, {}))
    const added = report.assumptions.filter((each) => !assumptions.includes(each))
    assert.match(added.join(), /at most/, 'server/engine/checker/declared/assumptions.ts must state the budget')
  })
}

test('the numbers that checkpoints contain stay as they are', () => {
  const stored = 'deliver duplicate lose timer input crash restart partition heal byzantine stabilise tick join leave'
  assert.ok(actionNames.join(' ').startsWith(stored))
  assert.deepEqual(
    actionNames.map((name) => actionKinds[name].number),
    [...actionNames.keys()],
  )
  assert.ok(actionNames.length <= 31, 'the code of an action has five bits for its kind, and 31 is a rejection')
  const { environment } = new Model(forbidding('input'))
  assert.deepEqual(environment.contentOf(environment.initial), [0, 0, 0, 0, 0, 0, 0, 0, 0, 2])
})
