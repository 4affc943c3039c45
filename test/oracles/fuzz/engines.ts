import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import { pure } from '../../../server/engine/confinement/index.js'
import { coreSearch, directSearch } from '../../../server/engine/search/assemble.js'
import { CoreExpander } from '../../../server/engine/search/core/coreExpander.js'
import type { Limits } from '../../../server/engine/search/limits.js'
import type { Reductions } from '../../../server/engine/search/options.js'
import { ReductionRefused } from '../../../server/engine/search/reductions/refusal.js'
import type { Search } from '../../../server/engine/search/search.js'
import { Model } from '../../../server/engine/semantics/index.js'
import { withEagerCaches } from '../../server/engine/search/eagerCaches.js'
import { searchedCompactly } from '../../server/engine/search/storage/compactSearches.js'
import { searchedReduced } from '../../server/strategies/reductions/reducedSearches.js'
import type { Expected } from '../reference/agreement.js'
import { replay } from '../reference/replay.js'
import { checkInOwnTicks, isDrawnFiner } from '../reference/time/ownTicks.js'

/**
 * create of the second search. `2 threads` and so on use the threads from the first level on. `2 compact`
 * and so on are that many threads with a compact table.
 */
export type Engine =
  | 'plain'
  | '2 threads'
  | '3 threads'
  | '5 threads'
  | '1 compact'
  | '2 compact'
  | '3 compact'
  | 'depth-first'
  | 'random'
  | 'priority'
  | 'hunt'
  | 'symmetry'
  | 'symmetry, 2 threads'
  | 'partial order'
  | 'partial order, 2 threads'
  | 'both reductions'
  | 'both reductions, 2 threads'

interface SearchKind {
  /** 0 for the plain search in TypeScript. */
  readonly threads: number
  readonly isCompact?: boolean
}

/** @throws AssertionError if the engine and the reference disagree */
export async function agreeOn(engine: Engine, protocol: Protocol, expected: Expected): Promise<void> {
  switch (engine) {
    case 'depth-first':
      return depthFirst(protocol, expected)
    case 'random':
    case 'priority':
    case 'hunt':
      return walks(engine, protocol, expected)
    case 'symmetry':
      return reduced({ symmetry: true }, protocol, expected)
    case 'symmetry, 2 threads':
      return reducedInThreads({ symmetry: true }, protocol, expected)
    case 'partial order':
      return reduced({ partialOrder: true }, protocol, expected)
    case 'partial order, 2 threads':
      return reducedInThreads({ partialOrder: true }, protocol, expected)
    case 'both reductions':
      return reduced({ symmetry: true, partialOrder: true }, protocol, expected)
    case 'both reductions, 2 threads':
      return reducedInThreads({ symmetry: true, partialOrder: true }, protocol, expected)
    case 'plain':
      return levels({ threads: 0 }, protocol, expected)
    default:
      return withEagerCaches(() =>
        levels({ threads: Number(engine[0]), isCompact: engine.endsWith('compact') }, protocol, expected),
      )
  }
}

/**
 * A depth-first search must find the same states and verdicts if no limit on levels cuts. Its traces must be runs in
 * any case.
 */
async function depthFirst(protocol: Protocol, { answer, limits }: Expected) {
  const report = await checkInOwnTicks(protocol, { ...limits, complete: true, order: 'depth-first' })
  const { distinct, generated, outside } = report.statistics
  const whole = limits.depth === undefined
  if (whole) {
    const { distinct, generated, outside } = answer
    assert.deepEqual(
      { ...report.statistics, distinct, generated, outside },
      report.statistics,
      'the size of the space, depth-first',
    )
  }
  assert.ok(distinct <= generated && outside <= generated)
  for (const [name, { verdict, trace }] of Object.entries(report.properties)) {
    if (whole) assert.equal(verdict, answer.properties[name]!.verdict, `${name}, depth-first`)
    if (trace) replay(protocol, trace)
  }
}

/**
 * A search with a reduction, if the protocol allows it, must give the same verdicts with no more states, and traces
 * that are runs. With symmetry alone the lengths must be equal too. If a limit cuts the state space, the reduced space is a
 * different one, and only decided verdicts must agree.
 */
async function reduced(reductions: Reductions, protocol: Protocol, { answer, limits }: Expected) {
  let report: CheckReport
  try {
    report = await checkInOwnTicks(protocol, { ...limits, complete: true, reductions })
  } catch (error) {
    if (error instanceof ReductionRefused) return
    throw error
  }
  const what = `reduced by ${Object.keys(reductions)}`
  const whole = Object.values(answer.cut).every((cut) => cut === 0)
  if (whole) assert.ok(report.statistics.distinct <= answer.distinct, what)
  for (const [name, { kind, verdict, trace }] of Object.entries(report.properties)) {
    const { verdict: known, length } = answer.properties[name]!
    const fits = verdict === known || (!whole && [verdict, known].includes('unknown'))
    assert.ok(fits, `${name} is ${known}, ${verdict} ${what}`)
    if (isDrawnFiner(report.properties[name]!)) continue
    if (whole && !reductions.partialOrder) assert.equal(trace?.steps.length, length, `${name} ${what}`)
    assert.equal(trace !== undefined, verdict === (kind === 'reachable' ? 'holds' : 'violated'), `${name} ${what}`)
    if (trace) replay(protocol, trace)
  }
}

/** A reduced search must have the same result in two threads as in one, down to the traces. */
async function reducedInThreads(reductions: Reductions, protocol: Protocol, expected: Expected) {
  await reduced(reductions, protocol, expected)
  const { limits } = expected
  for (const complete of [true, false]) {
    const alone = await searchedReduced(protocol, { reductions, threads: 1, limits, complete })
    assert.deepEqual(await searchedReduced(protocol, { reductions, threads: 2, limits, complete }), alone)
  }
}

/** Traces of random walks must be runs, and walks must not report more than their traces show. */
async function walks(order: 'random' | 'priority' | 'hunt', protocol: Protocol, { answer, limits }: Expected) {
  const { inFlight } = limits
  const report = await checkInOwnTicks(protocol, { inFlight, order, depth: 12, states: 60, seconds: 0.05 })
  const complete = Object.values(answer.cut).every((cut) => cut === 0)
  for (const [name, { kind, verdict, trace }] of Object.entries(report.properties)) {
    const decided = kind === 'reachable' ? 'holds' : 'violated'
    assert.ok(verdict === 'unknown' || verdict === decided, `${name} is ${verdict} by ${order} walks`)
    const hasRun = trace !== undefined || isDrawnFiner(report.properties[name]!)
    assert.equal(hasRun, verdict === decided, `${name} by ${order} walks`)
    if (trace) replay(protocol, trace)
    if (complete && trace) assert.equal(answer.properties[name]!.verdict, verdict, `${name} by ${order} walks`)
  }
}

/**
 * Compares the levels of the plain search, or of the core with several threads. With threads, also a search that stops
 * as soon as everything is decided must give the same numbers as the plain search.
 */
async function levels(kind: SearchKind, protocol: Protocol, { ordered: answer, limits }: Expected) {
  const { threads } = kind
  const decided = Object.entries(answer.properties).filter(
    ([, { length, repeats }]) => length !== undefined && !repeats,
  )
  await searched(kind, protocol, limits, true, (search) => {
    assert.deepEqual(
      {
        distinct: search.states.size,
        generated: search.generated,
        depth: search.schedule.depth,
        outside: search.outside,
        cut: [search.cutByDepth, search.cutByInFlight],
        lengths: lengths(search),
      },
      {
        distinct: answer.distinct,
        generated: answer.generated,
        depth: answer.depth,
        outside: answer.outside,
        cut: [answer.cut.depth, answer.cut.inFlight],
        lengths: Object.fromEntries(decided.map(([name, { length }]) => [name, length])),
      },
      threads ? `${threads} threads` : 'the plain search',
    )
  })
  if (threads === 0 || decided.length === 0) return
  const properties = Object.fromEntries(decided.map(([name]) => [name, protocol.properties[name]!]))
  const ended = (by: SearchKind) =>
    searched(by, { ...protocol, properties }, limits, false, (search) => {
      const { configurations: _, ...counts } = search.result.counts
      return { counts, lengths: lengths(search) }
    })
  assert.deepEqual(await ended(kind), await ended({ threads: 0 }), `ended by what was asked, in ${threads} threads`)
}

/**
 * Searches to the end.
 *
 * @param tell reads the result from the search
 */
async function searched<T>(
  { threads, isCompact }: SearchKind,
  protocol: Protocol,
  limits: Limits,
  complete: boolean,
  tell: (search: Search) => T,
): Promise<T> {
  if (isCompact) return searchedCompactly(protocol, { threads, from: 5, limits, complete }, tell)
  const model = pure(() => new Model(protocol))
  const search = pure(() => (threads ? coreSearch : directSearch)(model, { ...limits, complete }))
  const core = search.expander instanceof CoreExpander ? search.expander : undefined
  core?.startThreads(threads, 1)
  try {
    while (core && !core.threadsReady) await sleep(1)
    pure(() => search.run(() => 0, Number.POSITIVE_INFINITY))
    return tell(search)
  } finally {
    core?.stopThreads()
  }
}

/** Length of the trace that decides each property. */
function lengths({ states, findings }: Search) {
  const level = (state: number): number => {
    const before = states.predecessor(state)
    return before < 0 ? 0 : level(before) + 1
  }
  return Object.fromEntries(findings.map(({ property, state, last }) => [property, level(state) + (last ? 1 : 0)]))
}
