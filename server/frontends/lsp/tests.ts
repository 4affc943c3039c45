/** Lists the checks of a notebook as tests, from its text alone, and their coverage of the machines. */

import { coverageOf, testsIn } from '../../common/editor/messages.js'
import type { CoveredPart, CoveredText, CoveredTransition, DeclaredTest } from '../../common/editor/tests.js'
import { transitionKey } from '../../common/report/chart/chart.js'
import type { CheckReport } from '../../common/report/report.js'
import { appendTo, getOrMake } from '../../common/util/collections.js'
import { statesOf } from '../../common/wording/chartStates.js'
import { sourceText } from '../../common/wording/transitions.js'
import { headingOf } from '../../runtime/language/cellFacts.js'
import { type Machine, type Transition, triggerText } from '../../runtime/language/machines/machine.js'
import { type OutlinePart, partsOf } from '../../runtime/language/machines/machineOutline.js'
import { labelOf } from '../../runtime/language/machines/names/stateNeighbours.js'
import { reportedProtocol } from '../../runtime/language/machines/stepPlaces.js'
import type { LastReport } from './lastReports.js'
import type { Machines } from './machines.js'
import type { OpenNotebooks } from './notebooks.js'
import { answer } from './requests.js'
import type { Server } from './server.js'

export function register({ connection, notebooks, machines, reports }: Server): void {
  answer(connection, testsIn, async ({ notebook }) => {
    await opened(notebooks, notebook)
    await notebooks.foreground.idle()
    return notebooks.has(notebook) ? declaredTests(machines, notebook) : []
  })
  answer(connection, coverageOf, ({ notebook, cells }) => {
    const current = reports.of(notebook).filter(({ cell, stale }) => cells.includes(cell) && !stale)
    return notebooks.has(notebook) ? coveredTexts(machines, notebook, current) : []
  })
}

/**
 * Resolves when the notebook is open, or after ten seconds. An editor may ask about a notebook before it has reported
 * the opening.
 */
function opened(notebooks: OpenNotebooks, notebook: string): Promise<void> {
  return new Promise((resolve) => {
    if (notebooks.has(notebook)) return resolve()
    const end = () => {
      clearTimeout(timer)
      listening.dispose()
      resolve()
    }
    const timer = setTimeout(end, 10_000)
    const listening = notebooks.onChange((uri) => uri === notebook && end())
  })
}

/** Checks, then replayed runs, as tests. Only calls in cells are listed, because a call in a file may never run. */
function declaredTests(machines: Machines, notebook: string): DeclaredTest[] {
  const { index } = machines.of(notebook)
  const replays = index.replays.flatMap(({ protocol, ...replay }): DeclaredTest[] => {
    const place = machines.locationOf(replay)
    const cell = machines.notebooks.findCell(replay.source)
    if (!place || !cell) return []
    const name = headingOf(cell.document.getText()) ?? 'A run'
    const title = protocol?.title?.name
    return [{ cell: replay.source, place, name, ...(title !== undefined && { protocol: title }), properties: [] }]
  })
  const checks = index.checks.flatMap((check): DeclaredTest[] => {
    const place = machines.locationOf(check)
    if (!place || !machines.notebooks.findCell(check.source)) return []
    const { protocol, row } = check
    const title = protocol?.title?.name
    const properties = (protocol?.properties ?? []).flatMap(({ name, kind }) => {
      const at = machines.locationOf(name)
      return at ? [{ name: name.name, ...(kind && { kind }), place: at }] : []
    })
    return [
      {
        cell: check.source,
        place,
        ...(title !== undefined && { protocol: title }),
        ...(row !== undefined && { row }),
        properties,
      },
    ]
  })
  return [...checks, ...replays]
}

/** A part of a machine's text. `taken` is the number of steps that exercised it, or only whether any step did. */
interface Counted {
  readonly part: OutlinePart
  readonly transition?: Transition
  readonly name: string
  taken: number | boolean
}

/**
 * Finds the parts of machines in the source that checks exercised.
 * Coverage of each text. If several checks use the same machine, their numbers are added.
 */
function coveredTexts(machines: Machines, notebook: string, reports: readonly LastReport[]): CoveredText[] {
  const { index } = machines.of(notebook)
  const counted = new Map<string, Counted>()
  for (const { cell, report } of reports) {
    const protocol = reportedProtocol(index, cell, report.protocol, Object.keys(report.properties)[0])
    for (const { name, machine } of protocol?.roles ?? []) {
      const exercised = machine && exercisedIn(report, name.name)
      if (machine && exercised) count(counted, machine, name.name, exercised)
    }
  }
  const texts = new Map<string, { states: CoveredPart[]; groups: Map<string, Counted[]> }>()
  for (const each of counted.values()) {
    const uri = each.part.place.source
    const text = getOrMake(texts, uri, () => ({ states: [], groups: new Map<string, Counted[]>() }))
    const { transition } = each
    if (transition) {
      const { machine, path } = transition.from
      const key = JSON.stringify([machine.key, path, triggerText(transition)])
      appendTo(text.groups, key, each)
    } else text.states.push(...covered(machines, each))
  }
  return [...texts].map(([uri, { states, groups }]) => ({
    uri,
    states,
    transitions: [...groups.values()].flatMap((group) => grouped(machines, group)),
  }))
}

/**
 * Returns the number of steps that exercised a part, or only whether any step did; `undefined` if the report does not
 * contain the part. The part is given by its path or key.
 */
type Exercised = (part: string) => number | boolean | undefined

function exercisedIn(report: CheckReport, role: string): Exercised | undefined {
  const machine = report.machines?.[role]
  if (!machine || report.statistics.reductions?.partialOrder) return undefined
  const [states, transitions] = [new Set(report.vacuity.states), new Set(report.vacuity.transitions)]
  const known = new Map<string, number | boolean>()
  for (const { path, transitions: all } of statesOf(machine)) {
    known.set(path, !states.has(`${role}: ${path}`))
    for (const { key, words } of all) known.set(key, !transitions.has(`${role}: ${words}`))
  }
  const counted = report.exercised?.find((each) => each.role === role)?.transitions ?? []
  for (const transition of counted) known.set(transitionKey(transition), transition.steps)
  return (part) => known.get(part)
}

function count(counted: Map<string, Counted>, machine: Machine, role: string, exercised: Exercised): void {
  const { origin } = machine
  const transitions = origin.states.flatMap((state) => state.transitions)
  for (const part of partsOf(machine)) {
    const taken = exercised(part.id)
    // Skip the root, which is always entered, and parts that the report lacks, which may have been added since.
    if (part.id === '' || taken === undefined) continue
    const transition = transitions.find((each) => each === part.place)
    const key = `${origin.key} ${part.id}`
    const known = counted.get(key)
    const name = `${role}: ${transition ? `${sourceText(transition.from.path.join('.'))} ${labelOf(transition)}` : part.id}`
    if (known) known.taken = sum(known.taken, taken)
    else counted.set(key, { part, ...(transition && { transition }), name, taken })
  }
}

const sum = (a: number | boolean, b: number | boolean): number | boolean =>
  typeof a === 'number' && typeof b === 'number' ? a + b : Boolean(a) || Boolean(b)

function grouped(machines: Machines, group: readonly Counted[]): CoveredTransition[] {
  const all = group.flatMap((each) => covered(machines, each))
  const [first] = all
  if (!first) return []
  const taken = group.map((each) => each.taken).reduce(sum)
  return [{ ...first, taken, branches: all.length > 1 ? all : [] }]
}

/** A transition with the range of its text, or a state with the range of its name. */
function covered(machines: Machines, { part, transition, name, taken }: Counted): CoveredPart[] {
  const range = machines.rangeOf(transition ? part.place : (part.names[0] ?? part.place))
  return range ? [{ name, range, taken }] : []
}
