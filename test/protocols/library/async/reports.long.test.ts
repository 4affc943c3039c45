import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import {
  check,
  doubt,
  fromAsync,
  protocol,
  rowStore,
  simulate,
  type TransactionIsolation,
} from '../../../../server/api.js'
import { messagesOf } from '../../../../server/common/report/trace/actions.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { laneLines } from '../../../../server/common/text/lanes.js'
import { callLabels } from '../../../../server/common/wording/trace/awaits.js'
import { counting, db, increment, incrementLocked, sleep } from './models.js'

const labelsOf = (trace: Trace): string[] => [...messagesOf(trace).values()].map((each) => callLabels(each)[0])
const onlyMutants = { faults: false, wider: false, threads: 1, expect: [] }

test('a race shows its calls, replies, runs and lines, and no bookkeeping', async () => {
  const racing = protocol({
    name: 'Racing',
    nodes: { api: { machine: fromAsync({ db }, ({ db }) => increment(db)) }, db: { machine: db } },
    inputs: { api: [{ event: { type: 'add' }, max: 2 }] },
    properties: ({ step }) => ({
      grows: step(
        (before, after, action) =>
          Object(action).message?.type !== 'write' || after.db[0].context.count > before.db[0].context.count,
      ),
    }),
  })
  const trace = (await check(racing)).properties.grows.trace!
  const ofRun = (run: string) => ['read → 0', 'read()', 'write → done', 'write(1)'].map((text) => `${run} ${text}`)
  const labels = [...messagesOf(trace).values()].map((each) => `#${each.awaited!.run} ${callLabels(each)[0]}`)
  assert.deepEqual(labels.sort(), ['#1', '#2'].flatMap(ofRun))
  const lanes = laneLines(
    trace,
    trace.steps.map((step, at) => ({ step, first: at + 1, last: at + 1 })),
    100,
  )
  assert.match(lanes!.join('\n'), /api1 #2.*write\(1\) ─+▶● {2}models\.js:\d+/s)
  const shown = [trace.matters, trace.steps.map(({ text, nodes, changes }) => [text, nodes, changes])]
  assert.doesNotMatch(JSON.stringify(shown), /history|runs|\$call|\$answers|waitingCalls/)
})

test('timers and failed calls keep their awaits, also in a simulation', async () => {
  const failing = counting((db) => sleep(5).then(() => db.add()), 1, { failures: { max: 1, probability: 0.9 } })
  const { steps } = (await check(failing)).properties.counted.trace!
  assert.deepEqual(
    steps.map(({ awaited }) => awaited?.call),
    ['sleep', 'db.add'],
  )
  assert.match(steps[0].text, /it chooses request lost; run #1 awaits db\.add/)
  const simulated = await simulate(counting(increment, 2), { runs: 5, threads: 1 })
  assert.match(JSON.stringify(simulated), /db1 receives write\(1\) from worker\d, for run #1/)
})

test('doubt leaves out each awaited call, and nothing of the library', async () => {
  const { mutants } = await doubt(counting(incrementLocked, 2), onlyMutants)
  assert.deepEqual(mutants.map(({ name, outcome }) => `${name}: ${outcome}`).sort(), [
    'db: unlock with true for state.holder !== this.caller: killed',
    'worker: increment without db.write(): killed',
    'worker: incrementLocked without db.lock(): killed',
    'worker: incrementLocked without db.unlock(): killed',
  ])
  for (const { place, code } of mutants.filter(({ kind }) => kind === 'call')) {
    const [, file, line] = /^(.*):(\d+):\d+$/.exec(place!)!
    assert.equal(readFileSync(file, 'utf8').split('\n')[Number(line) - 1].trim(), `${code};`)
  }
})

function adding(isolation: TransactionIsolation) {
  const db = rowStore({ items: [{ id: 'a', count: 0 }] })
  const api = fromAsync(
    { db },
    ({ db }) =>
      db.transaction(
        async (tx) => {
          const item = await tx.items.get('a')
          return tx.items.update({ id: 'a' }, { count: item!.count + 1 })
        },
        { isolation },
      ),
    { atStart: true },
  )
  return protocol({
    name: isolation,
    nodes: { db: { machine: db }, api: { machine: api, count: 2 } },
    properties: ({ quiescent }) => ({
      counted: quiescent(
        ({ db, api }) => db[0].context.tables.items[0].count === api.filter(({ context }) => context.result).length,
      ),
    }),
  })
}

test('doubt tells which isolation level is needed', async () => {
  const fatesAt = async (level: TransactionIsolation) =>
    (await doubt(adding(level), onlyMutants)).mutants.map(({ name, outcome }) => `${name}: ${outcome}`)
  assert.deepEqual(await fatesAt('serializable'), ['db: repeatable read for serializable: survived'])
  assert.deepEqual(await fatesAt('repeatable read'), ['db: read committed for repeatable read: killed'])
})

test('a store has no gaps in coverage, and its statements are drawn as they are written', async () => {
  const { vacuity, exercised, warnings } = await check(adding('repeatable read'))
  assert.deepEqual([...vacuity.transitions, ...vacuity.unsentMessages, ...vacuity.states, ...(warnings ?? [])], [])
  assert.deepEqual(
    exercised?.flatMap(({ transitions }) => transitions),
    [],
  )
  const labels = labelsOf((await check(adding('read committed'))).properties.counted.trace!)
  for (const label of ['update(items, {id: a}, {count: 1})', 'commit()']) assert.ok(labels.includes(label), label)
})
