import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type Protocol, protocol } from '../../../../../protocols/model/index.js'
import { argumentText, proofReasonText } from '../../../../../server/common/wording/proofs.js'
import { obstacleToProofs } from '../../../../../server/engine/checker/anyMessages.js'
import { withOnlyProperties } from '../../../../../server/engine/checker/attempts/attempt.js'
import { inTask, pure } from '../../../../../server/engine/confinement/index.js'
import { declaredNames } from '../../../../../server/engine/properties/implied.js'
import { effort, scaledTest, test } from '../../../../effort.js'
import { messageSets } from '../../../../oracles/laws/messageSets.js'
import { variedBy } from '../../../../oracles/laws/random/drawProtocols.js'
import { protocolOf } from '../../../../oracles/laws/random/protocols.js'
import { unlessRefused } from '../../../../oracles/laws/support/law.js'
import { seedsFrom } from '../../../../seeded.js'
import { drawnTables } from './drawnTables.js'
import { voter } from './election.js'
import { assertTrueInRuns } from './factsInRuns.js'
import { searchedProofs } from './searchedProofs.js'

const election = protocol({
  name: 'election',
  nodes: { server: { machine: voter, count: 5 } },
  properties: ({ always, step }) => ({
    'one leader': always(({ server }) => server.filter((node) => node.matches('leader')).length <= 1),
    'few votes': always(({ server }) => server[0].context.votes.length < 2),
    'for life': step((before, after) => !before.server[0].matches('leader') || after.server[0].matches('leader')),
  }),
}) as unknown as Protocol

const proofOf = (name: string) => searchedProofs(withOnlyProperties(election, [name])).proved.get(name)!

test('the lemmas of an election become a quorum and a single vote, with their transitions', () => {
  assert.deepEqual(proofOf('one leader').reasons.map(proofReasonText), [
    'A server is in `leader` only after receiving `vote` from at least 2 nodes (with itself, a majority of 5). See: candidate on vote; candidate always [hasWon] → leader',
    'A server sends `vote` to at most one node. See: free on ask → follower',
    'Once it has sent `vote`, a server is never in `leader`. See: free on ask → follower',
  ])
})

test('a proof without lemmas says which values and steps there are', () => {
  const proof = proofOf('few votes')
  assert.match(argumentText({ kind: 'always', proof }), /as long as each two can occur together/)
  assert.match(proof.reasons[0].text, /^A server’s `votes` is always `\[\]`(, `\[server\d\]`){4} or `\[server\d\]`\.$/)
  assert.equal(
    proofOf('for life').reasons[0].text,
    'A server never goes from being in `leader` to being outside `leader`.',
  )
})

test('random runs refute a quorum that is too large', () => {
  const { proved, search } = searchedProofs(withOnlyProperties(election, ['one leader']))
  const [reason] = proved.get('one leader')!.reasons
  assert.ok(reason.fact.kind === 'needs')
  const wrong = { ...reason, fact: { ...reason.fact, senders: 3 } }
  assertTrueInRuns(search.model, [reason], 100)
  assert.throws(() => assertTrueInRuns(search.model, [wrong], 100), /a run refutes/)
})

const max = { work: 100_000, runs: 60 }

/** @returns the number of facts that were judged */
function judgeFacts(declared: Protocol): number {
  const provable = withOnlyProperties(
    declared,
    declaredNames(declared).filter((name) => !obstacleToProofs(withOnlyProperties(declared, [name]))),
  )
  if (obstacleToProofs(provable)) return 0
  const { proved, search } = searchedProofs(provable, max.work)
  const reasons = [...proved.values()].flatMap((proof) => proof.reasons)
  if (reasons.length > 0) assertTrueInRuns(search.model, reasons, max.runs)
  return reasons.length
}

const drawnWithFeatures = async (seed: number): Promise<Protocol> =>
  protocolOf(variedBy(seed, (await fc.sample(fc.noBias(messageSets.protocols), { seed, numRuns: 1 }))[0], false))

scaledTest('no run of a generated protocol refutes a fact', async (context) => {
  const seeds = seedsFrom(1, effort(2, 40))
  let judged = 0
  for (const seed of seeds) {
    for (const draw of [drawnTables, drawnWithFeatures])
      judged +=
        (await unlessRefused(async () => {
          const drawn = await draw(seed)
          return inTask(() => pure(() => judgeFacts(drawn)))
        })) ?? 0
  }
  context.diagnostic(`${judged} facts`)
  assert.ok(judged >= Math.ceil(seeds.length / 5))
})
