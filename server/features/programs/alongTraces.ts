/**
 * Drives the programs through several traces in turn, and reports which ones they do not follow. This is how the traces
 * of `cover` test a program.
 */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { nodesOf, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../common/report/report.js'
import type { SimulatedProperty, SimulationReport } from '../../common/report/simulation/simulation.js'
import type { Trace, TraceStep } from '../../common/report/trace/trace.js'
import { plural } from '../../common/util/amounts.js'
import { branchText } from '../../common/wording/transitions.js'
import { type EmbeddingOptions, type Options, PacedRuns, type Run } from '../../tools/simulator/index.js'
import { Comparison } from './comparison.js'
import { type Answer, beside, startingLike } from './counterexample.js'
import { drivenRun, type Place } from './drivenRun.js'
import { type DriveOptions, defaultDurationMs, drivenOptions, followsModel } from './options.js'
import { Following } from './pace/following.js'
import { Keeper } from './processes/keeper.js'
import { answered, drivenReport } from './report.js'
import { addDifference, causeOf, traceOf } from './trace.js'
import { Visible } from './visible.js'

/** Is it a report, and not a single trace? */
export const isReport = (follow: Trace | CheckReport | undefined): follow is CheckReport =>
  follow !== undefined && Object(follow).type === 'check'

/**
 * Options of the runs along the traces of a report.
 *
 * @throws ProtocolError for the first fault found
 */
export function optionsAlong(protocol: Protocol, follow: CheckReport, given: DriveOptions): Options {
  const fail = (text: string) => {
    throw new ProtocolError(`The drive of "${protocol.name}": ${text}`)
  }
  const other = Object.entries(given).find(([name, value]) => value !== undefined && !beside.includes(name))
  if (other) fail(`${other[0]} cannot be combined with follow, because the traces say what happens.`)
  if (Object.values(follow.properties).every(({ kind }) => kind !== 'run'))
    fail(
      "follow must be the trace of a violated property, as in report.properties['...'].trace, or the report of cover().",
    )
  const traces = tracesOf(follow)
  if (traces.length === 0) fail('no trace of follow is a run of this protocol. The report of cover() says why.')
  const idsOf = (nodes: readonly { readonly id: string }[]) => nodes.map(({ id }) => id).join(', ')
  const ids = idsOf(nodesOf(protocol))
  const foreign = traces.map(([, { nodes }]) => idsOf(nodes)).find((others) => others !== ids)
  if (foreign) fail(`follow has traces of other nodes (${foreign}) than those of this protocol (${ids}).`)
  const { program, expect, duration, signal } = given
  const judgement = { time: 0, predicate: () => true, whenever: undefined }
  const deadlines = Object.fromEntries(traces.map(([name]) => [name, judgement]))
  const own = { ...(expect && { expect }), duration: duration ?? defaultDurationMs, ...(signal && { signal }) }
  return drivenOptions(bare(protocol), { program, runs: traces.length, deadlines, ...own } as DriveOptions)
}

/** The traces of a report that are runs of the protocol, by their names. */
const tracesOf = ({ properties }: CheckReport): [string, Trace][] =>
  Object.entries(properties).flatMap(([name, { kind, verdict, trace }]): [string, Trace][] =>
    kind === 'run' && verdict === 'holds' && trace ? [[name, trace]] : [],
  )

/** The protocol without its properties: the traces to follow are its own runs, which do not violate them. */
const bare = (protocol: Protocol): Protocol => ({ ...protocol, properties: {} })

/** @param options result of {@link optionsAlong} @throws ProtocolError if a program does not start */
export async function drivenAlong(
  protocol: Protocol,
  options: Options,
  commands: Place['commands'],
  { follow, progress }: { readonly follow: CheckReport } & Pick<EmbeddingOptions, 'progress'>,
): Promise<SimulationReport> {
  const { signal, duration = 0 } = options
  const traces = tracesOf(follow)
  const roles = Object.keys(commands).filter((role) => commands[role])
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-drive-'))
  const keeper = new Keeper(folder)
  const usual = bare(protocol)
  const all = worldOf(usual)
  const comparison = new Comparison(usual, (role) => all.visible.isProgram(role))
  const program = traces[0][1].nodes.find(({ role }) => commands[role])?.id ?? ''
  const answers = new Map<string, Answer>()
  let first: Trace | undefined
  try {
    for (const [index, [name, trace]] of traces.entries()) {
      const started = startingLike(usual, trace)
      const { visible, paced } = started === usual ? all : worldOf(started)
      const following = new Following(whole(trace, program), visible, duration)
      const report = (run: Run) => progress?.(all.paced.progress(run))
      const place: Place = {
        keeper,
        folder: join(folder, `run${index + 1}`),
        commands,
        signal,
        progress: report,
        pace: following,
      }
      const { run } = await drivenRun(paced, visible, index + 1, place)
      answers.set(name, await judged(run, [name, trace], following, comparison))
      all.paced.add(run, (violation) => causeOf(run, violation, visible))
      first ??= traceOf(run, visible, { purpose: 'record', property: name, text: '' })
      if (signal?.aborted) break
    }
  } finally {
    await keeper.end()
  }
  const texts = Object.fromEntries(roles.map((role) => [role, (commands[role] ?? []).join(' ')]))
  const report = drivenReport(all.paced.report(), all.visible, { commands: texts, trace: first! }, undefined)
  const warnings = [...(report.warnings ?? []), ...comparison.warnings, ...keeper.warnings]
  return withAnswers(warnings.length > 0 ? { ...report, warnings } : report, answers, traces.length)

  function worldOf(started: Protocol) {
    const visible = new Visible(started, options, roles)
    return { visible, paced: new PacedRuns(visible.protocol, visible.options) }
  }
}

/**
 * Turns a trace into a test: the programs must send every message that their machines send, even those that never
 * arrive. Each step's text names the transition that the machine takes.
 *
 * @param program any node that is a program
 */
function whole(trace: Trace, program: string): Trace {
  const sent = [...trace.initial.sent, ...trace.steps.flatMap((step) => step.sent)]
  const gone = new Set(
    trace.steps.flatMap(({ action }) => (action.type === 'deliver' || action.type === 'lose' ? [action.message] : [])),
  )
  const steps = trace.steps.map((step) => {
    const taken = step.taken?.map((id, index) => branchText({ ...id, words: step.transitions[index] }))
    return taken ? { ...step, text: `${step.text}: ${taken.join('; ')}` } : step
  })
  const still = { text: 'the end of the trace', nodes: {}, changes: {}, observed: [], transitions: [] }
  // End by losing a dummy message. Waiting for it gives the program time to send a wrong one, for the comparison to
  // catch.
  const another = { id: 'another', from: program, to: program, type: 'another', event: { type: 'another message' } }
  const end: readonly TraceStep[] = [
    { ...still, action: { type: 'lose', message: another.id }, sent: [] },
    { ...still, action: { type: 'event', node: program }, sent: sent.filter(({ id }) => !gone.has(id)) },
  ]
  const initial = { ...trace.initial, sent: [...trace.initial.sent, another] }
  return { ...trace, initial, steps: [...steps, ...end] }
}

const hasTimers = (id: string, { initial, steps }: Trace): boolean =>
  [initial, ...steps].some(({ nodes }) => nodes[id]?.timers.length > 0)

async function judged(
  run: Run,
  [name, trace]: [string, Trace],
  { departure, timers }: Following,
  comparison: Comparison,
): Promise<Answer> {
  const [broken] = run.violations.splice(0)
  if (broken) {
    run.violations.push({ ...broken, property: name })
    return { judgement: 'violated', text: broken.text ?? '' }
  }
  const difference = await comparison.differenceIn(run)
  const own = trace.nodes.find(
    ({ id, role }) => comparison.isProgram(role) && hasTimers(id, trace) && !timers.isUsedBy(id),
  )
  if (departure?.isDecisive && !difference && own) {
    const why = `Its machine could do so, too, if a timer fires earlier. So let ${own.id} set its timers at the notebook.`
    return { judgement: 'not judged', text: `${departure.text} ${why}` }
  }
  if (departure?.isByChoice && !difference) return { judgement: 'not judged', text: departure.text }
  if (departure) {
    run.violations.push({ property: name, at: run.now, text: departure.text, actions: undefined })
    return { judgement: 'violated', text: departure.text }
  }
  if (difference) {
    addDifference(run, name, difference)
    return { judgement: 'violated', text: difference.text }
  }
  if (run.ended !== 'nothing left') return { judgement: 'not judged', text: 'The run ended before the trace.' }
  return {
    judgement: 'not violated',
    text: `The program follows the whole trace (${plural(trace.steps.length, 'step')}).`,
  }
}

function withAnswers(report: SimulationReport, answers: ReadonlyMap<string, Answer>, traces: number): SimulationReport {
  const { [followsModel]: _, ...others } = report.properties as { readonly [name: string]: SimulatedProperty }
  const properties = Object.entries(others).map(([name, property]): [string, SimulatedProperty] => {
    const answer = answers.get(name) ?? { judgement: 'not judged', text: 'The run was stopped early.' }
    return [name, answered(property, answer)]
  })
  return {
    ...report,
    // Metrics are meaningless for a run whose steps are dictated.
    metrics: {},
    histograms: [],
    coverage: { ...report.coverage, roles: [] },
    world: [`along ${plural(traces, 'trace')} of the model`],
    notSimulated: undefined,
    asExpected: properties.every(([, { asExpected }]) => asExpected),
    properties: Object.fromEntries(properties),
  }
}
