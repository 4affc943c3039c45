/**
 * Compares the verdict on logs of random protocols with a search that tries everything, in every order that the hosts
 * leave open.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type Action, type Protocol, ProtocolError, protocol } from '../../../../protocols/model/index.js'
import type { SystemLog } from '../../../../server/common/report/log.js'
import type { JsonValue } from '../../../../server/common/util/json.js'
import { unnoticed } from '../../../../server/engine/following/hiddenSteps.js'
import { conforms } from '../../../../server/features/logs/conforms.js'
import { followLog } from '../../../../server/features/logs/growing/followLog.js'
import { explains } from '../../../../server/tools/replay/claims.js'
import { effort, longTest, scaledTest, test } from '../../../effort.js'
import { client, server } from '../../../models/retry.js'
import { successors } from '../../../oracles/reference/actions.js'
import { initialStates } from '../../../oracles/reference/initialStates.js'
import { type ProtocolSpec, protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { Counts, seedOr } from '../../../seeded.js'
import { canHappen, contentOf, type Entry, seenOf } from './slowValidation.js'

const logOf = (steps: readonly object[]): SystemLog => ({
  type: 'log',
  version: 1,
  file: 'run.jsonl',
  format: 'jsonl',
  entries: steps.map((step, index) => ({
    ...{ place: `line ${index + 1}`, host: '', text: '', fields: {}, causes: [], seen: {} },
    step: step as { [word: string]: JsonValue },
  })),
})

/** Does a node stop or start? */
const isPresence = ({ type }: Action): boolean => ['crash', 'restart', 'join', 'leave'].includes(type)

function wordsOf({ host, action, hasContent: saysContent, hasSender: saysSender, after }: Entry): object {
  const seen = after && { state: after.state, ...(after.n !== undefined && { context: { n: after.n } }) }
  if (!action) return { at: host, ...seen }
  if (isPresence(action)) return { [action.type]: host, ...seen }
  if (action.type === 'input') return { input: action.event, at: host, ...seen }
  assert.ok(action.type === 'deliver' || action.type === 'duplicate')
  const { message, from } = action
  return { deliver: saysContent ? contentOf(message) : message.type, to: host, ...(saysSender && { from }), ...seen }
}

/** The protocol without time and byzantine nodes, because in timed models every step depends on the others. */
const plain = (spec: ProtocolSpec): ProtocolSpec => ({
  ...spec,
  properties: [],
  within: undefined,
  timing: undefined,
  faults: { ...spec.faults, byzantine: undefined, clockSkew: undefined },
})

/** Entries that hosts may write during a run, in order. */
function walk(of: Protocol, choices: readonly number[], details: readonly number[]): Entry[] {
  const starts = initialStates(of)
  let state = starts[(choices[0] ?? 0) % starts.length]!
  const entries: Entry[] = []
  for (const [index, choice] of choices.entries()) {
    const next = successors(of, state)
    if (next.length === 0) break
    const { action, state: after } = next[choice % next.length]!
    state = after
    if (unnoticed.includes(action.type) || !('node' in action)) continue
    const detail = details[index] ?? 0
    // the entry does not name a timer, because the reference names timers differently
    const hasDetail = action.type !== 'timer' && (isPresence(action) || (detail & 6) !== 0)
    const seen = (detail & 1) !== 0 ? seenOf(state, action.node) : undefined
    entries.push({
      host: action.node,
      ...(hasDetail && { action: action as Action }),
      hasContent: (detail & 2) !== 0,
      hasSender: (detail & 8) !== 0,
      ...(seen && { after: seen }),
    })
  }
  return entries
}

/** Verdict on the same log if it is written entry by entry, and the tables of the model are replaced all the time. */
async function grown(of: Protocol, { entries, file }: SystemLog, how: 'hosts' | 'written') {
  const news = async function* () {
    for (const entry of entries) yield { entries: [entry], isNewFile: false }
  }
  const { properties } = await followLog({
    ...{ protocol: of, log: { type: 'growingLog', file, news }, reading: {}, expect: {}, progress() {} },
    how: { hidden: unnoticed, ignoresCopies: true, states: 200_000, reorders: how === 'hosts', leastLocals: 1 },
    signal: new AbortController().signal,
  })
  return properties[explains]!
}

/** Limit on the combinations of a state and the entries so far that the slow search may try. */
const most = 300

scaledTest('random protocols: the verdict on a log is that of trying everything', async () => {
  const counts = new Counts({ holds: effort(4, 19), violated: effort(1, 5) })
  const tampered = fc.record({ at: fc.nat(), n: fc.nat(2), drop: fc.boolean(), really: fc.nat(3).map(Boolean) })
  const property = fc.property(
    protocolSpec,
    fc.array(fc.nat(100), { minLength: 4, maxLength: 9 }),
    fc.array(fc.nat(15), { minLength: 9, maxLength: 9 }),
    fc.array(fc.nat(5), { minLength: 9, maxLength: 9 }),
    tampered,
    async (spec, choices, details, order, change) => {
      let of: Protocol
      try {
        of = protocolOf(plain(spec))
      } catch (error) {
        if (error instanceof ProtocolError) return counts.add('refused')
        throw error
      }
      const run = walk(of, choices, details)
      const at = change.at % Math.max(1, run.length)
      if (change.really && run[at]) {
        if (change.drop) run.splice(at, 1)
        else if (run[at].after) run[at] = { ...run[at], after: { ...run[at].after, n: change.n } }
      }
      const lanes = [...new Set(run.map(({ host }) => host))].map((host) => run.filter((entry) => entry.host === host))
      // mixes the entries of the hosts in a new order
      let left = lanes.map((lane) => [...lane])
      const mixed: Entry[] = []
      for (let turn = 0; left.length > 0; turn++) {
        mixed.push(left[(order[turn] ?? 0) % left.length]!.shift()!)
        left = left.filter((lane) => lane.length > 0)
      }
      const inAnyOrder = canHappen(of, lanes, most)
      const asWritten = canHappen(of, [mixed], most)
      if (inAnyOrder === undefined || asWritten === undefined) return counts.add('tooLarge')
      const steps = mixed.map(wordsOf)
      const verdict = async (how: 'hosts' | 'written') => {
        const report = (await conforms(of, logOf(steps), { order: how })).properties[explains]!
        assert.notEqual(report.verdict, 'unknown', report.text)
        // An empty log that may still grow proves nothing.
        if (steps.length > 0) {
          const growing = await grown(of, logOf(steps), how)
          assert.equal(growing.verdict, report.verdict, growing.text)
        }
        return report
      }
      const hosts = await verdict('hosts')
      assert.equal(hosts.verdict === 'holds', inAnyOrder, hosts.text)
      const written = await verdict('written')
      assert.equal(written.verdict === 'holds', asWritten, written.text)
      counts.add(inAnyOrder ? 'holds' : 'violated')
      if (inAnyOrder && !asWritten) {
        counts.add('reordered')
        assert.match(hosts.text, /though not in the order in which they are written: line \d+ has to wait for line \d+/)
      }
    },
  )
  await counts.draw(property, { seed: seedOr(5) })
})

const jobs = protocol({
  name: 'Jobs',
  nodes: { client: { machine: client, count: 2 }, server: { machine: server } },
  network: { loss: 'unbounded' },
})

test('for a log with inconsistent clocks, an order that explains it is found and reported', async () => {
  const log = logOf([
    { deliver: 'done', to: 'client1', state: 'answered' },
    { deliver: 'work', from: 'client1', to: 'server1', context: { executed: 1 } },
  ])
  const { verdict, text, trace } = (await conforms(jobs, log)).properties[explains]!
  assert.equal(verdict, 'holds')
  assert.match(text, /line 1 has to wait for line 2\.$/)
  assert.match(trace!.steps[0]!.text, /\(line 2\)$/)
  const written = (await conforms(jobs, log, { order: 'written' })).properties[explains]!
  assert.equal(written.verdict, 'violated')
  const wrong = logOf([
    { deliver: 'done', to: 'client1', state: 'answered' },
    { at: 'server1', context: { executed: 2 } },
  ])
  const no = (await conforms(jobs, wrong)).properties[explains]!
  assert.equal(no.verdict, 'violated')
  assert.match(
    no.text,
    /^Line 1 of run\.jsonl is the first entry that the model does not allow: .* The log fits in no other order/,
  )
})

test('a wrong entry in a log with inconsistent clocks is reported at its own place', async () => {
  const log = logOf([
    { deliver: 'done', to: 'client1', state: 'answered' },
    { deliver: 'work', from: 'client1', to: 'server1', context: { executed: 1 } },
    { deliver: 'work', from: 'client2', to: 'server1', context: { executed: 5 } },
  ])
  const { verdict, text, trace } = (await conforms(jobs, log)).properties[explains]!
  assert.equal(verdict, 'violated')
  assert.match(text, /^Line 3 of run\.jsonl is the first .* Possible instead: .*executed 2/)
  assert.match(text, /in the order that explains most entries: 2 other entries can come before this one\./)
  assert.match(trace!.steps[0]!.text, /\(line 2\)$/)
})

longTest('many retries without a logged receiver are explained by one run', async () => {
  const retries = Array.from({ length: 1000 }, (_, index) => ({ timer: 'patience', at: `client${1 + (index % 2)}` }))
  const answer = { deliver: 'work', from: 'client1', to: 'server1', context: { executed: 1 } }
  const good = await conforms(jobs, logOf([...retries, answer]))
  assert.equal(good.properties[explains]!.verdict, 'holds')
  assert.ok(good.statistics.distinct < 300, `${good.statistics.distinct} states`)
  const bad = await conforms(jobs, logOf([...retries, { ...answer, context: { executed: 2 } }]))
  assert.equal(bad.properties[explains]!.verdict, 'violated')
})
