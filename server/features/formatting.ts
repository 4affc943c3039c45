/** Formatting of cells: a whole cell, a range, or the code around a typed character. */
import type { Connection } from 'vscode-languageserver/node'
import { type Asker, spanIn } from './ask.js'
import { textEdits } from './edits.js'
import type { Settings } from './settings.js'

export function registerFormatting(connection: Connection, asker: Asker, settings: Settings): void {
  connection.onDocumentFormatting(async ({ textDocument, options }, token) => {
    const style = await settings.style(options)
    return textEdits((await asker.askOfText('format', textDocument, () => ({ style }), token)) ?? [])
  })
  connection.onDocumentRangeFormatting(async ({ textDocument, range, options }, token) => {
    const style = await settings.style(options)
    const asked = await asker.askOfText(
      'format',
      textDocument,
      (document) => ({ style, span: spanIn(document, range) }),
      token,
    )
    return textEdits(asked ?? [])
  })
  connection.onDocumentOnTypeFormatting(async ({ textDocument, position, ch: key, options }, token) => {
    const style = await settings.style(options)
    const changes = await asker.askOfText(
      'formatTyped',
      textDocument,
      (document) => ({ style, key, offset: document.offsetAt(position) }),
      token,
    )
    return textEdits(changes ?? [])
  })
}
