/** Finds the machine at a place of the source, lays out its chart, and finds the places of a drawn machine's parts. */
import type { ChartThread } from '../../common/charts/chartThread.js'
import { layoutChart, layoutGraph, placeOfPart, statechartAt, statechartOf } from '../../common/editor/messages.js'
import type { MachineRef, MachineValue, StatechartAt } from '../../common/report/chart/chart.js'
import type { SourceOffset } from '../../common/report/places.js'
import type { Machine } from '../../runtime/language/machines/machine.js'
import { machineOutline, type OutlinePart, partsOf } from '../../runtime/language/machines/machineOutline.js'
import { isAt, type Place } from '../../runtime/language/machines/reading/place.js'
import { reportedProtocol } from '../../runtime/language/machines/stepPlaces.js'
import type { Machines } from './machines.js'
import { answer } from './requests.js'
import type { Server } from './server.js'

export function register({ connection, notebooks, machines }: Server, thread: ChartThread): void {
  const isIndexed = (notebook: string) => machines.all.includes(notebook)
  const logFailure = (what: string) => (error: unknown) => {
    connection.console.error(`${what} was not laid out: ${String(error)}`)
    return null
  }
  answer(connection, layoutChart, (chart) => thread.layout(chart).catch(logFailure('A statechart')))
  answer(connection, layoutGraph, (graph) => thread.layoutGraph(graph).catch(logFailure('A graph')))

  answer(connection, statechartAt, ({ uri, position }) => {
    const cell = notebooks.findCell(uri)
    // Any of the notebooks may import the file.
    for (const notebook of cell ? [cell.notebook] : machines.all) {
      const found = isIndexed(notebook) && chartAt(machines, notebook, uri, position)
      if (found) return found
    }
    return null
  })

  answer(connection, statechartOf, ({ notebook, of }) => {
    const machine = isIndexed(notebook) && machineOf(machines, notebook, of)
    return machine ? chartOf(machines, notebook, machine.origin, []) : null
  })

  answer(connection, placeOfPart, ({ notebook, of, part }) => {
    const machine = isIndexed(notebook) && machineOf(machines, notebook, of)
    const parts = machine ? partsOf(machine) : []
    const found = parts.find(({ id }) => id === part)
    // A name shared by several parts belongs to none of them. The machine itself is located at its variable.
    const others = parts.flatMap((other) => (other === found ? [] : other.names))
    const name = found?.names.find((each) => !others.some((other) => isAt(each, other)))
    const place = machine && found && (name ?? (part === '' ? machine.variable : undefined) ?? found.place)
    return (place && machines.locationOf(place)) || null
  })
}

function machineOf(machines: Machines, notebook: string, of: MachineRef): Machine | undefined {
  const { index } = machines.of(notebook)
  if ('machine' in of) return index.machines.find(({ key }) => key === of.machine)
  if ('states' in of) return shownMachine(index.machines, machines.notebooks.cellsOf(notebook), of)
  const protocol = reportedProtocol(index, '', of.protocol)
  return protocol?.roles.find(({ name }) => name.name === of.role)?.machine
}

/** The machine of that name, or else one with the same states. Of several, the last one before the cell's end. */
function shownMachine(
  all: readonly Machine[],
  cells: readonly { readonly id: string }[],
  { name, states, cell }: MachineValue,
): Machine | undefined {
  const indexOf = (id: string | undefined) => cells.findIndex((each) => each.id === id)
  const named = all.filter(({ variable }) => variable?.name === name)
  const alike = all.filter(({ origin }) => String(origin.states.map(({ path }) => path.join('.'))) === String(states))
  const both = named.filter((machine) => alike.includes(machine))
  const candidates = [both, alike, named].find(({ length }) => length > 0) ?? []
  const above = candidates.filter(({ source }) => indexOf(source) >= 0 && indexOf(source) <= indexOf(cell))
  return above.at(-1) ?? candidates.at(-1)
}

/**
 * Chart of the machine at a position. Falls back to a machine of the protocol at that position, then to one in the same
 * cell or file, then to any in the notebook.
 */
function chartAt(machines: Machines, notebook: string, uri: string, position: SourceOffset): StatechartAt | undefined {
  const { index } = machines.of(notebook)
  const file = index.files.get(uri)
  const offset = machines.documentOf(uri)?.offsetAt(position)
  if (!file || offset === undefined) return undefined
  const holds = ({ source, start, end }: Place) => source === uri && start <= offset && offset <= end
  const origins = [...new Set(index.machines.map(({ origin }) => origin))]
  const parts = origins.flatMap((machine) =>
    partsOf(machine)
      .flatMap((part) => [part.place, ...part.names].map((place) => ({ machine, part, place })))
      .filter(({ place }) => holds(place)),
  )
  const [found] = parts.sort((a, b) => sizeOf(a.place) - sizeOf(b.place))
  if (found) {
    const same = parts.filter(
      ({ machine, place }) => machine === found.machine && sizeOf(place) === sizeOf(found.place),
    )
    const marked = same.map(({ part }) => part)
    return chartOf(machines, notebook, found.machine, marked)
  }
  const protocol = index.protocols.find(holds)
  const roles = protocol?.roles.flatMap(({ name, machine }) => (machine ? [{ name, machine }] : [])) ?? []
  const machine =
    origins.find(holds) ??
    (roles.find(({ name }) => holds(name)) ?? roles[0])?.machine.origin ??
    origins.find(({ source }) => source === uri) ??
    origins[0]
  return machine && chartOf(machines, notebook, machine, [])
}

const sizeOf = ({ start, end }: Place): number => end - start

function chartOf(machines: Machines, notebook: string, machine: Machine, parts: readonly OutlinePart[]): StatechartAt {
  const { index } = machines.of(notebook)
  const roles = index.protocols.flatMap(({ title, roles }) =>
    roles.flatMap(({ name, machine: of }) =>
      title && of?.origin === machine ? [{ protocol: title.name, role: name.name }] : [],
    ),
  )
  return {
    type: 'machine',
    version: 1,
    notebook,
    machine: machine.key,
    name: machine.variable?.name ?? roles[0]?.role ?? 'machine',
    outline: machineOutline(machine),
    unfollowed: machine.unfollowed.map(({ what, reason }) => `${what}: ${reason}`),
    roles,
    marked: parts.map(({ id }) => id),
  }
}
