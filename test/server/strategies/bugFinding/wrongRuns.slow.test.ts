/** Random runs only propose. Each test plants a fault in them, so that they claim a violation which the model lacks. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign } from 'xstate'
import { type Machines, type Protocol, protocol, send, synchronous } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { pure } from '../../../../server/engine/confinement/index.js'
import { Random } from '../../../../server/engine/search/index.js'
import { RecoveryPhase } from '../../../../server/engine/search/runs/recoveryPhase.js'
import { RunGenerator } from '../../../../server/engine/search/runs/runs.js'
import { Network } from '../../../../server/engine/search/runs/world/network.js'
import { World } from '../../../../server/engine/search/runs/world/world.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { type Claim, type Config, events, isIn, node, recorder, sender, type Trap } from '../../../trap.js'
import { searchAlone } from './deviations/alone.js'

interface Case {
  readonly model: Trap
  readonly claim: Claim
  readonly plant: readonly [prototype: object, method: string, fault: (this: never, ...all: never[]) => unknown]
}

const counter = node({
  context: { count: 0 },
  on: { count: { actions: assign({ count: ({ context }) => context.count + 1 }) } },
} as Config)

const impatient = node({
  initial: 'waiting',
  states: { waiting: { after: { 100: 'late' }, on: { hello: 'greeted' } }, late: {}, greeted: {} },
} as Config)
const greeter = node({ entry: send('a1', { type: 'hello' }) })

const cases: Record<string, Case> = {
  'ignores budgets': {
    model: { nodes: { a: counter }, inputs: { a: events(1, 'count') } },
    claim: ({ always }) => always(({ a }) => a[0].context.count <= 1),
    plant: [World.prototype, 'hasBudget', () => true],
  },
  'lets messages overtake under `fifo`': {
    model: { nodes: { a: sender('x', 'y'), b: recorder() }, network: { order: 'fifo' } },
    claim: ({ always }) => always(({ b }) => b[0].context.heard !== 'y'),
    plant: [
      Network.prototype,
      'ready',
      function (this: Network) {
        return this.inboxes.flat()
      },
    ],
  },
  'fires a timer too early': {
    model: { nodes: { a: impatient, b: greeter }, timing: synchronous({ delta: 10 }) },
    claim: ({ always }) => always((state) => !isIn('late')(state)),
    plant: [World.prototype, 'mayFire', () => true],
  },
  'calls a system stuck that is not': {
    model: { nodes: { a: impatient, b: greeter } },
    claim: ({ eventually }) => eventually((state) => !isIn('waiting')(state)),
    plant: [
      RecoveryPhase.prototype,
      'run',
      function* () {
        yield
        return { goal: 0, stem: 0 }
      },
    ],
  },
}

function hasClaim(checked: Protocol): boolean {
  const runs = new RunGenerator(new Model(checked), new Random(1))
  for (let count = 0; count < 500; count++) {
    const run = runs.next()
    let next = run.next()
    while (!next.done) next = run.next()
    if (next.value.claim !== 'nothing') return true
  }
  return false
}

for (const [name, { model, claim, plant }] of Object.entries(cases)) {
  test(`a run that ${name} gives no verdict and no warning`, async (context) => {
    const properties = (kinds: unknown) => ({ goal: claim(kinds as never) })
    const checked = protocol<Machines, string>({ name, ...model, properties }) as Protocol
    assert.equal((await check(checked)).verdict, 'holds')
    assert.ok(!pure(() => hasClaim(checked)))
    context.mock.method(...(plant as [never, never, never]))
    assert.ok(pure(() => hasClaim(checked)))
    const report = await searchAlone(checked, {}, 100_000)
    assert.deepEqual([report.properties.goal.verdict, report.suspicions], ['unknown', undefined])
  })
}
