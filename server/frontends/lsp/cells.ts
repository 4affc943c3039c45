/** Registers the language features of cells. TypeScript and the contributors answer their requests. */
import type { ServerCapabilities } from 'vscode-languageserver/node'
import { registerCodeActions } from './codeActions.js'
import { registerCompletion } from './completion.js'
import type { Contributor } from './contributor.js'
import { registerDescriptions } from './descriptions.js'
import { registerFormatting } from './formatting.js'
import { registerNavigation } from './navigation.js'
import { registerRename } from './rename.js'
import { registerSemanticTokens, semanticTokensCapabilities } from './semanticTokens.js'
import type { Server } from './server.js'
import { registerSymbols } from './symbols.js'

export const capabilities: ServerCapabilities = {
  hoverProvider: true,
  completionProvider: { triggerCharacters: ['.', '"', "'", '`', '/', '@', '<', '#'], resolveProvider: true },
  signatureHelpProvider: { triggerCharacters: ['(', ',', '<'], retriggerCharacters: [')'] },
  definitionProvider: true,
  typeDefinitionProvider: true,
  implementationProvider: true,
  referencesProvider: true,
  documentHighlightProvider: true,
  renameProvider: { prepareProvider: true },
  documentSymbolProvider: true,
  workspaceSymbolProvider: true,
  codeActionProvider: {
    codeActionKinds: ['quickfix', 'refactor', 'source', 'source.organizeImports', 'source.fixAll'],
    resolveProvider: true,
  },
  documentFormattingProvider: true,
  documentRangeFormattingProvider: true,
  documentOnTypeFormattingProvider: { firstTriggerCharacter: ';', moreTriggerCharacter: ['}', '\n'] },
  foldingRangeProvider: true,
  selectionRangeProvider: true,
  ...semanticTokensCapabilities,
  inlayHintProvider: true,
  callHierarchyProvider: true,
}

/** @param contributors sources of answers in addition to TypeScript, in the order in which they are asked */
export function register(server: Server, contributors: readonly Contributor[]): void {
  registerCompletion(server, contributors)
  registerDescriptions(server, contributors)
  registerNavigation(server, contributors)
  registerRename(server, contributors)
  registerSymbols(server)
  registerCodeActions(server, contributors)
  registerFormatting(server)
  registerSemanticTokens(server)
}
