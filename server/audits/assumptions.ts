/** What the verdicts of a search assume: the declared model, and what the search adds. */

import type { Assumption, ImpossibleFault } from '../common/report/assumptions.js'
import { getOrMake } from '../common/util/collections.js'
import { assuming } from '../common/wording/assumptions.js'
import { clockStart } from '../common/wording/times.js'
import type { Audit, FinishedSearch } from '../engine/checker/audit.js'
import { assumptionsOf } from '../engine/checker/declared/assumptions.js'
import { type ImpossibilityReasons, impossibleFaults } from '../engine/checker/declared/impossibleFaults.js'
import { substitutionsOf } from '../engine/confinement/index.js'
import { propertiesOf } from '../engine/properties/index.js'
import { type Search, unprepared } from '../engine/search/index.js'
import { actorsBeyondDefault, type Model, mayHit, prefixOf, slot, type VectorPair } from '../engine/semantics/index.js'

export const assumptions: Audit = {
  read: (finished) => ({
    annotate(report) {
      const { search } = finished
      const { protocol, nodes } = search.model
      const impossible = impossibleFaultsIn(finished)
      // The bound on children has its own record, and only if some state was excluded.
      const declared = { ...protocol, within: unprepared(protocol).within }
      const assumed = assumptionsOf(declared, impossible, nodes)
      return {
        ...report,
        ...assuming([...assumed, ...searchAssumptions(search)]),
        ...(impossible.length > 0 && { impossibleFaults: impossible }),
      }
    },
  }),
}

/** What a search has replaced, skipped or sampled. Its traces must have been made, because their steps count. */
function* searchAssumptions(search: Search): Iterable<Assumption> {
  const { model, result, stepFacts, isRelative } = search
  // Leave out an unfinished level: which of its steps were computed depends on threads and workers.
  const isAtDepthLimit = result.counts.cutByDepth > 0 && !result.endedInLevel
  const { localSteps } = isAtDepthLimit ? stepFacts : result.counts
  yield* substitutionsOf(model, isAtDepthLimit || result.endedInLevel ? localSteps : undefined)
  if (result.counts.outside > 0 && model.coverage.excesses.size > 0) yield* childBounds(model)
  const { twice } = model.localStates.runs
  if (localSteps > twice) yield { kind: 'sampledReruns', after: twice }
  if (model.clock?.timing.skew !== undefined && !isRelative) yield { kind: 'startDate', start: clockStart }
  if (model.clock && propertiesOf(model.protocol).some(([, { demand }]) => demand === 'possible'))
    yield { kind: 'wholeTicks' }
  if (model.values.forgotten?.trust?.isAssumed) yield { kind: 'pureCallbacks' }
  if (model.callNumbers) yield { kind: 'reusedCalls' }
  if (model.clock?.ways.isRounded || stepFacts.rounding) yield { kind: 'roundedTimes' }
}

function* childBounds({ localStates, nodes }: Model): Iterable<Assumption> {
  yield { kind: 'childBound' }
  for (const { node, chart } of localStates.all) {
    const excess = actorsBeyondDefault(chart, nodes[node].stepper.logics!)
    if (excess) yield { kind: 'defaultChildBound', role: nodes[node].role, ...excess }
  }
}

// Finds declared faults that were never enabled in a complete search, by inspecting the model's tables afterwards. The
// tables hold at least everything that any thread or worker has seen, so a fault that can happen is never reported.

/** @param search must be complete */
function reasonsFrom(search: Search): ImpossibilityReasons {
  const { model } = search
  const { protocol, localStates, nodes } = model
  const { crash, clockSkew, storage } = protocol.faults
  const hasFaults = Object.values({ ...protocol.faults, ...protocol.membership }).some(Boolean)
  const occurring = model.hasConditions || prefixOf(protocol) ? inStates(search, hasFaults) : inTables(model)
  const never = (targets: readonly string[] | undefined, test: (local: Local) => boolean) =>
    !occurring.locals.some((local) => {
      const node = nodes[local.node]
      return test(local) && !node.byzantine && mayHit(targets, node)
    })
  const nothingSent = !occurring.isAnySent && 'no message is ever in flight'
  const mayCrash = ({ up, node }: Local) => up && nodes[node].mayCrash
  const noCrash = storage && never(storage.nodes, mayCrash) && 'no node with this storage is ever up to crash'
  const allWait = protocol.network.unhandled === 'keep' && !localStates.heedsMessages
  const hasClocks = model.clock?.timing.skew !== undefined
  const { join, leave } = protocol.membership ?? {}
  const unspent = (component: number) => isNeverSpent(search, component) && 'no reachable state allows it'
  const neverCrashes =
    crash && ((never(crash.nodes, ({ up }) => up) && 'none of its nodes is ever up') || unspent(slot.crash))
  return {
    loss: nothingSent || unspent(slot.loss),
    duplication: nothingSent || (allWait && 'no message is ever handled') || unspent(slot.duplication),
    breaks: model.environment.breakSlot !== undefined && unspent(model.environment.breakSlot),
    crash: neverCrashes,
    midStep: crash?.midStep && never(crash.nodes, ({ isSending }) => isSending) && 'no node that may crash ever sends',
    storage: noCrash,
    torn:
      noCrash ||
      (!nodes.some((node) => node.storage?.hasTorn) &&
        `no step leaves two changed keys unsynced${crash?.midStep === false ? ', and with `midStep: false` no node crashes before its `sync()`' : ''}`),
    byzantine: unspent(slot.byzantine),
    clockSkew:
      clockSkew &&
      !hasClocks &&
      never(clockSkew.nodes, ({ timers }) => timers.some(({ held }) => held === undefined)) &&
      'none of its nodes ever sets a timer',
    join:
      join &&
      ((never(join.nodes, ({ isAbsent }) => isAbsent) && 'none of its nodes is ever absent') || unspent(slot.join)),
    leave:
      leave &&
      ((never(leave.nodes, ({ isAbsent }) => !isAbsent) && 'none of its nodes is ever there') || unspent(slot.leave)),
    capacity: model.queues && !model.queues.hasOverflowed && 'no message ever arrives at a full queue',
  }
}

type Local = Model['localStates']['all'][number]

/** What may occur in a reachable state. */
interface Occurring {
  readonly locals: readonly Local[]
  readonly isAnySent: boolean
}

const inTables = ({ localStates, envelopes }: Model): Occurring => ({
  locals: localStates.all,
  isAnySent: envelopes.all.some(({ from, to }) => envelopes.arrives(from, to)),
})

/**
 * Scans the stored states, because the model's tables also hold steps of inputs whose `when` is never true, and
 * those around a prefix.
 *
 * @param needsLocals `false` to end the scan as soon as it is known whether a message is sent
 */
function inStates(search: Search, needsLocals: boolean): Occurring {
  const { model, successors } = search
  if (!search.store.isIndexed || search.reductions) return inTables(model)
  const locals = new Set<Local>()
  let isAnySent = false
  const maySend = inTables(model).isAnySent
  const note = ({ configuration, network }: VectorPair) => {
    for (let node = 0; node < model.nodes.length; node++) {
      locals.add(model.localStates.all[configuration[node]])
      isAnySent ||= model.mailboxes.count(network[node]) > 0
    }
  }
  // A fault among the given steps has happened, too.
  for (const { states } of model.prefixRuns ?? []) states.forEach(note)
  for (let state = 0; state < search.states.size && (needsLocals || (maySend && !isAnySent)); state++) {
    search.load(state)
    note(successors)
  }
  return { locals: [...locals], isAnySent }
}

/**
 * Is a fault's budget untouched in every state, although the model's tables suggest that the fault can happen? Only
 * `within`, `when`, `from`, budgets of timers and messages that wait to be handled can cause this. If the fault does happen, the scan usually ends
 * within the first few states.
 */
function isNeverSpent(search: Search, component: number): boolean {
  const { environment, nodes, protocol } = search.model
  const whole = environment.at(environment.initial, component)
  const mayBeBlocked =
    search.result.counts.outside > 0 ||
    search.model.hasConditions ||
    prefixOf(protocol) !== undefined ||
    protocol.timers !== undefined ||
    search.model.premature !== undefined ||
    protocol.network.unhandled === 'keep'
  if (whole <= 0 || !mayBeBlocked || search.reductions?.partialOrder) return false
  // Message sets and macro steps stand for losses and duplicates without spending their budgets.
  const { messageSets, macroSteps } = search.reductions ?? {}
  if ((messageSets || macroSteps) && (component === slot.loss || component === slot.duplication)) return false
  if (search.schedule.unspent) return search.schedule.unspent.has(component)
  if (search.result.spent) return !search.result.spent.has(component)
  const locals = new Int32Array(search.model.width)
  for (let state = 0; state < search.states.size; state++) {
    search.configurations.read(search.states.configuration(state), locals)
    if (environment.at(locals[nodes.length], component) !== whole) return false
  }
  return true
}

const known = new WeakMap<FinishedSearch, readonly ImpossibleFault[]>()

/** Remembered, because the audit of vacuity asks too. */
export const impossibleFaultsIn = (finished: FinishedSearch): readonly ImpossibleFault[] =>
  getOrMake(known, finished, () =>
    impossibleFaults(finished.search.model.protocol, finished.isComplete ? reasonsFrom(finished.search) : {}),
  )
