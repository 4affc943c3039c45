/** If a violating protocol differs from a correct one in a single guard or action, blames that guard or action. */
import { isDeepStrictEqual } from 'node:util'
import { mapValues } from 'es-toolkit'
import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import { isShown } from '../../../common/report/trace/shownSteps.js'
import type { Trace, TraceRule, TraceStep } from '../../../common/report/trace/trace.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { isFunction } from '../../code/functions.js'
import { briefTimeoutMs, pure, withTimeout } from '../../confinement/index.js'
import { placeOfFunction } from '../../traces/index.js'

interface CheckedRow {
  readonly protocol: Protocol
  readonly report: CheckReport | undefined
}

/** Annotates the traces in place, because a report must keep its identity and its custom printing. */
export async function blameDifferingRules(rows: readonly CheckedRow[]): Promise<void> {
  for (const { protocol, report } of rows)
    for (const [property, { trace }] of Object.entries(report?.properties ?? {})) {
      if (trace?.purpose !== 'violation' || trace.steps.length === 0) continue
      const right = rows.find(
        (other) =>
          other.report?.properties[property]?.verdict === 'holds' &&
          differences(protocol, other.protocol)?.length === 1,
      )
      if (!right) continue
      const [[name, code]] = differences(protocol, right.protocol)!
      Object.assign(trace, { rules: [await differingRuleNote(trace, protocol, right.protocol, name, code)] })
    }
}

/** The guards and actions in which two protocols differ; `undefined` if they also differ in anything else. */
function differences(own: Protocol, other: Protocol): [name: string, code: unknown][] | undefined {
  const withoutMachines = ({ nodes }: Protocol) =>
    mapValues(nodes, (role) => ({ ...role, machine: role.machine.config }))
  if (!isDeepStrictEqual(withoutMachines(own), withoutMachines(other))) return undefined
  const all = Object.entries(own.nodes).flatMap(([role, { machine }]) =>
    Object.entries(machine.implementations).flatMap(([kind, byName]) =>
      Object.entries(byName).filter(
        ([name, code]) => code !== Object(other.nodes[role].machine.implementations)[kind][name],
      ),
    ),
  )
  return [...new Map(all)]
}

async function differingRuleNote(
  trace: Trace,
  own: Protocol,
  right: Protocol,
  name: string,
  code: unknown,
): Promise<TraceRule> {
  const { assignment, collect } = Object(code)
  const written = [assignment ?? collect ?? code, ...Object.values(assignment ?? {})].find(isFunction)
  const place = written && placeOfFunction(written)
  const text = `Of the machines' rules, only \`${name}\` differs from “${right.name}”, where the property holds.`
  const withoutStep = { step: trace.steps.length, text, ...(place && { place }) }
  const parting = await firstDifference(trace, own, right)
  if (!parting || !isShown(trace, parting.step)) return withoutStep
  const [note, other] = parting.steps.map(({ refusal, condition = refusal }) => condition?.text)
  const there = other && other !== note ? ` There, “${right.name}” finds that ${other}.` : ''
  return {
    ...withoutStep,
    step: parting.step,
    text: `${text} The two first differ in step ${parting.step}${note ? `, where ${note}` : ''}.${there}`,
    ...(note && { note }),
  }
}

/** Takes the run with the machines of both protocols, until a step has two results. */
async function firstDifference(trace: Trace, own: Protocol, right: Protocol) {
  const { followInEdited } = await import('../../following/index.js')
  const [one, other] = [own, right].map(({ nodes }) =>
    unlessThrown(() => withTimeout(3 * briefTimeoutMs, () => pure(() => followInEdited({ ...own, nodes }, trace)))),
  )
  if (!one || !other || !isDeepStrictEqual(one.after.initial, other.after.initial)) return undefined
  const resultOf = ({ nodes, sent, observed }: TraceStep) => [nodes, sent, observed]
  const index = one.after.steps
    .slice(0, Math.min(one.same, other.same))
    .findIndex((step, at) => !isDeepStrictEqual(resultOf(step), resultOf(other.after.steps[at])))
  return index < 0 ? undefined : { step: index + 1, steps: [one.after.steps[index], other.after.steps[index]] }
}
