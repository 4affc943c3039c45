/** A reader of a lesson, who edits and runs its cells. A cell is named by a text that its code contains. */
import assert from 'node:assert/strict'
import { frameWith, scrollTo, until } from '../../../support/host/looking.mjs'
import { LiveCluster } from './liveCluster.mjs'

export class Learner {
  /** @param {import('../../../support/host/window.mjs').EditorWindow} code */
  constructor(code) {
    this.code = code
  }

  /** Replaces the first match of a text in a cell. */
  async edit(cell, from, to) {
    await this.code.evaluate(replace, (await this.look(cell)).index, from, to)
  }

  /** Runs a cell as its ▷ does. @returns the cell as {@link look} does */
  async run(cell) {
    const { index, began } = await this.look(cell)
    await this.code.command('notebook.cell.execute', { ranges: [{ start: index, end: index + 1 }] })
    return until(`the cell of ${cell} has run`, async () => {
      const now = await this.look(cell)
      return now.began !== began && now.hasEnded && now
    })
  }

  /** @returns its index, its code, whether it has succeeded, and the ids and the plain text of its outputs */
  async look(cell) {
    return (await this.cells()).find(({ code }) => code.includes(cell)) ?? assert.fail(`No cell has ${cell}.`)
  }

  cells() {
    return this.code.evaluate(codeCells)
  }

  /** Scrolls to an output of a cell. @param at its place among the outputs */
  async output(cell, at = 0) {
    const { index, outputs } = await until(`the cell of ${cell} has an output`, async () => {
      const found = await this.look(cell)
      return found.outputs.at(at) && found
    })
    const selector = `[id="${outputs.at(at)}"]`
    await this.code.reveal(index)
    const output = (await frameWith(this.code.page, selector)).locator(selector)
    await scrollTo(this.code.page, output)
    return output
  }

  /** Runs a cell that calls `play`. */
  async play(cell) {
    await this.run(cell)
    const view = (await this.output(cell)).locator('.pn-cluster[data-state=live]')
    await view.waitFor()
    return new LiveCluster(view)
  }
}

/** Runs in the extension host. */
function replace({ Range, WorkspaceEdit, window, workspace }, index, from, to) {
  const { document } = window.visibleNotebookEditors[0].notebook.cellAt(index)
  const start = document.getText().indexOf(from)
  if (start < 0) throw new Error(`The cell lacks ${from}.`)
  const edit = new WorkspaceEdit()
  edit.replace(document.uri, new Range(document.positionAt(start), document.positionAt(start + from.length)), to)
  return workspace.applyEdit(edit)
}

/** Runs in the extension host. */
function codeCells({ NotebookCellKind, window }) {
  const cells = window.visibleNotebookEditors[0].notebook.getCells()
  const isText = ({ mime }) => !mime.startsWith('application/vnd.protocol-notebook')
  return cells
    .filter(({ kind }) => kind === NotebookCellKind.Code)
    .map(({ index, document, outputs, executionSummary }) => ({
      index,
      code: document.getText(),
      began: executionSummary?.timing?.startTime,
      hasEnded: executionSummary?.timing !== undefined,
      success: executionSummary?.success,
      outputs: outputs.map(({ id }) => id),
      text: outputs.flatMap(({ items }) => items.filter(isText).map(({ data }) => Buffer.from(data))).join('\n'),
    }))
}
