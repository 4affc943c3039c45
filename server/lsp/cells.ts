/** Registers the language features of cells. TypeScript and the contributors answer their requests. */
import type { Connection, ServerCapabilities } from 'vscode-languageserver/node'
import type { Asker } from './ask.js'
import { codeActionCapabilities, registerCodeActions } from './codeActions.js'
import { completionCapabilities, registerCompletion } from './completion.js'
import type { Contributor } from './contributor.js'
import { registerHover, registerInlayHints, registerSignatureHelp } from './descriptions.js'
import type { WorkspaceEdits } from './edits.js'
import { registerFormatting } from './formatting.js'
import { registerCallHierarchy, registerDefinition, registerReferences } from './navigation.js'
import { registerRename } from './rename.js'
import { registerSemanticTokens, semanticTokensCapabilities } from './semanticTokens.js'
import type { Settings } from './settings.js'
import { registerStructure, registerSymbols } from './symbols.js'

export const capabilities: ServerCapabilities = {
  hoverProvider: true,
  ...completionCapabilities,
  signatureHelpProvider: { triggerCharacters: ['(', ',', '<'], retriggerCharacters: [')'] },
  definitionProvider: true,
  typeDefinitionProvider: true,
  implementationProvider: true,
  referencesProvider: true,
  documentHighlightProvider: true,
  renameProvider: { prepareProvider: true },
  documentSymbolProvider: true,
  workspaceSymbolProvider: true,
  ...codeActionCapabilities,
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
export function register(
  connection: Connection,
  asker: Asker,
  edits: WorkspaceEdits,
  settings: Settings,
  contributors: readonly Contributor[],
): void {
  registerCompletion(connection, asker, settings, contributors)
  registerSignatureHelp(connection, asker)
  registerHover(connection, asker, contributors)
  registerDefinition(connection, asker, contributors)
  registerReferences(connection, asker, contributors)
  registerRename(connection, asker, edits, contributors)
  registerSymbols(connection, asker)
  registerCodeActions(connection, asker, edits, settings, contributors)
  registerFormatting(connection, asker, settings)
  registerStructure(connection, asker)
  registerSemanticTokens(connection, asker)
  registerInlayHints(connection, asker, settings, contributors)
  registerCallHierarchy(connection, asker)
}
