/** Asks the checker for a shorter run that violates the same property, with no more faults and inputs. */

import { nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { actionTraits } from '../../../common/report/actionKinds.js'
import type { CheckReport } from '../../../common/report/report.js'
import type { ShorterRun } from '../../../common/report/simulation/campaign.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { listed, plural } from '../../../common/util/amounts.js'
import { check } from '../../../engine/checker/index.js'
import { ImpureError } from '../../../engine/confinement/index.js'
import { propertyOf } from '../../../engine/properties/index.js'
import { declaredLosses, hasTooManyOutcomes, TooManyPartitions } from '../../../engine/semantics/index.js'
import { countSpent, type Happening, isLostToPartition } from '../record/eventLog.js'
import { replayabilityOf } from '../shrinking/replayability.js'
import { limitsOfRun } from '../shrinking/schedule.js'
import type { SmallTrace } from '../shrinking/shrinking.js'

/**
 * Can the checker look for a shorter run? Only for safety properties, which limiting inputs and faults cannot break.
 */
export function isForChecker(protocol: Protocol, name: string): boolean {
  const property = propertyOf(protocol, name)
  return !!property && !property.isGoal && property.decidedBy !== 'deadlock' && property.decidedBy !== 'path'
}

/**
 * Asks the checker for a run that is shorter than the shortest known run.
 *
 * @param states maximum number of states that the checker may search
 * @param progress called with the number of states that were searched
 */
export async function shorterRun(
  protocol: Protocol,
  { trace, actions, timeless }: SmallTrace,
  states: number,
  signal: AbortSignal | undefined,
  progress: (states: number) => void,
): Promise<{ readonly answer: ShorterRun; readonly states: number }> {
  const { property } = trace
  const known = timeless?.actions ?? actions
  const isTimed = protocol.timing.kind !== 'asynchronous'
  const answerOr = (other: ShorterRun) => (timeless ? enough(timeless.trace, isTimed) : other)
  if (known.length <= 1) return { answer: answerOr({ found: 'none', text: 'No run can be shorter.' }), states: 0 }
  const report = await check(boundedBy(protocol, property, known), {
    states,
    // With several threads, which states are visited before the limit would vary from run to run.
    threads: 1,
    progress: ({ distinct }) => progress(distinct),
    ...(signal && { signal }),
    // The initial state is the first level, so runs have fewer than `known.length` steps. A timed protocol has
    // additional steps in which only time passes, so its depth has no limit.
    ...(!isTimed && { depth: known.length }),
  }).catch((error) => {
    if (hasTooManyOutcomes(error)) return 'a step has too many outcomes'
    if (error instanceof TooManyPartitions) return 'the nodes can be split in too many ways'
    if (error?.cause instanceof ImpureError) return 'a machine does something that a check does not allow'
    throw error
  })
  if (typeof report === 'string') {
    const text = `The checker cannot look for a shorter run, because ${report}.`
    return { answer: answerOr({ found: 'unknown', text }), states: 0 }
  }
  const { trace: found } = report.properties[property]
  const distinct = report.statistics.distinct
  if (found && lengthOf(found) < known.length)
    return {
      answer: enough({ ...found, simulated: replayabilityOf(protocol, found, known) }, isTimed),
      states: distinct,
    }
  return { answer: answerOr(withoutShorter(report, found, isTimed)), states: distinct }
}

function withoutShorter({ limits, statistics }: CheckReport, found: Trace | undefined, isTimed: boolean): ShorterRun {
  const isCut = limits.some(({ limit, cut }) => limit !== 'depth' && (cut > 0 || limit !== 'inFlight'))
  if (isCut && !found) {
    const text = `No shorter run was found, but the search stopped after ${plural(statistics.distinct, 'state')}.`
    return { found: 'unknown', text }
  }
  // The checker minimises steps plus ticks, so a longer run may still have fewer steps.
  if (isTimed) return { found: 'unknown', text: 'The checker found no shorter run.' }
  return { found: 'none', text: 'There is no shorter run with these faults and inputs.' }
}

/** Reports a shorter run together with its assumptions, because it may be impossible in the simulated world. */
export function enough(trace: Trace, isTimed: boolean): ShorterRun {
  const steps = plural(lengthOf(trace), 'step')
  if (isTimed) return { found: 'shorter', text: `The checker found a shorter run: ${steps}.`, trace }
  const types = new Set(trace.steps.map(({ action }) => action.type))
  const free = [
    ...(types.has('timer') ? [['timers', 'fire']] : []),
    ...(types.has('deliver') || types.has('duplicate') ? [['messages', 'arrive']] : []),
    ...(types.has('input') ? [['inputs', 'come']] : []),
    ...(types.has('crash') || types.has('restart') ? [['nodes', 'crash and restart']] : []),
  ]
  const [[subject, verb] = ['things', 'happen'], ...others] = free
  const clauses = [`${subject} could ${verb}`, ...others.map((words) => words.join(' '))]
  const text = `If ${listed(clauses)} at any moment, ${steps} would be enough.`
  return { found: 'shorter', text, trace }
}

/** Number of steps without those in which only time passes. */
const lengthOf = ({ steps }: Trace): number =>
  steps.filter(({ action }) => actionTraits(action.type).subject !== 'time').length

/** The protocol with one property, and with the faults and inputs of a run as its limits. */
function boundedBy(protocol: Protocol, property: string, actions: readonly Happening[]): Protocol {
  const count = (type: Happening['type']) => countSpent(actions, type)
  const nodes = nodesOf(protocol)
  const crashed = [...new Set(actions.flatMap((action) => (action.type === 'crash' ? [nodes[action.node].id] : [])))]
  const { crash, partition, byzantine, ...faults } = protocol.faults
  const needsCuts = protocol.timing.kind !== 'asynchronous' || actions.some(isLostToPartition)
  const { byCrash, byPartition } = declaredLosses(protocol)
  const cuts = needsCuts
    ? actions.filter((action) => action.type === 'partition' && action.blocked.length > 0).length
    : 0
  return {
    ...protocol,
    ...limitsOfRun(protocol, property, actions, 'kept'),
    faults: {
      ...faults,
      ...(crashed.length > 0 && {
        crash: { ...crash, max: count('crash'), maxDown: undefined, nodes: crashed, losesMessages: byCrash },
      }),
      ...(cuts > 0 && {
        partition: { shape: ['halves', 'isolate', 'one-way'], ...partition, max: cuts, losesMessages: byPartition },
      }),
      ...(byzantine && { byzantine: { ...byzantine, max: count('lie') } }),
    },
  }
}
