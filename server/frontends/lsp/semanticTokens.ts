/** Semantic highlighting. */
import {
  type CancellationToken,
  type Range,
  SemanticTokensBuilder,
  type TextDocumentIdentifier,
} from 'vscode-languageserver/node'
import { over } from './ask.js'
import type { Server } from './server.js'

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
]

/** Token modifiers, from the lowest bit up. */
const tokenModifiers = ['declaration', 'static', 'async', 'readonly', 'defaultLibrary', 'local']

export const semanticTokensCapabilities = {
  semanticTokensProvider: { legend: { tokenTypes, tokenModifiers }, full: true, range: true },
}

export function registerSemanticTokens({ connection, asker }: Server): void {
  const tokensIn = async (textDocument: TextDocumentIdentifier, range: Range | undefined, token: CancellationToken) => {
    const found = await asker.askOfText('tokens', textDocument, range ? over(range) : () => ({}), token)
    const builder = new SemanticTokensBuilder()
    for (const { line, character, length, type, modifiers } of found ?? []) {
      const bits = tokenModifiers.reduce((sum, name, bit) => (modifiers[name] ? sum | (1 << bit) : sum), 0)
      builder.push(line, character, length, tokenTypes.indexOf(type), bits)
    }
    // Omit `resultId`, which would tell the editor that the server can send token deltas.
    return { data: builder.build().data }
  }
  connection.languages.semanticTokens.on(({ textDocument }, token) => tokensIn(textDocument, undefined, token))
  connection.languages.semanticTokens.onRange(({ textDocument, range }, token) => tokensIn(textDocument, range, token))
}
