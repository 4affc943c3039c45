import assert from 'node:assert/strict'
import fc from 'fast-check'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { inTask, now, pure } from '../../../../../server/engine/confinement/index.js'
import { Growth } from '../../../../../server/engine/search/growth/growth.js'
import { actionBetween, pairOf, pathTo, type Search } from '../../../../../server/engine/search/index.js'
import {
  ActionKind,
  type CodedAction,
  indexIn,
  isAboutMessage,
  isDelivery,
  Model,
  mapSteps,
} from '../../../../../server/engine/semantics/index.js'
import { effort, longTest, scaledTest, test } from '../../../../effort.js'
import { deepMistakes, deepRaft } from '../../../../models/bugs/deepRaft.js'
import { protocolSpec } from '../../../../oracles/laws/random/drawProtocols.js'
import { protocolOf } from '../../../../oracles/laws/random/protocols.js'
import { unlessRefused } from '../../../../oracles/laws/support/law.js'
import { replay } from '../../../../oracles/reference/replay.js'
import { Counts, seedOr } from '../../../../seeded.js'
import { directSearch } from '../../../strategies/searches.js'

/** A hunt that has taken only its first steps, which belong to swarm walks. */
function walked(model: Model, steps: number, seed = 1): Search {
  const search = directSearch(model, { seed, complete: true, inFlight: 12 }, { order: 'hunt' })
  while (search.schedule.statistics!.hunt!.steps < steps && !search.run(now, 0));
  return search
}

for (const mistake of deepMistakes) {
  const declare = mistake === 'heartbeat-unchecked' ? test : longTest
  declare(`the default check finds a deep mistake of Raft, and shows a short run: ${mistake}`, async () => {
    const raft = deepRaft(mistake)
    const { verdict, trace } = (await check(raft, { threads: 1, states: 500_000 })).properties['one log']
    assert.equal(verdict, 'violated')
    assert.ok(trace && trace.steps.length <= 40, `${trace?.steps.length} steps`)
    replay(raft, trace)
  })
}

test('a swarm walk lets machines run only for about as many steps as it takes, and a seed gives one result', () => {
  const [one, again] = [0, 1].map(() => pure(() => walked(new Model(deepRaft()), 300)))
  const { steps, members } = one.schedule.statistics!.hunt!
  assert.equal(members[0].steps, steps)
  assert.ok(one.model.localStates.computed < 1.5 * steps, `${one.model.localStates.computed} for ${steps}`)
  assert.deepEqual(again.countsNow(), one.countsNow())
})

test('along a long walk, a value rises only if it has no bound', () => {
  const risingUpTo = (most: number) => {
    const count = assign({ count: ({ context }) => Math.min(most, context.count + 1) })
    const machine = createMachine({ context: { count: 0 }, on: { count: { actions: count as never } } })
    const counter = protocol({
      name: 'Counter',
      nodes: { counter: { machine } },
      inputs: { counter: [{ event: { type: 'count' }, max: 'unbounded' }] },
    })
    return pure(() => {
      const search = walked(new Model(counter as unknown as Protocol), 500)
      const run = pathTo(search.states, search.states.size - 1).map((state) => pairOf(search, state).configuration)
      const growth = new Growth(search.model, 8)
      growth.measureAlong([...run, ...new Array(500 - run.length).fill(run.at(-1))])
      return growth.found?.of
    })
  }
  assert.equal(risingUpTo(Number.POSITIVE_INFINITY), 'count of counter')
  assert.equal(risingUpTo(100), undefined)
})

/** Is a sink that refuses some actions left with exactly the others? */
function assertRefusalsAreKept({ successors }: Search, salt: number): void {
  const wants = (kind: number, a: number, b: number) => (kind + a + (isAboutMessage(kind) ? 0 : b) + salt) % 2 === 0
  const isWanted = ({ kind, a, b }: CodedAction) => {
    if (isDelivery(kind)) return wants(ActionKind.deliver, a, b)
    if (kind === ActionKind.timer || kind === ActionKind.input) return wants(kind, a, indexIn(b))
    return kind === ActionKind.crash || (kind === ActionKind.lose && b >= 0) ? wants(kind, a, 0) : true
  }
  const textOf = (action: CodedAction) => `${Object.values(action)} ${successors.configuration} ${successors.network}`
  const some: string[] = []
  successors.expand({ wants, successor: (kind, a, b) => some.push(textOf({ kind, a, b })) > 0 })
  assert.deepEqual(some, mapSteps(successors, (action) => (isWanted(action) ? [textOf(action)] : [])).flat())
}

scaledTest(
  'each step of a swarm walk is a step of the semantics, and walks get to every state of a small space',
  async () => {
    const counts = new Counts({ small: effort(1, 12), large: effort(3, 30) })
    const property = fc.asyncProperty(protocolSpec, fc.nat(), async (spec, seed) => {
      const compare = (drawn: Protocol) => {
        const model = new Model(drawn)
        const search = walked(model, 800, seed)
        for (let state = 0; state < Math.min(search.states.size, 60); state++) {
          search.load(state)
          assertRefusalsAreKept(search, state)
          const before = search.states.predecessor(state)
          if (before >= 0) assert.ok(actionBetween(search.successors, pairOf(search, before), pairOf(search, state)))
        }
        const all = directSearch(model, { complete: true, inFlight: 12, states: 12 })
        all.run(now, Number.POSITIVE_INFINITY)
        if (!all.cutByStates) assert.equal(search.states.size, all.states.size)
        return all.cutByStates ? 'large' : 'small'
      }
      const outcome = await unlessRefused(() => {
        const drawn = protocolOf(spec)
        return inTask(() => pure(() => compare(drawn)))
      })
      counts.add(outcome ?? 'refused')
    })
    await counts.draw(property, { seed: seedOr(20270101) })
  },
)
