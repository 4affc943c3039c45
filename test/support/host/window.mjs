/**
 * A window of the browser VS Code with the packaged extension. A test prepares it through VS Code's API, which does not
 * depend on the keyboard focus, and then uses its page as a user does.
 */
import assert from 'node:assert/strict'
import { EventEmitter, once } from 'node:events'
import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { scratchFolder } from '../../../scripts/locations.mjs'
import { manageExtensions, windowUrl } from '../../../scripts/vscode/server.mjs'
import { vsixFile } from '../../../scripts/vsix.mjs'
import { sharedBrowser, timeoutMs } from './browser.mjs'
import { until } from './looking.mjs'
import { newWorkbenchPage, startTestServer } from './workbench.mjs'

export const laptop = { width: 1380, height: 860 }
/** Each theme's name, and the class that it gives the workbench. */
const themes = {
  dark: ['Dark Modern', 'vs-dark'],
  light: ['Light Modern', 'vs'],
  contrast: ['Default High Contrast', 'hc-black'],
}
const next = (emitter, event) => once(emitter, event, { signal: AbortSignal.timeout(timeoutMs) })

export class EditorWindow {
  #scratch = scratchFolder('protocol-notebook-ui')
  workspace = path.join(this.#scratch, 'workspace')
  userDataDir = path.join(this.#scratch, 'user')
  /** @type {import('playwright-core').Page} */
  page
  #server
  #listener = net.createServer()
  #socket
  #answers = new EventEmitter()
  #calls = 0

  async start() {
    fs.mkdirSync(this.workspace)
    const folders = { userDataDir: this.userDataDir, extensionsDir: path.join(this.#scratch, 'extensions') }
    assert.equal(manageExtensions(['--install-extension', vsixFile()], folders), 0)
    const address = path.join(this.#scratch, 'socket')
    this.#listener.listen(address)
    this.#server = await startTestServer({
      ...folders,
      extraExtensions: [path.join(import.meta.dirname, 'remote')],
      env: { HOST_SOCKET: address },
      settings: { 'workbench.colorTheme': themes.dark[0] },
    })
    this.page = await newWorkbenchPage(await sharedBrowser(), laptop)
    await Promise.all([this.#connected(), this.page.goto(windowUrl(this.#server, { workspace: this.workspace }))])
  }

  async stop() {
    await this.page?.context().close()
    await this.#server?.stop()
    this.#listener.close()
    fs.rmSync(this.#scratch, { recursive: true, force: true, maxRetries: 10 })
  }

  /** Calls `action(vscode, ...args)` in the extension host. Arguments and result travel as JSON. */
  async evaluate(action, ...args) {
    const id = this.#send(action, args)
    const [{ value, error }] = await next(this.#answers, id).catch(() => assert.fail(`no answer: ${action} ${args}`))
    return error === undefined ? value : assert.fail(error)
  }

  /** Runs a command by its id, and waits for its end. */
  command(...args) {
    return this.evaluate(async ({ commands }, ...args) => void (await commands.executeCommand(...args)), ...args)
  }

  /** Writes a notebook into the workspace, and opens it as a click in the Explorer does. */
  async open(name, text) {
    const file = path.join(this.workspace, name)
    fs.writeFileSync(file, text)
    await this.evaluate(
      ({ commands, Uri }, file) => commands.executeCommand('vscode.open', Uri.file(file), { preview: false }),
      file,
    )
    await this.shows(name)
  }

  /** Waits until the active editor is a notebook with this text in its path. */
  shows(name) {
    const isActive = ({ window }, name) => window.activeNotebookEditor?.notebook.uri.path.includes(name)
    return until(`${name} is the active notebook`, () => this.evaluate(isActive, name))
  }

  /** Runs all cells of the visible notebook to their end. */
  runAll() {
    return this.evaluate(({ commands, window }) =>
      commands.executeCommand('notebook.execute', window.visibleNotebookEditors[0].notebook.uri),
    )
  }

  /** Scrolls a cell of the visible notebook to the top. */
  reveal(index) {
    return this.evaluate(({ window, NotebookRange, NotebookEditorRevealType }, index) => {
      window.visibleNotebookEditors[0].revealRange(new NotebookRange(index, index + 1), NotebookEditorRevealType.AtTop)
    }, index)
  }

  /** @param {keyof typeof themes} theme */
  async setTheme(theme) {
    const [name, className] = themes[theme]
    const changed = this.page.locator(`.monaco-workbench.${className}`)
    if (await changed.count()) return
    await this.evaluate(
      ({ workspace }, name) => workspace.getConfiguration().update('workbench.colorTheme', name, true),
      name,
    )
    await changed.waitFor()
  }

  /** Unlike a reload of the page, the command first saves which editors are open. */
  async reload() {
    this.#send(({ commands }) => commands.executeCommand('workbench.action.reloadWindow'), [])
    await this.#connected()
  }

  /** Leaves a dark window of a laptop with the Explorer, and without editors, webviews, panel or debugger. */
  async reset() {
    await until('all editors are closed', () => this.evaluate(closeEditors))
    await until('all webviews are gone', () => this.page.frames().every((frame) => !frame.url().includes('/webview/')))
    await this.command('workbench.action.closePanel')
    await this.command('workbench.files.action.focusFilesExplorer')
    await this.setTheme('dark')
    await this.page.setViewportSize(laptop)
  }

  #send(action, args) {
    const id = String(this.#calls++)
    this.#socket.write(`${JSON.stringify({ id, source: String(action), args })}\n`)
    return id
  }

  async #connected() {
    const [socket] = await next(this.#listener, 'connection')
    this.#socket = socket
    createInterface(socket)
      .on('error', () => {}) // a reload ends the extension host
      .on('line', (line) => {
        const answer = JSON.parse(line)
        this.#answers.emit(answer.id, answer)
      })
  }
}

/** Runs in the extension host. Closes a dirty editor on its own, because closing all would ask whether to save it. */
async function closeEditors({ commands, debug, window }) {
  const tabs = () => window.tabGroups.all.flatMap((group) => group.tabs)
  if (debug.activeDebugSession) await debug.stopDebugging()
  const action = tabs().some(({ isDirty }) => isDirty) ? 'revertAndCloseActiveEditor' : 'closeAllGroups'
  await commands.executeCommand(`workbench.action.${action}`)
  await commands.executeCommand('workbench.action.unlockEditorGroup')
  return tabs().length === 0
}
