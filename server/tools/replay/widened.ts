/**
 * The protocol with the faults and inputs that a written run needs. A simulation may go beyond the declared model, and a
 * smaller budget fixes nothing. What remains of a budget after the steps decides whether their end is a deadlock, so
 * nothing gets more than it needs.
 */
import { mapValues, omit, union, uniqBy } from 'es-toolkit'
import type { EventObject } from 'xstate'
import {
  asynchronous,
  type Budget,
  type EventPattern,
  type Faults,
  type Input,
  idsByRole,
  nodesOf,
  type Protocol,
  type Role,
  type RunStep,
  type RunStepKind,
} from '../../../protocols/model/index.js'
import { eventsFor } from '../../../protocols/model/roles/anyNode.js'
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import { sourceOf } from '../../common/wording/expressions.js'
import { nodeOf } from '../../common/wording/steps.js'
import { fitsEvent, type WrittenInput } from '../../engine/following/index.js'
import { isNameOfHeld, midStepOf, withGivenPartitions, withMidStep } from '../../engine/semantics/index.js'

type StepOf<Kind extends RunStepKind> = Extract<RunStep, Record<Kind, unknown>>

const stepsOf = <Kind extends RunStepKind>(steps: readonly RunStep[], kind: Kind): StepOf<Kind>[] =>
  steps.filter((step): step is StepOf<Kind> => kind in step)

/** @param isSimulated see the option `simulated` of `replay` */
export function widened(declared: Protocol, steps: readonly RunStep[], isSimulated: boolean): Protocol {
  const protocol = isSimulated ? asInSimulation(declared, steps) : declared
  const { network, faults, membership, timers = {} } = protocol
  const count = (kind: RunStepKind) => stepsOf(steps, kind).length
  const raised = (budget: Budget | undefined, kind: RunStepKind) =>
    budget === 'unbounded' || count(kind) <= (budget?.max ?? 0) ? budget : { max: count(kind) }
  const members = (kind: 'join' | 'leave') =>
    hitting(
      membership?.[kind],
      stepsOf(steps, kind).map((step) => Object(step)[kind]),
    )
  // A pending timer is no deadlock whatever its budget, and a search after the steps needs some of it.
  const ofTimers = Object.entries(timers).map(([name, budget]) => [
    name,
    typeof budget === 'object' ? { max: budget.max + count('timer') } : budget,
  ])
  const { connections } = network
  const wider: Protocol = {
    ...protocol,
    nodes: mapValues(protocol.nodes, (role, name) => roleFor(role, idsByRole(protocol)[name], steps)),
    network: {
      ...network,
      loss: raised(network.loss, 'lose'),
      duplication: raised(network.duplication, 'duplicate'),
      connections: connections && { ...connections, breaks: raised(connections.breaks, 'disconnect') },
    },
    faults: {
      ...faults,
      crash: crashesFor(faults.crash, steps),
      byzantine: byzantineFor(faults.byzantine, stepsOf(steps, 'byzantine')),
    },
    ...(count('join') + count('leave') > 0 && {
      membership: { ...membership, join: members('join'), leave: members('leave') },
    }),
    inputs: inputsFor(protocol, stepsOf(steps, 'input'), isSimulated),
    timers: protocol.timers && Object.fromEntries(ofTimers),
    prematureTimeouts: undefined,
    with: (changes) => widened(declared.with(changes), steps, isSimulated) as never,
  }
  const { nodes, onlyAtSyncs } = midStepOf(protocol)
  const held = stepsOf(steps, 'timer').filter(({ timer }) => isNameOfHeld(timer))
  const midStep = {
    nodes: nodes && [...new Set([...nodes, ...held.flatMap(({ at }) => at)])],
    onlyAtSyncs: onlyAtSyncs && held.every(({ timer }) => timer.startsWith('write')),
  }
  const cuts = stepsOf(steps, 'partition').map(({ partition }) => partition)
  return withGivenPartitions(withMidStep(wider, midStep), cuts)
}

/** A simulation knows no bounds, keeps equal messages apart, and shows a rejected message as lost. */
function asInSimulation(protocol: Protocol, steps: readonly RunStep[]): Protocol {
  const { network, faults } = protocol
  // The run that the checker has found in place of a simulated one has ticks.
  const hasTicks = steps.some((step) => 'tick' in step || 'stabilise' in step)
  return {
    ...protocol,
    within: undefined,
    capacity: undefined,
    network: { ...network, duplication: undefined },
    ...(!hasTicks && { timing: asynchronous, faults: { ...faults, clockSkew: undefined } }),
  }
}

type Targeted = { readonly max: number; readonly nodes?: readonly string[] }

/** A budget that can hit the nodes, once for each time that they are listed. */
function hitting<Declared extends Targeted>(declared: Declared | undefined, hit: readonly string[]) {
  if (hit.length === 0) return declared
  const nodes = declared ? declared.nodes && [...new Set([...declared.nodes, ...hit])] : [...new Set(hit)]
  return { ...declared, max: Math.max(declared?.max ?? 0, hit.length), nodes }
}

function crashesFor(declared: Faults['crash'], steps: readonly RunStep[]): Faults['crash'] {
  const crashed = stepsOf(steps, 'crash').map(({ crash }) => crash)
  if (crashed.length === 0) return declared
  const mayRestart = declared !== undefined && declared.max > 0 && declared.restart !== false
  return {
    ...hitting(declared, crashed)!,
    maxDown: undefined,
    restart: mayRestart || stepsOf(steps, 'restart').length > 0,
  }
}

function byzantineFor(declared: Faults['byzantine'], steps: readonly StepOf<'byzantine'>[]): Faults['byzantine'] {
  if (steps.length === 0) return declared
  const { nodes = [], messages = [], max = declared ? undefined : 0 } = declared ?? {}
  const undeclared = steps.filter(({ byzantine }) => !messages.some((message) => fitsEvent(byzantine, message)))
  const added = undeclared.map(({ byzantine }) => eventIn(byzantine))
  return {
    nodes: [...new Set([...nodes, ...steps.map(({ at }) => at)])],
    messages: [...messages, ...uniqBy(added, sourceOf)],
    max: max === undefined ? undefined : Math.max(max, steps.length),
  }
}

/** Handlers and queues have budgets of their own, and `actors` says whether a promise may fail or hang. */
function roleFor(role: Role, ids: readonly string[], steps: readonly RunStep[]): Role {
  const outcomesAt = (id: string) =>
    steps.flatMap((step) => (nodeOf(step) === id ? [...(step.chosen ?? []), Object(step).timer] : []))
  const countOf = (...outcomes: string[]) =>
    Math.max(0, ...ids.map((id) => outcomesAt(id).filter((each) => outcomes.includes(each)).length))
  const machine = asyncTraitsOf(role.machine)?.withFaults?.(countOf)
  if (machine) return { ...role, machine, durable: union(role.durable ?? [], asyncTraitsOf(machine)!.durable) }
  const actors = { ...role.actors }
  for (const { timer, at } of stepsOf(steps, 'timer')) {
    const [, name, outcome] = /^(\S+) (rejects|fails|hangs|sends)\b/.exec(timer) ?? []
    if (!name || !ids.includes(at)) continue
    const { rejects, max } = actors[name] ?? {}
    if (outcome === 'hangs') actors[name] = { ...actors[name], hangs: true }
    else if (outcome === 'sends')
      actors[name] &&= { ...actors[name], max: max === undefined ? undefined : Math.max(max, sentBy(name, at, steps)) }
    else if (Array.isArray(rejects) && rejects.length === 0) actors[name] = omit(actors[name]!, ['rejects'])
  }
  return Object.keys(actors).length > 0 ? { ...role, actors } : role
}

const sentBy = (actor: string, node: string, steps: readonly RunStep[]): number =>
  stepsOf(steps, 'timer').filter(({ timer, at }) => at === node && timer.startsWith(`${actor} sends`)).length

const eventIn = (pattern: EventPattern): EventObject => (typeof pattern === 'string' ? { type: pattern } : pattern)

/**
 * A step gets an input of its own if no declared one fits it. A simulated step always does: it has the whole payload,
 * which may be a part of a declared one, and its scenario need not ask `when`.
 */
function inputsFor(protocol: Protocol, steps: readonly StepOf<'input'>[], isSimulated: boolean): Protocol['inputs'] {
  const ids = idsByRole(protocol)
  const eventOf = ({ input }: StepOf<'input'>) => eventIn(input)
  const ofRole = (role: string): readonly Input<EventObject>[] => {
    const given = steps.filter(({ at }) => ids[role].includes(at))
    const undeclared = new Set(given)
    const kept = (protocol.inputs[role] ?? []).map((input) => {
      const events = eventsFor(input.event, ids)
      const fits = (step: StepOf<'input'>, event: EventObject) =>
        fitsEvent(step.input, event) && (!isSimulated || fitsEvent(event, eventOf(step)))
      const fitting = given.filter((step) => events.some((event) => fits(step, event)))
      if (!isSimulated) for (const step of fitting) undeclared.delete(step)
      if (input.max === 'unbounded') return input
      return {
        ...input,
        max: isSimulated ? Math.max(0, input.max - fitting.length) : Math.max(input.max, fitting.length),
      }
    })
    const alike = Map.groupBy([...undeclared], (step) => sourceOf(eventOf(step))).values()
    return [
      ...kept,
      ...[...alike].map((all): WrittenInput => ({ event: eventOf(all[0]), max: all.length, steps: all })),
    ]
  }
  const roles = new Set([...Object.keys(protocol.inputs), ...nodesOf(protocol).map(({ role }) => role)])
  return Object.fromEntries([...roles].map((role) => [role, ofRole(role)]))
}
