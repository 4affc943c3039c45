/** Code lenses: actions above a protocol, verdicts above a property, and the statechart of a machine in a file. */

import { basename } from 'node:path'
import ts from 'typescript'
import type { CodeLens, Command } from 'vscode-languageserver/node'
import {
  type CheckProtocol,
  type ChosenProtocol,
  checkProtocol,
  doubtProtocol,
  exploreProtocol,
  playProtocol,
  showStatechart,
} from '../../common/editor/messages.js'
import { outcomeOf } from '../../common/report/outcome.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport, LimitReport, PropertyReport } from '../../common/report/report.js'
import { distinctBy } from '../../common/util/collections.js'
import { l10n, type Translations } from '../../common/util/l10n.js'
import { verdictText } from '../../common/wording/headline.js'
import { scopeNotes } from '../../common/wording/scope.js'
import type { CellStanding } from '../../runtime/execution/lookAhead.js'
import { typeErrorIn, withTypeError } from '../../runtime/execution/mistyped.js'
import type { MachineIndex } from '../../runtime/language/machines/machineIndex.js'
import { placeKey } from '../../runtime/language/machines/names/occurrences.js'
import {
  type DeclaredProperty,
  type DeclaredProtocol,
  inherits,
  withoutBound,
} from '../../runtime/language/machines/reading/declaredProtocol.js'
import { isAt, type Place } from '../../runtime/language/machines/reading/place.js'
import { reportedProtocol } from '../../runtime/language/machines/stepPlaces.js'
import { optionsWithFaults } from './declaredChaos.js'
import type { LastReport } from './lastReports.js'
import type { Machines } from './machines.js'
import { rangeOf } from './notebooks.js'
import type { Server } from './server.js'

export const codeLensCapabilities = { codeLensProvider: {} }

export function register(server: Server, translations: Translations = {}): void {
  const { connection, capabilities, notebooks, machines, reports, typedReports: typed, unsaved, publisher } = server
  const canRefresh = capabilities.workspace?.codeLens?.refreshSupport === true
  const refresh = () => canRefresh && void connection.sendRequest('workspace/codeLens/refresh').catch(() => {})
  reports.onChange(refresh)
  typed.onChange(refresh)
  unsaved.onChange(refresh)
  publisher.onTypeErrors(refresh)
  machines.importers.onChange(refresh)
  const indexing = new Map<string, 'waiting' | 'done'>()
  notebooks.onClose((notebook) => indexing.delete(notebook))
  const indexLater = async (notebook: string) => {
    indexing.set(notebook, 'waiting')
    await notebooks.foreground.idle()
    if (!notebooks.has(notebook)) return
    indexing.set(notebook, 'done')
    machines.of(notebook)
    refresh()
  }
  connection.onCodeLens(({ textDocument }) => {
    const found = notebooks.findCell(textDocument.uri)
    if (!found) return l10n.within(translations, () => lensesInFile(machines, textDocument.uri))
    const { document, notebook } = found
    // After an edit, VS Code delays its request by as long as earlier responses took, and shows the old verdict
    // meanwhile. So the first response does not wait for the notebook to be rendered.
    if (canRefresh && indexing.get(notebook) !== 'done') {
      if (!indexing.has(notebook)) indexLater(notebook).catch(() => {})
      return []
    }
    const { index } = machines.of(notebook)
    const isHere = ({ source }: Place) => source === document.uri
    const lens = (place: Place, command: Command): CodeLens => ({ range: rangeOf(document, place), command })
    const typeErrors = publisher.typeErrorsOf(document.uri).map(({ range }) => ({ uri: document.uri, ...range.start }))
    const properties = new Map(
      index.protocols.flatMap((each) => each.properties).map((each) => [placeKey(each.name), each]),
    )
    // A type error would take the check mark away.
    const standings = typed
      .of(notebook)
      .map(
        (each): CellStanding =>
          publisher.awaitsTypes(document.uri) ? { ...each, state: 'checking', reports: [] } : each,
      )
    const holding = [
      ...reports.of(notebook).filter(({ stale }) => !stale),
      ...typed.of(notebook).flatMap(({ cell, reports }) => reports.map((report) => ({ cell, report }))),
    ]
      .filter(({ report }) => report.verdict === 'holds' && Object.keys(report.properties).length > 0)
      .flatMap(({ cell, report }) => reportedProtocol(index, cell, report.protocol) ?? [])
    const [unsavedFile] = properties.size > 0 ? unsaved.of(notebook) : []
    // Translate only within this call, because the files that the server writes must be the same in all languages.
    return l10n.within(translations, () => [
      ...onePerPlace(index.protocols.filter((each) => isHere(each) && !isInTable(each, index))).flatMap((protocol) =>
        actionsOf(protocol, index, holding).map((command) => lens(protocol, command)),
      ),
      ...[...properties.values()]
        .filter(({ name }) => isHere(name))
        .flatMap((property) => {
          const command = unsavedFile
            ? unsavedLens(unsavedFile)
            : verdictLens(
                property,
                index,
                reports.of(notebook),
                standings,
                Boolean(typeErrorIn(property, index, typeErrors)),
              )
          return command ? [lens(property.name, command)] : []
        }),
    ])
  })
}

/** A lens above each row that is written inside the call would only repeat the button of its cell. */
const isInTable = ({ source, start, end }: Place, { checks }: MachineIndex): boolean =>
  checks.some((call) => call.row !== undefined && call.source === source && call.start < start && end <= call.end)

/** A file has no toolbar and no outputs that show its machines, so each has a lens for its statechart. */
function lensesInFile(machines: Machines, uri: string): CodeLens[] | null {
  const found = machines.find(uri)
  if (!found) return null
  const { document, notebook } = found
  const own = machines.of(notebook).index.origins.filter(({ source }) => source === document.uri)
  return onePerPlace(own).map((machine) => {
    const { variable, root } = machine
    const position = document.positionAt(root.body.source === document.uri ? root.body.start : machine.start)
    const title = `$(type-hierarchy) ${l10n.t('Statechart')}`
    const place = variable?.source === document.uri && variable.start < machine.start ? variable : machine
    return {
      range: rangeOf(document, place),
      command: { title, command: showStatechart, arguments: [{ uri: document.uri, position }] },
    }
  })
}

/**
 * Actions for a protocol. They run the cells that check or simulate it, or add such a cell.
 *
 * @param holding the protocols whose checks hold
 */
function actionsOf(protocol: DeclaredProtocol, index: MachineIndex, holding: readonly DeclaredProtocol[]): Command[] {
  const { variable, title } = protocol
  // True if a new cell can refer to the protocol by a variable. It cannot if there is no variable, or if a function
  // makes the protocol.
  const isPlain =
    variable &&
    protocol.node.parent &&
    variable.end < protocol.start &&
    index.protocols.filter((each) => placeKey(each) === placeKey(protocol)).length === 1
  const isThis = (other: DeclaredProtocol) => placeKey(other) === placeKey(protocol)
  const run = (
    icon: string,
    name: 'check' | 'simulate',
    calls: readonly { source: string; protocol?: DeclaredProtocol }[],
  ) => {
    const cells = calls.flatMap((call) =>
      call.protocol && [call.protocol, withoutBound(call.protocol)].some(isThis) ? [call.source] : [],
    )
    const options = isPlain && name === 'simulate' && optionsWithFaults(protocol, variable.name)
    const add =
      cells.length === 0 && isPlain ? { name, variable: variable.name, ...(options && { options }) } : undefined
    if (cells.length === 0 && !add) return []
    const given: CheckProtocol = { cells: [...new Set(cells)], beside: protocol.source, ...(add && { add }) }
    const tooltip = add
      ? `await ${name}(${add.variable}${options ? ', { chaos: … }' : ''})`
      : l10n.t(
          name === 'check' ? 'Run the cells that check this protocol' : 'Run the cells that simulate this protocol',
        )
    return [
      {
        title: `$(${icon}) ${l10n.t(name === 'check' ? 'Check' : 'Simulate')}`,
        tooltip,
        command: checkProtocol,
        arguments: [given],
      },
    ]
  }
  const chosen: ChosenProtocol | undefined = isPlain
    ? { cell: protocol.source, variable: variable.name, ...(title && { protocol: title.name }) }
    : undefined
  const call = (
    command: string,
    title: string,
    tooltip: string,
    subject: Partial<ChosenProtocol> | undefined = chosen,
  ) => (subject ? [{ title, tooltip, command, arguments: [subject] }] : [])
  // A doubt needs the bound under which the check holds.
  const bounded = holding.find((each) => !isThis(each) && isThis(withoutBound(each)))
  const doubted = holding.includes(protocol)
    ? chosen
    : bounded && { cell: bounded.source, variable: bounded.node.getText() }
  return [
    ...run('play', 'check', index.checks),
    ...run('pulse', 'simulate', index.simulations),
    // If a function makes the protocol, the user chooses among the calls of the notebook.
    ...call(
      playProtocol,
      `$(play-circle) ${l10n.t('Play')}`,
      l10n.t('Watch a live cluster, and break it'),
      chosen ?? (ts.findAncestor(protocol.node, ts.isFunctionLike) && {}),
    ),
    ...call(exploreProtocol, `$(type-hierarchy) ${l10n.t('Explore')}`, l10n.t('Choose what happens, step by step')),
    ...(doubted
      ? call(
          doubtProtocol,
          `$(beaker) ${l10n.t('Doubt')}`,
          l10n.t('Find the mistakes and faults that the check misses'),
          doubted,
        )
      : []),
  ]
}

const onePerPlace = <P extends Place>(places: readonly P[]): P[] => distinctBy(places, placeKey)

/** What one check says about the property. */
interface Said {
  readonly protocol: string
  /** Icon and verdict. */
  readonly word: string
  /** How far the verdict goes, such as its bound. */
  readonly note?: string
  /** Icon and verdict, followed by the length of the trace or the reason why the verdict is unknown. */
  readonly text: string
  readonly tooltip?: string
}

/**
 * The lens above a property: its verdicts for the present text, from runs of cells or from checks while typing.
 * Variants that only inherit the property do not count.
 */
function verdictLens(
  property: DeclaredProperty,
  index: MachineIndex,
  ran: readonly LastReport[],
  typed: readonly CellStanding[],
  isMistyped: boolean,
): Command | undefined {
  const { name } = property.name
  const has = ({ properties }: DeclaredProtocol) => properties.some((each) => isAt(each.name, property.name))
  const owns = (protocol: DeclaredProtocol) => has(protocol) && !inherits(withoutBound(protocol), property)
  const checkedIn = (cell: string) => index.checks.flatMap((check) => (check.source === cell && check.protocol) || [])
  // While the user types, protocols that no cell checks are checked where they are declared.
  const triedIn = (cell: string) => [
    ...checkedIn(cell),
    ...index.protocols.filter(
      (each) =>
        each.source === cell && !index.checks.some(({ protocol }) => protocol && withoutBound(protocol) === each),
    ),
  ]
  const saidBy = (report: CheckReport, candidates: readonly DeclaredProtocol[]): Said[] => {
    const titled = candidates.filter(({ title }) => title?.name === report.protocol)
    // A function that makes a design and its fix mostly computes their names.
    const named = titled.length > 0 ? titled : candidates.filter(({ title }) => !title)
    // The report does not say which of two protocols with one name it is about.
    const isOurs =
      named.length > 0 && named.every((each) => has(each) || !each.properties.some((other) => other.name.name === name))
    if (!isOurs || !named.some(owns) || !report.properties[name]) return []
    const found = isMistyped ? withTypeError(report.properties[name]) : report.properties[name]
    return [said(report, found)]
  }
  const current = ran.filter(({ stale }) => !stale)
  const tried = typed.filter(({ cell }) => !current.some((each) => each.cell === cell) && triedIn(cell).some(owns))
  const lens = lensOf([
    ...current.flatMap(({ cell, report }) => saidBy(report, checkedIn(cell))),
    ...tried.flatMap(({ cell, state, reports }) => {
      const found = reports.flatMap((report) => saidBy(report, triedIn(cell)))
      if (found.length > 0 || state !== 'givenUp') return found
      return [unknown(triedIn(cell).find(owns)!.title?.name ?? '', reasonOf('seconds'))]
    }),
  ])
  if (tried.some(({ state }) => state === 'checking'))
    return { ...lens, title: `${lens ? `${lens.title} · ` : ''}$(sync) ${l10n.t('checking…')}`, command: '' }
  if (lens || tried.length === 0) return lens
  // The lens stays while the code is half typed, so that the lines below it do not jump.
  const tooltip =
    tried.find(({ failure }) => failure)?.failure?.error.message ??
    l10n.t('The code has an error, has side effects, or does not check this property.')
  return { title: `$(circle-slash) ${l10n.t('not checked')}`, tooltip, command: '' }
}

/** Replaces the verdicts, which are about the file's saved text. */
const unsavedLens = (path: string): Command => ({
  title: `$(circle-slash) ${l10n.t('not checked: {0} is not saved', basename(path))}`,
  command: '',
})

/** Protocols that one function makes share a lens. Two verdicts are named; more are counted, and named in the tooltip. */
function lensOf(all: readonly Said[]): Command | undefined {
  const results = distinctBy(all, ({ protocol, text }) => `${protocol}: ${text}`)
  if (results.length === 0) return undefined
  if (results.length === 1) {
    const [{ text, tooltip }] = results
    return { title: text, ...(tooltip && { tooltip }), command: '' }
  }
  const named = results.map(({ protocol, text }) => `${protocol}: ${text}`)
  const [first, ...others] = results
  if (others.length === 1 && first.protocol !== others[0].protocol) return { title: named.join(' · '), command: '' }
  const parts = counted(results)
  return { title: parts.join(' · '), tooltip: named.join('\n').replaceAll(/\$\([a-z]+\) /g, ''), command: '' }
}

function counted(results: readonly Said[]): string[] {
  const groups = Map.groupBy(results, ({ word, note }) => `${word} ${note}`)
  return [...groups.values()].map((group) => {
    const [{ word, note = '' }] = group
    return l10n.t('{0} in {1}', word, l10n.count(group.length, 'check')) + note
  })
}

function said(
  { protocol, limits }: CheckReport,
  { kind, verdict, trace, expected, text, bounds, notes, mayBeVacuous }: PropertyReport,
): Said {
  const outcome = outcomeOf({ verdict, mayBeVacuous })
  const suffix = expected === outcome && outcome !== 'holds' ? l10n.t(', as expected') : ''
  if (verdict === 'unknown') {
    const found = unknown(
      protocol,
      limits.length > 0 ? reasonOf(limits[0].limit) : l10n.t('not decided by this search'),
    )
    return { ...found, text: found.text + suffix, tooltip: text }
  }
  const isReached = outcome === 'holds' && traitsOf(kind).isGoal === true
  const word = isReached ? l10n.t('reached') : verdictText(outcome)
  const hasLength = trace && (verdict === 'violated' || isReached)
  const result = hasLength ? l10n.t('{0} in {1}', word, l10n.count(trace.steps.length, 'step')) : word
  const icon = verdict !== 'holds' ? '$(error)' : mayBeVacuous ? '$(warning)' : '$(pass)'
  const [bounded, ...more] = scopeNotes({ bounds, notes })
  const note = bounded ? `${notes ? ':' : ''} ${bounded}` : ''
  const shown = {
    protocol,
    word: `${icon} ${word}`,
    note,
    text: [`${icon} ${result}${note}${suffix}`, ...more].join(' · '),
  }
  return bounded ? { ...shown, tooltip: text } : shown
}

function unknown(protocol: string, reason: string): Said {
  const word = `$(question) ${l10n.t('unknown')}`
  return { protocol, word, text: `${word}: ${reason}` }
}

function reasonOf(limit: LimitReport['limit']): string {
  if (limit === 'seconds') return l10n.t('out of time')
  if (limit === 'memory') return l10n.t('out of memory')
  return limit === 'cancelled' ? l10n.t('stopped early') : l10n.t('truncated by the limit “{0}”', limit)
}
