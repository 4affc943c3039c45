/** What a check or a simulation has not tested of handlers: unset columns, early throws, and code that never ran. */

import { nodesOf, type Protocol } from '../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import type { Untested } from '../../common/report/untested.js'
import { type SearchingAudit, unlessReportUnread } from '../../engine/checker/attempts/attempt.js'
import { type Audit, type FinishedSearch, hasProbedSteps, type SearchNotes } from '../../engine/checker/audit.js'
import type { Search } from '../../engine/search/index.js'
import type { Model } from '../../engine/semantics/index.js'
import { placeIn } from '../../engine/traces/index.js'
import type { RunAudit } from '../../tools/simulator/campaign/runAudit.js'
import { judgeFailedCalls } from './failedCalls.js'
import { tryWithoutSleeps, withLoopHint } from './loops.js'
import { FunctionRuns } from './ran/functionRuns.js'
import { columnFaults, columnUsesOf, keyOfUse, type PlacedUse } from './replay/columns.js'
import { furthest, judgeReach, type Reach, reachOf, rejectedIn } from './replay/reach.js'

export function handlerAudit(protocol: Protocol): SearchingAudit | undefined {
  if (!Object.values(protocol.nodes).some(({ machine }) => asyncTraitsOf(machine))) return undefined
  const runs = new FunctionRuns()
  const rejected = new Set<string>()
  let model: Model | undefined
  const coverage = (role: string): Audit => ({
    examine(search, { statistics }) {
      if (hasOnlyRealSteps(search)) runs.addFailing(role, search.model, statistics.complete)
      return []
    },
  })
  return {
    read,
    examine(search, { statistics }) {
      model ??= search.model
      for (const role of rejectedIn(search.model.nodes)) rejected.add(role)
      if (hasOnlyRealSteps(search)) runs.add(search.model, statistics.complete)
      return []
    },
    followUp: unlessReportUnread(async (report, attempt) =>
      tryWithoutSleeps(await judgeFailedCalls(attempt, report, model, rejected, coverage), attempt),
    ),
    conclude: (report) => runs.noteIn(report, protocol),
  }
}

/** Macro steps also try steps that no run takes. */
const hasOnlyRealSteps = (search: Search): boolean => !search.reductions?.macroSteps && !hasProbedSteps(search)

function read({ search: { model, schedule }, options, isComplete }: FinishedSearch): SearchNotes {
  // A mutant may lack the very statement that sets a column.
  const columns = options.untilViolation ? [] : columnFaults(columnUsesOf(model.nodes), model.protocol)
  const hasAllRows = isComplete || Boolean(schedule.proved?.size)
  const warnings = [
    ...(isComplete ? judgeReach(reachOf(model.nodes)) : []),
    ...columns.flatMap(({ message, stack, needsAllRows }) =>
      needsAllRows && !hasAllRows ? [] : message + placeIn(stack),
    ),
  ]
  return {
    untested: () => columns.flatMap(({ untested }) => untested ?? []),
    annotate: (report) => ({
      ...report,
      limits: withLoopHint(report.limits, model),
      ...(warnings.length > 0 && { warnings: [...warnings, ...(report.warnings ?? [])] }),
    }),
  }
}

export function untestedByDeclaration({ nodes, network, faults }: Protocol, role: string): Untested[] {
  const { handler, service, store } = asyncTraitsOf(nodes[role].machine) ?? {}
  const found: Untested[] = []
  if (!store && service?.methods.includes('disconnected') && faults.crash?.max && !network.connections)
    found.push({ kind: 'unconnectedService', role })
  for (const [name, { client }] of Object.entries(handler?.services ?? {})) {
    const node = nodesOf({ nodes }).find((each) => each.id === name || each.role === name)
    const traits = node && asyncTraitsOf(nodes[node.role].machine)
    // A function that makes variants of a service gives each its own closure.
    if (!traits?.store && traits?.service?.client && String(traits.service.client) !== String(client))
      found.push({ kind: 'otherClient', name })
  }
  return found
}

export const simulatedHandlers: RunAudit<{ readonly reach: Reach; readonly columns: Record<string, PlacedUse> }> = {
  notesOf({ nodes }) {
    if (!nodes.some(({ kind }) => kind.isGenerated)) return undefined
    const columns = Object.fromEntries(columnUsesOf(nodes).map((use) => [keyOfUse(use), use]))
    return { reach: reachOf(nodes), columns }
  },
  merge: (one, other) => ({ reach: furthest(one.reach, other.reach), columns: { ...one.columns, ...other.columns } }),
  warningsOf: ({ reach, columns }, protocol, isComplete) => [
    ...(isComplete ? judgeReach(reach) : []),
    ...columnFaults(Object.values(columns), protocol).map(({ message }) => message),
  ],
}
