/**
 * Options that would rule out a counterexample. Ruling out one run often leaves the bug, which then takes other steps.
 * So an option is advised only after a check of the protocol with that option.
 */
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { unsavedWrite } from '../../../protocols/model/roles/asyncRoles.js'
import type { PropertyReport } from '../../common/report/report.js'
import { actsOn } from '../../common/report/trace/actions.js'
import type { Trace, TraceStep } from '../../common/report/trace/trace.js'
import { listed } from '../../common/util/amounts.js'
import { getOrMake } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import type { Attempt, FollowUp } from '../../engine/checker/attempts/attempt.js'
import { briefTrial } from '../../engine/checker/attempts/trialRuns.js'
import { withWarnings } from '../../engine/checker/report.js'
import { isUnexplained, loadTraceWriter, traceWriter } from '../../engine/traces/index.js'

interface Remedy {
  readonly change: object
  readonly text: string
}

export const adviseRemedies: FollowUp = async (report, attempt) => {
  const properties = { ...report.properties }
  const fixedBy = new Map<string, string[]>()
  for (const [name, found] of Object.entries(properties)) {
    if (found.verdict !== 'violated' || !found.trace) continue
    await loadTraceWriter()
    const holdsWith = async ({ change }: Remedy) => {
      const tried = await resultWith(change, name, attempt)
      return tried?.verdict === 'holds' && !tried.mayBeVacuous
    }
    for (const remedy of found.asExpected || isUnexplained(attempt.declared)
      ? []
      : defaultsBehind(found.trace, attempt.declared))
      if (await holdsWith(remedy)) getOrMake(fixedBy, remedy.text, () => []).push(`“${name}”`)
    const trace = await withTriedFairness(await withTriedFixes(found.trace, name, attempt), name, attempt)
    const isOverloaded = trace.steps.slice(trace.loop ?? trace.steps.length).some(isRejection)
    const more = isOverloaded && (await holdsWith(finiteRejections)) ? ` ${finiteRejections.text}` : ''
    properties[name] = { ...found, text: found.text + more, trace }
  }
  const warnings = [...fixedBy].map(
    ([text, names]) => `${text} With that, ${listed(names)} ${names.length > 1 ? 'hold' : 'holds'}.`,
  )
  return withWarnings({ ...report, properties }, new Set(warnings))
}

/** @returns `undefined` if the protocol refuses the change, or fails with it */
async function resultWith(change: object, name: string, attempt: Attempt): Promise<PropertyReport | undefined> {
  const changed = unlessThrown(() => attempt.declared.with(change), ProtocolError)
  return changed && (await briefTrial(attempt, changed, name)).report?.properties[name]
}

const isRejection = ({ action }: TraceStep): boolean => action.type === 'lose' && 'node' in action

const finiteRejections: Remedy = {
  change: { fairness: { rejections: 'finite' } },
  text: "A full queue rejects messages forever. With `fairness: { rejections: 'finite' }`, which rules that out, the property holds.",
}

/** The options that forbid a step which the protocol allows only by default. */
const defaultsBehind = (trace: Trace, protocol: Protocol): Iterable<Remedy> =>
  new Map(
    trace.steps.flatMap((step) => defaultBehind(step, trace, protocol) ?? []).map((each) => [each.text, each]),
  ).values()

function defaultBehind({ action, chosen }: TraceStep, { nodes }: Trace, { faults }: Protocol): Remedy | undefined {
  const store = chosen?.includes(unsavedWrite) && nodes.find(({ id }) => id === actsOn(action))
  if (store)
    return {
      change: { nodes: { [store.role]: { durable: ['values'] } } },
      text: "In a counterexample, a store acknowledges a write that a crash may lose, as Redis does. If yours syncs every write, give its role `durable: ['values']`.",
    }
  if ('whileSyncing' in action)
    return {
      change: { faults: { crash: { midStep: false } } },
      text: 'In a counterexample, a node crashes before its step has completed its syncs, as a real one can. If your storage saves a step atomically, write `midStep: false` in `faults.crash`.',
    }
  const fault = 'byCrash' in action ? 'crash' : 'byPartition' in action ? 'partition' : undefined
  if (!fault || faults[fault]?.losesMessages) return undefined
  return {
    change: { faults: { [fault]: { losesMessages: false } } },
    text: `In a counterexample, a ${fault} loses a message, as a real one can. If your transport resends by itself, write \`losesMessages: false\` in \`faults.${fault}\`.`,
  }
}

/**
 * Withdraws the offer to make an erased key durable if the property is violated with that, too. The offer claims no
 * verdict, so it outlasts a trial that decides nothing.
 */
async function withTriedFixes(trace: Trace, name: string, attempt: Attempt): Promise<Trace> {
  const erased = trace.rules?.some(({ fix }) => fix) && traceWriter().erasedKeyOf(trace)
  if (!erased) return trace
  const { role, key } = erased
  const durable = [...(attempt.declared.nodes[role].durable ?? []), key]
  const tried = await resultWith({ nodes: { [role]: { durable } } }, name, attempt)
  return tried?.verdict === 'violated' ? { ...trace, rules: trace.rules!.map(({ fix: _, ...rule }) => rule) } : trace
}

/** Withdraws advice on fairness that opens a way to the goal, if the property is violated with it all the same. */
async function withTriedFairness(trace: Trace, name: string, attempt: Attempt): Promise<Trace> {
  const advice = traceWriter().untriedFairnessIn(trace)
  if (!advice) return trace
  const { report } = await briefTrial(attempt, advice.apply(attempt.declared), name)
  if (report?.properties[name].verdict !== 'violated') return trace
  const plain = (text: string) => text.replace(advice.text, () => advice.plainText)
  return { ...trace, text: plain(trace.text), ...(trace.reason && { reason: plain(trace.reason) }) }
}
