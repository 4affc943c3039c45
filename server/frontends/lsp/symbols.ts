/** Structure of cells and of the notebook: outline, folding, selection, and search for symbols in all open notebooks. */
import type { Server } from './server.js'

export function registerSymbols({ connection, asker }: Server): void {
  connection.onDocumentSymbol(({ textDocument }, token) => asker.ask('outline', textDocument, () => ({}), token))
  connection.onWorkspaceSymbol(async ({ query }, token) => {
    const found = await Promise.all(
      asker.notebooks.all.map((notebook) => asker.askNotebook('symbols', notebook, { query }, token)),
    )
    return found.flatMap((symbols) => symbols ?? [])
  })

  connection.onFoldingRanges(({ textDocument }, token) => asker.ask('folding', textDocument, () => ({}), token))
  connection.onSelectionRanges(({ textDocument, positions }, token) =>
    asker.ask('selection', textDocument, () => ({ positions }), token),
  )
}
