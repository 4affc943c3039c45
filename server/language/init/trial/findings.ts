/** Reads the reports and traces of a draft, whose protocol has one node. */
import type { StateOutline } from '../../../wire/outline.js'
import type { CheckReport } from '../../../wire/report.js'
import type { JsonValue, NodeState, Trace, TraceStep } from '../../../wire/trace/trace.js'
import type { Draft, Source } from '../draft.js'
import { errorProperty } from '../notebookText.js'

export const failureOf = (report: CheckReport | undefined): Trace | undefined =>
  report?.properties[errorProperty]?.trace

/** The runs to the errors that the machine's own code throws. A rejection without `onError` needs no special value. */
export function thrownIn({ properties }: CheckReport): Trace[] {
  const { trace, otherTraces = [] } = properties[errorProperty]
  return trace ? [trace, ...otherTraces].filter(({ lacksOnError }) => !lacksOnError) : []
}

/** The states that have transitions, none of which was taken. A bound may cut every run as it enters one. */
export function unleftStates({ exercised }: CheckReport): string[] {
  const transitions = exercised?.[0].transitions ?? []
  const left = transitions.filter(({ steps }) => steps > 0).map(({ state }) => state)
  return [...new Set(transitions.map(({ state }) => state))].filter((state) => !left.includes(state))
}

/** The states of the node in a run. */
export const statesIn = ({ initial, steps }: Trace): NodeState[] =>
  [initial, ...steps].flatMap(({ nodes }) => Object.values(nodes))

/** The paths of all active states. */
export const pathsOf = (value: JsonValue): string[] =>
  typeof value === 'string'
    ? [value]
    : Object.entries(value ?? {}).flatMap(([key, inner]) => [key, ...pathsOf(inner).map((path) => `${key}.${path}`)])

/** True if a limit has ended the check before it had a verdict. */
export const isUndecided = ({ statistics, verdict }: CheckReport): boolean =>
  !statistics.complete && verdict === 'unknown'

export const fieldOf = (data: JsonValue | undefined, key: string): JsonValue | undefined =>
  data !== null && typeof data === 'object' ? (data as Record<string, JsonValue>)[key] : undefined

/** What a bound limits: a number itself, or the size of anything else. */
export function measureOf(context: JsonValue, path: readonly string[]): number {
  const value = path.reduce(fieldOf, context)
  return typeof value === 'number'
    ? value
    : Object.keys(fieldOf(value, '$set') ?? fieldOf(value, '$map') ?? value ?? []).length
}

export function sourceOf({ sources }: Draft, { action }: TraceStep): Source | undefined {
  return sources.find(({ kind, name }) =>
    action.type === 'input'
      ? kind === 'event' && fieldOf(action.event, 'type') === name
      : action.type === 'timer' && action.timer.replaceAll('/', '.').startsWith(`${name} ${kind}`),
  )
}

/** The sources of the values in a run, the latest first. */
export function sourcesIn(draft: Draft, { steps }: Trace): Source[] {
  const input = draft.sources.filter(({ kind, values }) => kind === 'input' && values.length > 0)
  return [...new Set([...steps.flatMap((step) => sourceOf(draft, step) ?? []).reverse(), ...input])]
}

/** The states of the machine by their paths. The root has the empty path. */
export function outlinesOf({ machines = {} }: CheckReport): Map<string, StateOutline> {
  const found = new Map(
    Object.values(machines)
      .slice(0, 1)
      .map((root) => ['', root]),
  )
  for (const [path, { states }] of found)
    for (const each of states) found.set(path ? `${path}.${each.key}` : each.key, each)
  return found
}

/** True if `after` exercises all the states or transitions that `before` does. */
export const keeps = (part: 'states' | 'transitions', before: CheckReport, after: CheckReport): boolean =>
  after.vacuity[part].every((each) => before.vacuity[part].includes(each))

export const keepsViolations = (before: CheckReport, after: CheckReport): boolean =>
  Object.entries(before.properties).every(
    ([name, { verdict }]) => verdict !== 'violated' || after.properties[name]?.verdict === verdict,
  )
