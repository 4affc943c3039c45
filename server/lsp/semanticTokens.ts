/** Semantic highlighting. */
import {
  type CancellationToken,
  type Connection,
  type Range,
  SemanticTokensBuilder,
  type TextDocumentIdentifier,
} from 'vscode-languageserver/node'
import { type Asker, over } from './ask.js'

/** Token types, in the order of TypeScript's classifier with the format `2020`. */
const tokenTypes = [
  'class',
  'enum',
  'interface',
  'namespace',
  'typeParameter',
  'type',
  'parameter',
  'variable',
  'enumMember',
  'property',
  'function',
  'method',
] as const

/** Token modifiers, from the lowest bit up. */
const tokenModifiers = ['declaration', 'static', 'async', 'readonly', 'defaultLibrary', 'local'] as const

export const semanticTokensCapabilities = {
  semanticTokensProvider: {
    legend: { tokenTypes: [...tokenTypes], tokenModifiers: [...tokenModifiers] },
    full: true,
    range: true,
  },
}

export function registerSemanticTokens(connection: Connection, asker: Asker): void {
  const tokensIn = async (textDocument: TextDocumentIdentifier, range: Range | undefined, token: CancellationToken) => {
    const document = asker.notebooks.findCell(textDocument.uri)?.document
    const found = await asker.askOfText('tokens', textDocument, range ? over(range) : () => ({}), token)
    const builder = new SemanticTokensBuilder()
    for (const { start, end, type, modifiers } of (document && found) ?? []) {
      const { line, character } = document?.positionAt(start) ?? { line: 0, character: 0 }
      builder.push(line, character, end - start, type, modifiers)
    }
    // Omit `resultId`, which would tell the editor that the server can send token deltas.
    return { data: builder.build().data }
  }
  connection.languages.semanticTokens.on(({ textDocument }, token) => tokensIn(textDocument, undefined, token))
  connection.languages.semanticTokens.onRange(({ textDocument, range }, token) => tokensIn(textDocument, range, token))
}
