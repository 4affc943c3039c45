/** The language server. This file only connects its parts. */
import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { once } from 'es-toolkit'
import {
  createConnection,
  type InitializeParams,
  type InitializeResult,
  MessageType,
  ProposedFeatures,
  ShowMessageNotification,
  TextDocumentSyncKind,
} from 'vscode-languageserver/node'
import { ChartThread } from './common/charts/chartThread.js'
import { filePath } from './common/editor/fileAddress.js'
import { languageId, notebookType, type ServerOptions } from './common/editor/messages.js'
import { idleMs, releaseMemory, whenIdle } from './common/threads/idleMemory.js'
import * as assistants from './features/assistants/requests.js'
import * as init from './features/init/requests.js'
import { Asker } from './frontends/lsp/ask.js'
import { BackgroundKernels } from './frontends/lsp/backgroundKernels.js'
import * as cellCode from './frontends/lsp/cellCode.js'
import * as cells from './frontends/lsp/cells.js'
import * as checkAsYouType from './frontends/lsp/checkAsYouType.js'
import { refactorings } from './frontends/lsp/codeActions.js'
import * as codeLens from './frontends/lsp/codeLens.js'
import * as diagnostics from './frontends/lsp/diagnostics.js'
import * as doubtMarks from './frontends/lsp/doubtMarks.js'
import { WorkspaceEdits } from './frontends/lsp/edits.js'
import * as exportTrace from './frontends/lsp/exportTrace.js'
import * as files from './frontends/lsp/files.js'
import { FileTexts } from './frontends/lsp/fileTexts.js'
import { Importers } from './frontends/lsp/importers.js'
import { LastReports, TypedReports } from './frontends/lsp/lastReports.js'
import * as lint from './frontends/lsp/lint.js'
import { flowNames, machineNames } from './frontends/lsp/machineNames.js'
import { Machines } from './frontends/lsp/machines.js'
import { OpenNotebooks } from './frontends/lsp/notebooks.js'
import { DiagnosticPublisher } from './frontends/lsp/publisher.js'
import * as renaming from './frontends/lsp/renaming.js'
import * as run from './frontends/lsp/run.js'
import { meantNames } from './frontends/lsp/runErrors.js'
import type { Contributor, Server } from './frontends/lsp/server.js'
import { followTrust, Settings } from './frontends/lsp/settings.js'
import * as statechart from './frontends/lsp/statechart.js'
import { followTheme, stateHover } from './frontends/lsp/stateHover.js'
import * as tests from './frontends/lsp/tests.js'
import * as tracePlaces from './frontends/lsp/tracePlaces.js'
import * as transitionCounts from './frontends/lsp/transitionCounts.js'
import { UnsavedImports } from './frontends/lsp/unsavedImports.js'
import { acceptFindings } from './frontends/lsp/violations.js'
import { compilerPath, typesAreOff } from './runtime/language/types/compilerPath.js'
import { TypeService } from './runtime/language/types/typeServiceThread.js'
import { typesLayout } from './runtime/language/types/typesLayout.js'

const connection = createConnection(ProposedFeatures.all)

connection.onInitialize((params): InitializeResult => {
  start(params)
  return {
    capabilities: {
      ...codeLens.codeLensCapabilities,
      textDocumentSync: TextDocumentSyncKind.None,
      notebookDocumentSync: {
        notebookSelector: [{ notebook: { notebookType }, cells: [{ language: languageId }] }],
      },
      ...cells.capabilities,
      workspace: { fileOperations: { willRename: renaming.renamedFiles } },
    },
    serverInfo: { name: 'protocol-notebook' },
  }
})

connection.listen()

function start({ initializationOptions, workspaceFolders, capabilities }: InitializeParams): void {
  const options = initializationOptions as ServerOptions | undefined
  // The kernels inherit the environment.
  if (options?.redis) process.env.PROTOCOL_NOTEBOOK_REDIS = options.redis
  if (options?.key) process.env.PROTOCOL_NOTEBOOK_KEY = options.key
  if (options?.store) process.env.PROTOCOL_NOTEBOOK_STORE = options.store
  const places = placesBeside(dirname(resolve(process.argv[1] ?? '.')))
  const typesRoot = options?.typesRoot ?? places.typesRoot
  const types = new TypeService({
    worker: places.typeWorker,
    typesRoot,
    failed: (message) => connection.window.showErrorMessage(message),
    advice: 'Reload the window to restore type checking in cells.',
    keepAliveMs: 60_000,
  })
  const notebooks = new OpenNotebooks()
  notebooks.onChange(once(() => compilerPath() ?? void connection.window.showWarningMessage(typesAreOff)))
  // Register this listener first, so that the type service has the new text before any feature queries it.
  notebooks.onChange((uri) => types.update({ uri, path: notebooks.pathOf(uri), cells: notebooks.cellsOf(uri) }))
  const chartThread = new ChartThread(places.chartWorker)
  exportTrace.register(connection, { viewerPath: places.viewer, layout: (asked) => chartThread.layout(asked) })
  const texts = new FileTexts()
  const { parts } = typesLayout(typesRoot)
  const machines = new Machines(notebooks, texts, new Importers(), parts)
  const warn = (message: string) =>
    void connection.sendNotification(ShowMessageNotification.type, { type: MessageType.Warning, message })
  const kernel = {
    kernelPath: options?.kernelPath ?? places.kernel,
    memoryLimitBytes: options?.memoryLimit ?? 2 * 1024 ** 3,
    trusted: followTrust(connection, options?.trusted ?? false, () => texts.changedOnDisk()),
  }
  const server: Server = {
    connection,
    capabilities,
    settings: new Settings(connection, capabilities),
    notebooks,
    texts,
    unsaved: new UnsavedImports(connection, notebooks),
    machines,
    types,
    asker: new Asker(notebooks, types),
    edits: new WorkspaceEdits(machines, capabilities, warn),
    publisher: new DiagnosticPublisher(connection, notebooks),
    reports: new LastReports(notebooks),
    typedReports: new TypedReports(),
    kernel,
    backgroundKernels: new BackgroundKernels(notebooks, kernel),
  }
  tracePlaces.register(server)
  statechart.register(server, chartThread)
  const contributors: readonly Contributor[] = [
    stateHover(machines, followTheme(connection, options?.theme)),
    machineNames(server),
    flowNames(server),
    lint.register(server, places.rules),
    refactorings(server),
    acceptFindings(server),
    meantNames(server),
  ]
  diagnostics.register(server)
  cells.register(server, contributors)
  const followFiles = files.register(server)
  renaming.register(server)
  init.register(server)
  assistants.register(server, parts, join(places.rules, '../..'))
  codeLens.register(server, options?.translations)
  tests.register(server)
  transitionCounts.register(server)
  const releaseIn = whenIdle(() => {
    releaseMemory()
    types.releaseMemory()
  })
  notebooks.onChange(() => releaseIn(idleMs.afterEdit))
  const endSessions = run.register(server, () => releaseIn(idleMs.afterRun))
  doubtMarks.register(server)
  const stopLookingAhead = checkAsYouType.register(server)
  cellCode.register(server)
  connection.onInitialized(() => {
    server.settings.follow()
    followFiles()
  })
  notebooks.onClose((uri) => types.close(uri))
  const [folder] = (workspaceFolders ?? []).flatMap(({ uri }) => filePath(uri) ?? [])
  notebooks.listen(connection, folder)
  connection.onShutdown(async () => {
    chartThread.dispose()
    stopLookingAhead()
    await Promise.all([endSessions(), server.backgroundKernels.end(), types.dispose()])
  })
}

/** Paths of the server's other files: beside its bundle, or in the tree of a compiled checkout. */
function placesBeside(here: string): {
  typeWorker: string
  typesRoot: string
  kernel: string
  viewer: string
  chartWorker: string
  rules: string
} {
  const bundle = join(here, 'type-service.cjs')
  return existsSync(bundle)
    ? {
        typeWorker: bundle,
        typesRoot: join(here, 'types'),
        kernel: join(here, 'kernel.cjs'),
        viewer: join(here, 'whole-renderer.js'),
        chartWorker: join(here, 'chart-worker.cjs'),
        rules: join(here, '../extension/rules'),
      }
    : {
        typeWorker: join(here, 'typeServiceWorker.js'),
        typesRoot: resolve(here, '../..'),
        kernel: join(here, 'kernel.js'),
        viewer: resolve(here, '../../dist/whole-renderer.js'),
        chartWorker: join(here, 'charts/chartWorker.js'),
        rules: resolve(here, '../../extension/rules'),
      }
}
