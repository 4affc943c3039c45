/**
 * `drive(protocol, { program })`: runs real programs as nodes of a protocol. The network between them, the faults and
 * the clients are those of a simulation, and so is the report.
 */

import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Machines, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { refuseHandlers } from '../../../protocols/model/roles/asyncRoles.js'
import type { CheckReport } from '../../common/report/report.js'
import type { SimulationReport } from '../../common/report/simulation/simulation.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { printable } from '../../common/text/index.js'
import { propertiesOf } from '../../engine/properties/index.js'
import { placed, refuseConnections } from '../../engine/semantics/index.js'
import type { Tool } from '../../runtime/execution/kernel/call.js'
import {
  type EmbeddingOptions,
  type Options,
  PacedRuns,
  type Run,
  type Simulation,
} from '../../tools/simulator/index.js'
import { drivenAlong, isReport, optionsAlong } from './alongTraces.js'
import { Comparison } from './comparison.js'
import { type Answer, answerOf, startingLike, withoutBug } from './counterexample.js'
import { drivenRun } from './drivenRun.js'
import { NeedsN0 } from './names.js'
import { type DriveOptions, drivenOptions, followsModel } from './options.js'
import { Following } from './pace/following.js'
import { realTime } from './pace/pace.js'
import { Keeper } from './processes/keeper.js'
import { drivenReport } from './report.js'
import { Shrinker } from './shrinking.js'
import { addDifference, causeOf, traceOf } from './trace.js'
import { Visible } from './visible.js'

/**
 * Runs programs as nodes of a protocol, in real time. A program reads messages from its stdin and prints messages on
 * its stdout, one JSON object in each line, as nodes for Maelstrom do. All other nodes are played by their machines.
 *
 * The properties are judged as far as they do not look at the state of a program, and each program is compared with the
 * machine of its node: which message is the first that the machine would not have sent?
 *
 * With the option `follow`, the programs are led along a counterexample of the model instead, or along the traces of
 * `cover`.
 *
 * @returns a report like that of `simulate`
 * @throws ProtocolError if an option is wrong, or if a program does not start
 * @example await drive(store, { program: { server: ['node', 'server.js'] }, duration: seconds(2) })
 */
export async function drive<R extends Machines, P extends string, T extends string = never>(
  protocol: Protocol<R, P>,
  options: DriveOptions<NoInfer<R>, NoInfer<P>> &
    Pick<EmbeddingOptions, 'progress'> & { readonly follow?: Trace | CheckReport<T> },
): Promise<Simulation<P | T | typeof followsModel>> {
  const asked = new Error()
  const { progress, ...given } = options
  const chosen = protocol as unknown as Protocol
  refuseConnections(chosen, 'drive')
  refuseHandlers(chosen, 'drive()')
  const { program, follow } = given
  const all = given as unknown as DriveOptions
  const merged = isReport(follow) ? optionsAlong(chosen, follow, all) : drivenOptions(chosen, all)
  try {
    const report = isReport(follow)
      ? await drivenAlong(chosen, merged, program, { follow, progress })
      : await driven(follow ? startingLike(chosen, follow) : chosen, merged, { ...all, follow, progress })
    return printable(report) as unknown as Simulation<P | T | typeof followsModel>
  } catch (error) {
    if (error instanceof NeedsN0) return drive(protocol, { ...options, firstNode: 'n0' })
    throw error instanceof ProtocolError ? placed(error, protocol.declaredAt, asked.stack ?? '') : error
  }
}

async function driven(
  protocol: Protocol,
  options: Options,
  given: DriveOptions & Pick<EmbeddingOptions, 'progress'> & { readonly follow: Trace | undefined },
): Promise<SimulationReport> {
  const { program: commands, follow, progress, memory, firstNode } = given
  const { runs = 1, seed = 1, failFast, signal } = options
  const roles = Object.keys(commands).filter((role) => commands[role])
  const visible = new Visible(protocol, options, roles, firstNode === 'n0')
  const comparison = new Comparison(protocol, (role) => visible.isProgram(role))
  const paced = new PacedRuns(visible.protocol, visible.options)
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-drive-'))
  const keeper = new Keeper(folder)
  const traces: Trace[] = []
  const shared = { keeper, folder, commands, signal, memory }
  const shrinker = new Shrinker(visible, shared, (run) => judge(run, visible, comparison))
  let isRepeatable = true
  const following = follow && new Following(follow, visible, options.duration as number)
  let answer: Answer | undefined
  const report = (run: Run) => progress?.(paced.progress(run))
  try {
    for (let number = 0; number < runs; number++) {
      const pace = following ?? realTime(paced)
      const place = { ...shared, folder: join(folder, `run${number + 1}`), progress: report, pace }
      const { run, timeWaits } = await drivenRun(paced, visible, seed + number, place)
      isRepeatable &&= timeWaits
      if (following) answer = await judgeFollowing(run, visible, comparison, following)
      else await judge(run, visible, comparison)
      const causes = new Map(run.violations.map((violation) => [violation.property, causeOf(run, violation, visible)]))
      // Histories are checked only periodically, so the traces are trimmed to end at the violation itself.
      const exact = run.violations.map((violation) => ({ ...violation, at: 1000 * causes.get(violation.property)!.at }))
      run.violations.splice(0, exact.length, ...exact)
      if (!follow) for (const [name, cause] of causes) causes.set(name, await shrinker.shrunk(name, cause, timeWaits))
      paced.add(run, ({ property }) => causes.get(property)!)
      if (number === 0) traces.push(traceOf(run, visible, { purpose: 'record', property: 'the first run', text: '' }))
      if (signal?.aborted || (failFast && run.violations.length > 0)) break
    }
  } finally {
    await keeper.end()
  }
  if (comparison.reason && !follow) visible.reasons.set(followsModel, comparison.reason)
  const texts = Object.fromEntries(roles.map((role) => [role, (commands[role] ?? []).join(' ')]))
  const made = drivenReport(
    paced.report(),
    visible,
    { commands: texts, trace: traces[0], ...(isRepeatable && { isRepeatable }) },
    follow && answer && { trace: follow, answer },
  )
  const warnings = [...(made.warnings ?? []), ...comparison.warnings, ...keeper.warnings]
  return warnings.length > 0 ? { ...made, warnings } : made
}

/**
 * Discards the verdicts that depend on the unobservable state of a program, and keeps the first violation among the
 * parts of a property.
 *
 * @returns the violations that are left
 */
function seenViolations({ violations }: Run, visible: Visible): Run['violations'] {
  const seen = violations
    .map((violation) => ({ ...violation, property: visible.reportedAs(violation.property) }))
    .filter(({ property }) => !visible.reasons.has(property))
    .filter(({ property }, at, all) => all.findIndex((each) => each.property === property) === at)
  violations.splice(0, violations.length, ...seen)
  return violations
}

async function judge(run: Run, visible: Visible, comparison: Comparison): Promise<void> {
  if (run.ended === 'duration')
    for (const name of run.setting.watchers.pending) visible.open.add(visible.reportedAs(name))
  // A program that exited or printed invalid output has already been reported as a difference.
  if (seenViolations(run, visible).some(({ property }) => property === followsModel)) return
  const difference = await comparison.differenceIn(run)
  if (difference) addDifference(run, followsModel, difference)
}

/**
 * Decides whether the programs have the trace's bug. Properties that need a longer run or a correct model are not
 * judged.
 */
async function judgeFollowing(
  run: Run,
  visible: Visible,
  comparison: Comparison,
  following: Following,
): Promise<Answer> {
  const { reasons, protocol } = visible
  seenViolations(run, visible)
  const isHidden = reasons.has(following.trace.property)
  // The trace may come from a buggy variant while the protocol itself is correct.
  const difference = await comparison.differenceIn(run)
  const answer = answerOf(run, following, { isHidden, difference, reason: comparison.reason })
  if (answer.difference) addDifference(run, withoutBug, answer.difference)
  reasons.set(followsModel, 'Not judged: in a counterexample the model itself is wrong.')
  for (const [name, { demand }] of propertiesOf(protocol)) {
    if (demand) reasons.set(name, 'Not judged: the run ends with the trace.')
  }
  return answer
}

/** `drive` in a cell. */
export const driveTool: Tool = {
  async run(call, protocol: Protocol, options: DriveOptions) {
    call.admit(protocol)
    showCommands(options)
    return call.show(await drive(protocol, { ...options, ...call.controls(options) }))
  },
}

/** The program commands that have already been shown, with their arguments joined by NUL. */
const shownCommands = new Set<string>()

/** Shows each command once before it starts, so that the author knows which programs a notebook runs. */
function showCommands({ program }: Partial<DriveOptions>): void {
  for (const command of Object.values(program ?? {})) {
    if (!Array.isArray(command) || shownCommands.has(command.join('\0'))) continue
    shownCommands.add(command.join('\0'))
    console.log(`Starts the program: ${command.join(' ')}`)
  }
}
