/**
 * Protocols as TLA+ modules: the module's own text has the same states and verdicts as the protocol. With the path of
 * TLC's `tla2tools.jar` in TLA2TOOLS, TLC itself has to agree, too.
 */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { assign, createMachine } from 'xstate'
import {
  anyNode,
  protocol as declare,
  type Machines,
  type PropertyKinds,
  type Protocol,
  ProtocolError,
  send,
  sync,
  type View,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { type TlaModule, tlaOf } from '../../../../server/features/tla/module.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { diningPhilosophers } from '../../../models/diningPhilosophers.js'
import { twoPhaseCommit } from '../../../models/twoPhaseCommit.js'
import { protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { withChoices } from '../../../oracles/reference/random/withChoices.js'
import { Counts, seedOr } from '../../../seeded.js'
import { Evaluator, parsed } from './evaluator.js'

const jar = process.env.TLA2TOOLS

/** Number of distinct states, and the names of the invariants that are violated. */
interface Answer {
  readonly states: number
  readonly violated: readonly string[]
}

async function evaluated({ text, properties }: TlaModule): Promise<Answer> {
  const evaluator = new Evaluator(await parsed(text))
  const states = evaluator.states()
  const invariants = [...properties.map(({ invariant }) => invariant), 'TablesAreComplete']
  return {
    states: states.length,
    violated: invariants.filter((name) => !states.every((state) => evaluator.holds(name, state))),
  }
}

/** TLC stops at the first violation, so each invariant gets a run of its own. */
function judgedByTlc({ name, text, config, properties }: TlaModule, path: string): Answer {
  const folder = mkdtempSync(join(tmpdir(), 'tla-'))
  try {
    writeFileSync(join(folder, `${name}.tla`), text)
    const run = (invariants: readonly string[]) => {
      const others = config.split('\n').filter((line) => !line.includes('INVARIANT'))
      const all = [...others, ...invariants.map((invariant) => `INVARIANT ${invariant}`), '']
      writeFileSync(join(folder, `${name}.cfg`), all.join('\n'))
      const args = ['-XX:+UseParallelGC', '-cp', path, 'tlc2.TLC', '-metadir', folder, name]
      return execFileSync('sh', ['-c', '"$@" || true', 'sh', 'java', ...args], { cwd: folder, encoding: 'utf8' })
    }
    const states = /(\d+) distinct states found, 0 states left/.exec(run(['TablesAreComplete']))?.[1]
    const violated = properties.flatMap(({ invariant }) =>
      run([invariant]).includes(`Invariant ${invariant} is violated`) ? [invariant] : [],
    )
    return { states: Number(states), violated }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Compares a module with a check of its protocol. */
async function compare(protocol: Protocol, module: TlaModule): Promise<void> {
  const only = module.properties.map(({ name }) => name)
  const judged = protocol.with({
    properties: ({ always }) => ({
      ...Object.fromEntries(only.map((name) => [name, protocol.properties[name]])),
      // Otherwise a check leaves out the losses that no property can tell from delays.
      'reads the messages': always(({ messages }) => messages.length >= 0),
    }),
  })
  const { properties, statistics } = await check(judged, { complete: true })
  const violated = module.properties.filter(
    ({ name, isGoal }) => properties[name].verdict === (isGoal ? 'holds' : 'violated'),
  )
  const expected: Answer = { states: statistics.distinct, violated: violated.map(({ invariant }) => invariant) }
  assert.equal(module.states, expected.states)
  assert.deepEqual(await evaluated(module), expected)
  if (jar) assert.deepEqual(judgedByTlc(module, jar), expected)
}

for (const protocol of [diningPhilosophers(3), twoPhaseCommit(3)] as unknown as Protocol[]) {
  test(`the module of "${protocol.name}" agrees with the checker`, () => compare(protocol, tlaOf(protocol)))
}

scaledTest('the modules of random protocols agree with the checker', async () => {
  const counts = new Counts({ compared: effort(4, 17) })
  let compared = 0
  const property = fc.property(protocolSpec, async (drawn) => {
    const spec = compared % 3 === 0 ? withChoices(drawn) : drawn
    const { loss: _, ...faults } = { loss: undefined, ...spec.faults }
    const protocol = protocolOf({
      ...{ ...spec, timing: undefined, wait: undefined, membership: undefined, capacity: undefined },
      faults: { ...faults, byzantine: undefined } as never,
    })
    let module: TlaModule
    try {
      module = tlaOf(protocol, 200)
    } catch (error) {
      assert.ok(error instanceof ProtocolError, String(error))
      return counts.add('refused')
    }
    compared++
    counts.add('compared')
    await compare(protocol, module)
  })
  await counts.draw(property, { seed: seedOr(1224), verbose: fc.VerbosityLevel.None })
})

const [setA, setB] = [assign({ a: 1 }), assign({ b: 1 })]
const told = ['x', 'y'].map((type) => send('hearer1', { type }))
/** Its one step syncs twice, and sends two messages. A third is sent to it. */
const telling = declare({
  name: 'Telling',
  nodes: {
    teller: {
      machine: createMachine({
        context: { a: 0, b: 0 },
        on: { go: { actions: [setA, sync(), setB, sync(), ...told] } },
      } as never),
      durable: ['a', 'b'],
    },
    hearer: {
      machine: createMachine({
        entry: send('teller1', { type: 'z' }),
        initial: 'none',
        states: { none: { on: { x: 'x', y: 'y' } }, x: { on: { y: 'both' } }, y: { on: { x: 'both' } }, both: {} },
      }),
    },
  },
  inputs: { teller: [{ event: { type: 'go' }, max: 1 }] },
  properties: ({ always, quiescent }: PropertyKinds<View<Machines>>) => ({
    'x first': always(({ hearer }) => !hearer[0].matches('y')),
    whole: always(({ teller }) => teller[0].context.a === teller[0].context.b),
    heard: quiescent(({ hearer }) => hearer[0].matches('both')),
  }),
} as never) as Protocol

const networks = {
  fifo: { order: 'fifo' },
  'lossy fifo': { order: 'fifo', loss: { max: 1 } },
  unordered: {},
  set: { duplication: 'unbounded' },
}
const faults = {
  'a crash of the sender': { crash: { max: 1, nodes: ['teller'] } },
  'a crash of the receiver': { crash: { max: 1, nodes: ['hearer'] } },
  'a partition': { partition: { max: 1 } },
  'faults that lose nothing': { crash: { max: 1, losesMessages: false }, partition: { max: 1, losesMessages: false } },
  'a crash between two syncs': { crash: { max: 1 }, storage: { sync: 'explicit' } },
}

for (const [name, fault] of Object.entries(faults)) {
  scaledTest(`a module agrees with the checker on ${name}`, async () => {
    for (const network of Object.values(networks).slice(0, effort(1, 4))) {
      const variant = telling.with({ network, faults: fault } as never) as Protocol
      await compare(variant, tlaOf(variant))
    }
  })
}

test('a module counts the messages of a step that has not completed its syncs', async () => {
  const variant = telling.with({
    faults: faults['a crash between two syncs'],
    within: ({ messages }: View<Machines>) => messages.length < 3,
  } as never) as Protocol
  await compare(variant, tlaOf(variant))
})

test('the events of an input with anyNode share one budget', async () => {
  const machine = createMachine({
    context: { heir: '' },
    on: { name: { actions: assign({ heir: ({ event }) => event.to }) } },
  })
  const naming = declare({
    name: 'Naming',
    nodes: { server: { machine, count: 2 } },
    inputs: { server: [{ event: { type: 'name', to: anyNode('server') }, max: 1 }] },
    properties: ({ always }) => ({ one: always(({ server }) => server.some(({ context }) => context.heir === '')) }),
  }) as unknown as Protocol
  await compare(naming, tlaOf(naming))
  const when = (_: never, { node, event }: { node: { id: string }; event: { to: string } }) => event.to !== node.id
  const others = naming.with({ inputs: { server: [{ ...naming.inputs.server[0], when }] } } as never) as Protocol
  assert.equal(tlaOf(others).states, 3)
  await compare(others, tlaOf(others))
})

test('no name clashes with another, or with one of TLA+', async () => {
  const machine = createMachine({ initial: 'off', states: { off: { after: { 10: 'on' } }, on: {} } })
  const names = ['safe', 'safe true', 'safe true rows', 'Safe', 'safe 2', 'up', 'down', 'finite set', 'a bag', '안전']
  const named = (name: string) =>
    declare({
      name,
      nodes: { flag: { machine } },
      properties: ({ always }) =>
        Object.fromEntries(names.map((each) => [each, always(({ flag }) => flag[0].matches('off'))])),
    }) as unknown as Protocol
  const expected = { Sequences: 'ProtocolSequences', tlc: 'ProtocolTlc', STATE: 'ProtocolSTATE', Next: 'Next' }
  for (const [name, moduleName] of Object.entries(expected)) {
    const module = tlaOf(named(name))
    assert.equal(module.name, moduleName)
    const defined = ['IsFiniteSet', 'IsABag', ...(module.text.match(/^\w+(?=(\(.*\))? ==)/gm) ?? [])]
    assert.deepEqual([...new Set(defined)], defined)
    await compare(named(name), module)
  }
})
