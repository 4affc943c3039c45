/** The Testing view: shows notebooks, their checks and their properties as tests. */
import {
  type CancellationToken,
  Disposable,
  l10n,
  type NotebookDocument,
  type TestRunProfile,
  TestRunProfileKind,
  type TestRunRequest,
  tests,
  workspace,
} from 'vscode'
import { notebookType } from '../../server/common/editor/messages.js'
import type { Server } from '../client.js'
import type { NotebookController } from '../notebook/controller.js'
import { detailsOf } from './coverage.js'
import { CurrentTests } from './currentTests.js'
import { TestRuns } from './testRuns.js'
import { TestTree } from './testTree.js'

/** Registers the tests. An untrusted workspace cannot run any, so its tests are registered when the user trusts it. */
export function registerTesting(server: Server, notebooks: NotebookController): Disposable {
  if (workspace.isTrusted) return start(server, notebooks)
  let started: Disposable | undefined
  const waiting = workspace.onDidGrantWorkspaceTrust(() => {
    started ??= start(server, notebooks)
  })
  return Disposable.from(waiting, new Disposable(() => started?.dispose()))
}

function start(server: Server, notebooks: NotebookController): Disposable {
  const controller = tests.createTestController('protocolNotebook', l10n.t('Protocol Notebooks'))
  const tree = new TestTree(controller, server)
  const current = new CurrentTests(controller, notebooks.results)
  const runs = new TestRuns(controller, tree, current, server, notebooks)
  const profile = (name: string, kind: TestRunProfileKind): TestRunProfile => {
    const handler = (request: TestRunRequest, token: CancellationToken) =>
      request.continuous ? again(runs, request, kind, token) : runs.run(request, kind, token)
    // Only checks can run continuously. A debug session begins only when a user asks for it.
    const continuous = kind === TestRunProfileKind.Run
    return controller.createRunProfile(name, kind, handler, true, undefined, continuous)
  }
  profile(l10n.t('Check'), TestRunProfileKind.Run)
  profile(l10n.t('Debug Trace'), TestRunProfileKind.Debug)
  profile(l10n.t('Check with Coverage'), TestRunProfileKind.Coverage).loadDetailedCoverage = async (_, file) =>
    detailsOf(file)
  return Disposable.from(controller, tree, current)
}

/** Runs the tests of a notebook each time it is saved. */
function again(runs: TestRuns, request: TestRunRequest, kind: TestRunProfileKind, token: CancellationToken): void {
  // VS Code does not start a cell that is running, so a save during a run waits for its end.
  const waiting = new Set<NotebookDocument>()
  let last: Promise<unknown> = Promise.resolve()
  const saved = workspace.onDidSaveNotebookDocument((notebook) => {
    if (notebook.notebookType !== notebookType || waiting.has(notebook)) return
    waiting.add(notebook)
    const run = async () => {
      waiting.delete(notebook)
      if (!notebook.isClosed && !token.isCancellationRequested) await runs.run(request, kind, token, notebook)
    }
    last = last.then(run, run)
  })
  token.onCancellationRequested(() => saved.dispose())
}
