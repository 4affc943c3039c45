/** "Protocol: Add Regression Cell": adds a cell that replays a trace of the notebook. */

import { commands, type Disposable, l10n, window } from 'vscode'
import { regressionCell } from '../../server/common/wire/editor/messages.js'
import { plural } from '../../server/common/wire/text/amounts.js'
import type { Trace } from '../../server/common/wire/trace/trace.js'
import type { Server } from '../client.js'
import { chooseProtocolOf } from '../notebook/protocols/protocolCall.js'
import { isImportedAt } from '../notebook/readCells.js'
import { addCell, revealCell } from '../viewers/results.js'
import { traceFor } from './chooseTrace.js'
import type { TraceEditor } from './traceEditor.js'

export function registerRegressionCell(server: Server, editor: TraceEditor): Disposable {
  return commands.registerCommand(
    'protocolNotebook.addRegressionCell',
    async (context?: { property?: string; walk?: string; name?: string }) => {
      const found = await traceFor(editor, l10n.t('Select a trace to keep as a test'), context)
      if (!found) return
      const { notebook } = found.cell
      const protocol = await chooseProtocolOf(server, found.cell)
      if (protocol === undefined) return
      const name = context?.name ?? (await askName(found.trace))
      if (!name?.trim()) return
      const imports = !(await isImportedAt(server, found.cell, 'replay'))
      const text = await server.request(regressionCell, { trace: found.trace, name, protocol, imports })
      const cell = await addCell(notebook, found.cell.index + 1, text)
      if (cell) await revealCell(cell)
    },
  )
}

async function askName({ property, steps, purpose }: Trace): Promise<string | undefined> {
  const count = plural(steps.length, 'step')
  return window.showInputBox({
    prompt: l10n.t('Name of the test. It is the first line of the new cell, and the name in the Testing view.'),
    value: `${property}: ${purpose === 'violation' ? 'violated' : 'shown'} in ${count}`,
  })
}
