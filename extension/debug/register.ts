/** Registers everything for debugging traces with VS Code. */
import { DebugConfigurationProviderTriggerKind, type DebugSession, Disposable, debug } from 'vscode'
import { type DebugMoved, debugType, movedEvent } from '../../server/common/editor/debugSession.js'
import type { Server } from '../client.js'
import type { NotebookController } from '../notebook/controller.js'
import type { SelectedTrace } from '../traces/selectedTrace.js'
import type { TraceEditor } from '../traces/traceEditor.js'
import type { Viewers } from '../viewers/viewers.js'
import { configurationProvider, registerDebugTrace } from './configurations.js'
import { DebuggedTraces } from './debuggedTraces.js'
import { registerRunsView } from './runsView.js'

export function registerDebugging(
  server: Server,
  controller: NotebookController,
  viewers: Viewers,
  selected: SelectedTrace,
  editor: TraceEditor,
): Disposable {
  const traces = new DebuggedTraces(server, controller, editor)
  /** Last position of each session, by session id. */
  const moved = new Map<string, DebugMoved>()
  const show = (session: DebugSession) => {
    const [trace, at] = [traces.of(session), moved.get(session.id)]
    if (!trace || !at) return
    const { drawn, step, branch } = at
    selected.show({ ...trace, step: drawn }, branch && { ...branch, step })
  }
  const dynamic = DebugConfigurationProviderTriggerKind.Dynamic
  return Disposable.from(
    debug.registerDebugAdapterDescriptorFactory(debugType, traces),
    debug.registerDebugConfigurationProvider(debugType, configurationProvider),
    debug.registerDebugConfigurationProvider(debugType, configurationProvider, dynamic),
    debug.onDidReceiveDebugSessionCustomEvent(({ session, event, body }) => {
      if (event !== movedEvent) return
      moved.set(session.id, body)
      // Only the active session selects its trace. The first event of a session comes
      // before VS Code has made it active.
      if ((debug.activeDebugSession ?? session).id === session.id) show(session)
    }),
    debug.onDidChangeActiveDebugSession((session) => session && show(session)),
    debug.onDidTerminateDebugSession((session) => {
      traces.forget(session)
      moved.delete(session.id)
    }),
    ...registerDebugTrace(viewers, editor),
    registerRunsView(),
  )
}
