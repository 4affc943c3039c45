/** The explanation of runs that get nowhere. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, emit } from 'xstate'
import { protocol, reply, send, synchronous } from '../../../../protocols/model/index.js'
import { plainLayout } from '../../../../server/common/text/style.js'
import { traceText } from '../../../../server/common/text/trace.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { longTest } from '../../../effort.js'

/** A worker reports each task once, and polls until the boss has counted all reports. */
function job(tasks: number, { workers = 1, countsPolls = false } = {}) {
  const boss = createMachine({
    context: { given: 0, done: 0 },
    on: {
      ask: [
        {
          guard: ({ context }) => context.given === context.done && context.done < tasks,
          actions: [assign({ given: ({ context }) => context.given + 1 }), reply({ type: 'task' })],
        },
        { guard: ({ context }) => context.done < tasks, actions: reply({ type: 'wait' }) },
      ],
      report: { actions: assign({ done: ({ context }) => context.done + 1 }) },
    },
  })
  const worker = createMachine({
    context: { polls: 0 },
    initial: 'asking',
    states: {
      asking: { entry: send('boss1', { type: 'ask' }), on: { task: 'working', wait: 'sleeping' } },
      working: { after: { 100: { target: 'asking', actions: send('boss1', { type: 'report' }) } } },
      sleeping: {
        entry: assign({ polls: ({ context }) => context.polls + Number(countsPolls) }),
        after: { 200: 'asking' },
      },
    },
  })
  return protocol({
    name: 'job',
    nodes: { boss: { machine: boss }, worker: { machine: worker, count: workers } },
    network: { order: 'fifo' },
    faults: { crash: { max: 1, nodes: ['worker'] } },
    fairness: { restarts: 'weak' },
    properties: ({ eventually, always }) => ({
      done: eventually(({ boss }) => boss[0]!.context.done === tasks),
      counted: always(({ boss }) => boss[0]!.context.done <= boss[0]!.context.given),
    }),
  })
}

const calm = { threads: 1, network: { latency: 5 }, shortest: 0 }

/** The trace of a run in which the worker crashes during a task. */
async function crashed(subject: ReturnType<typeof job>, crashMs: number, duration: number) {
  const { properties } = await simulate(subject, {
    ...calm,
    duration,
    liveness: duration,
    timeline: ({ at }) => [at(crashMs).crash('worker1')],
  })
  return properties.done.causes[0]!.trace!
}

test('a lasso names its last progress and the fault after it', async () => {
  const { stall } = (await check(job(1))).properties.done.trace!
  assert.equal(
    stall!.text,
    'The last progress is in step 2, where worker1 enters `working`. Afterwards, worker1 crashes (step 3).',
  )
})

test('a lasso names the decisive loss, however many ticks lie before it', async () => {
  const sender = createMachine({
    initial: 'starting',
    states: {
      starting: { after: { 1: 'waiting' } },
      waiting: { after: { 600: { actions: send('receiver1', { type: 'hello' }) } } },
    },
  })
  const receiver = createMachine({ initial: 'alone', states: { alone: { on: { hello: 'greeted' } }, greeted: {} } })
  const greeting = protocol({
    name: 'greeting',
    nodes: { sender: { machine: sender }, receiver: { machine: receiver } },
    timing: synchronous({ delta: 1, tick: 1 }),
    network: { loss: { max: 1 } },
    properties: ({ eventually }) => ({ greeted: eventually(({ receiver }) => receiver[0]!.matches('greeted')) }),
  })
  const { stall } = (await check(greeting, { threads: 1 })).properties.greeted.trace!
  assert.match(stall!.text, /`hello` from sender1 to receiver1 is lost/)
})

test('a missed deadline shows the last progress, the fault, and the loop once', async () => {
  const trace = await crashed(job(20, { workers: 2 }), 1150, 30_000)
  assert.match(
    trace.stall!.text,
    /^The last progress .* boss1 sets `given` to 11. Afterwards, worker1 crashes .* Steps like .* repeat until the end/,
  )
  const text = traceText(trace, plainLayout)
  assert.equal(text.match(/receives wait/g)!.length, 1)
  assert.match(text, /← last progress.*crash.*repeats until the end.*rounds of/s)
  assert.ok(traceText(trace, plainLayout, true).match(/receives wait/g)!.length > 100)
})

test('a counter that rises forever is no progress, and is named', async () => {
  const { stall } = await crashed(job(20, { workers: 2, countsPolls: true }), 1150, 30_000)
  assert.match(stall!.text, /sets `given` to 11.* and keep changing `polls`\.$/)
})

longTest('a very long run is cut around its stall', async () => {
  const { stall, steps, part, shown } = await crashed(job(420, { workers: 2 }), 44_050, 70_000)
  assert.ok(part!.before > 0 && part!.before + steps.length < part!.of, `${stall?.text} ${JSON.stringify(part)}`)
  assert.ok(stall!.text.includes(`in step ${part!.before + stall!.progress},`))
  assert.ok(shown!.some((step) => steps[step - 1]!.action.type === 'crash'))
})

test('a run that falls silent says so', async () => {
  const { properties } = await simulate(job(20), {
    ...calm,
    liveness: 30_000,
    timeline: ({ at }) => [at(1150).crash('worker1')],
  })
  assert.match(properties.done.causes[0]!.trace!.stall!.text, /crashes \(step 43\). Nothing happens after step 43/)
})

test('without a fault, a message that never arrives is named', async () => {
  const links = [{ from: 'worker1', to: 'boss1', bandwidth: 1 }]
  const network = { latency: 5, links, bytes: ({ type }: { type: string }) => (type === 'report' ? 1000 : 0) }
  const { properties } = await simulate(job(2, { workers: 2 }), { ...calm, network, liveness: 5000 })
  assert.match(
    properties.done.causes[0]!.trace!.stall!.text,
    /`report` from worker1 to boss1 is sent, but never arrives/,
  )
})

test('a monitor that waits in vain is a stall, and a late answer that is ignored is its fault', async () => {
  const boss = createMachine({
    on: { work: { actions: reply({ type: 'result' }) }, ask: { actions: reply({ type: 'wait' }) } },
  })
  const worker = createMachine({
    initial: 'working',
    states: {
      working: { entry: send('boss1', { type: 'work' }), on: { result: 'finished' }, after: { 8: 'polling' } },
      polling: {
        after: { 100: { actions: send('boss1', { type: 'ask' }) } },
        on: { wait: { target: 'polling', reenter: true } },
      },
      finished: { entry: emit({ type: 'done' }) },
    },
  })
  const goal = createMachine({
    initial: 'waiting',
    states: { waiting: { tags: 'pending', on: { done: 'reached' } }, reached: {} },
  })
  const impatient = protocol({
    name: 'impatient',
    nodes: { boss: { machine: boss }, worker: { machine: worker } },
    properties: ({ monitor }) => ({ done: monitor(goal) }),
  })
  const { properties } = await simulate(impatient, { ...calm, duration: 10_000, liveness: 10_000 })
  const trace = properties.done.causes[0]!.trace!
  assert.match(
    trace.stall!.text,
    /enters `polling`\. Afterwards, `result` from boss1 to worker1 arrives, but is ignored/,
  )
  assert.ok(trace.steps.length > 100)
  assert.deepEqual(trace.shown, [1, 2, 3, 4, 5, 6])
})

test('a run that is merely slow has no stall', async () => {
  const { properties } = await simulate(job(100), { ...calm, liveness: 2000 })
  assert.equal(properties.done.causes[0]!.trace!.stall, undefined)
})

test('a simulation judges only what `only` names', async () => {
  const deadlines = { soon: { time: 1, predicate: () => false, whenever: undefined } }
  const judged = async (only: string[]) =>
    Object.keys((await simulate(job(1), { ...calm, deadlines, only, expect: { soon: 'violated' } })).properties)
  assert.deepEqual(await judged(['counted']), ['counted'])
  assert.deepEqual(await judged(['soon', 'done']), ['done', 'soon'])
  await assert.rejects(judged(['dne']), /neither a property nor a deadline/)
})
