/** The option `regression` of `replay`: are the steps still a counterexample of a property? */
import { type Protocol, ProtocolError, type RunStep } from '../../../protocols/model/index.js'
import { traitsOf } from '../../common/wire/propertyKinds.js'
import type { CheckReport, PropertyReport } from '../../common/wire/report.js'
import { plural } from '../../common/wire/text/amounts.js'
import { check, overall } from '../../engine/checker/index.js'
import { withImpliedProperty } from '../../engine/properties/index.js'
import { isOfPathsIn } from '../../engine/search/index.js'
import { Model } from '../../engine/semantics/index.js'
import { isGone, taken } from './claims.js'

/** Limit on the states of the search that judges a liveness property after the steps. */
const maxStatesAfterSteps = 200_000

interface Regression {
  readonly protocol: Protocol
  readonly property: string
  readonly steps: readonly RunStep[]
  readonly tick: number | undefined
  readonly simulated: boolean
}

/** @throws ProtocolError unless the protocol has the property, and a run can violate it */
export function refuseWrongProperty(protocol: Protocol, property: string): void {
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

/**
 * Turns the report of a replay into that of a regression test. A step that cannot be taken is no failure, and neither is
 * the violation of another property, which is another bug. An unhandled error is one, because it may be what stops the run.
 */
export async function asRegression(report: CheckReport, regression: Regression): Promise<CheckReport> {
  const { property } = regression
  const run = report.properties[taken]
  const kept = Object.entries<PropertyReport>(report.properties).filter(
    ([name, { kind, expected }]) => name === property || kind === 'noUnhandledError' || expected !== undefined,
  )
  const isViolated = report.properties[property]?.verdict === 'violated'
  const properties: Record<string, PropertyReport> = {
    ...(run.verdict === 'holds' && isViolated && { [taken]: run }),
    ...Object.fromEntries(kept),
  }
  if (!isViolated) {
    const found = await afterSteps(run, regression)
    const expected = properties[property]?.expected
    if (found?.verdict !== 'violated') properties[isGone] = goneVerdict(run, property, found)
    else {
      properties[taken] ??= run
      properties[property] = { ...found, ...(expected && { expected, asExpected: expected === 'violated' }) }
    }
  }
  const all = Object.values(properties)
  const verdicts = all.map(({ verdict }) => verdict)
  return { ...report, properties, verdict: overall(verdicts, true), asExpected: all.every((each) => each.asExpected) }
}

/**
 * Steps alone violate no liveness property: a fix such as a retry keeps them possible, and only adds a way out. So a
 * check goes on from their end. @returns `undefined` if the steps decide the test
 */
async function afterSteps(run: PropertyReport, regression: Regression): Promise<PropertyReport | undefined> {
  const { protocol, property, steps, tick, simulated } = regression
  const kind = protocol.properties[property]?.kind
  // A simulated run in which a monitor waits too long is kept as a simulation, so these steps have made it fail.
  const mayBeLiveness = traitsOf(kind).demand !== undefined && !(simulated && kind === 'monitor')
  if (run.verdict !== 'holds' || !mayBeLiveness || !isOfPathsIn(new Model(protocol), property)) return undefined
  const options = { from: steps, only: [property], states: maxStatesAfterSteps, ...(tick && { tick }) }
  return (await check(protocol, options)).properties[property]
}

/** @param after verdict on a liveness property after the steps */
function goneVerdict(run: PropertyReport, property: string, after: PropertyReport | undefined): PropertyReport {
  const open = { kind: 'run', verdict: 'unknown', asExpected: false } as const
  if (run.verdict === 'unknown') return { ...open, text: run.text }
  if (after?.verdict === 'unknown') {
    const search = `a search of at most ${plural(maxStatesAfterSteps, 'state')} after them leaves “${property}” open`
    const advice = 'To learn why, pass the steps to `check` as `from`.'
    return { ...open, text: `The steps can still be taken, and ${search}. ${advice}` }
  }
  const isStuck = run.verdict === 'violated'
  const outcome = after
    ? `“${property}” holds in every run that begins with them.`
    : `${isStuck ? 'The steps before it' : 'They'} do not violate “${property}”; other runs may.`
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
