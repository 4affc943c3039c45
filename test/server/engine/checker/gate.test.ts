/** A planted strategy checks another protocol, and proposes what it finds there. That must change no verdict. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, setup } from 'xstate'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import type { PropertyReport } from '../../../../server/common/report/report.js'
import { workDone } from '../../../../server/common/util/workDone.js'
import { withOnlyProperties } from '../../../../server/engine/checker/attempts/attempt.js'
import { variantOf } from '../../../../server/engine/checker/attempts/extraSearches.js'
import { Strategy } from '../../../../server/engine/checker/attempts/portfolio/strategy.js'
import { Turns } from '../../../../server/engine/checker/attempts/turns.js'
import { type ProofGuarantees, proofsOf, runsOf } from '../../../../server/engine/checker/gate/evidence.js'
import { check } from '../../../../server/engine/checker/index.js'
import { withStrategies } from '../../strategies/withStrategies.js'
import { checkAt } from './withThresholds.js'

const dialOf = (step: number) =>
  setup({ types: { context: {} as { at: number } } }).createMachine({
    context: { at: 0 },
    initial: 'low',
    on: { turn: { actions: assign({ at: ({ context }) => (context.at + step) % 10 }) } },
    states: {
      low: { always: { guard: ({ context }) => context.at >= 5, target: 'high' } },
      high: { always: { guard: ({ context }) => context.at < 5, target: 'low' } },
    },
  })

const turns = (max: number | 'unbounded') => ({ inputs: { dial: [{ event: { type: 'turn' }, max }] } })

const dials = protocol({
  name: 'Dials',
  nodes: { dial: { machine: dialOf(1), count: 2 } },
  inputs: { dial: [{ event: { type: 'turn' }, max: 'unbounded' }] },
  fairness: { inputs: 'weak' },
  properties: ({ always, alwaysPossible, eventually, noDeadEnd, noDeadlock }) => ({
    'never stuck': noDeadlock(),
    'shows 8': eventually(({ dial }) => dial[0].context.at === 8),
    'shows 9': eventually(({ dial }) => dial[0].context.at === 9),
    'may show 9': alwaysPossible(({ dial }) => dial[0].context.at === 9),
    'no dead end': noDeadEnd(),
    'below 7': always(({ dial }) => dial[0].context.at < 7),
    'below 8': always(({ dial }) => dial[0].context.at < 8),
    'below 10': always(({ dial }) => dial[0].context.at < 10),
  }),
}) as unknown as Protocol

interface Plant {
  readonly name: string
  /** The fields in which the strategy's protocol differs. */
  readonly changes: object
  readonly declared?: Protocol
  readonly guarantees?: ProofGuarantees
  readonly forge?: (found: PropertyReport) => PropertyReport
  /** The limit of the strategy's search. */
  readonly states?: number
}

/** The verdict of a check whose own search ends too early to decide anything. */
async function verdictWith({ name, changes, declared = dials, guarantees = {}, forge, states = 1000 }: Plant) {
  const proposed: PropertyReport[] = []
  class Planted extends Strategy {
    appliesTo = () => this.turns.length === 0
    override get work() {
      return 0
    }
    async step() {
      const other = { ...withOnlyProperties(declared, [name]), ...changes }
      const search = new Turns(variantOf(this.attempt, other, { options: { states } }), () => false)
      this.turns.push(search)
      while (!search.hasEnded) await search.runTurn()
    }
    override get evidence() {
      const all = [...runsOf(this.turns[0]), ...proofsOf(this.turns[0], guarantees)]
      const forged = all.map((each) => ({ ...each, found: forge?.(each.found) ?? each.found }))
      proposed.push(...forged.map(({ found }) => found))
      return forged
    }
  }
  const row = { name: 'planted', weights: [1e9, 1e9], checksVariants: true, load: async () => Planted } as const
  const options = { only: [name], states: 5, threads: 1 }
  const { properties } = await withStrategies([row], () => checkAt({ first: 1 }, declared, options))
  return { proposed: proposed.at(-1)?.verdict, verdict: properties[name].verdict }
}

const withRun = (changes: object) => (found: PropertyReport) => ({ ...found, trace: { ...found.trace!, ...changes } })

const falseRuns: Record<string, Plant> = {
  'that is not stuck': { name: 'never stuck', changes: turns(3) },
  'that stops although a fair input is possible': { name: 'shows 9', changes: turns(3) },
  'whose loop is not fair': { name: 'shows 9', changes: { fairness: {} } },
  'whose trap has a way to the goal': { name: 'may show 9', changes: turns(3) },
  'whose dead end has a way out': { name: 'no dead end', changes: turns(3) },
  'of another machine': { name: 'below 8', changes: { nodes: { dial: { machine: dialOf(4), count: 2 } } } },
  'with a fault that is not declared': {
    name: 'never stuck',
    changes: { faults: { crash: { max: 2, restart: false } } },
  },
  'that violates another property': {
    name: 'below 10',
    changes: { properties: { 'below 10': dials.properties['below 8'] } },
  },
  'that leaves the bound': {
    name: 'below 8',
    declared: dials.with({ within: ({ dial }) => dial[0].context.at < 5 }),
    changes: { within: undefined },
  },
}

for (const [title, plant] of Object.entries(falseRuns)) {
  test(`a run ${title} changes no verdict`, async () => {
    assert.deepEqual(await verdictWith(plant), { proposed: 'violated', verdict: 'unknown' })
  })

  test(`a run ${title} counts in the protocol in which it was found`, async () => {
    const declared = { ...(plant.declared ?? dials), ...plant.changes }
    assert.deepEqual(await verdictWith({ ...plant, declared }), { proposed: 'violated', verdict: 'violated' })
  })
}

test('a run that shows other states than its steps lead to changes no verdict', async () => {
  const forge = (found: PropertyReport) => {
    const [first, ...others] = found.trace!.steps
    return withRun({ steps: [{ ...first, nodes: others[0].nodes }, ...others] })(found)
  }
  assert.equal((await verdictWith({ name: 'below 8', changes: {}, forge })).verdict, 'unknown')
  assert.equal((await verdictWith({ name: 'below 8', changes: {} })).verdict, 'violated')
})

test('a run whose loop does not return changes no verdict', async () => {
  const declared = dials.with({ nodes: { dial: { count: 1 } } })
  const changes = { properties: { 'shows 9': declared.properties['below 8'] } }
  const plant = { name: 'shows 9', declared, changes, forge: withRun({ loop: 6 }) }
  assert.deepEqual(await verdictWith(plant), { proposed: 'violated', verdict: 'unknown' })
})

test('a loop with a rising counter changes no verdict if taking it reaches the goal', async () => {
  const declared = dials.with({ nodes: { dial: { count: 1 } } })
  const changes = { properties: { 'shows 8': declared.properties['below 7'] } }
  const plant = { name: 'shows 8', declared, changes, forge: withRun({ loop: 6, raised: ['at'] }) }
  assert.deepEqual(await verdictWith(plant), { proposed: 'violated', verdict: 'unknown' })
})

test('a run that is shown only in part counts only if it is from a search of the declared steps', async () => {
  const plant = { name: 'never stuck', changes: turns(3), forge: withRun({ part: { before: 1, of: 4 } }) }
  assert.equal((await verdictWith(plant)).verdict, 'unknown')
  assert.equal((await verdictWith({ ...plant, declared: { ...dials, ...plant.changes } })).verdict, 'violated')
})

test('a proof of a model with fewer runs changes no verdict', async () => {
  const plant = { name: 'below 8', changes: turns(3) }
  assert.deepEqual(await verdictWith(plant), { proposed: 'holds', verdict: 'unknown' })
  assert.equal((await verdictWith({ ...plant, declared: { ...dials, ...plant.changes } })).verdict, 'holds')
})

test('a proof of another property changes no verdict', async () => {
  const changes = { properties: { 'below 8': dials.properties['below 10'] } }
  assert.deepEqual(await verdictWith({ name: 'below 8', changes }), { proposed: 'holds', verdict: 'unknown' })
})

test('a search that is not complete proves nothing', async () => {
  const forge = (found: PropertyReport): PropertyReport => ({ ...found, verdict: 'holds' })
  const plant = { name: 'below 10', changes: {}, forge }
  assert.deepEqual(await verdictWith({ ...plant, states: 20 }), { proposed: 'holds', verdict: 'unknown' })
  assert.deepEqual(await verdictWith(plant), { proposed: 'holds', verdict: 'holds' })
})

test('a proof may differ from the protocol only as its guarantees say', async () => {
  const declared = dials.with({ within: ({ dial }) => dial[0].context.at < 5 })
  const plant = { name: 'below 10', declared, changes: { within: undefined } }
  assert.equal((await verdictWith(plant)).verdict, 'unknown')
  assert.equal((await verdictWith({ ...plant, guarantees: { ignoresWithin: true } })).verdict, 'holds')
})

test('a run of the full search passes the gate too', async () => {
  const machine = createMachine({ initial: 'idle', states: { idle: { after: { 100: 'done' } }, done: {} } })
  const timer = protocol({
    name: 'Timer',
    nodes: { node: { machine } },
    properties: ({ always }) => ({ waits: always(({ node }) => node[0].matches('idle')) }),
  })
  const before = workDone.judgedRuns
  assert.equal((await check(timer)).verdict, 'violated')
  assert.equal(workDone.judgedRuns, before + 1)
})
