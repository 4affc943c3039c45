/** Formatting of cells: a whole cell, a range, or the code around a typed character. */
import { at, over } from './ask.js'
import type { Server } from './server.js'

export function registerFormatting({ connection, asker, settings }: Server): void {
  connection.onDocumentFormatting(async ({ textDocument, options }, token) => {
    const style = await settings.style(options)
    return (await asker.askOfText('format', textDocument, () => ({ style }), token)) ?? []
  })
  connection.onDocumentRangeFormatting(async ({ textDocument, range, options }, token) => {
    const style = await settings.style(options)
    return (await asker.askOfText('format', textDocument, over(range, { style }), token)) ?? []
  })
  connection.onDocumentOnTypeFormatting(async ({ textDocument, position, ch: key, options }, token) => {
    const style = await settings.style(options)
    return (await asker.askOfText('formatTyped', textDocument, at(position, { style, key }), token)) ?? []
  })
}
