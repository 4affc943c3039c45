/** Law 3 for the runs that store nothing: the semantics can take each of them, and gets to the same state. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { Protocol } from '../../../protocols/model/index.js'
import { withOnlyProperties } from '../../../server/engine/checker/attempts/attempt.js'
import { inTask, pure } from '../../../server/engine/confinement/index.js'
import { startingFrom } from '../../../server/engine/following/index.js'
import { pairOf, Random } from '../../../server/engine/search/index.js'
import { type ProposedRun, RunGenerator } from '../../../server/engine/search/runs/runs.js'
import { Model, Views } from '../../../server/engine/semantics/index.js'
import type { RandomSearch } from '../../../server/strategies/bugFinding/random/randomSearch.js'
import { ScriptReplayer } from '../../../server/strategies/bugFinding/random/scriptReplayer.js'
import { withIncidents } from '../../server/strategies/bugFinding/deviations/alone.js'
import { directSearch } from '../../server/strategies/searches.js'
import type { AnyView } from '../reference/view.js'
import { someTrace } from './from.js'
import { electionSpec } from './random/drawElections.js'
import { livenessSpec, protocolSpec } from './random/drawProtocols.js'
import { summarizer } from './random/properties.js'
import { type ProtocolSpec, protocolOf, traitsOf } from './random/protocols.js'
import { checked, deniesRun, type Law, unlessRefused } from './support/law.js'

const runsPerTrial = 6
/** In steps of machines. Several runs of this length spend every budget. */
const depth = 40

function resultOf<T>(work: Generator<void, T>): T {
  for (let next = work.next(); ; next = work.next()) if (next.done) return next.value
}

/** The two models may number calls and ids differently, so contents are left to the states of their receivers. */
function messagesIn({ messages }: AnyView, isSet: boolean): string[] {
  const all = [...messages].map(({ from, to, message }) => `${from} ${to} ${message.type}`).sort()
  return isSet ? [...new Set(all)] : all
}

/** @returns the number of moves that were compared */
function assertFollowed(protocol: Protocol, spec: ProtocolSpec, seed: number): number {
  const summaryOf = summarizer(traitsOf(spec))
  const runs = new RunGenerator(new Model(protocol), new Random(seed), { depth })
  const { world } = runs
  const { isSet } = world.network
  const search = directSearch(new Model(protocol), { complete: true, member: 'randomRuns' }, { order: 'hunt' })
  const replayer = new ScriptReplayer((search.schedule as RandomSearch).stuck!.stepper)
  let compared = 0
  for (let count = 0; count < runsPerTrial; count++) {
    const found = resultOf(runs.next())
    if (found.claim === 'throws') continue
    // Shrinking leaves out moves, and the others must then adapt.
    const { setting, moves } = world
    if (count % 2) resultOf(runs.replay({ setting, moves: moves.filter((_, at) => (at + seed) % 5 > 0) }, 2 * depth))
    if (world.isEnded) continue
    const { point, isComplete } = resultOf(replayer.follow(world))
    const story = world.moves.map(({ kind, node, operand }) => `${kind}:${node}:${operand}`).join(' ')
    assert.ok(isComplete, `The semantics stops after ${point?.trail.length} steps of ${story}.`)
    const { configuration, network } = pairOf(search, point!.trail.state)
    const view = new Views(search.model).of(configuration, network)
    assert.equal(summaryOf(world.view as AnyView), summaryOf(view as AnyView), story)
    assert.deepEqual(messagesIn(world.view as AnyView, isSet), messagesIn(view as AnyView, isSet), story)
    compared += world.moves.length
  }
  return compared
}

function claimsOf(protocol: Protocol, seed: number): ProposedRun[] {
  const runs = new RunGenerator(new Model(protocol), new Random(seed), { depth })
  const found = Array.from({ length: runsPerTrial }, () => resultOf(runs.next()))
  return found.filter(({ claim }) => claim === 'decides').map((each) => resultOf(runs.shrink(each)))
}

export const randomRuns: Law = {
  protocols: fc.oneof(
    { weight: 6, arbitrary: protocolSpec },
    { weight: 1, arbitrary: livenessSpec },
    { weight: 1, arbitrary: electionSpec },
  ),
  async verify({ spec, choice }) {
    const from = choice % 5 === 0 ? await someTrace(spec, choice >> 8) : undefined
    const declared = await unlessRefused(async () => protocolOf(spec))
    const plain = declared && (await checked(declared, { reductions: 'none', from }))
    if (!plain) return undefined
    const within = <T>(names: readonly string[], work: (protocol: Protocol) => T) =>
      unlessRefused(async () => {
        const part = withOnlyProperties(declared, names)
        const started = from ? await inTask(() => startingFrom(part, { from })) : part
        return withIncidents(started, (protocol) => inTask(() => pure(() => work(protocol))))
      })
    const compared = await within([], (protocol) => assertFollowed(protocol, spec, choice))
    const claims = await within(Object.keys(declared.properties), (protocol) => claimsOf(protocol, choice))
    for (const { property } of claims ?? []) {
      const found = plain.properties[property!]
      assert.ok(!found || !deniesRun(found), `A run decides "${property}", but the check says: ${found?.text}`)
    }
    return claims?.length ? 'a claim' : compared ? 'runs' : undefined
  },
}
