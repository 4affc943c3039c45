/**
 * Sends the editor a hash of each cell's code and dependencies, so that it knows which outputs are stale, and
 * answers its questions about what cells declare and call. Nothing is evaluated.
 */

import { insertionsForAdvice, removalsOfExpect } from '../../common/editor/advice.js'
import { cellFacts } from '../../common/editor/cellFacts.js'
import { cellCode, keptRun, type NotebookCode } from '../../common/editor/messages.js'
import { unattendedCells } from '../../runtime/execution/compile/unattended.js'
import { codeKeys } from '../../runtime/execution/freshness.js'
import { typedInsertions } from '../../runtime/language/adviceInsertions.js'
import { factsOf } from '../../runtime/language/cellFacts.js'
import { expectRemovals } from '../../runtime/language/expectRemovals.js'
import { keptRunText } from '../../runtime/language/keptRun.js'
import { answer } from './requests.js'
import type { Server } from './server.js'

export function register({ connection, notebooks, texts, types }: Server): void {
  const report = (notebook: string) => {
    const cells = notebooks.analysed(notebook)
    const code: NotebookCode = { keys: Object.fromEntries(codeKeys(cells)), unattended: [...unattendedCells(cells)] }
    void connection.sendNotification(cellCode.method, { notebook, code })
  }
  answer(connection, cellFacts, ({ texts }) => {
    const open = notebooks.all.flatMap((notebook) => notebooks.analysed(notebook))
    return texts.map((text) => factsOf(open.find((cell) => cell.text === text) ?? { id: 'cell', text }))
  })
  answer(connection, insertionsForAdvice, (advised) => {
    const uri = notebooks.all.find((each) => notebooks.cellsOf(each).some(({ text }) => text === advised.text))
    return uri === undefined
      ? null
      : typedInsertions(types, { uri, path: notebooks.pathOf(uri), cells: notebooks.cellsOf(uri) }, advised)
  })
  answer(connection, removalsOfExpect, expectRemovals)
  answer(connection, keptRun, keptRunText)
  notebooks.onChange(report)
  texts.onChange((where) => {
    if (where === 'disk') notebooks.all.forEach(report)
  })
}
