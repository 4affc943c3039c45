/** Formatting of cells: a whole cell, a range, or the code around a typed character. */
import type { Connection } from 'vscode-languageserver/node'
import { type Asker, at, over } from './ask.js'
import { textEdits } from './edits.js'
import type { Settings } from './settings.js'

export function registerFormatting(connection: Connection, asker: Asker, settings: Settings): void {
  connection.onDocumentFormatting(async ({ textDocument, options }, token) => {
    const style = await settings.style(options)
    return textEdits((await asker.askOfText('format', textDocument, () => ({ style }), token)) ?? [])
  })
  connection.onDocumentRangeFormatting(async ({ textDocument, range, options }, token) => {
    const style = await settings.style(options)
    const asked = await asker.askOfText('format', textDocument, over(range, { style }), token)
    return textEdits(asked ?? [])
  })
  connection.onDocumentOnTypeFormatting(async ({ textDocument, position, ch: key, options }, token) => {
    const style = await settings.style(options)
    const changes = await asker.askOfText('formatTyped', textDocument, at(position, { style, key }), token)
    return textEdits(changes ?? [])
  })
}
