/** If a violating protocol differs from a correct one in a single guard or action, blames that guard or action. */
import { isDeepStrictEqual } from 'node:util'
import { mapValues } from 'es-toolkit'
import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import type { Trace, TraceRule } from '../../../common/report/trace/trace.js'
import { isFunction } from '../../code/functions.js'
import { placeOfFunction } from '../../traces/index.js'

interface CheckedRow {
  readonly protocol: Protocol
  readonly report: CheckReport | undefined
}

/** Annotates the traces in place, because a report must keep its identity and its custom printing. */
export function blameDifferingRules(rows: readonly CheckedRow[]): void {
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
      Object.assign(trace, { rules: [differingRuleNote(trace, right.protocol.name, name, code)] })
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

function differingRuleNote({ steps, conditions = [] }: Trace, right: string, name: string, code: unknown): TraceRule {
  const tested = conditions.findLast((each) => each.name === name)
  const text = `Of the machines' rules, only \`${name}\` differs from “${right}”, where the property holds.`
  if (tested)
    return {
      step: tested.step,
      text: `${text} In step ${tested.step}, ${tested.text}.`,
      note: tested.text,
      ...(tested.place && { place: tested.place }),
    }
  const { assignment, collect } = Object(code)
  const own = [assignment ?? collect ?? code, ...Object.values(assignment ?? {})].find(isFunction)
  const place = own && placeOfFunction(own)
  return { step: steps.length, text, ...(place && { place }) }
}
