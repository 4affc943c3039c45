/** One language server for all test files of a process, because TypeScript takes seconds to warm up. */
import { Editor } from './editor.js'

const settings = {
  protocolNotebook: { checkAsYouType: { enabled: false } },
  typescript: { inlayHints: { parameterNames: { enabled: 'all' }, variableTypes: { enabled: true } } },
}

let shared: Editor | undefined

/** The editor, with a trusted workspace. Call it before the tests of a file, and {@link releaseEditor} after them. */
export async function acquireEditor(): Promise<Editor> {
  shared ??= await start()
  shared.keepAlive(true)
  return shared
}

export async function releaseEditor(): Promise<void> {
  await shared?.closeNotebooks()
  shared?.keepAlive(false)
}

async function start(): Promise<Editor> {
  const editor = await Editor.start({ trusted: true }, undefined, settings)
  process.once('beforeExit', () => {
    editor.keepAlive(true)
    return editor.close()
  })
  return editor
}
