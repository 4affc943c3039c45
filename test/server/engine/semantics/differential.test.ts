/**
 * Compares local steps with XState. A random machine takes a random run twice: as one real actor, and step by step in
 * the product. Both must have the same snapshots and the same effects in the same order.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import {
  type AnyActorRef,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  createActor,
  createMachine,
  type EventObject,
  fromCallback,
} from 'xstate'
import type { NodeInput } from '../../../../protocols/model/index.js'
import { LocalStepper, prepareMachine } from '../../../../server/engine/semantics/index.js'
import { afterFiring, type Timer } from '../../../../server/engine/semantics/timers/timers.js'
import { effort, scaledTest } from '../../../effort.js'
import { inputTypes, messageTypes } from '../../../oracles/reference/random/randomActions.js'
import { machineOf, machineSpec } from '../../../oracles/reference/random/randomMachine.js'
import { keyOf } from '../../../oracles/reference/values.js'
import { seedOr } from '../../../seeded.js'

const ids = ['p1', 'p2', 'q1']
const input: NodeInput = { id: 'p1', peers: ['p2'], nodes: { p: ['p1', 'p2'], q: ['q1'] } }

/** Next event of a run: a message, an input, or one of the pending timers. */
const happening = fc.oneof(
  fc.record({ type: fc.constantFrom(...messageTypes), from: fc.constantFrom(...ids), k: fc.nat(1) }),
  fc.record({ type: fc.constantFrom(...inputTypes), k: fc.nat(1) }),
  fc.record({ timer: fc.nat(3) }),
)

/** Visible result of a step. */
interface Shown {
  readonly snapshot: string
  readonly sent: readonly string[]
  readonly observed: readonly string[]
  readonly timersSet: readonly string[]
  /** Pending timers after the step, sorted. */
  readonly timers: readonly string[]
}

/** A machine that takes a run, as a real actor or in the product. */
interface Life {
  start(): Shown
  give(event: EventObject): Shown
  /** @param timer name of the timer, as in {@link Shown} */
  fire(timer: string): Shown
}

scaledTest('a run step by step is the run of a real actor', async () => {
  const property = fc.property(machineSpec, fc.array(happening, { minLength: 5, maxLength: 20 }), (spec, run) => {
    const machine = machineOf(spec)
    const real = realLife(machine)
    const ours = ourLife(machine)
    let now = real.start()
    assert.deepEqual(ours.start(), now)
    for (const next of run) {
      if (!('timer' in next)) {
        now = real.give(next)
        assert.deepEqual(ours.give(next), now, `on ${next.type}`)
      } else if (now.timers.length) {
        const timer = now.timers[next.timer % now.timers.length]!
        now = real.fire(timer)
        assert.deepEqual(ours.fire(timer), now, `when ${timer} fires`)
      }
    }
  })
  const seed = seedOr(20261121)
  await fc.assert(property, { seed, numRuns: effort(50, 500) })
})

const keyOfSnapshot = ({ value, context, historyValue, status, output }: AnyMachineSnapshot) =>
  keyOf({
    value,
    context,
    status,
    output,
    history: Object.entries(historyValue).map(([id, nodes]) => [id, nodes.map((node) => node.id).sort()]),
  })

const nameOf = (id: string | undefined, to: string | undefined, event: EventObject) =>
  `${id ?? 'nameless'} to ${to ?? 'itself'}: ${keyOf(event)}`

/** A real actor. Its peers record the messages that they receive, and its clock only moves when a timer fires. */
function realLife(machine: AnyStateMachine): Life {
  const sent: string[] = []
  const observed: string[] = []
  const timersSet: string[] = []
  let pending: { readonly name: string; readonly due: () => void }[] = []
  let setting = ''
  const clock = {
    setTimeout: (due: () => void) => {
      const timer = { name: setting, due }
      pending.push(timer)
      return timer
    },
    clearTimeout: (timer: unknown) => {
      pending = pending.filter((other) => other !== timer)
    },
  }
  const root = createActor(createMachine({}), { clock })
  const { scheduler } = root.system
  const { schedule } = scheduler
  scheduler.schedule = (source, target, event, delay, id) => {
    setting = nameOf(id, target === actor ? undefined : target.id, event)
    timersSet.push(setting)
    schedule(source, target, event, delay, id)
  }
  for (const id of ids.filter((id) => id !== input.id)) {
    const peer = fromCallback<EventObject & { from?: string }>(({ receive }) =>
      receive(({ from, ...event }) => {
        assert.ok(from === undefined || from === input.id, 'the sender')
        sent.push(keyOf([id, event]))
      }),
    )
    createActor(peer, { parent: root, id, systemId: id }).start()
  }
  const actor: AnyActorRef = createActor(machine, { parent: root, id: input.id, systemId: input.id, input } as never)
  actor.on('*', (event) => observed.push(keyOf(event)))
  actor.subscribe({ error: assert.ifError })

  const after = (happen: () => void): Shown => {
    for (const list of [sent, observed, timersSet]) list.length = 0
    happen()
    // An actor that has ended does not receive its own events.
    const heard = pending.filter(
      ({ name }) => actor.getSnapshot().status === 'active' || !name.includes(' to itself: '),
    )
    return {
      snapshot: keyOfSnapshot(actor.getSnapshot()),
      sent: [...sent],
      observed: [...observed],
      timersSet: [...timersSet],
      timers: heard.map(({ name }) => name).sort(),
    }
  }
  return {
    start: () => after(() => actor.start()),
    give: (event) => after(() => actor.send(event)),
    fire: (name) => {
      const timer = pending.find((timer) => timer.name === name)
      assert.ok(timer, `${name} is pending`)
      clock.clearTimeout(timer)
      return after(timer.due)
    },
  }
}

/** The same machine with local steps of the product. */
function ourLife(machine: AnyStateMachine): Life {
  const stepper = new LocalStepper(prepareMachine(machine), input, ids)
  let now: ReturnType<LocalStepper['start']>
  const named = ({ id, to, event }: Timer) => nameOf(id, to, event)
  const show = (step: typeof now): Shown => {
    now = step
    return {
      snapshot: keyOfSnapshot(step.snapshot),
      sent: step.sent.map(({ to, event }) => keyOf([to, event])),
      observed: step.observed.map(keyOf),
      timersSet: step.timersSet.map(named),
      timers: step.timers.map(({ timer }) => named(timer)).sort(),
    }
  }
  /** A node that has ended ignores events, as in the checker. */
  const step = (event: EventObject, timers: typeof now.timers) =>
    now.snapshot.status === 'active'
      ? show(stepper.step(now.snapshot, event, timers))
      : show({ ...now, sent: [], observed: [], timersSet: [] })
  return {
    start: () => show(stepper.start(input)),
    give: (event) => step(event, now.timers),
    fire: (name) => {
      const pending = now.timers.map(({ timer }) => timer)
      const place = pending.findIndex((timer) => named(timer) === name)
      assert.ok(place >= 0, `${name} is pending`)
      const { event, to } = pending[place]!
      const timers = afterFiring(pending, place)
      if (to === undefined) return step(event, timers)
      return show({ ...now, timers, sent: [{ to, event }], observed: [], timersSet: [] })
    },
  }
}
