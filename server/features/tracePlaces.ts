/**
 * Finds the places in the source where the steps of a trace happened, for marks, for the debugger and for views of the
 * trace.
 */
import type { Connection } from 'vscode-languageserver/node'
import { reportedProtocol } from '../language/machines/reportedProtocol.js'
import { placesOfStep } from '../language/machines/stepPlaces.js'
import { placesOfTrace } from '../wire/editor/messages.js'
import type { StepPlace, TraceInCell, TracePlaces } from '../wire/editor/places.js'
import type { Machines } from './machines.js'

export function register(connection: Connection, machines: Machines): void {
  connection.onRequest(placesOfTrace.method, ({ notebook, cell, protocol: name, trace }: TraceInCell) => {
    if (!machines.notebooks.has(notebook)) return null
    const protocol = reportedProtocol(machines.of(notebook).index, cell, name, trace.property)
    if (!protocol) return null
    const declared = protocol.properties.find((each) => each.name.name === trace.property)
    const property = declared && machines.locationOf(declared.name)
    const steps = trace.steps.map((_, index) =>
      placesOfStep(protocol, trace, index).flatMap(({ place, ...about }): StepPlace[] => {
        const location = machines.locationOf(place)
        return location ? [{ ...about, ...location }] : []
      }),
    )
    return { ...(property && { property }), steps } satisfies TracePlaces
  })
}
