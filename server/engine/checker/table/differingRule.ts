/** If a violating protocol differs from a correct one in a single guard or action, blames that guard or action. */
import { isDeepStrictEqual } from 'node:util'
import { mapValues } from 'es-toolkit'
import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import { isShown } from '../../../common/report/trace/shownSteps.js'
import type { Trace, TraceRule, TraceStep } from '../../../common/report/trace/trace.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { unordered } from '../../../common/wording/trace/parting.js'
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

/** Takes the run with the machines of the right protocol, until a step has another result. */
async function firstDifference(trace: Trace, own: Protocol, { nodes }: Protocol) {
  const { followInEdited } = await import('../../following/index.js')
  const follow = () => pure(() => followInEdited({ ...own, nodes }, trace))
  const { after, same } = unlessThrown(() => withTimeout(3 * briefTimeoutMs, follow)) ?? {}
  if (!after || !areAlike(trace.initial, after.initial)) return undefined
  const index = after.steps.slice(0, same).findIndex((step, at) => !areAlike(step, trace.steps[at]))
  return index < 0 ? undefined : { step: index + 1, steps: [trace.steps[index], after.steps[index]] }
}

type Result = Pick<TraceStep, 'nodes' | 'sent'> & Partial<Pick<TraceStep, 'observed'>>

const effectOf = ({ nodes, sent, observed }: Result): unknown =>
  unordered([nodes, sent.map(({ to, event }) => [to, event]), observed])

const areAlike = (one: Result, other: Result): boolean => isDeepStrictEqual(effectOf(one), effectOf(other))
