/** `simulate(protocol, options)`: runs a protocol in virtual time and judges its properties on what happens. */

import {
  type Machines,
  type Protocol,
  ProtocolError,
  type SimulationOptions,
  type TimedFault,
} from '../../../protocols/model/index.js'
import type { RunRecord, SimulationProgress, SimulationReport } from '../../common/report/simulation/simulation.js'
import { withStackOf } from '../../common/util/errors.js'
import { holdingPatches, inTask } from '../../engine/confinement/index.js'
import { placed } from '../../engine/semantics/index.js'
import { Campaign } from './campaign/campaign.js'
import type { OtherMachines, ThreadPool } from './campaign/runner.js'
import { mergedOptions, OptionError, type Options } from './setting.js'
import { validateSimulation } from './validation.js'

/** The result of `simulate(...)`: its properties, metrics, plots and one run in full. */
export interface Simulation<P extends string = string> extends SimulationReport<P> {
  /** The first run with a violation; the first run if there is no violation. */
  readonly run: RecordedRun
}

/** One run in full. */
export interface RecordedRun extends RunRecord {
  /**
   * All faults of the run, scripted and random. To repeat them, give this list to `simulate` as `timeline`, with the
   * same seed and without `chaos`. You can leave out, move or add faults.
   *
   * @example simulate(raft, { ...options, seed: 4, timeline: failed.run.timeline.filter(({ fault }) => fault !==
   * 'clockJump') })
   */
  readonly timeline: readonly TimedFault[]
}

/** Additional options, for programs that embed the simulator. */
export interface EmbeddingOptions {
  readonly progress?: (progress: SimulationProgress) => void
  /** Other threads that share the work. @param point in a sweep, the index of the parameter's value */
  readonly threadPool?: (point?: number) => ThreadPool
  /** Other hosts that share the work, if the option `cluster` asks for them. @param point as for `threadPool` */
  readonly machines?: (point?: number) => Promise<OtherMachines | undefined>
}

/**
 * Runs a protocol in virtual time, with many nodes, latencies, load, and faults that are scripted or random. The
 * machines take the same steps as in {@link check}: `check` explores all runs within its bounds, a simulation follows
 * single runs and measures them.
 *
 * @returns the report; `runs` has a summary of each run, `run` has one run in full
 * @throws ProtocolError if the protocol, a machine or an option is faulty; the stack trace leads to the place
 */
export async function simulate<R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  options: SimulationOptions<NoInfer<R>, NoInfer<P>> & EmbeddingOptions = {},
): Promise<Simulation<P>> {
  return (await campaignOf(protocol, options, true)).report
}

/**
 * Result of {@link simulate}, with the names of its counted metrics (see {@link Campaign.counted}).
 * @param showsRun see {@link Campaign.report}
 */
export async function campaignOf<R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  options: SimulationOptions<NoInfer<R>, NoInfer<P>> & EmbeddingOptions,
  showsRun = false,
): Promise<{ readonly report: Simulation<P> } & Pick<Campaign, 'counted' | 'stalled'>> {
  const asked = new Error()
  const { progress, threadPool, machines } = options
  const chosen = protocol as unknown as Protocol
  const merged = resolveOptions(chosen, options as unknown as Options)
  try {
    const cluster = merged.cluster ? await machines?.() : undefined
    return await holdingPatches(async () => {
      const campaign = await inTask(
        () => new Campaign(chosen, merged, { progress, threadPool: threadPool?.(), cluster }),
      )
      const report = (await campaign.report(showsRun)) as unknown as Simulation<P>
      return { report, counted: campaign.counted, stalled: campaign.stalled }
    })
  } catch (error) {
    if (error instanceof OptionError) error.stack = withStackOf(asked, `${error.name}: ${error.message}`)
    else if (error instanceof ProtocolError) placed(error, protocol.declaredAt, asked.stack ?? '')
    throw error
  }
}

/**
 * Merges the options of a call with those of its scenario.
 * @throws ProtocolError for the first invalid option
 */
export function resolveOptions(protocol: Protocol, options: Options & EmbeddingOptions): Options {
  const { progress: _progress, threadPool: _threadPool, machines: _machines, ...given } = options
  const merged = mergedOptions(protocol, given)
  validateSimulation(protocol, merged)
  return merged
}
