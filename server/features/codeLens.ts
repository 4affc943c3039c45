/** Code lenses: actions above a protocol, and verdicts above a property. */

import type { ClientCapabilities, CodeLens, Command, Connection } from 'vscode-languageserver/node'
import { factsOf } from '../language/cellFacts.js'
import type { MachineIndex } from '../language/machines/machineIndex.js'
import type { DeclaredProtocol } from '../language/machines/reading/declaredProtocol.js'
import type { Place } from '../language/machines/reading/place.js'
import { reportedProtocol } from '../language/machines/reported/reportedProtocol.js'
import {
  type CheckProtocol,
  type ChosenProtocol,
  checkProtocol,
  doubtProtocol,
  exploreProtocol,
} from '../wire/editor/messages.js'
import { l10n, type Translations } from '../wire/text/l10n.js'
import type { LastReports } from './lastReports.js'
import type { Machines } from './machines.js'
import { rangeOf } from './notebooks.js'
import type { TypedReports } from './typedReports.js'
import { verdictLens } from './verdictLens.js'

export const codeLensCapabilities = { codeLensProvider: {} }

export function register(
  connection: Connection,
  machines: Machines,
  reports: LastReports,
  typed: TypedReports,
  { workspace }: ClientCapabilities,
  translations: Translations = {},
): void {
  const { notebooks } = machines
  const canRefresh = workspace?.codeLens?.refreshSupport === true
  const refresh = () => canRefresh && void connection.sendRequest('workspace/codeLens/refresh').catch(() => {})
  reports.onChange(refresh)
  typed.onChange(refresh)
  const indexing = new Map<string, 'waiting' | 'done'>()
  notebooks.onClose((notebook) => indexing.delete(notebook))
  const indexLater = async (notebook: string) => {
    indexing.set(notebook, 'waiting')
    await notebooks.drawn(notebook)
    if (!notebooks.has(notebook)) return
    indexing.set(notebook, 'done')
    machines.of(notebook)
    refresh()
  }
  connection.onCodeLens(async ({ textDocument }) => {
    const asked = notebooks.findCell(textDocument.uri)?.notebook
    if (asked === undefined) return null
    // After an edit, VS Code delays its request by as long as earlier responses took, and shows the old verdict
    // meanwhile. So the first response does not wait for the notebook to be rendered.
    if (canRefresh && indexing.get(asked) !== 'done') {
      if (!indexing.has(asked)) indexLater(asked).catch(() => {})
      return []
    }
    await notebooks.drawn(asked)
    const found = notebooks.findCell(textDocument.uri)
    if (!found) return null
    const { document, notebook } = found
    const { index } = machines.of(notebook)
    const isHere = ({ source }: Place) => source === document.uri
    const lens = (place: Place, command: Command): CodeLens => ({ range: rangeOf(document, place), command })
    const trees = notebooks.cellsOf(notebook).flatMap(({ id }) => index.files.get(id) ?? [])
    const imported = trees.flatMap((tree) => factsOf({ tree }).imported)
    const properties = new Map(
      index.protocols.flatMap((each) => each.properties).map((each) => [keyOf(each.name), each]),
    )
    const holding = [
      ...reports.of(notebook).filter(({ stale }) => !stale),
      ...typed.of(notebook).flatMap(({ cell, reports }) => reports.map((report) => ({ cell, report }))),
    ]
      .filter(({ report }) => report.verdict === 'holds' && Object.keys(report.properties).length > 0)
      .map(({ cell, report }) => reportedProtocol(index, cell, report.protocol))
    // Translate only within this call, because the files that the server writes must be the same in all languages.
    return l10n.within(translations, () => [
      ...onePerPlace(index.protocols.filter(isHere)).flatMap((protocol) =>
        actionsOf(protocol, index, imported, holding.includes(protocol)).map((command) => lens(protocol, command)),
      ),
      ...[...properties.values()]
        .filter(({ name }) => isHere(name))
        .flatMap((property) => {
          const command = verdictLens(property, index, reports.of(notebook), typed.of(notebook))
          return command ? [lens(property.name, command)] : []
        }),
    ])
  })
}

/** Actions for a protocol. They run the cells that check or simulate it, or add such a cell. */
function actionsOf(
  protocol: DeclaredProtocol,
  index: MachineIndex,
  imported: readonly string[],
  holds: boolean,
): Command[] {
  const { variable, title } = protocol
  // True if a new cell can refer to the protocol by a variable. It cannot if there is no variable, or if a function
  // makes the protocol.
  const isPlain =
    variable &&
    protocol.node.parent &&
    variable.end < protocol.start &&
    index.protocols.filter((each) => keyOf(each) === keyOf(protocol)).length === 1
  const run = (
    icon: string,
    name: 'check' | 'simulate',
    calls: readonly { source: string; protocol?: DeclaredProtocol }[],
  ) => {
    const cells = calls.flatMap((call) =>
      call.protocol && keyOf(call.protocol) === keyOf(protocol) ? [call.source] : [],
    )
    const add =
      cells.length === 0 && isPlain ? withImport(name, `await ${name}(${variable.name})`, imported) : undefined
    if (cells.length === 0 && !add) return []
    const given: CheckProtocol = { cells: [...new Set(cells)], beside: protocol.source, ...(add && { add }) }
    const tooltip =
      add ??
      l10n.t(name === 'check' ? 'Run the cells that check this protocol' : 'Run the cells that simulate this protocol')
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
  const call = (command: string, title: string, tooltip: string) =>
    chosen ? [{ title, tooltip, command, arguments: [chosen] }] : []
  return [
    ...run('play', 'check', index.checks),
    ...run('pulse', 'simulate', index.simulations),
    ...call(exploreProtocol, `$(type-hierarchy) ${l10n.t('Explore')}`, l10n.t('Choose what happens, step by step')),
    ...(holds
      ? call(
          doubtProtocol,
          `$(beaker) ${l10n.t('Doubt')}`,
          l10n.t('Find the mistakes and faults that the check misses'),
        )
      : []),
  ]
}

/** Text for a new cell, preceded by an import of the library function `name` unless some cell already imports it. */
function withImport(name: string, text: string, imported: readonly string[]): string {
  return imported.includes(name) ? text : `import { ${name} } from 'protocol-notebook'\n${text}`
}

const keyOf = ({ source, start }: Place): string => `${source}:${start}`

const onePerPlace = <P extends Place>(places: readonly P[]): P[] => [
  ...new Map(places.map((place) => [keyOf(place), place])).values(),
]
