/** A scene is a test that uses VS Code with pointer and keyboard. Scenes share a window, which is reset for each. */
import fs from 'node:fs'
import path from 'node:path'
import { repository } from '../../../../scripts/locations.mjs'
import { artifact } from '../../../support/host/browser.mjs'
import { EditorWindow } from '../../../support/host/window.mjs'

/** Selector of the code cells of the visible notebook. */
export const cell = '.notebookOverlay:visible .monaco-list-row.code-cell-row'

export const galleryText = (name) => fs.readFileSync(path.join(repository, 'notebooks', 'gallery', name), 'utf8')

let shared
after(() => shared?.stop())

/**
 * A scene that fails is reported and gets one more try in a new VS Code, because on a loaded machine VS Code itself may
 * drop a click or a key.
 * @param {(code: EditorWindow, page: import('playwright-core').Page) => Promise<void>} play
 */
export function scene(title, play) {
  it(title, async () => {
    const code = shared ?? new EditorWindow()
    try {
      await (shared ? code.reset() : code.start())
      await play(code, code.page)
      shared = code
    } catch (error) {
      shared = undefined
      await code.page?.screenshot({ path: artifact(`failed/${title.replace(/\W+/g, '-')}.png`) }).catch(() => {})
      await code.stop()
      throw error
    }
  }).retries(Number(process.env.PROTOCOL_NOTEBOOK_RETRIES ?? 1))
}
