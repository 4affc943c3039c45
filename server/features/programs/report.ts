/** The report of `drive`: a simulation report without the parts that cannot be observed in programs. */
import { isProgramOnly } from '../../../protocols/model/index.js'
import type {
  DrivenPrograms,
  Judgement,
  SimulatedProperty,
  SimulationReport,
} from '../../common/report/simulation/simulation.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { type Answer, wayOf, withoutBug } from './counterexample.js'
import { followsModel } from './options.js'
import type { Visible } from './visible.js'

/** @param followed the trace that the programs followed, and the answer; `undefined` if they followed none */
export function drivenReport(
  report: SimulationReport,
  visible: Visible,
  driven: DrivenPrograms,
  followed: { readonly trace: Trace; readonly answer: Answer } | undefined,
): SimulationReport {
  const { given, options, reasons, open } = visible
  const { [followsModel]: compared, [withoutBug]: bug, ...others } = report.properties
  const judged: { readonly [name: string]: SimulatedProperty | undefined } = {
    ...(followed && { [withoutBug]: answered(bug, followed.answer) }),
    [followsModel]: { ...compared, kind: 'program' },
    ...Object.fromEntries(Object.keys(given.properties).map((name) => [name, others[name]])),
    ...others,
  }
  const whole = Object.entries(judged).filter(([name]) => visible.reportedAs(name) === name)
  const properties = whole.map(([name, property]) => {
    const reason = reasons.get(name) ?? (open.has(name) ? tooShort : undefined)
    if (property && (reason === undefined || property.judgement === 'violated')) return [name, property] as const
    const expected = (options.expect as { readonly [name: string]: Judgement | undefined } | undefined)?.[name]
    const kind = property?.kind ?? given.properties[name as keyof typeof given.properties].kind
    return [name, unjudged(kind, reason ?? '', expected, reason === tooShort)] as const
  })
  const { roles, ...coverage } = report.coverage
  const isMachine = (role: string) => !visible.isProgram(role)
  // If a program has no model, the machines are only test clients, and their coverage is of no interest.
  const isModel = !Object.values(given.nodes).some(({ machine }) => isProgramOnly(machine))
  return {
    ...report,
    ...(visible.hasN0 && { world: [...report.world, `n${given.nodes.n.count ?? 1} as n0`] }),
    ...(followed && { world: [wayOf(followed.trace)], notSimulated: undefined }),
    asExpected: properties.every(([, { asExpected }]) => asExpected),
    properties: Object.fromEntries(properties),
    machines: Object.fromEntries(Object.entries(report.machines ?? {}).filter(([role]) => isMachine(role))),
    coverage: { ...coverage, roles: roles.filter(({ role }) => isModel && isMachine(role)) },
    driven,
  }
}

export function answered(property: SimulatedProperty, { judgement, text }: Answer): SimulatedProperty {
  const { expected } = property
  const asExpected = expected ? judgement === expected : judgement === 'not violated'
  return { ...property, kind: 'program', judgement, text, asExpected }
}

/** Reason given for a property that a longer run could have decided. */
const tooShort = 'Not judged: a run ended too early. Give it a longer duration.'

/**
 * The result for a property that is not judged. It is a failure only if the user can do something about it.
 *
 * @param isAlarm can the user change it?
 */
const unjudged = (
  kind: string,
  text: string,
  expected: Judgement | undefined,
  isAlarm: boolean,
): SimulatedProperty => ({
  kind,
  judgement: 'not judged',
  text,
  seeds: [],
  count: 0,
  causes: [],
  compared: 0,
  ...(expected && { expected }),
  asExpected: expected === undefined ? !isAlarm : expected === 'not judged',
})
