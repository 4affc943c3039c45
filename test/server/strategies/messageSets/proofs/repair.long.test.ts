/** Runs through the tables that the declared model cannot take as they are. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol, send } from '../../../../../protocols/model/index.js'
import { pure } from '../../../../../server/engine/confinement/index.js'
import { directSearch } from '../../../../../server/engine/search/assemble.js'
import { Counts } from '../../../../seeded.js'
import { drawnTables } from './drawnTables.js'
import { outcomeOf, outcomesOf, searchedProofs } from './searchedProofs.js'

/** The alarm rings at a second knock, which is never sent, or at a call that comes after many ticks. */
function alarm(sends: readonly string[]) {
  const ticking = (last: number) => ({
    guard: ({ context }: { context: { ticks: number } }) => context.ticks < last,
    actions: assign({ ticks: ({ context }) => context.ticks + 1 }),
  })
  const neighbour = createMachine({ context: { ticks: 0 }, on: { tick: ticking(9) as never } })
  const visitor = createMachine({
    context: { ticks: 0 },
    initial: 'outside',
    entry: send('bell1', { type: 'knock' }),
    states: {
      outside: {
        on: { tick: [ticking(20) as never, { target: 'gone', actions: sends.map((type) => send('bell1', { type })) }] },
      },
      gone: {},
    },
  })
  const bell = createMachine({
    initial: 'quiet',
    states: { quiet: { on: { knock: 'woken' } }, woken: { on: { knock: 'ringing', call: 'ringing' } }, ringing: {} },
  })
  const ticks = [{ event: { type: 'tick' }, max: 'unbounded' }] as const
  return protocol({
    name: 'Alarm',
    nodes: { visitor: { machine: visitor }, bell: { machine: bell }, neighbour: { machine: neighbour, count: 4 } },
    inputs: { visitor: ticks, neighbour: ticks },
    properties: ({ always }) => ({ quiet: always(({ bell }) => !bell[0].matches('ringing')) }),
  })
}

test('a run that needs a duplicate is excluded, which leads to another run but to no proof', () => {
  assert.deepEqual(outcomesOf(alarm(['call'])), ['found'])
  assert.deepEqual(outcomesOf(alarm([])), ['left'])
})

type Tagged = { readonly node: readonly { hasTag(tag: string): boolean }[] }

/** Each has something that tables ignore. */
const restrictions = [
  { network: { duplication: undefined } },
  { network: { duplication: { max: 1 } } },
  { network: { duplication: undefined }, faults: { crash: { max: 2, maxDown: 1 } } },
  { within: ({ node }: Tagged) => node.filter((each) => each.hasTag('far') || each.hasTag('y')).length < 2 },
]

test('in restricted models, the runs of the search of all states are found, and no others', () => {
  const counts = new Counts({ found: 50, proved: 66 })
  for (const seed of counts.seeds(1)) {
    const declared: Protocol = drawnTables(seed).with(restrictions[seed % restrictions.length] as never)
    pure(() => {
      const prover = searchedProofs(declared)
      const all = directSearch(prover.search.model, { states: 5000 })
      all.run(() => 0, 1)
      for (const name of Object.keys(declared.properties)) {
        const outcome = outcomeOf(prover, name)
        const hasRun = all.findings.some(({ property }) => property === name)
        if (hasRun) assert.equal(outcome, 'found', `seed ${seed}: ${name}`)
        else if (!all.cutByStates) assert.notEqual(outcome, 'found', `seed ${seed}: ${name}`)
        counts.add(outcome)
      }
    })
  }
})
