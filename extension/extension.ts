/** Entry of the extension. Creates its parts and connects them. */
import { type ExtensionContext, l10n, workspace } from 'vscode'
import { notebookType } from '../server/common/editor/messages.js'
import { l10n as words } from '../server/common/util/l10n.js'
import { registerAssistantTools } from './assistants/tools.js'
import { registerCharts } from './charts/answers.js'
import { registerStatechart } from './charts/statechart.js'
import { type Server, startServer } from './client.js'
import { registerDebugging } from './debug/register.js'
import { registerLiveRuns } from './explore/liveRuns.js'
import { registerExplore, registerWalks } from './explore/walks.js'
import { registerGallery } from './gallery/register.js'
import { registerStages } from './labs/register.js'
import { registerCheckFunction, registerCheckMachine, registerMachineLenses } from './machines/checkMachine.js'
import { registerRunNotebook } from './machines/importers.js'
import { registerMarks } from './marks/register.js'
import { CellStates } from './notebook/cellStates.js'
import { registerCommands } from './notebook/commands.js'
import { NotebookController } from './notebook/controller.js'
import { registerFileWarnings } from './notebook/fileWarnings.js'
import { registerFolding } from './notebook/folding.js'
import { withNotebooks } from './notebook/notebookFiles.js'
import { registerFollowAdvice } from './notebook/protocols/followAdvice.js'
import { registerProtocolCalls } from './notebook/protocols/protocolCall.js'
import { notebookSerializer } from './notebook/serializer.js'
import { registerCellStatus, registerKernelStatus } from './notebook/status.js'
import { UnsavedFiles } from './notebook/unsavedFiles.js'
import { Results } from './results/results.js'
import { registerShowResults } from './results/showResults.js'
import { registerStaleRuns } from './results/staleRuns.js'
import { registerSharing } from './sharing/register.js'
import { registerTesting } from './testing/register.js'
import { registerExportTrace, registerRegressionCell } from './traces/exportTrace.js'
import { registerOpenLog } from './traces/openLog.js'
import { SelectedTrace } from './traces/selectedTrace.js'
import { TraceEditor } from './traces/traceEditor.js'
import { registerOpenSource } from './viewers/columns.js'
import { Viewers } from './viewers/viewers.js'

let running: Server | undefined

/** VS Code awaits this promise, but not the disposal of subscriptions. */
export const deactivate = (): Promise<void> | undefined => running?.stop()

export function activate(context: ExtensionContext): void {
  words.use(l10n.bundle)
  // The serializer comes first, because an editor may already wait for it.
  context.subscriptions.push(
    workspace.registerNotebookSerializer(notebookType, notebookSerializer, { transientOutputs: true }),
  )
  const states = new CellStates()
  const server = startServer(context)
  running = server
  const viewers = new Viewers(context.extensionUri)
  const selected = new SelectedTrace(viewers)
  const traceEditor = new TraceEditor(viewers, selected)
  const unsaved = new UnsavedFiles(server)
  const results = new Results(context, server, unsaved)
  const controller = new NotebookController(server, states, results, unsaved, context.extension.id)
  context.subscriptions.push(
    states,
    unsaved,
    controller,
    results,
    registerShowResults(controller, viewers),
    registerStaleRuns(controller),
    registerCellStatus(states, results, server.uriOf),
    registerKernelStatus(states, server.uriOf),
    ...registerCommands(context, controller),
    registerGallery(context, server, controller),
    registerSharing(context, controller),
    registerFileWarnings(),
    registerFolding(),
    registerExportTrace(server, viewers, traceEditor),
    registerOpenLog(server, controller),
    registerRegressionCell(server, traceEditor),
    registerOpenSource(viewers),
    registerWalks(server, controller, viewers),
    registerLiveRuns(server, controller),
    ...registerProtocolCalls(server, controller),
    registerExplore(server, controller, viewers),
    registerFollowAdvice(server, controller, viewers),
    registerCharts(server, viewers),
    registerStatechart(server, viewers, selected),
    viewers,
    selected,
    traceEditor,
    registerMarks(server, viewers, selected, traceEditor),
    registerDebugging(server, controller, viewers, selected, traceEditor),
    registerCheckMachine(server, controller),
    registerMachineLenses(server, results),
    registerRunNotebook(server, controller),
    registerStages(controller),
    registerCheckFunction(server, controller),
    registerAssistantTools(context, server),
    withNotebooks(() => {
      // Do not await the server, so that the notebook renders while it starts.
      void server.start()
      return registerTesting(server, controller)
    }),
  )
}
