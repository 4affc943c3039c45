/** A step as an author writes it: its validation, and its text. */
import { about } from '../../../protocols/model/errorSubject.js'
import { ProtocolError, type RunStep, runStepKinds } from '../../../protocols/model/index.js'
import {
  anything,
  byName,
  type Fields,
  listOf,
  type Names,
  type Shape,
  whole,
} from '../../../protocols/model/validation/shape.js'
import { kindsWithNode, namesAbout } from '../../common/report/actionKinds.js'
import { isRepeatable, type Trace } from '../../common/report/trace/trace.js'
import { capital } from '../../common/util/amounts.js'
import { stepClause } from '../../common/wording/steps.js'
import { stateText, valueText } from '../../common/wording/values.js'
import type { Model } from '../semantics/index.js'
import { kindOf, nodeKeys } from './fits.js'

/** Validates the keys of a step. The names in it are checked against the protocol later. */
export const runStep: Shape<RunStep> = (value, path, fail) => byName(stepKeys, anything)(value as never, path, fail)

const stepKeys: Names = {
  known: [...runStepKinds, 'at', 'to', 'from', 'seen', 'state', 'context', 'chosen'],
  lack: 'is unknown',
}

/** @throws ProtocolError for the first entry that is invalid by itself, such as one that names an unknown node */
export function refuseFaults(
  entries: readonly { readonly step: RunStep; readonly place: string; readonly index?: number }[],
  model: Model,
  file: string | undefined,
): void {
  for (const { step, place, index } of entries) {
    const fault = faultOf(step, model)
    if (!fault) continue
    if (file) throw about(new ProtocolError(`${file}, ${place}: ${fault}`), { log: file })
    throw about(new ProtocolError(`${capital(place)} of the run: ${fault}`), { runStep: index })
  }
}

/** Why an entry is invalid regardless of the run, such as an unknown node; `undefined` if it is valid. */
export function faultOf(entry: RunStep, model: Model): string | undefined {
  const ids = model.nodes.map(({ id }) => id)
  const named = Object.entries(entry).filter(([key]) => nodeKeys.includes(key))
  if ('disconnect' in entry) {
    if (!Array.isArray(entry.disconnect) || entry.disconnect.length !== 2)
      return 'disconnect must be a list of two nodes.'
    for (const end of entry.disconnect) named.push(['disconnect', end])
  }
  for (const [key, value] of named) {
    if (value !== undefined && !ids.includes(value)) {
      return `${key}: "${value}" is not a node of "${model.protocol.name}"; there are ${ids.join(', ')}.`
    }
  }
  if (kindOf(entry) === undefined && !('at' in entry) && !('seen' in entry)) {
    return `it does not say what happened: write deliver, lose, timer, input, ${kindsWithNode.join(', ')}, seen, or at.`
  }
  const has = (key: string) => named.some(([given, value]) => given === key && value !== undefined)
  if (namesAbout('message', 'lie').some((kind) => kind in entry) && !has('to')) {
    return 'it does not name the receiver of the message: add to.'
  }
  if (namesAbout('timer', 'input', 'lie').some((kind) => kind in entry) && !has('at')) {
    const remedy = has('to') && !('byzantine' in entry) ? 'write at in place of to' : 'add at'
    return `it does not name the node at which it happens: ${remedy}.`
  }
  return undefined
}

/** Text of a written step, in one line. */
export function writtenStepText(step: RunStep): string {
  const after = [
    ...(step.chosen === undefined ? [] : [`chosen ${valueText(step.chosen)}`]),
    ...(step.state === undefined ? [] : [stateText(step.state)]),
    ...Object.entries(step.context ?? {}).map(([key, value]) => `${key} ${valueText(value)}`),
  ]
  return `${stepClause(step)}${after.length > 0 ? ` (${after.join(', ')})` : ''}`
}

export interface From {
  readonly from?: Trace | readonly RunStep[]
  readonly tick?: number
}

export const fromFields = {
  from(value, path, fail) {
    if (Array.isArray(value)) return listOf(runStep)(value, path, fail)
    const trace: Partial<Trace> = Object(value)
    if (!Array.isArray(trace.steps) || !trace.initial)
      fail(`${path} must be a trace, as in report.properties['...'].trace, or a list of steps.`)
    if (!isRepeatable(trace as Trace)) fail(`${path} is a run of real programs, but must be one of the model.`)
    if (trace.part?.before) fail(`${path} is only the end of a run, but must begin in an initial state.`)
  },
  tick: whole(1),
} satisfies Fields<From>
