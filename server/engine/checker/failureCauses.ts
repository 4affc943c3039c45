/** For `noUnhandledError` with `except`: finds the value behind each error, and the entry that would allow it. */

import { ProtocolError } from '../../../protocols/model/index.js'
import { endlessStepName, errorEntry } from '../../../protocols/model/roles/failedNodes.js'
import type { PropertyReport } from '../../common/report/report.js'
import { nodesAfter } from '../../common/report/trace/presentState.js'
import type { Trace, TraceAction } from '../../common/report/trace/trace.js'
import type { JsonValue } from '../../common/util/json.js'
import { fromJson, toJson } from '../../common/util/json.js'
import { codeText } from '../../common/wording/values.js'
import { tryBriefly } from '../confinement/index.js'
import { propertyOf } from '../properties/index.js'
import { type Model, outcomesOf, outcomeValue, type Step } from '../semantics/index.js'

/** One step of a single node, driven by a declared value: its initial input, an event, or an actor's outcome. */
interface ValueDrivenStep {
  /** The name of the input, event or actor that supplies the value. */
  readonly source: string
  readonly value: JsonValue
  /** Applies the move to a local state id. Returns `undefined` if the move is not enabled in that state. */
  take(local: number): Step | undefined
}

export function withCauses(model: Model, name: string, report: PropertyReport): PropertyReport {
  const property = propertyOf(model.protocol, name)
  const except = property?.kind === 'noUnhandledError' && property.errors?.except
  if (typeof except !== 'object' || !report.trace) return report
  const traces = [report.trace, ...(report.otherTraces ?? [])]
  const failed = traces.flatMap((trace) => Object.values(nodesAfter(trace, trace.steps.length)))
  const isAcceptable = (error: unknown) =>
    Object(error).name !== endlessStepName && Object(error).$class !== endlessStepName
  const entries = failed.flatMap((node) =>
    node?.status === 'error' && isAcceptable(node.error) ? errorEntry(fromJson(node.error ?? null)) : [],
  )
  const [trace, ...otherTraces] = traces.map((each) => {
    const cause = each.lacksOnError ? undefined : tryBriefly(() => errorCauseText(model, each))
    return cause ? { ...each, reason: `${each.reason ?? each.text} ${cause}` } : each
  })
  const exceptions = [...new Set(entries)].filter((entry) => !except.includes(entry))
  return { ...report, trace, ...(otherTraces.length > 0 && { otherTraces }), exceptions }
}

/** Finds the value that causes an error, by replaying the run with each alternative value, from the last step back. */
function errorCauseText(model: Model, { steps }: Trace): string | undefined {
  if (model.nodes.length > 1 || model.clock) return undefined
  const starts = model.nodes[0].inputs.map(
    (input, index): ValueDrivenStep => ({
      source: 'input',
      value: toJson(input),
      take: () => model.localStates.initial(0, index),
    }),
  )
  const choices = steps.map(({ action }) => alternativesTo(model, action))
  if (choices.some((moves) => moves.length === 0)) return undefined
  const later = choices.map(([taken]) => taken)
  const start = starts.find((each) => outcomeOfRun([each, ...later]) === 'fails')
  if (!start) return undefined
  const run = [start, ...later]
  for (const [at, moves] of [...[starts, ...choices].entries()].reverse()) {
    const harmless = moves.filter((other) => outcomeOfRun(run.with(at, other)) === 'passes')
    const [parts] = harmless.map(({ value }) => differences(run[at].value, value)).sort((a, b) => a.length - b.length)
    if (parts?.length) return `This run rests on the made-up ${parts.join(' and ')} of \`${run[at].source}\`.`
  }
  const { source, value } = run.at(-1)!
  const parts = isRecord(value) ? differences(value, { type: value.type }) : []
  if (parts.length === 0) return undefined
  return `This run has the made-up ${parts.join(' and ')} of \`${source}\`, and no other declared value avoids the error.`
}

/** The move that an action took, followed by the alternatives that differ only in their value. */
function alternativesTo({ inputs, localStates }: Model, action: TraceAction): ValueDrivenStep[] {
  if (action.type === 'input') {
    const all = inputs.map(({ event }): ValueDrivenStep => {
      return { source: event.type, value: toJson(event), take: (local) => localStates.onEvent(local, event) }
    })
    const taken = all.find(({ value }) => isEqual(value, action.event))
    return taken ? [taken, ...all.filter((other) => other !== taken && other.source === taken.source)] : []
  }
  if (action.type !== 'timer') return []
  const isTaken = ({ name }: { name?: string }) => name === action.timer
  const timers = localStates.all.find((local) => local.timers.some(isTaken))?.timers ?? []
  const taken = timers.find(isTaken)
  if (!taken) return []
  const typeOf = (timer: typeof taken) => (timer.outcome === 'sends' ? Object(outcomeValue(timer)).type : undefined)
  const others = timers.filter(
    (other) =>
      other !== taken &&
      taken.outcome &&
      other.outcome === taken.outcome &&
      other.owner === taken.owner &&
      typeOf(other) === typeOf(taken),
  )
  return [taken, ...others].map((timer) => ({
    source: typeOf(timer) ?? timer.owner ?? action.timer,
    value: toJson(outcomeValue(timer)),
    take(local) {
      const place = localStates.all[local].timers.findIndex(({ name }) => name === timer.name)
      return place < 0 ? undefined : localStates.onTimer(local, place)
    },
  }))
}

/** Replays moves, and returns `undefined` if a move is disabled. A step fails if any of its outcomes throws. */
function outcomeOfRun(moves: readonly ValueDrivenStep[]): 'fails' | 'passes' | undefined {
  let locals = [-1]
  try {
    for (const [at, move] of moves.entries()) {
      const steps = locals.flatMap((local) => move.take(local) ?? []).flatMap(outcomesOf)
      if (steps.some(({ failure }) => failure)) return 'fails'
      // A guard may reject the last value, which counts as passing.
      if (steps.length === 0 && at < moves.length - 1) return undefined
      locals = [...new Set(steps.map(({ next }) => next))]
    }
  } catch (error) {
    // An alternative step that the checker refuses says nothing about the cause of the error.
    if (error instanceof ProtocolError) return undefined
    throw error
  }
  return 'passes'
}

const isEqual = (one: JsonValue | undefined, other: JsonValue | undefined): boolean =>
  JSON.stringify(one) === JSON.stringify(other)

const isRecord = (value: JsonValue | undefined): value is { readonly [key: string]: JsonValue } =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !('$undefined' in value)

/** The innermost fields in which `value` differs from `other`, formatted as code, such as `hits: []`. */
function differences(value: JsonValue | undefined, other: JsonValue | undefined, key = ''): string[] {
  if (isEqual(value, other)) return []
  if (Array.isArray(value) && Array.isArray(other) && value.length === other.length)
    return value.flatMap((item, index) => differences(item, other[index], `${key}[${index}]`))
  if (!isRecord(value) || !isRecord(other))
    return [`\`${key && `${key}: `}${value === undefined ? 'undefined' : codeText(value)}\``]
  return Object.keys({ ...value, ...other }).flatMap((field) =>
    differences(value[field], other[field], key ? `${key}.${field}` : field),
  )
}
