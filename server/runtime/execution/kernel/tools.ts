/** The tools of the core, and the loading of those that features add. */

import { isProtocol, type Protocol, type SimulationOptions } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import { sessionOf } from '../../../common/report/simulation/playback.js'
import { type ToolName, toolNames } from '../../../common/report/tools.js'
import {
  type CheckOptions,
  checkWith,
  rowsOf,
  thresholdsOfLogs,
  warningsAboveMaximum,
} from '../../../engine/checker/index.js'
import { inTask } from '../../../engine/confinement/index.js'
import { kernelFeatures } from '../../../features/index.js'
import { type ExploreOptions, walkOf } from '../../../tools/explorer/index.js'
import { replay } from '../../../tools/replay/index.js'
import {
  type EmbeddingOptions,
  liveRunOf,
  playWith,
  pointOf,
  resolveOptions,
  type SweepOptions,
  serveRunner,
  shownRunOf,
  simulate,
  sweep,
  threadPoolOf,
} from '../../../tools/simulator/index.js'
import type { Call, Tool } from './call.js'
import { checkTable, type RowPlace } from './checkTable.js'
import { remember } from './counterexamples.js'
import type { Trial } from './kernelMessages.js'

export const loadCluster = kernelFeatures.cluster

/** The tools that are loaded. */
export const tools: { [Name in ToolName]?: Tool } = {
  check: {
    async run(call, subject: Protocol | Protocol[], options: CheckOptions = {}) {
      if (Array.isArray(subject)) return checkTable(call, subject, options, checkInCell)
      call.admit(subject)
      return call.show(await checkInCell(call, subject, options))
    },
    async serve(subject: Protocol | Protocol[], given: CheckOptions, row = 0) {
      const { protocol, options } = Array.isArray(subject)
        ? rowsOf(subject, given)[row]
        : { protocol: subject, options: given }
      return options.cluster && loadCluster
        ? (await loadCluster()).serve(protocol, options)
        : (await import('../../../strategies/bugFinding/threads/serveBatches.js')).serveBatches(protocol, options)
    },
  },
  simulate: {
    async run(call, protocol: Protocol, options: SimulationOptions & EmbeddingOptions = {}) {
      // Check-as-you-type runs no simulation, but underlines an invalid option.
      if (call.settings.trial && isProtocol(protocol)) resolveOptions(protocol, options)
      call.admit(protocol)
      const report = await simulate(protocol, { ...options, ...embeddingOf(call), ...call.controls(options) })
      call.sink.live(shownRunOf(protocol, resolveOptions(protocol, options), report), sessionOf(report))
      return call.show(report)
    },
    serve: async (protocol, options: SimulationOptions) => serveRunner(protocol, options),
  },
  sweep: {
    async run(call, protocol: Protocol, options: SweepOptions & EmbeddingOptions) {
      call.admit(protocol)
      return call.show(await sweep(protocol, { ...options, ...embeddingOf(call), ...call.controls(options) }))
    },
    async serve(protocol, options: SweepOptions, point: number) {
      const wanted = pointOf(protocol, options, point)
      return serveRunner(wanted.protocol, wanted.options)
    },
  },
  explore: {
    async run(call, protocol: Protocol, options: ExploreOptions = {}) {
      call.admit(protocol)
      const walk = await walkOf(protocol, { ...options, signal: call.controls(options).signal })
      return call.show(await inTask(() => walk.exploration(call.sink.walk(walk))))
    },
  },
  play: {
    async run(call, protocol: Protocol, options: SimulationOptions = {}) {
      if (call.settings.trial && isProtocol(protocol)) liveRunOf(protocol, options)
      call.admit(protocol)
      return call.show(await playWith((live) => call.sink.live(live), protocol, options))
    },
  },
  replay: {
    run(call, ...args: Parameters<typeof replay>) {
      call.sink.subject(args[0])
      return call.showUnlessStopped(replay(...args))
    },
  },
}

export async function loadTool(name: ToolName): Promise<Tool> {
  tools[name] ??= await kernelFeatures.tools[name]?.()
  return tools[name]!
}

/**
 * Loads the tools that some code mentions, before it runs. A call that had to wait for its tool would lose its stack,
 * and so an error in its options would have no place.
 */
export async function loadToolsIn(code: string): Promise<void> {
  for (const name of toolNames) if (!tools[name] && new RegExp(`\\b${name}\\b`).test(code)) await loadTool(name)
}

const embeddingOf = ({ workers }: Call): EmbeddingOptions => ({
  threadPool: (point) => threadPoolOf(workers.threads('simulation', point)),
  machines: async (point) => (await workers.cluster(point))?.forSimulation(),
})

/** Checks one protocol, alone or as a row of a table. */
async function checkInCell(
  call: Call,
  protocol: Protocol,
  options: CheckOptions,
  row?: RowPlace,
): Promise<CheckReport> {
  call.throwIfAbandoned()
  const { settings, workers } = call
  const edited = settings.lastBugs?.(call.index, row && protocol.name)
  const found = await checkWith(
    {
      edited,
      ...(settings.isLogged && { thresholds: thresholdsOfLogs }),
      isUnseen: settings.trial !== undefined,
      warnings: warningsAboveMaximum(options),
      pool: workers.threads(options.order === 'hunt' ? 'random search' : undefined, row?.index),
      cluster: async () => (await workers.cluster())?.forCheck(),
    },
    protocol,
    { ...(settings.trial ? tried(options, settings.trial) : options), ...call.searchOptions(options, row?.of) },
  )
  const report = call.withMemoryAdvice(found, options.memory)
  return edited ? remember(edited, protocol, report) : report
}

/** Options for check-as-you-type: a short time, one thread, no cluster, no checkpoint and no second search. */
function tried(
  { checkpoint: _, fixes: __, reductions, ...options }: CheckOptions,
  { milliseconds }: Trial,
): CheckOptions {
  const seconds = Math.min(options.seconds ?? Number.POSITIVE_INFINITY, milliseconds / 1000)
  return { ...options, seconds, threads: 1, cluster: false, ...(typeof reductions === 'object' && { reductions }) }
}
