/**
 * Compares counterexamples with all others of the same length: each must have the fewest faults, and then the fewest
 * nodes.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { Action, Property, Protocol } from '../../../../protocols/model/index.js'
import type { TraceAction } from '../../../../server/common/report/trace/trace.js'
import { check } from '../../../../server/engine/checker/check.js'
import { effort, longTest, scaledTest } from '../../../effort.js'
import { isProgress, successors } from '../../../oracles/reference/actions.js'
import { type GlobalState, keyOfState } from '../../../oracles/reference/globalState.js'
import { initialStates } from '../../../oracles/reference/initialStates.js'
import { stemsOf } from '../../../oracles/reference/judging/fairPaths.js'
import { isViolating } from '../../../oracles/reference/judging/monitors.js'
import { refines } from '../../../oracles/reference/judging/refinement.js'
import { protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { replay } from '../../../oracles/reference/replay.js'
import { decides } from '../../../oracles/reference/search.js'
import { type AnyView, viewOf } from '../../../oracles/reference/view.js'
import { Counts, seedOr } from '../../../seeded.js'

/** Limit on the runs that are tried for a property. */
const most = 3_000

interface Cost {
  readonly faults: number
  readonly nodes: number
}

/** Least cost of all runs of a length that decide the property; `undefined` if there are too many runs. */
function leastCost(protocol: Protocol, name: string, length: number, inFlight: number): Cost | undefined {
  const property = protocol.properties[name] as unknown as Property<AnyView>
  const inside = (state: GlobalState) =>
    (protocol.within?.(viewOf(protocol, state) as never) ?? true) && state.network.length <= inFlight
  let tried = 0
  let least: Cost | undefined
  const offer = (faults: number, nodes: ReadonlySet<string>) => {
    const cost = { faults, nodes: nodes.size }
    if (!least || cost.faults < least.faults || (cost.faults === least.faults && cost.nodes < least.nodes)) least = cost
  }
  const walk = (state: GlobalState, left: number, faults: number, nodes: ReadonlySet<string>): boolean => {
    if (++tried > most) return false
    const enabled = successors(protocol, state)
    if (left === 0) {
      const stuck = !enabled.some(isProgress)
      const violating = property.kind === 'monitor' && isViolating(state.monitors[name]!)
      if (violating || decides(property, viewOf(protocol, state), stuck)) offer(faults, nodes)
      return true
    }
    return enabled.every(({ action, state: after }) => {
      if (!inside(after)) return true
      const cost = faults + Number(isFault(action))
      const acted = actorOf(action) === undefined ? nodes : new Set([...nodes, actorOf(action)!])
      if (left === 1 && (property.kind === 'step' || property.kind === 'refines')) {
        const [before, now] = [viewOf(protocol, state), viewOf(protocol, after)]
        if (property.kind === 'step' ? !property.predicate(before, now, action) : !refines(property, before, now))
          offer(cost, acted)
        return true
      }
      return walk(after, left - 1, cost, acted)
    })
  }
  return startsOf(protocol).every((state) => walk(state, length, 0, new Set())) ? least : undefined
}

/** Initial states within the bound. */
const startsOf = (protocol: Protocol) =>
  initialStates(protocol).filter((state) => protocol.within?.(viewOf(protocol, state) as never) ?? true)

const isFault = ({ type }: Action | TraceAction) =>
  ['duplicate', 'lose', 'crash', 'restart', 'join', 'leave', 'partition', 'byzantine'].includes(type)

const actorOf = (action: Action | TraceAction): string | undefined => ('node' in action ? action.node : undefined)

scaledTest('no run as short has fewer faults, or as many and fewer nodes', async () => {
  const counts = new Counts({ compared: effort(2, 26), withFaults: effort(2, 11) })
  const property = fc.property(protocolSpec, fc.constantFrom(2, 3), async (spec, inFlight) => {
    const protocol = protocolOf(spec)
    const report = await check(protocol, { inFlight, states: 300 }).catch(() => undefined)
    if (!report) return counts.add('refused')
    for (const { trace } of Object.values(report.properties)) {
      if (!trace?.least) continue
      replay(protocol, trace)
      const least = leastCost(protocol, trace.property, trace.steps.length, inFlight)
      if (!least) continue
      assert.deepEqual(trace.least, least, trace.property)
      if (protocol.network.duplication !== 'unbounded') {
        assert.equal(trace.steps.filter(({ action }) => isFault(action)).length, least.faults)
      }
      assert.equal(new Set(trace.steps.flatMap(({ action }) => actorOf(action) ?? [])).size, least.nodes)
      counts.add('compared')
      if (least.faults > 0) counts.add('withFaults')
    }
  })
  await counts.draw(property, { seed: seedOr(3) })
})

longTest('no stem of a lasso as short has fewer faults, or as many and fewer nodes', async () => {
  const counts = new Counts({ compared: 8, withFaults: 3 })
  const property = fc.property(protocolSpec, async (spec) => {
    const kinds = ['leadsTo', 'eventually', 'stabilizes', 'infinitelyOften'] as const
    const properties = spec.properties.map((each, index) => ({ ...each, kind: kinds[index % kinds.length]! }))
    const protocol = protocolOf({ ...spec, timing: undefined, properties })
    const report = await check(protocol, { states: 250, complete: true }).catch(() => undefined)
    if (!report) return counts.add('refused')
    const lassos = Object.values(report.properties).flatMap(({ trace }) => (trace?.least && trace.loop ? [trace] : []))
    if (!report.statistics.complete || lassos.length === 0) return counts.add('skipped')
    const { states, after } = exploredBy(protocol)
    for (const trace of lassos) {
      replay(protocol, trace)
      const { property: name, steps, loop, least } = trace
      const stems = stemsOf(protocol, states, after, name, loop!, most)
      if (!stems) continue
      const costs = stems.map(costOf).sort((a, b) => a.faults - b.faults || a.nodes - b.nodes)
      assert.deepEqual(least, costs[0], name)
      assert.deepEqual(costOf(steps.slice(0, loop).map(({ action }) => action)).nodes, least!.nodes)
      counts.add('compared')
      if (least!.faults > 0) counts.add('withFaults')
    }
  })
  await counts.draw(property, { seed: seedOr(4) })
})

const costOf = (actions: readonly (Action | TraceAction)[]): Cost => ({
  faults: actions.filter(isFault).length,
  nodes: new Set(actions.flatMap((action) => actorOf(action) ?? [])).size,
})

/** All states inside of the model. */
function exploredBy(protocol: Protocol) {
  const known = new Map<string, GlobalState>()
  const expanded = new Map<GlobalState, ReturnType<typeof successors>>()
  for (const state of startsOf(protocol)) {
    const key = keyOfState(protocol, state)
    if (!known.has(key)) known.set(key, state)
  }
  const open = [...known.values()]
  for (const state of open) {
    const next = successors(protocol, state)
    expanded.set(state, next)
    for (const { state: after } of next) {
      const key = keyOfState(protocol, after)
      if (known.has(key) || !(protocol.within?.(viewOf(protocol, after) as never) ?? true)) continue
      known.set(key, after)
      open.push(after)
    }
  }
  return { states: open, after: (state: GlobalState) => expanded.get(state) ?? successors(protocol, state) }
}
