/**
 * Corrects the coverage report for traces that come from another search than the one that measured coverage: nothing
 * that a trace does may be listed as never done.
 */
import type { CheckReport, VacuityReport } from '../../common/report/report.js'
import { messagesOf } from '../../common/report/trace/actions.js'
import type { Trace, TransitionId } from '../../common/report/trace/trace.js'
import { transitionText } from '../../common/wording/transitions.js'

type CoveredItem = readonly [gap: keyof VacuityReport, name: string]

export function withCoverageOfTraces(report: CheckReport): CheckReport {
  const { properties, beyondBound = [], suspicions = [], vacuity, exercised } = report
  const own = Object.values(properties).flatMap(({ trace, otherTraces = [] }) => [trace ?? [], otherTraces].flat())
  const traces = [...own, ...beyondBound, ...suspicions]
  if (traces.length === 0) return report
  const done = new Set(traces.flatMap(coveredByTrace).map(String))
  const gaps = Object.entries<readonly string[] | undefined>({ ...vacuity }).map(([gap, names]) => [
    gap,
    names?.filter((name) => !done.has(String([gap, name]))),
  ])
  const taken = new Set(traces.flatMap(transitionsTakenIn).map(({ role, transition }) => keyOf(role, transition)))
  const counted = exercised?.map((each) => ({
    ...each,
    transitions: each.transitions.map((count) =>
      count.steps === 0 && taken.has(keyOf(each.role, count)) ? { ...count, steps: 1 } : count,
    ),
  }))
  return { ...report, vacuity: Object.fromEntries(gaps), ...(counted && { exercised: counted }) }
}

const keyOf = (role: string, { actor, state, on, order }: TransitionId): string =>
  JSON.stringify([role, actor, state, on, order])

const roleOf = ({ nodes }: Trace, node: string): string => nodes.find(({ id }) => id === node)?.role ?? node

const transitionsTakenIn = (trace: Trace): { role: string; transition: TransitionId }[] =>
  trace.steps.flatMap(({ action, taken = [] }) =>
    'node' in action ? taken.map((transition) => ({ role: roleOf(trace, action.node), transition })) : [],
  )

function coveredByTrace(trace: Trace): CoveredItem[] {
  const messages = messagesOf(trace)
  const ofMessages = trace.steps.flatMap(({ action }): CoveredItem[] => {
    const message = 'handled' in action && 'message' in action ? messages.get(action.message) : undefined
    if (!message) return []
    const name = `${roleOf(trace, message.to)}: ${message.type}`
    const handled: CoveredItem[] = 'handled' in action && action.handled ? [['unhandledMessages', message.type]] : []
    return [['undeliveredMessages', name], ['unreceivedMessages', name], ...handled]
  })
  const sent = Array.from(messages.values(), ({ type }): CoveredItem => ['unsentMessages', type])
  return [
    ...sent,
    ...ofMessages,
    ...transitionsTakenIn(trace).flatMap(({ role, transition }) => coveredByTransition(role, transition)),
  ]
}

function coveredByTransition(
  role: string,
  { actor, state: source, on, guard, target = [] }: TransitionId,
): CoveredItem[] {
  const machine = actor ? `${role}.${actor}` : role
  const words = `${actor ? `${actor}: ` : ''}${transitionText({ source, on, guard, target })}`
  const entered = [source, ...target].flatMap((path) =>
    path
      .split('.')
      .map((_, depth, names): CoveredItem => ['states', `${machine}: ${names.slice(0, depth + 1).join('.')}`]),
  )
  const guards = guard?.includes(' or ') ? [] : (guard?.split(' and ') ?? [])
  return [
    ['transitions', `${role}: ${words}`],
    ...entered,
    ...guards.map((name): CoveredItem => ['guards', `${role}: ${name}`]),
  ]
}
