/**
 * Sends the editor a hash of each cell's code and dependencies, so that it knows which outputs are stale, and
 * answers its questions about what cells declare and call. Nothing is evaluated.
 */

import { cellFacts } from '../../common/wire/editor/cellFacts.js'
import { cellCode, type NotebookCode } from '../../common/wire/editor/messages.js'
import { unattendedCells } from '../../runtime/execution/compile/unattended.js'
import { codeKeys } from '../../runtime/execution/freshness.js'
import { factsOf } from '../../runtime/language/cellFacts.js'
import { analyseCells, type LinkedCell } from '../../runtime/language/cells.js'
import { answer } from './requests.js'
import type { Server } from './server.js'

export function register({ connection, notebooks, texts }: Server): void {
  const analysed = new Map<string, LinkedCell[]>()
  const report = (notebook: string) => {
    const cells = analyseCells(notebooks.cellsOf(notebook), analysed.get(notebook))
    analysed.set(notebook, cells)
    const code: NotebookCode = { keys: Object.fromEntries(codeKeys(cells)), unattended: [...unattendedCells(cells)] }
    void connection.sendNotification(cellCode.method, { notebook, code })
  }
  answer(connection, cellFacts, ({ texts }) => texts.map((text) => factsOf({ id: 'cell', text })))
  notebooks.onChange(report)
  notebooks.onClose((notebook) => analysed.delete(notebook))
  texts.onChange((where) => {
    if (where === 'disk') notebooks.all.forEach(report)
  })
}
