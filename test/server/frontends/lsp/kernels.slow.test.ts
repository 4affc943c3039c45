/** How the language server starts and ends its kernels. */
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { constants, setPriority } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { cellOutput, runCells } from '../../../../server/common/editor/messages.js'
import { endless } from '../../runtime/execution/protocols.js'
import { Editor } from './editor.js'

/** Starts a cell, and returns its first output. */
async function firstOutputOf(editor: Editor, code: string): Promise<string> {
  const notebook = await editor.open('kernel.protocol.md', [code])
  return new Promise((resolve) => {
    editor.connection.onNotification(cellOutput.method, ({ output }) => resolve(output.text ?? output.error.message))
    editor.connection.sendRequest(runCells.method, { notebook: notebook.uri, cells: [notebook.cell(0)] }).catch(String)
  })
}

test('a kernel never asks for a higher priority than the editor has', async (context) => {
  const editor = await Editor.start()
  context.after(() => editor.close())
  setPriority(editor.pid, constants.priority.PRIORITY_LOW)
  const printed = await firstOutputOf(editor, "import { getPriority } from 'node:os'\ngetPriority()")
  assert.equal(Number(printed), constants.priority.PRIORITY_LOW)
})

for (const isClosedFirst of [false, true]) {
  test(`shutdown is answered after the kernel of ${isClosedFirst ? 'a closed' : 'an open'} notebook has saved and ended`, async (context) => {
    const editor = await Editor.start()
    context.after(() => editor.close())
    const code = `${endless}
await check(counting, { checkpoint: 'saved', threads: 1, progress: ({ distinct }) => distinct > 9 && console.log(process.pid) })`
    const kernel = Number.parseInt(await firstOutputOf(editor, code), 10)
    if (isClosedFirst) await editor.closeNotebooks()
    await editor.connection.sendRequest('shutdown')
    assert.ok(existsSync(join(editor.folder, 'saved')))
    assert.throws(() => process.kill(kernel, 0), { code: 'ESRCH' })
  })
}
