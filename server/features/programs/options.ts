/** Options of `drive`. */
import {
  isProgramOnly,
  type Machines,
  type Protocol,
  ProtocolError,
  type SimulationOptions,
} from '../../../protocols/model/index.js'
import { byName, limit, listOf, needed, oneOf, type Shape, text } from '../../../protocols/model/validation/shape.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import type { CheckReport } from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { type Options, pacedOptions } from '../../tools/simulator/index.js'
import { counterexampleOf, withoutBug } from './counterexample.js'
import { isWorkload } from './names.js'
import { canEnd } from './pace/pace.js'

/** Name of the verdict on whether the programs conform to their machines. */
export const followsModel = 'the program follows the model'

/** Options that have no meaning for programs, which take real time and cannot repeat a run. */
type Virtual = 'threads' | 'guided' | 'shortest'

/** Options of `drive`: the programs, and what a scenario may have. All times are real. */
export interface DriveOptions<R extends Machines = Machines, P extends string = string>
  extends Omit<SimulationOptions<R, P>, Virtual | 'shrink' | 'from' | 'tick'> {
  /**
   * The program of each role that is not played by its machine, and its arguments. Relative paths begin at the folder
   * of the notebook.
   *
   * @example program: { server: ['python3', 'server.py'] }
   */
  readonly program: { readonly [K in keyof R]?: readonly string[] }
  /** Limit on the memory of each program with all that it starts, in bytes. Not on Windows. Default: 2 GiB. */
  readonly memory?: number
  /**
   * For a Maelstrom workload: the programs count from 0, so that of the last node is told that it is `n0`. Default: they
   * count from 1, and start again from 0 if one of them sends a message to `n0`.
   */
  readonly firstNode?: 'n0'
  /**
   * The trace of a violated property. The programs are led the same way, to find out whether they have the same bug.
   * Beside it, `duration` is the longest time in which a program sends a message. If a variant of the protocol has the
   * bug, give the trace of the variant, and the right protocol.
   *
   * @example
   * const { properties } = await check(forgetfulElection)
   * await drive(election, { program, follow: properties['one leader'].trace })
   *
   * Or the report of `cover`: the programs are led along all of its traces, and have to follow each of them.
   */
  readonly follow?: Trace | CheckReport
  /**
   * Number of runs that may be spent on making a violation smaller: the programs are driven again with fewer steps. 0:
   * violations are shown as they happened. Default: 60 if the programs leave the time to the driver, else 0.
   */
  readonly shrink?: number
}

/** Default duration of a run, in milliseconds. */
export const defaultDurationMs = 5000
/** Default duration in milliseconds if the machines have final states. Such a run nearly always ends earlier. */
const longestDurationMs = 30_000

const command: Shape<readonly string[]> = (value, path, fail) => {
  listOf(text)(value, path, fail)
  if (!value[0]) fail(`${path} must begin with a program, as in ['node', 'server.js'].`)
}

/**
 * Options together with those of their scenario.
 *
 * @throws ProtocolError for the first fault found
 */
export function drivenOptions(protocol: Protocol, options: DriveOptions): Options {
  const where = `The drive of "${protocol.name}"`
  const { program, follow, memory, firstNode, ...others } = options
  // The comparison with the machines is not a property of the protocol. It is registered as a deadline that always
  // holds, and `drive` adds the differences as violations.
  const compared = { [followsModel]: { time: 0, predicate: () => true, whenever: undefined } }
  const found = { [withoutBug]: compared[followsModel] }
  const isFollowing = 'follow' in options
  const own = { ...(isFollowing && found), ...compared }
  const only = Array.isArray(options.only) && { only: [...options.only, ...Object.keys(own)] }
  const judged = { ...options, ...only, deadlines: { ...own, ...options.deadlines } }
  const merged = pacedOptions(where, protocol, judged as Options, ['program', 'follow', 'memory', 'firstNode'])
  if ('from' in options || 'tick' in options)
    throw new ProtocolError(
      `${where}: programs cannot begin in the middle of a run. To take them along a trace, use \`follow\`.`,
    )
  const virtual = (['threads', 'guided', 'shortest'] satisfies Virtual[]).find((name) => name in others)
  const roles = { known: Object.keys(protocol.nodes), lack: 'is not a role' }
  validateOptions<Pick<DriveOptions, 'program' | 'memory' | 'firstNode'>>(
    where,
    { program, ...(memory !== undefined && { memory }), ...(firstNode !== undefined && { firstNode }) },
    {
      memory: limit,
      firstNode(value, path, fail) {
        if (!isWorkload(protocol)) fail(`${path} is for the workloads in \`maelstrom\`. Other nodes count from 1.`)
        oneOf('n0')(value, path, fail)
      },
      program: needed((value, path, fail) => {
        byName(roles, command)(value, path, fail)
        if (Object.keys(value).length === 0) fail(`${path} names no program, as in { server: ['node', 'server.js'] }.`)
        const lacking = Object.keys(protocol.nodes).find(
          (role) => !value[role] && isProgramOnly(protocol.nodes[role].machine),
        )
        if (lacking) fail(`${path}.${lacking} is missing: the role ${lacking} has no machine, so it needs a program.`)
        if (virtual) fail(`${virtual} is for simulations. Programs take real time, and cannot repeat a run.`)
        const byzantineNode = protocol.faults.byzantine?.nodes.find((name) =>
          Object.keys(value).some((role) => name.replace(/\d+$/, '') === role),
        )
        if (byzantineNode) fail(`${path}: ${byzantineNode} is a program, so faults.byzantine cannot make it Byzantine.`)
      }),
    },
  )
  if (isFollowing) {
    const given = Object.entries(others).flatMap(([name, value]) => (value === undefined ? [] : [name]))
    const shape = needed(counterexampleOf(protocol, given))
    validateOptions<{ readonly follow: Trace }>(where, { follow: follow as Trace }, { follow: shape })
  }
  const ends = Object.keys(protocol.nodes).some((role) => program[role] === undefined && canEnd(protocol, role))
  return { duration: ends && !isFollowing ? longestDurationMs : defaultDurationMs, ...merged }
}
