/** The option `regression` of `replay`: are the steps, or their nearest equivalent, still a counterexample of a property? */
import { type Protocol, ProtocolError, type RunStep, type RunStepKind } from '../../../protocols/model/index.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport, PropertyReport } from '../../common/report/report.js'
import { plural } from '../../common/util/amounts.js'
import { check, overallVerdict } from '../../engine/checker/index.js'
import { withImpliedProperty } from '../../engine/properties/index.js'
import { isLivenessIn } from '../../engine/search/index.js'
import { Model, withNumbersOf, withTick } from '../../engine/semantics/index.js'
import { isGone, taken } from './claims.js'
import { equivalentSteps } from './equivalentSteps.js'
import { widened } from './widened.js'

/** Limits on the states of the searches that judge a liveness property after the steps. */
const maxStates = { first: 10_000, last: 200_000 }

/** In a timed protocol, a backlog grows with every level of the search, and makes each state cost more than the last. */
const maxInFlightIfTimed = 64

/** Replays steps in a protocol. `hidden` are the kinds of steps that may come between them. */
export type Judge = (
  protocol: Protocol,
  steps: readonly RunStep[],
  how?: { readonly hidden?: readonly RunStepKind[]; readonly refusesMissingNames?: boolean },
) => Promise<CheckReport>

interface Regression {
  readonly declared: Protocol
  readonly property: string
  readonly tick: number | undefined
  readonly simulated: boolean
  readonly judge: Judge
}

interface Replayed {
  /** The declared protocol, or one with the budgets that the steps need. */
  readonly protocol: Protocol
  readonly steps: readonly RunStep[]
  readonly report: CheckReport
}

export async function testRegression(regression: Regression, steps: readonly RunStep[]): Promise<CheckReport> {
  const { declared, property, tick } = regression
  refuseWrongProperty(declared, property)
  const written = await replayed(regression, steps)
  const run = written.report.properties[taken]
  if (hasFailed(written, property)) return withVerdicts(written.report, property, failureOf(written, property))
  const searched = withTestedProperties(withNumbersOf(withTick(written.protocol, tick), steps), [property])
  const equivalent = await equivalentSteps(searched, steps)
  const isOther = equivalent.isViolation || (run.verdict === 'violated' && mayBeLiveness(regression))
  const nearest = isOther ? await replayed(regression, await equivalent.steps()) : written
  const continued = hasFailed(nearest, property) ? undefined : await afterSteps(nearest, regression)
  const after = continued?.properties[property]
  if (!hasFailed(nearest, property) && after?.verdict !== 'violated')
    return withVerdicts(written.report, property, { [isGone]: goneVerdict(run, property, continued) })
  const verdicts = { ...nearest.report.properties }
  if (after) {
    const expected = verdicts[property]?.expected
    verdicts[property] = { ...after, ...(expected && { expected, asExpected: expected === 'violated' }) }
  }
  const text = `${run.verdict === 'violated' ? `${run.text} ` : ''}${equivalentText}`
  const own = isOther ? { ...verdicts[taken], text } : run
  return withVerdicts({ ...nearest.report, properties: verdicts }, property, { [taken]: own })
}

const equivalentText = 'The nearest equivalent of the steps can be taken, so the edit is no fix.'

async function replayed(
  { declared, property, simulated, judge }: Regression,
  steps: readonly RunStep[],
): Promise<Replayed> {
  if (!simulated) {
    const plain = { protocol: declared, steps, report: await judge(declared, steps) }
    const { properties } = plain.report
    if (properties[taken].verdict !== 'violated' || properties[property]?.verdict === 'violated') return plain
  }
  const protocol = widened(declared, steps, simulated)
  // A simulation may go from one partition to the next without a heal.
  const cuts = steps.filter((step) => 'partition' in step || 'heal' in step).map((step) => 'partition' in step)
  const hidden = cuts.some((isCut, index) => isCut && cuts[index + 1]) ? (['heal'] as const) : []
  return { protocol, steps, report: await judge(protocol, steps, { hidden, refusesMissingNames: true }) }
}

/** The violation of another property is another bug. An unhandled error counts, because it may be what stops the run. */
const hasFailed = ({ report: { properties } }: Replayed, property: string): boolean =>
  Object.entries<PropertyReport>(properties).some(
    ([name, { kind, verdict, asExpected }]) =>
      verdict === 'violated' && (name === property || (kind === 'noUnhandledError' && !asExpected)),
  )

function failureOf({ report: { properties } }: Replayed, property: string): Record<string, PropertyReport> {
  const run = properties[taken]
  if (properties[property]?.verdict !== 'violated') return { [isGone]: goneVerdict(run, property, undefined) }
  return run.verdict === 'holds' ? { [taken]: run } : {}
}

/** @throws ProtocolError unless the protocol has the property, and a run can violate it */
function refuseWrongProperty(protocol: Protocol, property: string): void {
  const { properties } = withImpliedProperty(protocol)
  if (!Object.hasOwn(properties, property))
    throw new ProtocolError(`regression names the property "${property}", which "${protocol.name}" does not have.`)
  const { kind } = properties[property]
  if (traitsOf(kind).isGoal || kind === 'noUnreachableState')
    throw new ProtocolError(`regression names "${property}", which no single run can violate. Use check for it.`)
}

/** The protocol with only the properties that a regression test judges. A violated invariant would hide an error. */
export function withTestedProperties(protocol: Protocol, names: readonly string[]): Protocol {
  const tested = Object.entries(protocol.properties).filter(
    ([name, { kind }]) => names.includes(name) || kind === 'noUnhandledError',
  )
  return { ...protocol, properties: Object.fromEntries(tested) }
}

/** Turns the report of a replay into that of a regression test. @param own the verdicts on the run itself */
function withVerdicts(report: CheckReport, property: string, own: Record<string, PropertyReport>): CheckReport {
  const kept = Object.entries<PropertyReport>(report.properties).filter(
    ([name, { kind, expected }]) => name === property || kind === 'noUnhandledError' || expected !== undefined,
  )
  const properties = {
    ...(own[taken] && { [taken]: own[taken] }),
    ...Object.fromEntries(kept),
    ...(own[isGone] && own),
  }
  const all = Object.values(properties)
  const verdicts = all.map(({ verdict }) => verdict)
  return {
    ...report,
    regression: property,
    properties,
    verdict: overallVerdict(verdicts, true),
    asExpected: all.every((each) => each.asExpected),
  }
}

function mayBeLiveness({ declared, property, simulated }: Regression): boolean {
  const kind = declared.properties[property]?.kind
  // A simulated run in which a monitor waits too long is kept as a simulation, so these steps have made it fail.
  return traitsOf(kind).demand !== undefined && !(simulated && kind === 'monitor')
}

/**
 * Steps alone violate no liveness property: a fix such as a retry keeps them possible, and only adds a way out. So a
 * check goes on from their end. @returns `undefined` if the steps decide the test
 */
async function afterSteps(replayed: Replayed, regression: Regression): Promise<CheckReport | undefined> {
  const { steps, report } = replayed
  const { property, tick } = regression
  const isTaken = report.properties[taken].verdict === 'holds'
  if (!isTaken || !mayBeLiveness(regression) || !isLivenessIn(new Model(replayed.protocol), property)) return undefined
  const protocol = await withTimeoutBudget(replayed, regression)
  const options = { from: steps, only: [property], ...(tick && { tick }) }
  const isOpen = ({ properties }: CheckReport) => properties[property].verdict === 'unknown'
  // A limit on messages rules out the searches that close a backlog, so these have the first try.
  const first = await check(protocol, { ...options, states: maxStates.first })
  if (!isOpen(first) || first.limits.length === 0) return first
  const inFlight = protocol.timing.kind !== 'asynchronous' && { inFlight: maxInFlightIfTimed }
  const last = await check(protocol, { ...options, states: maxStates.last, ...inFlight })
  return isOpen(last) ? first : last
}

/** Widening removes `prematureTimeouts`, without which most searches never end. This raises it as far as the steps need. */
async function withTimeoutBudget({ protocol, steps }: Replayed, { declared, judge }: Regression): Promise<Protocol> {
  const { prematureTimeouts: own } = declared
  if (own === undefined || protocol === declared) return protocol
  const { trace, verdict } = (await judge({ ...protocol, prematureTimeouts: steps.length }, steps)).properties[taken]
  if (verdict !== 'holds' || !trace) return protocol
  const needed = trace.steps.filter(({ action }) => 'isPremature' in action).length
  return { ...protocol, prematureTimeouts: Math.max(own, needed) }
}

/** @param continued the check of a liveness property after the steps, or after their nearest equivalent */
function goneVerdict(run: PropertyReport, property: string, continued: CheckReport | undefined): PropertyReport {
  const after = continued?.properties[property]
  const open = { kind: 'run', verdict: 'unknown', asExpected: false } as const
  if (run.verdict === 'unknown') return { ...open, text: run.text }
  const isStuck = run.verdict === 'violated'
  // The old loop is impossible, and its nearest equivalent is to go on without a fault.
  const hasNoLoop = isStuck && continued?.established !== undefined && !continued.suspicions
  if (after?.verdict === 'unknown' && !hasNoLoop) {
    const search = `a search of at most ${plural(maxStates.last, 'state')} after them leaves “${property}” open`
    const advice = 'To learn why, pass the steps to `check` as `from`.'
    return { ...open, text: `${isStuck ? 'Similar' : 'The'} steps can still be taken, and ${search}. ${advice}` }
  }
  const outcome = isStuck
    ? `The steps before it do not violate “${property}”, and no similar run was found that does; other runs may.`
    : after
      ? `“${property}” holds in every run that begins with them.`
      : `They do not violate “${property}”; other runs may.`
  const text = `${run.text} ${outcome}`
  return {
    kind: 'run',
    verdict: 'holds',
    asExpected: true,
    text,
    ...(after?.bounds && { bounds: after.bounds }),
    ...(run.trace && { trace: { ...run.trace, purpose: 'witness', property: isGone, text } }),
  }
}
