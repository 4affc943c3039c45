/** Describes code where it stands: in hovers, signature help and inlay hints. */
import { type Hover, MarkupKind, type Range } from 'vscode-languageserver/node'
import { firstResult } from '../../common/wire/collections.js'
import { at, over } from './ask.js'
import type { Contributor } from './contributor.js'
import type { Server } from './server.js'

export function registerDescriptions(
  { connection, asker, settings }: Server,
  contributors: readonly Contributor[],
): void {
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
