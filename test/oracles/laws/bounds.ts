/** What `within` means: where a counterexample may leave it, and what a `holds` says of more messages. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type PropertyKinds, type Protocol, protocol } from '../../../protocols/model/index.js'
import { traitsOf as traitsOfKind } from '../../../server/common/report/propertyKinds.js'
import type { CheckReport, PropertyReport } from '../../../server/common/report/report.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { replay } from '../../../server/tools/replay/index.js'
import { isAtBorder } from '../reference/beyondBound.js'
import { hasIgnoredBound } from '../reference/tightBound.js'
import type { AnyView } from '../reference/view.js'
import { stepsOf, withTickOf } from './counterexamples.js'
import { protocolSpec, withinSpec } from './random/drawProtocols.js'
import { messageTypes, type Rule } from './random/machines.js'
import { definitionOf, type ProtocolSpec, traitsOf, withActorOptions } from './random/protocols.js'
import { boundsMessages, readsContents, type WithinSpec, withinOf } from './random/within.js'
import {
  assertNothingHidden,
  assertSameVerdicts,
  checked,
  isBoundedHolds,
  type Law,
  unlessRefused,
} from './support/law.js'

/** The part of a bound that excuses runs: all of it, but for a number of messages whose contents it does not read. */
const binding = (within: WithinSpec): WithinSpec => (readsContents(within) ? within : { ...within, length: undefined })

/** The protocol with two more invariants: that a state is inside a bound, and that it is inside its binding part. */
function withInvariants(spec: ProtocolSpec, bound: WithinSpec): Protocol {
  const definition = definitionOf(spec)
  const properties = (make: PropertyKinds<AnyView>) => ({
    ...definition.properties?.(make as never),
    inside: make.always(withinOf(bound, traitsOf(spec))),
    binding: make.always(withinOf(binding(bound), traitsOf(spec))),
  })
  return protocol({ ...definition, properties } as never)
}

/** Names of the properties that a trace violates when it is replayed without the bound, unless that is refused. */
async function violatedBy(trace: Trace, spec: ProtocolSpec): Promise<string[] | undefined> {
  const free = withInvariants({ ...withTickOf(trace, spec), within: undefined }, spec.within!)
  const report = await unlessRefused(() => replay(free, stepsOf({ ...trace, loop: undefined })))
  if (!report) {
    // The bound may have kept the check from a step that is refused. A replay looks at all steps of its states.
    assert.equal(await checked(free, { complete: true }), undefined, 'only the replay is refused without the bound')
    return undefined
  }
  const { properties } = report
  assert.notEqual(properties['the run can be taken']!.verdict, 'violated', `the trace of "${trace.property}" is no run`)
  return Object.keys(properties).filter((name) => properties[name]!.verdict === 'violated')
}

async function assertRunsInside({ properties }: CheckReport, spec: ProtocolSpec): Promise<void> {
  for (const [name, property] of Object.entries(properties)) {
    const { kind, trace, anyMessages } = property
    if (!trace) continue
    const whole = await violatedBy(trace, spec)
    if (whole && isAtBorder(property)) {
      assert.ok(whole.includes('inside'), `the trace of "${name}" stays inside the bound, and says otherwise`)
      assert.ok(kind !== 'always' || whole.includes(name), `the trace of "${name}" does not violate it`)
      if (trace.steps.length === 0) continue
    }
    // The last step of a counterexample to a safety property may leave any bound.
    const mayLeave = isAtBorder(property) || (anyMessages && trace.loop === undefined && trace.purpose === 'violation')
    const violated = mayLeave ? await violatedBy({ ...trace, steps: trace.steps.slice(0, -1) }, spec) : whole
    if (!violated) continue
    assert.ok(!violated.includes('binding'), `the trace of "${name}" leaves the bound`)
    assert.ok(
      anyMessages || !violated.includes('inside'),
      `the trace of "${name}" has more messages, and does not say so`,
    )
  }
}

/** If a run leaves the bound, its first state beyond it violates `inside`. */
function assertBorderJudged(report: CheckReport, free: CheckReport): void {
  if (free.properties.inside!.verdict !== 'violated') return
  assert.notEqual(report.properties.inside!.verdict, 'holds', 'the first state beyond the bound is not judged')
}

/** A `holds` names the bounds that have cut its search, and none of them is a number of messages that is too small. */
async function assertEarned(report: CheckReport, checkedProtocol: Protocol): Promise<void> {
  const holding = Object.entries(report.properties).filter(([, { verdict, trace }]) => verdict === 'holds' && !trace)
  for (const [name, { bounds = [], anyMessages }] of holding) {
    const isCut = report.statistics.outside > 0 && !anyMessages && !isAboutPaths(report.properties[name]!)
    assert.ok(bounds.length > 0 || !isCut, `"${name}" names no bound`)
    assert.ok(!bounds.some(({ kind, alwaysCuts }) => kind === 'messages' && (alwaysCuts || anyMessages)), name)
  }
  if (!report.statistics.complete) return
  const direct = await checked(checkedProtocol, { order: 'depth-first' })
  if (!direct?.statistics.complete) return
  assert.equal(hasIgnoredBound(direct), hasIgnoredBound(report), 'a depth-first search ignores the same bound')
  for (const [name, { bounds, anyMessages }] of holding) {
    const other = direct.properties[name]!
    if (other.anyMessages === anyMessages && !anyMessages) assert.deepEqual(other.bounds, bounds, `bounds of "${name}"`)
  }
}

const isAboutPaths = ({ kind }: PropertyReport): boolean => traitsOfKind(kind).decidedBy === 'path'

const burst: Rule = {
  ...{ in: 's0', on: 'after', guard: undefined, target: 's1' },
  actions: messageTypes.map((type) => ({ do: 'send', type, to: 0 })),
}

/** Few random machines reach a bound, so the first role also sends one message of each type after a timeout. */
function withBurst({ roles: [first, ...others], ...spec }: ProtocolSpec): ProtocolSpec {
  const machine = { ...first!.machine, entry: [], rules: [burst, ...first!.machine.rules] }
  return { ...spec, fuel: spec.fuel && 2, roles: [{ ...first!, machine }, ...others] }
}

export const bounds: Law = {
  // No other bound cuts runs, and a trace tells its initial state.
  protocols: fc.tuple(protocolSpec.map(withBurst), withinSpec).map(([spec, within]) => ({
    ...withActorOptions(spec, (actor) => (actor.in === 'spawned' ? { max: undefined } : {})),
    ...{ within, starts: undefined, growing: spec.growing && { keys: ['data'] } },
  })),
  async verify({ spec }) {
    const within = spec.within!
    const report = await checked(withInvariants(spec, within))
    if (!report) return undefined
    await assertRunsInside(report, spec)
    await assertEarned(report, withInvariants(spec, within))
    for (const [name, { verdict, trace, anyMessages = false }] of Object.entries(report.properties)) {
      if (verdict === 'holds' && !trace && boundsMessages(within) && !within.whenQuiet)
        assert.notEqual(anyMessages, isBoundedHolds(report, name), `what "${name}" says of any number of messages`)
    }
    const free = await checked(withInvariants({ ...spec, within: undefined }, within))
    if (free) assertBorderJudged(report, free)
    // If all runs reach the goal inside the bound, it does not matter how they go on.
    if (free)
      assertNothingHidden(free, report, 'in the bound', (name) => report.properties[name]!.kind === 'eventually')
    const wider = await checked(withInvariants({ ...spec, within: { ...within, length: undefined } }, within))
    const isLifted = (name: string) => report.properties[name]!.anyMessages === true
    if (wider) assertNothingHidden(wider, report, 'with any number of messages', isLifted)
    if (hasIgnoredBound(report)) {
      if (wider) assertSameVerdicts(wider, report, 'a bound that is ignored')
      return 'a bound that is ignored'
    }
    if (Object.values(report.properties).some(isAtBorder)) return 'a violation beyond the bound'
    return report.statistics.outside > 0 ? 'a bound that cuts' : undefined
  },
}
