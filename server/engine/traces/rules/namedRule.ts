/**
 * The one thing that a counterexample names above its diagram. Only kinds that are the mistake nine times in ten
 * qualify, which `npm run bench -- explanations` measures.
 */
import type { Protocol } from '../../../../protocols/model/index.js'
import { actsOn } from '../../../common/report/trace/actions.js'
import { keyOfChange } from '../../../common/report/trace/changes.js'
import type { NodeId, Trace, TraceRule } from '../../../common/report/trace/trace.js'
import { keyText } from '../../../common/wording/source.js'
import { keyOfPath } from '../../../common/wording/trace/notes/evidence.js'
import { changesText } from '../../../common/wording/values.js'
import { code } from '../reason/words.js'
import { placeOfFunction } from '../sourcePlaces.js'
import type { Examined } from './examiner.js'
import type { Statement } from './statements.js'
import type { ExaminedSteps } from './stepRules.js'

export interface NamedRule {
  readonly rule: TraceRule
  /** The diagram shows where its values come from. */
  readonly statement?: Statement
}

export function namedRuleOf(trace: Trace, examined: ExaminedSteps, protocol: Protocol): NamedRule | undefined {
  // If an error is the violation, the reason names its line.
  const isOfError = (protocol.properties[trace.property]?.kind ?? 'noUnhandledError') === 'noUnhandledError'
  return (isOfError ? undefined : throwingGuardIn(trace, examined)) ?? erasedKeyIn(trace, examined, protocol)
}

function throwingGuardIn({ steps }: Trace, examined: ExaminedSteps): NamedRule | undefined {
  const [step, { throwing } = {} as Examined] = examined.entries().find(([, each]) => each.throwing) ?? []
  if (!step || !throwing) return undefined
  const node = actsOn(steps[step - 1].action)!
  const error = changesText(steps[step - 1].changes[node].filter(({ path }) => path === 'error'))
  const text = `In step ${step}, ${throwing.name ? `the guard ${code(throwing.name)}` : 'a guard'} throws, so ${node} ${error} and stops.`
  const place = placeOfFunction(throwing.code)
  return { rule: { step, text, ...(place && { place }) } }
}

/** The only deciding key that the blamed crashes erase, with the first of these crashes. */
export function erasedKeyOf(trace: Trace): { crash: number; node: NodeId; role: string; key: string } | undefined {
  const erased = (trace.blame?.steps ?? []).flatMap((crash) => {
    const { action, changes } = trace.steps[crash - 1]
    if (action.type !== 'crash') return []
    const { node } = action
    const { role } = trace.nodes.find(({ id }) => id === node)!
    const keys = changes[node].flatMap((change) => (change.decides && keyOfChange(change)) || [])
    return keys.map((key) => ({ crash, node, role, key }))
  })
  return erased.every(({ role, key }) => role === erased[0].role && key === erased[0].key) ? erased[0] : undefined
}

/** A role without a disk is usually meant to start afresh, so its key counts only if the property itself reads it. */
function erasedKeyIn(trace: Trace, examined: ExaminedSteps, protocol: Protocol): NamedRule | undefined {
  const erased = erasedKeyOf(trace)
  if (!erased) return undefined
  const { crash, node, role, key } = erased
  const { durable = [] } = protocol.nodes[role]
  if (durable.length === 0 && !trace.judged?.[node]?.map(keyOfPath).includes(key)) return undefined
  const isDurable = durable.includes(key)
  const text = `The crash in step ${crash} erases ${node}'s ${code(key)}, which is not ${isDurable ? 'synced yet' : '`durable`'}.`
  const keys = [...durable, key].map((each) => `'${each}'`).join(', ')
  const fix = !isDurable && { fix: `.with({ nodes: { ${keyText(role)}: { durable: [${keys}] } } })` }
  const [step, statement] = firstTestOf(key, node, crash, trace, examined) ?? []
  if (!step || !statement) return { rule: { step: crash, text, ...fix } }
  const [note, place] = [statement.text, statement.place()]
  return {
    statement,
    rule: { step, text: `${text} So in step ${step}, ${note}.`, note, ...fix, ...(place && { place }) },
  }
}

/** The first condition that reads a key after a step, unless the node has changed that key before. */
function firstTestOf(key: string, node: NodeId, after: number, { steps }: Trace, examined: ExaminedSteps) {
  for (let step = after + 1; step <= steps.length; step++) {
    const { action, changes } = steps[step - 1]
    if (actsOn(action) !== node) continue
    const test = examined.get(step)?.operands.find(({ paths }) => paths.map(keyOfPath).includes(key))
    if (test) return [step, test] as const
    if (changes[node]?.some((change) => keyOfChange(change) === key)) break
  }
  return undefined
}
