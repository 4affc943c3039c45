/** Lets the checker play the adversary from the current moment of a walk. */
import type { Protocol } from '../../../protocols/model/index.js'
import { walked } from '../../common/report/exploring/exploring.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport } from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { plural } from '../../common/util/amounts.js'
import { establishedText } from '../../common/wording/established.js'
import { checkWith } from '../../engine/checker/index.js'
import { inTask } from '../../engine/confinement/index.js'
import { declaredNames } from '../../engine/properties/index.js'
import type { Walk } from './walk.js'

/** The reader is waiting. */
const limits = { seconds: 5, threads: 1, cluster: false } as const

export interface Attack {
  /** The counterexample. It begins with the steps of the walk. */
  readonly found?: Trace
  /** What was found, or how much was tried. */
  readonly text: string
}

/**
 * The walk stays where it is. If there is a counterexample, `redo` follows it.
 *
 * @throws ProtocolError if the code fails
 */
export const breakFrom = (walk: Walk, signal: AbortSignal): Promise<Attack> =>
  attack(walk, walk.protocol, signal).catch((error: unknown) => {
    // A check cannot begin outside `within`, but the reader may have gone there.
    if (!walk.protocol.within) throw error
    return attack(walk, { ...walk.protocol, within: undefined }, signal)
  })

async function attack(walk: Walk, protocol: Protocol, signal: AbortSignal): Promise<Attack> {
  const from = { ...(await inTask(() => walk.trace())), property: walked }
  const only = declaredNames(protocol).filter((name) => !traitsOf(protocol.properties[name].kind).isGoal)
  if (only.length === 0) return { text: 'The protocol has no property that a run can violate.' }
  const options = { ...limits, from, only, signal }
  const first = await checkWith({ untilViolation: true }, protocol, options)
  // A check that only seeks a violation skips the audits, which may withdraw a `holds`.
  const report = first.verdict === 'holds' ? await checkWith({}, protocol, options) : first
  const traces = Object.values(report.properties).flatMap(({ trace }) => (trace?.purpose === 'violation' ? trace : []))
  const [found] = traces.sort((one, other) => one.steps.length - other.steps.length)
  if (!found) return { text: triedText(report) }
  if (await inTask(() => walk.foresee(found))) return { found, text: foundText(found, from.steps.length) }
  return {
    text: `“${found.property}” can be violated, but not with the steps of this walk. Check the protocol to see how.`,
  }
}

function foundText({ property, steps, loop }: Trace, taken: number): string {
  const repeated = steps.length - (loop ?? steps.length)
  const ending = repeated > 0 ? `, if the last ${plural(repeated, 'step')} repeat forever` : ''
  return `“${property}” is violated after ${plural(steps.length - taken, 'more step')}${ending}.`
}

function triedText({ verdict, properties, established, statistics }: CheckReport): string {
  const states = plural(statistics.distinct, 'state')
  const bound = Object.values(properties).some(({ bounds }) => bounds) ? ' within the bounds' : ''
  if (verdict === 'holds')
    return `No run from here violates a property${bound} (${states}), with the declared faults and timing.`
  const scope = established && establishedText(established)
  return `Nothing was found in ${states}, but there may be more.${scope ? ` ${scope}` : ''}`
}
