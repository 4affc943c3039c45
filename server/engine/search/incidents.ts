/**
 * Some features, such as checking for errors and bounding child actors, cost time in every state, and few protocols
 * need them. So a check starts without them, and restarts when a step first needs one. That event is an incident.
 */

import type { Protocol } from '../../../protocols/model/index.js'
import { type Incident, Restart } from '../confinement/index.js'
import { impliedName, withBoundOnChildren, withImpliedProperty } from '../properties/index.js'
import {
  carriersOf,
  type Fitted,
  type Lossy,
  type Model,
  type Observed,
  withCallCarriers,
  withIds,
} from '../semantics/index.js'

/** A node that generates more ids than this in one run may be in a loop. */
const maxIdsWithoutLoop = 8

/** A protocol tagged with the optional features (incidents) that its search handles, if it tracks them at all. */
interface PreparedProtocol extends Observed, Fitted, Lossy {
  readonly preparedFor?: readonly Incident[]
  /** The protocol without the additions that handle node errors and excess children. */
  readonly unprepared?: Protocol
}

/** Extends a protocol to handle the given incidents. @param declared the protocol with all its properties */
export function prepared(protocol: Protocol, declared: Protocol, incidents: readonly Incident[]): Protocol {
  const judged = incidents.includes('error') ? withImpliedProperty(protocol, declared) : protocol
  const bounded = incidents.includes('excess') ? withBoundOnChildren(judged) : judged
  const preparedFor = unionOf(incidents, impliedName(declared) === undefined ? ['error'] : [])
  const ticks = incidents.filter((incident) => typeof incident === 'number')
  const fittedTick = ticks.length > 0 ? Math.min(...ticks) : undefined
  const reusesIds = incidents.includes('manyIds') && !incidents.includes('freshIds')
  const carriers = incidents.includes('manyCalls') ? carriersOf(protocol) : undefined
  return {
    ...withIds(withCallCarriers(bounded, carriers && [...carriers]), reusesIds ? 'unsorted' : 'fresh'),
    fittedTick,
    preparedFor,
    unprepared: protocol,
    isWithoutFailures: !incidents.includes('failure'),
    hidesMessages: !incidents.includes('messagesRead'),
  } as PreparedProtocol
}

export const incidentsOf = (protocol: PreparedProtocol): readonly Incident[] => protocol.preparedFor ?? []

/** The protocol without the additions for node errors and excess children, by which a checkpoint identifies it. */
export const unprepared = (protocol: PreparedProtocol): Protocol => protocol.unprepared ?? protocol

/** @throws Restart if the protocol is not prepared for one of the `incidents` */
export function assertPreparedFor({ preparedFor }: PreparedProtocol, incidents: readonly Incident[]): void {
  if (preparedFor && incidents.some((incident) => !preparedFor.includes(incident)))
    throw new Restart({ kind: 'incident', incidents: unionOf(preparedFor, incidents) })
}

/** @throws Restart if a step has caused an incident that the search does not handle yet */
export function assertPrepared({ protocol, coverage, nodes, losses }: Model): void {
  if (coverage.hasReadMessages && losses.areOmitted) assertPreparedFor(protocol, ['messagesRead'])
  if (coverage.hasErrors) assertPreparedFor(protocol, ['error'])
  if (coverage.excesses.size > 0) assertPreparedFor(protocol, ['excess'])
  if (coverage.hasFailures && Object.values(protocol.properties).some(({ kind }) => kind === 'readYourWrites'))
    assertPreparedFor(protocol, ['failure'])
  for (const { stepper } of nodes) {
    if ((stepper.generatedIds?.maxCount ?? 0) > maxIdsWithoutLoop) assertPreparedFor(protocol, ['manyIds'])
    if (stepper.generatedIds?.needsOrder) assertPreparedFor(protocol, ['freshIds'])
  }
}

const unionOf = (some: readonly Incident[], others: readonly Incident[]): Incident[] =>
  [...new Set([...some, ...others])].sort()
