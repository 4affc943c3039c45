/** Runs the language server in a process, and sends and receives typed messages. */
import {
  CancellationError,
  type CancellationToken,
  CodeLens,
  ColorThemeKind,
  type Disposable,
  type ExtensionContext,
  l10n,
  Range,
  type TextDocument,
  Uri,
  window,
  workspace,
} from 'vscode'
import { LanguageClient, type LanguageClientOptions, State, TransportKind } from 'vscode-languageclient/node'
import { fileAddress } from '../server/common/editor/fileAddress.js'
import {
  languageId,
  type NotificationOf,
  notebookType,
  type RequestOf,
  type ServerOptions,
  type ThemeKind,
  themeChanged,
  trustChanged,
} from '../server/common/editor/messages.js'
import { errorMessage } from '../server/common/util/errors.js'
import { ClosedNotebooks } from './closedNotebooks.js'
import { supplyFallbackTypes } from './fallbackTypes.js'
import { informServer, newCompletions } from './importedFiles.js'
import { targetsInCells } from './notebook/cellPlaces.js'
import { PromptLenses } from './promptLenses.js'
import { upToDate } from './staleEdits.js'

/** The language server, as the other parts of the extension use it. */
export interface Server {
  /** Resolves when the server runs, and also if it does not start. In that case the user has seen an error message. */
  start(): Promise<void>
  /**
   * The first request starts the server. Rejects if the server fails, ends or is not running.
   * @param token stops the request, if the server can stop it
   */
  request<Params, Result>(
    request: RequestOf<Params, Result>,
    params: Params,
    token?: CancellationToken,
  ): Promise<Result>
  on<Params>(notification: NotificationOf<Params>, listener: (params: Params) => void): Disposable
  /** Calls the listener whenever the process has ended, even if it is started again. */
  onEnd(listener: () => void): Disposable
  /** URI by which the server knows a document. */
  uriOf(uri: Uri): string
  /** Resolves when the server and its kernels have ended, or when VS Code is about to stop waiting for them. */
  stop(): Promise<void>
}

/** VS Code waits 5 s for an extension's deactivation. Running checks need the time to save their checkpoints. */
const stopTimeoutMs = 4500

export function startServer(context: ExtensionContext): Server {
  const file = (name: string) => context.asAbsolutePath(`dist/${name}`)
  const process = { module: file('server.cjs'), transport: TransportKind.ipc }
  const lenses = new PromptLenses(withoutVerdict)
  const closed = new ClosedNotebooks()
  const refreshLenses = (document: TextDocument) =>
    client.getFeature('textDocument/codeLens').getProvider(document)?.onDidChangeCodeLensEmitter.fire()
  const client: LanguageClient = new LanguageClient(
    'protocolNotebook',
    'Protocol Notebook',
    { run: process, debug: { ...process, options: { execArgv: ['--nolazy', '--inspect=6017'] } } },
    clientOptions(file, closed, (document, asked) => lenses.of(document, asked, () => refreshLenses(document))),
  )
  const notify = <Params>({ method }: NotificationOf<Params>, params: Params) => {
    if (client.isRunning()) void client.sendNotification(method, params)
  }
  let started: Promise<void> | undefined
  const start = () => {
    if (!started) context.subscriptions.push(supplyFallbackTypes(file('types/fallback/index.d.ts')))
    started ??= startClient(client)
    return started
  }
  let informing: Disposable | undefined
  context.subscriptions.push(
    closed.listener,
    { dispose: () => informing?.dispose() },
    // A server that is started again knows nothing.
    client.onDidChangeState(({ newState }) => {
      informing?.dispose()
      informing = newState === State.Running ? informServer(notify, uriOf) : undefined
    }),
    workspace.onDidChangeTextDocument(({ document }) => document.languageId === languageId && lenses.edited()),
    workspace.onDidGrantWorkspaceTrust(() => {
      if (started) void client.sendNotification(trustChanged.method, { trusted: true })
    }),
    window.onDidChangeActiveColorTheme(() => notify(themeChanged, { theme: themeNow() })),
  )
  return {
    start,
    async request({ method }, params, token) {
      if (!client.isRunning()) await start()
      try {
        return await client.sendRequest(method, params, token)
      } catch (error) {
        if (client.state === State.Running) throw error
        throw new Error(l10n.t('the language server is not running. Reload the window to start it again.'))
      }
    },
    on: ({ method }, listener) => client.onNotification(method, listener),
    onEnd: (listener) =>
      client.onDidChangeState(({ newState }) => {
        if (newState === State.Stopped) listener()
      }),
    uriOf,
    async stop() {
      // The client refuses to stop while it starts, and logs its own failures.
      await started
      await client.dispose(stopTimeoutMs).catch(() => {})
    },
  }
}

async function startClient(client: LanguageClient): Promise<void> {
  try {
    await client.start()
  } catch (error) {
    const reason = errorMessage(error)
    // Without the server, the notebook can still be read and edited. So the activation must not fail.
    void window.showErrorMessage(
      l10n.t('The language server of Protocol Notebook did not start: {0}. Reload the window to try again.', reason),
    )
  }
}

/** One spelling for each file, because VS Code and the server can spell its URI differently. */
const uriOf = (uri: Uri): string => (uri.scheme === 'file' ? fileAddress(uri.fsPath) : uri.toString())

const themeKinds: Partial<Record<ColorThemeKind, ThemeKind>> = {
  [ColorThemeKind.Light]: 'light',
  [ColorThemeKind.HighContrast]: 'highContrast',
  [ColorThemeKind.HighContrastLight]: 'highContrastLight',
}

const themeNow = (): ThemeKind => themeKinds[window.activeColorTheme.kind] ?? 'dark'

/** Copies a lens to `line`. A lens without a command shows a verdict, which is replaced by "checking…". */
const withoutVerdict = ({ command }: CodeLens, line: number): CodeLens =>
  new CodeLens(
    new Range(line, 0, line, 0),
    command?.command ? command : { title: `$(sync) ${l10n.t('checking…')}`, command: '' },
  )

function clientOptions(
  file: (name: string) => string,
  closed: ClosedNotebooks,
  promptly: (document: TextDocument, asked: Promise<CodeLens[]>) => Promise<CodeLens[]>,
): LanguageClientOptions {
  const options = (): ServerOptions => {
    const settings = workspace.getConfiguration('protocolNotebook')
    const megabytes = settings.get<number>('kernelMemory')
    return {
      trusted: workspace.isTrusted,
      typesRoot: file('types'),
      kernelPath: file('kernel.cjs'),
      theme: themeNow(),
      ...(l10n.bundle && { translations: l10n.bundle }),
      ...(megabytes && { memoryLimit: megabytes * 2 ** 20 }),
      redis: settings.get<string>('redis') || undefined,
      key: settings.get<string>('key') || undefined,
      store: settings.get<string>('store') || undefined,
    }
  }
  return {
    documentSelector: [
      { notebook: notebookType, language: languageId },
      // The call hierarchy of VS Code does not know the notebook of a cell, so the server also accepts cells alone.
      { scheme: 'vscode-notebook-cell', language: languageId },
    ],
    initializationOptions: options,
    uriConverters: { code2Protocol: uriOf, protocol2Code: (uri) => Uri.parse(uri) },
    middleware: {
      async sendRequest(type, params, token, next) {
        const answer = await next(type, params, token)
        const textAt = (uri: string) => workspace.textDocuments.find((document) => uriOf(document.uri) === uri)
        const method = typeof type === 'string' ? type : type.method
        const checked = upToDate(method, answer, textAt) as typeof answer
        closed.expectEditsOf(method, checked)
        return checked
      },
      provideCompletionItem(document, position, context, token, next) {
        if (document.uri.scheme !== 'file') return next(document, position, context, token)
        return newCompletions(document, position, async () => {
          const found = (await next(document, position, context, token)) ?? []
          return Array.isArray(found) ? found : found.items
        })
      },
      async provideDefinition(document, position, token, next) {
        const found = await next(document, position, token)
        return found && targetsInCells(found)
      },
      provideCodeLenses(document, token, next) {
        const asked = Promise.resolve(next(document, token)).then((found) => {
          if (token.isCancellationRequested) throw new CancellationError()
          return found ?? []
        })
        return promptly(document, asked)
      },
    },
    synchronize: { fileEvents: workspace.createFileSystemWatcher('**/*.{ts,tsx,mts,cts,js,jsx,mjs,cjs,json,md}') },
  }
}
