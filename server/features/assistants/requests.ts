/** Answers the editor's assistant. */

import { askAssistant } from '../../common/editor/messages.js'
import { answer } from '../../frontends/lsp/requests.js'
import type { Server } from '../../frontends/lsp/server.js'
import { Assistant } from './assistant.js'
import type { ToolInputs, ToolName } from './tools.js'

/** @param root folder with the manual */
export function register({ connection, kernel, types }: Server, parts: string, root: string): void {
  const assistant = new Assistant({ ...kernel, parts, root, types: () => types })
  answer(connection, askAssistant, ({ tool, input, ...workspace }, signal) =>
    // The casts are safe: the editor has validated the input against the tool's schema in the manifest.
    assistant.answer(tool as ToolName, input as ToolInputs[ToolName], { workspace, signal, report() {} }),
  )
}
