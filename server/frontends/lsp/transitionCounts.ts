/** Shows counts from the last check beside a machine's source: its local states, and the steps of each transition. */

import { countsChanged, transitionCounts } from '../../common/editor/messages.js'
import type { CountPlace } from '../../common/report/places.js'
import type { CheckReport, ExercisedRole } from '../../common/report/report.js'
import { plural } from '../../common/util/amounts.js'
import { getOrMake } from '../../common/util/collections.js'
import type { Machine } from '../../runtime/language/machines/machine.js'
import { placeKey } from '../../runtime/language/machines/names/occurrences.js'
import type { Place } from '../../runtime/language/machines/reading/place.js'
import { reportedProtocol, takenTransition } from '../../runtime/language/machines/stepPlaces.js'
import type { LastReport } from './lastReports.js'
import type { Machines } from './machines.js'
import { answer } from './requests.js'
import type { Server } from './server.js'

export function register({ connection, machines, reports, unsaved }: Server): void {
  answer(connection, transitionCounts, ({ notebook }) =>
    unsaved.of(notebook).length > 0
      ? []
      : [...countsIn(machines, notebook, reports.of(notebook)), ...unrunIn(reports.of(notebook))],
  )
  const changed = (notebook: string) => void connection.sendNotification(countsChanged.method, { notebook })
  reports.onChange(changed)
  unsaved.onChange(changed)
}

/** A count to show in the source, and the sentences that explain it. */
interface Counted {
  readonly place: Place
  readonly kind: CountPlace['kind']
  readonly words: string
  count: number
  readonly texts: string[]
}

/** Counts from the last check of each machine. Stale reports are ignored. */
function countsIn(machines: Machines, notebook: string, lastReports: readonly LastReport[]): CountPlace[] {
  if (!machines.notebooks.has(notebook)) return []
  const { index } = machines.of(notebook)
  const byMachine = new Map<string, Map<string, Counted>>()
  for (const { cell, report, stale } of lastReports) {
    if (stale || !report.exercised) continue
    const protocol = reportedProtocol(index, cell, report.protocol, Object.keys(report.properties)[0])
    const counted = new Map<string, Map<string, Counted>>()
    for (const role of report.exercised) {
      const machine = protocol?.roles.find(({ name }) => name.name === role.role)?.machine
      if (!machine) continue
      const key = placeKey(machine.origin)
      const counts = getOrMake(counted, key, () => new Map<string, Counted>())
      add(counts, machine, role, report)
    }
    // Reports are in chronological order, so the latest one overwrites the others.
    for (const [key, counts] of counted) {
      keepTaken(counts, byMachine.get(key))
      byMachine.set(key, counts)
    }
  }
  return [...byMachine.values()]
    .flatMap((counts) => [...counts.values()])
    .flatMap(({ place, kind, words, count, texts }): CountPlace[] => {
      const location = machines.locationOf(place)
      return location ? [{ ...location, kind, words, count, text: texts.join(' ') }] : []
    })
}

/** The lines of handlers and services that never ran in the last check of their role. */
function unrunIn(lastReports: readonly LastReport[]): CountPlace[] {
  const byRole = new Map<string, CountPlace[]>()
  for (const { report } of lastReports.filter(({ stale }) => !stale))
    for (const { role, neverRan } of report.functions ?? []) {
      const text = `This code never ran in the check of ${report.protocol}.`
      const marks = neverRan
        .flatMap(({ starts }) => starts)
        .map(({ uri, line, column }): CountPlace => {
          const start = { line, character: column }
          return { uri, range: { start, end: start }, kind: 'transition', words: role, count: 0, text }
        })
      byRole.set(role, marks)
    }
  return [...byRole.values()].flat()
}

/** Fills the zero or missing counts of a later check from an earlier one, so that zero means "in no check". */
function keepTaken(later: Map<string, Counted>, earlier: ReadonlyMap<string, Counted> = new Map()): void {
  for (const [key, counted] of earlier) if (counted.count > 0 && !later.get(key)?.count) later.set(key, counted)
}

function add(counts: Map<string, Counted>, machine: Machine, exercised: ExercisedRole, report: CheckReport): void {
  const { role, nodes, localStates, transitions } = exercised
  const { complete } = report.statistics
  const check = `${report.protocol}${complete ? '' : ', which ended early'}`
  const addCount = (place: Place, kind: Counted['kind'], words: string, count: number, text: string) => {
    const key = `${kind} ${placeKey(place)}`
    const known = getOrMake(counts, key, () => ({ place, kind, words, count: 0, texts: [] }))
    known.count += count
    known.texts.push(text)
  }
  const who = nodes === 1 ? `The node of role ${role}` : `The ${nodes} nodes of role ${role}`
  addCount(
    machine.variable ?? machine.origin.variable ?? machine.origin,
    'machine',
    role,
    localStates,
    `${who} had ${plural(localStates, 'different local state')} (state, context and timers) in the check of ${check}.`,
  )
  for (const { words, steps, ...id } of transitions) {
    const place = takenTransition(machine, words, id)
    // A search that ended early cannot tell that a transition is never taken.
    if (!place || (steps === 0 && !complete)) continue
    const text =
      steps === 0
        ? `${who} never took this transition in the check of ${check}.`
        : `${who} took this transition in ${plural(steps, 'different step')} in the check of ${check}. Steps with the same local state and event count once.`
    addCount(place, 'transition', id.on.replace(/^(on|after) /, ''), steps, text)
  }
}
