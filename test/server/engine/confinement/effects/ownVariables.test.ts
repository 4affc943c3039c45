/** A simulation runs the actions that change only their author's variables, and warns of those that it skips. */
import assert from 'node:assert/strict'
import { EventEmitter } from 'node:events'
import { appendFileSync } from 'node:fs'
import { devNull } from 'node:os'
import { test } from 'node:test'
import { assign, createMachine, enqueueActions } from 'xstate'
import { protocol, type Role } from '../../../../../protocols/model/index.js'
import { sweepText } from '../../../../../server/common/text/sweep.js'
import { skippedIn } from '../../../../../server/common/wording/trace/skippedActions.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { simulate, sweep } from '../../../../../server/tools/simulator/index.js'
import type { Any, Plain } from './doing.js'

/** Runs `act` at the levels 1, 2 and 3. */
function tank(
  act: Plain,
  role: Partial<Role> = {},
  isFull: (args: Any) => boolean = ({ context }) => context.level === 3,
) {
  const rise = assign({ level: ({ context }: Any) => context.level + 1 })
  const filling = {
    always: { guard: isFull, target: 'full' },
    after: { 10: { target: 'filling', reenter: true, actions: ['rise', 'act'] } },
  }
  const machine = createMachine(
    { context: { level: 0 }, initial: 'filling', states: { filling, full: {} } },
    { actions: { rise, act } as Any },
  )
  return protocol({ name: 'Tank', nodes: { meter: { machine, ...role } } })
}

const options = { duration: 100, threads: 1 }

class Peak {
  #value = 0
  note(value: number): void {
    this.#value = Math.max(this.#value, value)
  }
  get value(): number {
    return this.#value
  }
}

/** Each returns an action, and a function that says how many levels the action has seen. */
const collectors: Record<string, () => [Plain, () => number]> = {
  'a counter': () => {
    let count = 0
    return [({ context }) => count < context.level && count++, () => count]
  },
  'an array of timestamps': () => {
    const times: number[] = []
    return [() => times.push(Date.now()), () => new Set(times).size]
  },
  'a Map': () => {
    const byLevel = new Map<number, object>()
    return [({ context }) => byLevel.set(context.level, context), () => byLevel.size]
  },
  'an instance': () => {
    const peak = new Peak()
    return [({ context }) => peak.note(context.level), () => peak.value]
  },
  'the listener of an emitter': () => {
    const levels = new Set<number>()
    const emitter = new EventEmitter().on('level', (level) => levels.add(level))
    return [({ context }) => emitter.emit('level', context.level), () => levels.size]
  },
  'an enqueued function': () => {
    const enqueued = new Set<number>()
    const action = enqueueActions(({ context, enqueue }) => enqueue(() => void enqueued.add(context.level)))
    return [action as Plain, () => enqueued.size]
  },
}

for (const [name, make] of Object.entries(collectors)) {
  test(`${name} collects in a simulation and not in a check, and the run stays the same`, async () => {
    const [act, seen] = make()
    const collecting = tank(act)
    await check(collecting, { threads: 1 })
    const skipping = await simulate(tank(act, { effects: { act: null } }), options)
    assert.deepEqual([seen(), skipping.warnings], [0, undefined])
    const report = await simulate(collecting, options)
    assert.deepEqual([seen(), report.warnings, report.run.hash], [3, undefined, skipping.run.hash])
  })
}

test('it runs as often as an action in `runs`, and a later check still skips it', async () => {
  const calls = { own: 0, listed: 0 }
  const counting = tank(() => calls.own++)
  await simulate(counting, options)
  await simulate(
    tank(() => calls.listed++, { runs: ['act'] }),
    options,
  )
  await check(counting, { threads: 1 })
  assert.ok(calls.own >= 3)
  assert.equal(calls.own, calls.listed)
})

test('an action that also writes a file is skipped whole, with a warning', async () => {
  let calls = 0
  const write = () => {
    calls++
    appendFileSync(devNull, 'level')
  }
  const emitter = new EventEmitter().on('level', write)
  const file = Object.defineProperty({ text: '' }, 'text', { set: write })
  const { env } = process
  const indirect = [() => Object.assign(file, { text: 'level' }), () => (env.TANK_LEVEL = 'high')]
  for (const act of [...indirect, write, () => emitter.emit('level'), () => (file.text = 'level')]) {
    const { warnings = [] } = await simulate(tank(act), { ...options, runs: 2 })
    assert.match(warnings.join('\n'), /^The action "act" of meter was not run, because it .*`runs: \['act'\]`.*$/)
  }
  const swept = await sweep(tank(write), { ...options, runs: 1, parameter: 'variant', values: { a: {}, b: {} } })
  assert.equal(swept.warnings?.length, 1)
  assert.match(sweepText(swept), /Warning: The action "act" of meter was not run, because it calls appendFileSync/)
  assert.equal(calls, 0)
})

test('a variable that the machine reads is refused', async () => {
  let calls = 0
  await assert.rejects(
    simulate(
      tank(
        () => calls++,
        {},
        () => calls > 2,
      ),
      options,
    ),
    /change calls, which the machine reads/,
  )
})

test('an action that collects and asserts has a counterexample', async () => {
  const levels: number[] = []
  const asserting = tank(({ context }) => {
    levels.push(context.level)
    assert.ok(context.level < 3, 'overflow')
  })
  const [{ judgement, causes }] = Object.values((await simulate(asserting, options)).properties)
  assert.equal(judgement, 'violated')
  assert.deepEqual(causes[0].trace?.steps.map(skippedIn), [[], [], []])
})

test('an action is refused if what it asserts or sends depends on a variable that it changes', async () => {
  const seen = new Set<number>()
  const unique: Plain = ({ context }) => {
    assert.ok(!seen.has(context.level))
    seen.add(context.level)
  }
  let calls = 0
  const alarm: Plain = ({ self }) => {
    if (++calls > 3) self.send({ type: 'alarm' })
  }
  await assert.rejects(simulate(tank(unique), options), /change seen, which a machine or a property reads/)
  await assert.rejects(simulate(tank(alarm), options), /change calls, which a machine or a property reads/)
})

test('a variable that a property or another role reads is refused', async () => {
  let calls = 0
  const { meter } = tank(() => calls++).nodes
  const machine = createMachine({ after: { 50: { guard: () => calls > 3 } } })
  const watched = protocol({ name: 'Watched', nodes: { meter, watcher: { machine } } })
  const judged = protocol({
    name: 'Judged',
    nodes: { meter },
    properties: ({ always }) => ({ few: always(() => calls <= 3) }),
  })
  const observer = createMachine({ on: { 'effect.act': { guard: () => calls > 3 } } })
  const monitored = protocol({
    name: 'Monitored',
    nodes: { meter },
    properties: ({ monitor }) => ({ few: monitor(observer) }),
  })
  await assert.rejects(simulate(monitored, options), /change calls, which a machine or a property reads/)
  await assert.rejects(simulate(watched, options), /change calls, which a machine or a property reads/)
  await assert.rejects(simulate(judged, options), /change calls, which a machine or a property reads/)
  assert.equal(calls, 0)
})
