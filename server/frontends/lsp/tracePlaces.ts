/**
 * Finds the places in the source where the steps of a trace happened, for marks, for the debugger and for views of the
 * trace.
 */

import type { BreakpointPlace } from '../../common/editor/breakpointPlaces.js'
import { placesForBreakpoints, placesOfTrace } from '../../common/editor/messages.js'
import type { StepPlace } from '../../common/report/places.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { appendTo } from '../../common/util/collections.js'
import { awaitPlaces } from '../../common/wording/trace/awaits.js'
import { type Machine, triggerName, triggerText } from '../../runtime/language/machines/machine.js'
import type { DeclaredProtocol } from '../../runtime/language/machines/reading/declaredProtocol.js'
import { isAt, type Place } from '../../runtime/language/machines/reading/place.js'
import { placesOfStep, reportedProtocol } from '../../runtime/language/machines/stepPlaces.js'
import type { Machines } from './machines.js'
import { answer } from './requests.js'
import type { Server } from './server.js'

const locate = <T extends { readonly place: Place }>(machines: Machines, found: readonly T[]) =>
  found.flatMap(({ place, ...about }) => {
    const location = machines.locationOf(place)
    return location ? [{ ...about, ...location }] : []
  })

/** The places of a step. The line of an `await` comes from the trace, because only a run can tell it. */
export function locateStep(machines: Machines, protocol: DeclaredProtocol, trace: Trace, index: number): StepPlace[] {
  const awaits = awaitPlaces(trace.steps[index])
  const declared = placesOfStep(protocol, trace, index).filter(({ kind }) => awaits.length === 0 || kind !== 'role')
  return [...awaits, ...locate(machines, declared)]
}

export function register({ connection, machines }: Server): void {
  answer(connection, placesOfTrace, ({ notebook, cell, protocol: name, trace }) => {
    if (!machines.notebooks.has(notebook)) return null
    const protocol = reportedProtocol(machines.of(notebook).index, cell, name, trace.property)
    if (!protocol) return null
    const declared = protocol.properties.find((each) => each.name.name === trace.property)
    const property = declared && machines.locationOf(declared.name)
    const steps = trace.steps.map((_, index) => locateStep(machines, protocol, trace, index))
    return { ...(property && { property }), steps }
  })
  answer(connection, placesForBreakpoints, ({ notebook, cell, protocol: name, property }) => {
    if (!machines.notebooks.has(notebook)) return []
    const protocol = reportedProtocol(machines.of(notebook).index, cell, name, property)
    return protocol ? locate(machines, breakpointPlaces(protocol)) : []
  })
}

// Finds the places where breakpoints may be set when a trace is debugged.

type Found = Omit<BreakpointPlace, 'uri' | 'range'> & { readonly place: Place }

function breakpointPlaces({ roles, faults, settings, properties }: DeclaredProtocol): Found[] {
  const rolesOf = new Map<Machine, string[]>()
  for (const { name, machine } of roles) if (machine) appendTo(rolesOf, machine.origin, name.name)
  return [
    ...[...rolesOf].flatMap(([machine, names]) => placesInMachine(machine, names)),
    ...roles.flatMap(({ methods = [] }) =>
      methods.map(({ name, place }): Found => ({ kind: 'transition', name: name.name, place })),
    ),
    ...faults.map(({ name, value }): Found => ({ kind: 'fault', name: name.name, place: through(name, value) })),
    ...[...settings].map(([name, place]): Found => ({ kind: 'setting', name, place })),
    ...properties.map(({ name, value }): Found => ({ kind: 'property', name: name.name, place: through(name, value) })),
  ]
}

function placesInMachine({ states }: Machine, roles: readonly string[]): Found[] {
  return states.flatMap(({ path, place, transitions }): Found[] => [
    ...(path.length > 0 ? [{ kind: 'state' as const, name: path.join('.'), roles, place }] : []),
    ...transitions.map((transition): Found => {
      const name = `${path.join('.') || 'any state'} ${triggerText(transition)}`
      const key = triggerName(transition)
      // The place begins at the event's name, unless several transitions share the name.
      const own = key && transitions.filter((other) => isAt(key, triggerName(other))).length === 1 ? key : undefined
      return { kind: 'transition', name, place: own ? through(own, transition) : transition }
    }),
  ])
}

/**
 * Range from the start of `first` to the end of `last`. Just `last` if `first` is in another source or starts later.
 */
const through = (first: Place, last: Place): Place =>
  first.source === last.source && first.start <= last.start ? { ...last, start: first.start } : last
