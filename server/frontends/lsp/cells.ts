/** Registers the language features of cells. TypeScript and the contributors answer their requests. */
import { type Hover, MarkupKind, type Range, type ServerCapabilities } from 'vscode-languageserver/node'
import { firstResult } from '../../common/util/collections.js'
import type { ItemOrigin } from '../../runtime/language/questions.js'
import { at, over } from './ask.js'
import { registerCodeActions } from './codeActions.js'
import { unlessRefused } from './edits.js'
import { registerNavigation } from './navigation.js'
import { registerSemanticTokens, semanticTokensCapabilities } from './semanticTokens.js'
import type { Contributor, Server } from './server.js'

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
  registerCodeActions(server, contributors)
  registerFormatting(server)
  registerSemanticTokens(server)
}

function registerCompletion({ connection, asker, settings }: Server, contributors: readonly Contributor[]): void {
  connection.onCompletion(async (params, token) => {
    const { textDocument, position, context } = params
    const contributed = firstResult(contributors, (each) => each.completion?.(params))
    if (contributed) return { isIncomplete: false, items: contributed }
    const style = await settings.style()
    return asker.ask('completion', textDocument, at(position, { style, trigger: context?.triggerCharacter }), token)
  })

  connection.onCompletionResolve(async (item, token) => {
    const { cell: uri } = (item.data ?? {}) as Partial<ItemOrigin>
    if (uri === undefined) return item
    const style = await settings.style()
    return (await asker.ask('completionDetails', { uri }, () => ({ item, style }), token)) ?? item
  })
}

/** Describes code where it stands: in hovers, signature help and inlay hints. */
function registerDescriptions({ connection, asker, settings }: Server, contributors: readonly Contributor[]): void {
  connection.onHover(async (params, token) => {
    const { textDocument, position } = params
    const contributed = firstResult(contributors, (each) => each.hover?.(params))
    const summary = () => firstResult(contributors, (each) => each.summary?.(params))
    // In a file, the editor's own TypeScript shows the type.
    if (!asker.notebooks.findCell(textDocument.uri))
      return hover([contributed?.markdown ?? summary()], contributed?.range)
    const described = await asker.ask('hover', textDocument, at(position), token)
    if (!described) return hover([contributed?.markdown], contributed?.range)
    const signature = `\`\`\`ts\n${described.signature}\n\`\`\``
    const parts = [contributed?.markdown, signature, summary() ?? described.summary, described.documentation]
    return hover(parts, contributed?.range ?? described.range)
  })

  connection.onSignatureHelp(({ textDocument, position, context }, token) => {
    const asked = at(position, { again: context?.isRetrigger ?? false, trigger: context?.triggerCharacter })
    return asker.ask('signatureHelp', textDocument, asked, token)
  })

  connection.languages.inlayHint.on(async (params, token) => {
    const style = await settings.style()
    return (await asker.askOfText('inlayHints', params.textDocument, over(params.range, { style }), token)) ?? []
  })
  settings.onChange(() => void connection.languages.inlayHint.refresh().catch(() => {}))
}

function hover(parts: readonly (string | undefined)[], range: Range | undefined): Hover | null {
  const value = parts.filter((part) => part).join('\n\n')
  return value ? { contents: { kind: MarkupKind.Markdown, value }, range } : null
}

function registerRename({ connection, asker, edits }: Server, contributors: readonly Contributor[]): void {
  connection.onPrepareRename(async (params, token) => {
    const contributed = firstResult(contributors, (each) => each.prepareRename?.(params))
    if (contributed) return contributed
    const found = await asker.askOfText('prepareRename', params.textDocument, at(params.position), token)
    return found ? unlessRefused(found) : null
  })
  connection.onRenameRequest(async (params, token) => {
    const contributed = firstResult(contributors, (each) => each.rename?.(params))
    if (contributed) return contributed
    const { textDocument, position, newName: to } = params
    const found = await asker.askOfText('rename', textDocument, at(position, { to }), token)
    return found ? unlessRefused(edits.of(unlessRefused(found).changes)).edit : null
  })
}

function registerFormatting({ connection, asker, settings }: Server): void {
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
