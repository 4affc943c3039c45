import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { clockedEvents, happensBefore, networkHost } from '../../../../server/common/report/trace/vectorClocks.js'
import { anyTrace } from './traces.js'

test('vector clocks agree with reachability in the graph of local order and messages', async () => {
  await fc.assert(
    fc.property(anyTrace, (trace) => {
      const events = clockedEvents(trace)
      const reaches = reachable(trace)
      const nodes = trace.nodes.length
      assert.equal(events.length, nodes + trace.steps.length)
      events.forEach((first, i) => {
        events.forEach((second, j) => {
          assert.equal(happensBefore(first, second), reaches[i][j], `${i} before ${j}`)
        })
      })
    }),
    { seed: 1, numRuns: 150 },
  )
})

test('the vector clocks of nodes contain no events of the network', async () => {
  await fc.assert(
    fc.property(anyTrace, (trace) => {
      for (const { host, clock } of clockedEvents(trace)) {
        if (host !== networkHost) assert.equal(clock[networkHost], undefined)
      }
    }),
    { seed: 1, numRuns: 50 },
  )
})

/**
 * Does one event reach another along edges? An edge leads from the previous event of a host, and from the sending of a
 * message to its delivery.
 */
function reachable(trace: Trace): boolean[][] {
  const hosts = [
    ...trace.nodes.map(({ id }) => id),
    ...trace.steps.map(({ action }) => ('node' in action ? action.node : networkHost)),
  ]
  const sender = new Map<string, number>()
  for (const { id, from } of trace.initial.sent) sender.set(id, hosts.indexOf(from))
  const edges: [number, number][] = []
  hosts.forEach((host, index) => {
    const before = hosts.lastIndexOf(host, index - 1)
    if (index > 0 && before >= 0) edges.push([before, index])
  })
  trace.steps.forEach(({ action, sent }, index) => {
    const event = trace.nodes.length + index
    const from = 'message' in action ? sender.get(action.message) : undefined
    if (from !== undefined) edges.push([from, event])
    for (const { id } of sent) sender.set(id, event)
  })
  const reaches = hosts.map(() => hosts.map(() => false))
  // all edges lead forward, so in reverse order the events that the target reaches are already known
  for (const [from, to] of edges.sort((a, b) => b[0] - a[0])) {
    reaches[from][to] = true
    reaches[to].forEach((yes, other) => {
      if (yes) reaches[from][other] = true
    })
  }
  return reaches
}
