/** Runs tests: runs their cells in the notebook, and reports the verdicts. */

import {
  type CancellationToken,
  CancellationTokenSource,
  Disposable,
  Location,
  l10n,
  type NotebookCell,
  type NotebookDocument,
  Position,
  type TestController,
  type TestItem,
  TestMessage,
  TestMessageStackFrame,
  type TestRun,
  TestRunProfileKind,
  type TestRunRequest,
  Uri,
  window,
  workspace,
} from 'vscode'
import { coverageOf, placesOfTrace } from '../../server/common/editor/messages.js'
import { outcomeOf } from '../../server/common/report/outcome.js'
import type { CheckReport } from '../../server/common/report/report.js'
import type { Trace } from '../../server/common/report/trace/trace.js'
import { appendTo, getOrMake } from '../../server/common/util/collections.js'
import { scopeNotes } from '../../server/common/wording/scope.js'
import { verdictText } from '../../server/common/wording/trace/reason.js'
import type { Server } from '../client.js'
import { debugTrace, type ViewerTrace } from '../debug/configurations.js'
import type { NotebookController } from '../notebook/controller.js'
import { showNotebook } from '../viewers/columns.js'
import { revealResult } from '../viewers/results.js'
import { coveredFiles } from './coverage.js'
import type { CurrentTests } from './currentTests.js'
import { reportsByTest } from './reportsByTest.js'
import { checkedIn, closingOf, endOf, errorIn } from './shownReports.js'
import type { TestTree } from './testTree.js'

/** The item of a check, with the items of the requested properties. */
interface Chosen {
  readonly item: TestItem
  readonly properties: readonly TestItem[]
}

export class TestRuns {
  constructor(
    readonly controller: TestController,
    readonly tree: TestTree,
    readonly current: CurrentTests,
    readonly server: Server,
    readonly notebooks: NotebookController,
  ) {}

  /** @param only if present, only the tests of this notebook run */
  async run(
    request: TestRunRequest,
    kind: TestRunProfileKind,
    token: CancellationToken,
    only?: NotebookDocument,
  ): Promise<void> {
    const chosen = this.#chosen(request, only)
    if (only && (await chosen).size === 0) return
    const run = this.controller.createTestRun(request)
    // A single run is stopped through `run.token`. A continuous run is stopped through the token of its request.
    const stop = new CancellationTokenSource()
    const stopping = Disposable.from(
      stop,
      token.onCancellationRequested(() => stop.cancel()),
      run.token.onCancellationRequested(() => stop.cancel()),
    )
    let failures = 0
    // Only the first failure is debugged, so that a run of all tests opens a single session.
    const onFailure = async ({ notebook, document }: NotebookCell, found: ViewerTrace) => {
      if (kind === TestRunProfileKind.Debug && failures++ === 0)
        await debugTrace(notebook, document.uri.toString(), found)
    }
    try {
      for (const [root, checks] of await chosen) {
        if (!root.uri || stop.token.isCancellationRequested) continue
        const notebook = await workspace.openNotebookDocument(root.uri)
        for (const { item } of checks) this.current.forget(item)
        for (const each of itemsOf(checks)) run.enqueued(each)
        // A click on one test shows its result. A run of many tests, or one after a save, scrolls nothing.
        const isClick = !request.continuous && (await chosen).size === 1 && checks.length === 1
        const reveals = isClick && kind === TestRunProfileKind.Run
        const cells = await this.#runNotebook(run, notebook, checks, reveals, onFailure, stop.token)
        if (kind === TestRunProfileKind.Coverage) await this.#cover(run, notebook, cells)
      }
    } finally {
      run.end()
      stopping.dispose()
    }
  }

  /** Checks of a request, by notebook. */
  async #chosen({ include, exclude = [] }: TestRunRequest, only?: NotebookDocument): Promise<Map<TestItem, Chosen[]>> {
    const all = Array.from(this.controller.items, ([, root]) => root)
    const found = new Map<TestItem, Map<TestItem, TestItem[]>>()
    const isOut = (item: TestItem): boolean =>
      exclude.includes(item) ||
      (item.parent ? isOut(item.parent) : only !== undefined && item.id !== only.uri.toString())
    const add = (check: TestItem, properties: readonly TestItem[]) => {
      const root = check.parent
      if (!root || isOut(check)) return
      const checks = getOrMake(found, root, () => new Map<TestItem, TestItem[]>())
      const known = checks.get(check) ?? []
      checks.set(check, [...known, ...properties.filter((each) => !isOut(each) && !known.includes(each))])
    }
    for (const item of include ?? all) {
      if (item.parent?.parent) add(item.parent, [item])
      else if (item.parent) add(item, childrenOf(item))
      else if (!isOut(item)) {
        if (item.children.size === 0) await this.tree.resolve(item)
        for (const check of childrenOf(item)) add(check, childrenOf(check))
      }
    }
    return new Map(
      [...found].map(([root, checks]) => [root, [...checks].map(([item, properties]) => ({ item, properties }))]),
    )
  }

  /** @returns URIs of the cells that were run */
  async #runNotebook(
    run: TestRun,
    notebook: NotebookDocument,
    chosen: readonly Chosen[],
    reveals: boolean,
    onFailure: (cell: NotebookCell, found: ViewerTrace) => Promise<void>,
    token: CancellationToken,
  ): Promise<string[]> {
    const byCell = new Map<NotebookCell, Chosen[]>()
    for (const each of chosen) {
      const uri = this.tree.checkOf(each.item)?.cell
      const cell = notebook.getCells().find(({ document }) => this.server.uriOf(document.uri) === uri)
      if (cell) appendTo(byCell, cell, each)
    }
    const stopped = token.onCancellationRequested(() => void this.notebooks.interrupt(notebook))
    const closing = closingOf(notebook)
    const open = new Set(itemsOf(chosen))
    const cells: string[] = []
    for (const [cell, checks] of [...byCell].sort(([a], [b]) => a.index - b.index)) {
      for (const each of itemsOf(checks)) token.isCancellationRequested ? run.skipped(each) : run.started(each)
      if (token.isCancellationRequested) continue
      cells.push(this.server.uriOf(cell.document.uri))
      const before = cell.executionSummary?.timing?.startTime
      // VS Code does not report the end of a run if its notebook is closed.
      const running = reveals ? revealResult(cell, () => this.#runCell(cell)) : this.#runCell(cell)
      await Promise.race([running.then(() => endOf(cell, before)), closing.done])
      if (notebook.isClosed) break
      const failed = await this.#reportVerdicts(run, cell, checks)
      for (const each of itemsOf(checks)) open.delete(each)
      for (const { item } of checks) this.current.add(item, cell)
      if (failed) await onFailure(cell, failed)
    }
    stopped.dispose()
    closing.dispose()
    const message = new TestMessage(l10n.t('The notebook was closed before the check ended.'))
    if (notebook.isClosed) for (const each of open) run.errored(each, message)
    return cells
  }

  /** A notebook is brought to the front only for its first run, because VS Code selects no kernel for a hidden one. */
  async #runCell(cell: NotebookCell): Promise<void> {
    const { notebook } = cell
    const isVisible = window.visibleNotebookEditors.some((editor) => editor.notebook === notebook)
    if (!isVisible && !this.notebooks.isSelectedFor(notebook)) await showNotebook(notebook, true)
    await this.notebooks.run(notebook, [cell])
  }

  /** @returns the first trace of a failed property */
  async #reportVerdicts(run: TestRun, cell: NotebookCell, checks: readonly Chosen[]): Promise<ViewerTrace | undefined> {
    const reportsOf = reportsByTest(checkedIn(cell))
    const failed: ViewerTrace[] = []
    for (const check of checks) {
      const reports = reportsOf(this.tree.checkOf(check.item) ?? {})
      // A test that stands for a whole table ends as its last row does, so the unexpected ones come last.
      for (const report of reports.toSorted((one, other) => Number(other.asExpected) - Number(one.asExpected))) {
        const explain = (property: string, test: TestItem) => messageOf(this.server, cell, report, property, test)
        failed.push(...(await reportCheck(run, check, report, explain)))
      }
      if (reports.length === 0) {
        const message = new TestMessage(
          errorIn(cell) ??
            l10n.t('The cell ended without a verdict on this protocol. Run the cell in the notebook to see why.'),
        )
        for (const each of itemsOf([check])) run.errored(each, message)
      }
    }
    return failed[0]
  }

  async #cover(run: TestRun, notebook: NotebookDocument, cells: readonly string[]): Promise<void> {
    const covered = await this.server.request(coverageOf, { notebook: this.server.uriOf(notebook.uri), cells })
    for (const file of coveredFiles(notebook, covered, this.server.uriOf)) run.addCoverage(file)
  }
}

/**
 * Reports the verdicts of a check.
 * @param explain returns the message for a failed property, to be shown at a test
 * @returns traces of the failed properties
 */
async function reportCheck(
  run: TestRun,
  { item, properties }: Chosen,
  report: CheckReport,
  explain: (property: string, test: TestItem) => Promise<TestMessage>,
): Promise<ViewerTrace[]> {
  run.appendOutput(`${summaryOf(report)}\r\n`, undefined, item)
  const duration = report.statistics.seconds * 1000
  if (report.inExercise && !report.asExpected) {
    for (const each of [item, ...properties]) run.skipped(each)
    return []
  }
  const failed: string[] = []
  for (const property of properties) {
    const result = report.properties[property.label]
    if (!result) run.skipped(property)
    else if (result.asExpected) run.passed(property, duration)
    else {
      run.failed(property, await explain(property.label, property), duration)
      failed.push(property.label)
    }
  }
  if (report.asExpected) run.passed(item, duration)
  else {
    // A check without items for its properties reports their failures itself.
    const own = properties.length > 0 ? [] : Object.keys(report.properties).filter((name) => isFailed(report, name))
    const messages = await Promise.all(own.map((name) => explain(name, item)))
    run.failed(item, messages.length > 0 ? messages : new TestMessage(summaryOf(report)), duration)
    failed.push(...own)
  }
  return failed.flatMap((name) => {
    const { trace } = report.properties[name]
    return trace ? [{ protocol: report.protocol, trace }] : []
  })
}

const isFailed = ({ properties }: CheckReport, name: string): boolean => !properties[name].asExpected

const itemsOf = (chosen: readonly Chosen[]): TestItem[] =>
  chosen.flatMap(({ item, properties }) => [item, ...properties])

const childrenOf = ({ children }: TestItem): TestItem[] => Array.from(children, ([, child]) => child)

const summaryOf = ({ protocol, properties, statistics }: CheckReport): string =>
  `${protocol}: ${Object.entries(properties)
    .map(([name, property]) => [`${name} ${outcomeOf(property)}`, ...scopeNotes(property)].join(' · '))
    .join(', ')} (${statistics.distinct} ${statistics.distinct === 1 ? 'state' : 'states'})`

/**
 * Message for a property that failed. The steps of its trace are shown as a stack, the last step first.
 * @param name name of the property @param item test that fails because of it
 */
async function messageOf(
  server: Server,
  cell: NotebookCell,
  report: CheckReport,
  name: string,
  item: TestItem,
): Promise<TestMessage> {
  const property = report.properties[name]
  const { expected, trace } = property
  const text = verdictText(property)
  const explanations = [trace?.reason ?? trace?.text, trace?.explanation?.text].filter(
    (each) => each !== undefined && !text.includes(each),
  )
  const message = new TestMessage([text, ...explanations].join('\n'))
  // VS Code shows the expected and actual output instead of the message, so set them only if there is no trace to show.
  if (!trace) {
    message.expectedOutput = expected ?? 'holds'
    message.actualOutput = [outcomeOf(property), ...scopeNotes({ notes: property.notes })].join(' · ')
  }
  if (item.uri && item.range) message.location = new Location(item.uri, item.range)
  if (trace) message.stackTrace = await framesOf(server, cell, report.protocol, trace)
  return message
}

async function framesOf(
  server: Server,
  { notebook, document }: NotebookCell,
  protocol: string,
  trace: Trace,
): Promise<TestMessageStackFrame[]> {
  const asked = { notebook: server.uriOf(notebook.uri), cell: server.uriOf(document.uri), protocol, trace }
  const places = await server.request(placesOfTrace, asked).catch(() => null)
  return trace.steps
    .map(({ text }, index) => {
      // If a step takes several transitions, the last one leads to the new state.
      const at = places?.steps[index]?.at(-1)
      const position = at && new Position(at.range.start.line, at.range.start.character)
      return new TestMessageStackFrame(`${index + 1}. ${text}`, at && Uri.parse(at.uri), position)
    })
    .reverse()
}
