/**
 * The protocol with the faults and inputs that a written run needs. A simulation may go beyond the declared model, and a
 * smaller budget fixes nothing. What remains of a budget after the steps decides whether their end is a deadlock, so
 * nothing gets more than it needs.
 */
import type { EventObject } from 'xstate'
import {
  asynchronous,
  type Budget,
  type Faults,
  type Input,
  idsByRole,
  nodesOf,
  type Protocol,
  type RunStep,
  type RunStepKind,
} from '../../../protocols/model/index.js'
import { eventsFor } from '../../../protocols/model/roles/anyNode.js'
import { groupBy } from '../../common/wire/collections.js'
import { sourceOf } from '../../common/wire/text/expressions.js'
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
    network: {
      ...network,
      loss: raised(network.loss, 'lose'),
      duplication: raised(network.duplication, 'duplicate'),
      connections: connections && { ...connections, breaks: raised(connections.breaks, 'disconnect') },
    },
    faults: {
      ...faults,
      crash: crashesFor(faults.crash, steps),
      byzantine: faults.byzantine && {
        ...faults.byzantine,
        max: faults.byzantine.max === undefined ? undefined : Math.max(faults.byzantine.max, count('byzantine')),
      },
    },
    ...(count('join') + count('leave') > 0 && {
      membership: { ...membership, join: members('join'), leave: members('leave') },
    }),
    inputs: inputsFor(protocol, stepsOf(steps, 'input'), isSimulated),
    timers: protocol.timers && Object.fromEntries(ofTimers),
    with: (changes) => widened(declared.with(changes), steps, isSimulated) as never,
  }
  const { nodes } = midStepOf(protocol)
  const split = stepsOf(steps, 'timer').flatMap(({ timer, at }) => (isNameOfHeld(timer) ? at : []))
  const cuts = stepsOf(steps, 'partition').map(({ partition }) => partition)
  return withGivenPartitions(withMidStep(wider, { nodes: nodes && [...new Set([...nodes, ...split])] }), cuts)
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

/**
 * A step gets an input of its own if no declared one fits it. A simulated step always does: it has the whole payload,
 * which may be a part of a declared one, and its scenario need not ask `when`.
 */
function inputsFor(protocol: Protocol, steps: readonly StepOf<'input'>[], isSimulated: boolean): Protocol['inputs'] {
  const ids = idsByRole(protocol)
  const eventOf = ({ input }: StepOf<'input'>): EventObject => (typeof input === 'string' ? { type: input } : input)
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
    const alike = groupBy([...undeclared], (step) => sourceOf(eventOf(step))).values()
    return [
      ...kept,
      ...[...alike].map((all): WrittenInput => ({ event: eventOf(all[0]), max: all.length, steps: all })),
    ]
  }
  const roles = new Set([...Object.keys(protocol.inputs), ...nodesOf(protocol).map(({ role }) => role)])
  return Object.fromEntries([...roles].map((role) => [role, ofRole(role)]))
}
