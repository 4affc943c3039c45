/** The last word on what the verdicts of a check have not tested, once all its searches are merged. */

import type { AnyStateMachine } from 'xstate'
import type { Protocol } from '../../../protocols/model/index.js'
import type { Assumption } from '../../common/report/assumptions.js'
import type { CheckReport } from '../../common/report/report.js'
import type { Untested } from '../../common/report/untested.js'
import { distinctBy } from '../../common/util/collections.js'
import { withAssumptions } from '../../common/wording/assumptions.js'
import { untestedFields, warningOf } from '../../common/wording/caveats.js'
import type { Audit } from '../../engine/checker/audit.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { SharedVariables, stateNodes } from '../../engine/confinement/index.js'
import { baselineOf, type KnownProperty, propertiesOf } from '../../engine/properties/index.js'
import { fixedIdsFor, fixedValuesIn } from '../fixedValues.js'
import { unseenEffects } from './actors.js'
import { idleCodeOf } from './declared.js'
import { unnamedAmong } from './unnamedEvents.js'
import { untestedByAssumptions } from './unusedEnvironment.js'

/** Begins to watch the variables outside of the machines, so make it before the first search. */
export function untestedByCheck(protocol: Protocol): Audit {
  const variables = new SharedVariables(protocol)
  return {
    examine: ({ model }) => variables.probe(model.localStates.repetitions),
    conclude(found) {
      const report = withMissingInputs(protocol, found)
      const { assumed, shared } = variables.conclude()
      return withUntested(protocol, assumed.length > 0 ? withAssumptions(report, assumed) : report, shared)
    },
  }
}

/** Adds what each `holds` has left untested. These warnings come last, because others may name their cause. */
function withUntested(protocol: Protocol, report: CheckReport, sharedVariables: readonly string[]): CheckReport {
  const ofStandIns = untestedByAssumptions(protocol, report.assumed ?? [])
  const shared = sharedVariables.map((name): Untested => ({ kind: 'sharedVariable', name }))
  const ofAll = [...shared, ...fixedValuesIn(protocol, report.assumed ?? [])]
  const properties = { ...report.properties }
  const warnings: string[] = []
  for (const [name, property] of propertiesOf(protocol)) {
    const known = properties[name]
    if (known?.verdict !== 'holds') continue
    const own = withoutConsequences([
      ...(known.untested ?? []),
      ...(known.without?.includes('from') ? [] : prefixIn(report)),
      ...acceptedBy(property),
      ...(baselineOf([property])?.untested(protocol) ?? []),
      ...idleCodeOf(property),
      ...unseenEffects(property, report.assumed ?? []),
      ...(known.trace ? [] : fixedIdsFor(name, protocol, report.assumed ?? [])),
    ])
    warnings.push(...own.flatMap((each) => warningOf(each, `“${name}”`) ?? []))
    // `asIfSerial` refuses running clocks, so its reader could do nothing about a fixed time.
    const standIns = ofStandIns.filter(({ kind }) => kind !== 'fixedDate' || !baselineOf([property]))
    // A witness shows what it has tested.
    const untested = known.trace ? (known.untested ?? []) : distinctBy([...own, ...ofAll, ...standIns])
    if (untested.length > 0) properties[name] = { ...known, ...untestedFields(untested) }
  }
  warnings.push(...[...ofAll, ...ofStandIns].flatMap((each) => warningOf(each, '') ?? []))
  const all = [...new Set([...(report.warnings ?? []), ...warnings])]
  return { ...report, properties, ...(all.length > 0 && { warnings: all }) }
}

/** A line names the cause, and not what follows from it: without any result, there is no stale one either. */
const causes: Partial<Record<Untested['kind'], readonly Untested['kind'][]>> = {
  noStaleRead: ['noOperation'],
  unchangedKey: ['unknownKey', 'condition'],
  restless: ['noQuiescence'],
  unenteredState: ['condition'],
  loneRole: ['noStaleRead', 'unchangedKey'],
}

const withoutConsequences = (all: readonly Untested[]): readonly Untested[] =>
  all.filter((each) => !all.some((other) => other !== each && isCause(other, each)))

/** Any other slip, or an earlier one of these, says better why a property has tested nothing. */
const symptoms: readonly Untested['kind'][] = [
  'cannotFail',
  'noRiskyAction',
  'neverPending',
  'idleInstances',
  'openPremise',
]

const isCause = (cause: Untested, { kind }: Untested): boolean | undefined =>
  symptoms.includes(kind)
    ? symptoms.indexOf(cause.kind) < symptoms.indexOf(kind) && untestedFields([cause]).mayBeVacuous
    : causes[kind]?.includes(cause.kind)

const prefixIn = ({ assumed = [] }: CheckReport): Untested[] =>
  assumed.flatMap((each) => (each.kind === 'from' ? { kind: 'prefix', steps: each.steps } : []))

function acceptedBy(property: KnownProperty): Untested[] {
  if (property.kind === 'noUnhandledError') {
    const messages = property.errors?.except
    return typeof messages === 'object' && messages.length > 0 ? [{ kind: 'acceptedErrors', messages }] : []
  }
  const states = 'states' in property ? property.states.except : undefined
  return states?.length
    ? [{ kind: property.kind === 'noDeadEnd' ? 'acceptedEnds' : 'acceptedUnreachable', states }]
    : []
}

// Of all that a check never exercised, most is its result: a guard has refused, or the step that sends a message was
// never due. An event that no input gives and no action names is different, because no protocol could have made it.

/**
 * The report with its `missingInputs`, if it has any. If `inputs` names a role, its author has chosen among the events,
 * so the report also lists the others as a bound of the model.
 */
function withMissingInputs({ nodes, inputs }: Protocol, report: CheckReport): CheckReport {
  const { verdict, statistics, vacuity, properties } = report
  const isExplained = Object.values(properties).some(({ untested }) =>
    untested?.some(({ kind }) => kind === 'silentActor'),
  )
  if (verdict !== 'holds' || !statistics.complete || isExplained) return report
  const roles = Object.values(nodes)
  const unsent = vacuity.unsentMessages.filter((type) => roles.some(({ machine }) => handles(machine, type)))
  const missing = unnamedAmong(unsent, nodes)
  if (missing.size === 0) return report
  const leftOut = Object.keys(nodes)
    .filter((role) => inputs[role])
    .flatMap((role) =>
      [...missing].filter((type) => handles(nodes[role].machine, type)).map((type) => none(role, type)),
    )
  return withAssumptions({ ...report, missingInputs: [...missing] }, leftOut)
}

/** A service does not count, because nobody needs all of its methods. */
const handles = (machine: AnyStateMachine, type: string): boolean =>
  !kindOf(machine).isGenerated && stateNodes(machine.root).some(({ transitions }) => transitions.has(type))

const none = (role: string, type: string): Assumption => ({
  kind: 'inputs',
  role,
  type,
  events: [],
  max: 0,
  conditional: false,
})
