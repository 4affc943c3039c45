/** Metrics in the text of a simulation: few of them, with units, and for a role instead of each node. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setup } from 'xstate'
import { type Message, poisson, protocol, reply, seconds, send, workload } from '../../../../protocols/model/index.js'
import { plain, simulationText } from '../../../../server/common/text/index.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'

const agent = setup({ types: { events: {} as { type: 'call' } | Message<{ type: 'advice' }> } }).createMachine({
  on: { call: { actions: send('expert1', { type: 'question' }) }, advice: {} },
})
const expert = setup({ types: { events: {} as Message<{ type: 'question' }> } }).createMachine({
  initial: 'fresh',
  states: {
    fresh: { on: { question: { target: 'asked', actions: reply({ type: 'advice' }) } } },
    asked: { on: { question: { actions: reply({ type: 'advice' }) } } },
  },
})
const office = protocol({
  name: 'An office',
  nodes: { agent: { machine: agent, count: 6 }, expert: { machine: expert } },
  properties: ({ reachable }) => ({ 'a first question': reachable(({ expert }) => expert[0].matches('asked')) }),
})

const calls = (timeline: readonly { at: number; fault: 'crash'; node: string }[] = []) =>
  simulate(office, {
    duration: seconds(20),
    timeline,
    nodes: { agent: { service: 5 }, expert: { service: 20 } },
    workload: workload.open({ to: 'agent', arrivals: poisson(10), event: { type: 'call' } }),
  })

const layout = { style: plain, width: 110 }
/** The part between the verdicts and the final remarks. */
const numbersIn = (text: string) => text.split('\n\n').slice(3, -1).join('\n')

test('ten numbers with their units, the nodes of a role together; all where they are asked for', async () => {
  const report = await calls()
  const few = numbersIn(simulationText(report, { ...layout, verbose: false }))
  const rows = few.split('\n').filter((row) => /^ {2}\S/.test(row))
  assert.equal(rows.length, 11, few)
  assert.match(rows[10], /^ {2}\d+ more numbers with --verbose$/)
  assert.match(few, /^ {2}busy at an agent +[\d.]+% +\(agent1 [\d.]+%, agent2/m)
  assert.match(few, /^ {2}time at an agent \(ms\) /m)
  assert.doesNotMatch(few, /^ {2}(busy at|queue of|time at) agent\d/m)
  const all = simulationText(report, { ...layout, verbose: true })
  for (const name of ['busy at agent6', 'time at agent6 (ms)', 'question sent'])
    assert.ok(all.includes(`  ${name} `), name)
})

test('a percentile is shown only if there are enough values', async () => {
  const report = await calls()
  const heads = (count: number) => {
    const histograms = report.histograms.slice(0, 1).map((histogram) => ({ ...histogram, count }))
    return / mean .*/
      .exec(simulationText({ ...report, histograms }, layout))?.[0]
      .trim()
      .split(/ +/)
  }
  assert.deepEqual(heads(9), ['mean', 'p50', 'max'])
  assert.deepEqual(heads(999), ['mean', 'p50', 'p90', 'p99', 'max'])
  assert.deepEqual(heads(10_000), ['mean', 'p50', 'p90', 'p99', 'p99.9', 'p99.99', 'max'])
})

test('a moment is counted from the start, and from the crash before it', async () => {
  const text = simulationText(await calls([{ at: 3, fault: 'crash', node: 'agent6' }]), layout)
  assert.match(text, /^ {2}a first question +[\d.]+ ms after the start, [\d.]+ ms after agent6 crashed$/m)
})

test('measurements that plots show are not repeated in the text', async () => {
  const report = await calls()
  const text = simulationText(report, layout, true)
  assert.doesNotMatch(text, /busy at| mean |messages sent/)
  assert.match(text, /^No violation found · An office · /)
})
