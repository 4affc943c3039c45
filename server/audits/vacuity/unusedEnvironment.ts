/** What a search leaves untested for every property: faults, inputs and messages without effect, and stand-ins. */

import type { Protocol } from '../../../protocols/model/index.js'
import { eventsOf } from '../../../protocols/model/validation/machineNames.js'
import type { Assumption, ImpossibleFault } from '../../common/report/assumptions.js'
import type { Untested } from '../../common/report/untested.js'
import { rowOf } from '../../common/wording/caveats.js'
import { knownActors } from '../../engine/checker/actors/knownActors.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { lossIn } from '../../engine/confinement/index.js'
import { isImplied, type KnownProperty, propertiesOf } from '../../engine/properties/index.js'
import type { CheckOptions, Search } from '../../engine/search/index.js'
import { firstRange, type Model, prefixOf } from '../../engine/semantics/index.js'
import { unchangedFirstContexts, untestedActors } from './actors.js'
import { gapsOf } from './exercised.js'
import { idleInputs } from './idleInputs.js'
import { idleTimers } from './idleTimers.js'
import { meantBy } from './slips.js'
import { unnamedAmong } from './unnamedEvents.js'

export function untestedAround(
  search: Search,
  options: CheckOptions,
  impossible: readonly ImpossibleFault[],
): Untested[] {
  const { model } = search
  // One shape of partition may be impossible beside others.
  const never = impossible.filter(({ fault }) => fault !== 'partition' || model.partitions.length === 0)
  const faults = [...new Set(never.map(({ fault }) => fault))]
  const found = [
    ...idleInputs(search),
    ...(options.only ? hiddenErrors(search) : []),
    ...lostMessages(model),
    ...idleTimers(model),
    ...idleMembership(model),
    ...untestedActors(model),
    ...unchangedFirstContexts(model),
    ...overlongDelays(model),
  ]
  for (const fault of faults) found.push({ kind: 'impossibleFault', fault })
  if (!faults.includes('partition') && stopsNoMessage(model)) found.push({ kind: 'idlePartition' })
  if (!faults.includes('breaks') && breaksNoMessage(model)) found.push({ kind: 'idleConnections' })
  return found
}

const stopsNoMessage = ({ partitions, envelopes, connections }: Model): boolean =>
  partitions.length > 0 &&
  !connections &&
  !partitions.some((partition) => envelopes.all.some(({ from, to }) => partition.blocks(from, to)))

const breaksNoMessage = ({ connections, envelopes, protocol }: Model): boolean =>
  Boolean(protocol.network.connections?.breaks) &&
  !envelopes.all.some(({ isNotice }, envelope) => !isNotice && connections?.carries(envelope))

/** The tables also have steps that no run takes, so only a stored state shows that a node fails. */
function hiddenErrors(search: Search): Untested[] {
  const { model, states, findings } = search
  const isJudged = ([name, property]: readonly [string, KnownProperty]) =>
    property.kind === 'noUnhandledError' && (!isImplied(property) || findings.some((each) => each.property === name))
  if (!model.coverage.hasErrors || !search.store.isIndexed || propertiesOf(model.protocol).some(isJudged)) return []
  const roles = new Set<string>()
  const locals = new Int32Array(model.width)
  for (let state = 0; state < states.size; state++) {
    search.configurations.read(states.configuration(state), locals)
    for (const [node, { role }] of model.nodes.entries())
      if (model.localStates.all[locals[node]].chart?.status === 'error') roles.add(role)
  }
  return [...roles].sort().map((role) => ({ kind: 'hiddenError', role }))
}

function lostMessages(model: Model): Untested[] {
  const { nodes, envelopes, localStates, protocol } = model
  // An actor may listen to the messages of its node, or wait for one as the answer to a call.
  const known = new Map(
    knownActors(protocol, nodes).map(({ role, logics }) => [
      role,
      logics.length > 0 ? undefined : eventsOf(protocol.nodes[role].machine),
    ]),
  )
  const isTaken = new Map<string, boolean>()
  for (const { from, to, event, order, isNotice } of envelopes.all) {
    const { type } = event
    if (order || isNotice || isTaken.get(type)) continue
    const isAnswer = '$answers' in event && nodes[to].stepper.logics?.mayCall(nodes[from].id)
    isTaken.set(
      type,
      nodes[to].byzantine ||
        (envelopes.arrives(from, to) && (isAnswer || (known.get(nodes[to].role)?.includes(type) ?? true))),
    )
  }
  // An eventless transition may take any message.
  for (const { envelope, step } of [...isTaken.values()].includes(false) ? localStates.origins() : [])
    if (envelope !== undefined && step.taken && !step.silent) isTaken.set(envelopes.all[envelope].event.type, true)
  const lost = [...isTaken.keys()].sort().filter((name) => !isTaken.get(name))
  const unsent = lost.length > 0 ? gapsOf(model).unsentMessages : []
  return lost.map((name) => {
    const sent = envelopes.all.filter(({ event }) => event.type === name)
    const [senders, receivers] = (['from', 'to'] as const).map((end) => [
      ...new Set(sent.map((each) => nodes[each[end]].role)),
    ])
    const expected = unsent.filter((type) => receivers.some((role) => known.get(role)?.includes(type)))
    // A type that some code would send is no misspelling. A receiver may name it only to test its events.
    const others = Object.entries(protocol.nodes).filter(
      ([role]) => senders.includes(role) || !receivers.includes(role),
    )
    const awaited = [...unnamedAmong(expected, Object.fromEntries(others))]
    // After given steps, the awaited type may be missing only because those steps took another path.
    const meant = meantBy(name, awaited) ?? (prefixOf(protocol) ? undefined : awaited[0])
    return meant === undefined ? { kind: 'lostMessage', name } : { kind: 'unmatchedMessage', name, awaited: meant }
  })
}

function idleMembership({ protocol: { membership }, nodes, localStates, envelopes }: Model): Untested[] {
  if (!membership) return []
  const present = new Set(localStates.all.flatMap(({ node, isAbsent }) => (isAbsent ? [] : node)))
  const mayLeave = membership.leave?.max || envelopes.all.some(({ order }) => order === 'retire')
  return [
    ...nodes.flatMap(({ id }, node) => (present.has(node) ? [] : ({ kind: 'idleNode', name: id } as const))),
    ...(membership.storage === 'new' && !mayLeave ? [{ kind: 'noNewStorage' } as const] : []),
  ]
}

/** XState's clock uses `setTimeout`, which fires at once if a delay is longer. */
const maxTimeoutMs = 2 ** 31 - 1

function overlongDelays({ clock, localStates }: Model): Untested[] {
  const names = new Set<string>()
  for (const { timers } of clock ? localStates.all : [])
    for (const { name, delay, outcome } of timers)
      if (!outcome && delay > maxTimeoutMs && delay < firstRange) names.add(name)
  return [...names].sort().map((name) => ({ kind: 'overlongDelay', name }))
}

/** Those assumptions that may have removed the very behaviour that a property is about. */
export function untestedByAssumptions({ nodes }: Protocol, all: readonly Assumption[]): Untested[] {
  const roles: Record<string, 'handler' | 'service'> = {}
  for (const [role, { machine }] of Object.entries(nodes)) {
    const kind = kindOf(machine)
    if (kind.isGenerated) roles[role] = kind.isReplayed ? 'handler' : 'service'
  }
  return all.flatMap((each) => rowOf(each).implies?.(each, { all, roles }) ?? [])
}

export const untestedByNodes = ({ protocol, values }: Model): Untested[] => [
  ...Object.entries(protocol.nodes).flatMap(([role, { machine }]) => kindOf(machine).untested?.(protocol, role) ?? []),
  ...[
    ...new Set([values.loss, ...Object.values(protocol.nodes).map(({ machine }) => lossIn(machine.config.context))]),
  ].flatMap((text) => (text ? ({ kind: 'lostParts', text } as const) : [])),
]
