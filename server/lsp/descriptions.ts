/** Describes code where it stands: in hovers, signature help and inlay hints. */
import {
  type Connection,
  type Hover,
  type InlayHint,
  InlayHintKind,
  type MarkupContent,
  MarkupKind,
} from 'vscode-languageserver/node'
import { type Asker, at, over } from './ask.js'
import { allAnswers, type Contributor, firstAnswer } from './contributor.js'
import { rangeOf } from './notebooks.js'
import type { Settings } from './settings.js'

/** Describes the name under the pointer. */
export function registerHover(connection: Connection, asker: Asker, contributors: readonly Contributor[]): void {
  connection.onHover(async (params, token) => {
    const { textDocument, position } = params
    const contributed = await firstAnswer(contributors, (each) => each.hover?.(params, token))
    const summaryOf = () => firstAnswer(contributors, (each) => each.summary?.(params))
    const document = asker.notebooks.findCell(textDocument.uri)?.document
    if (!document) {
      // In a file, the editor's own TypeScript shows the type.
      const value = await summaryOf()
      return contributed ?? (value ? { contents: { kind: MarkupKind.Markdown, value } } : null)
    }
    const described = await asker.ask('hover', textDocument, at(position), token)
    if (!described) return contributed ?? null
    const { signature, documentation } = described
    const summary = (await summaryOf()) ?? described.summary
    const parts = [contributed && markdownOf(contributed), `\`\`\`ts\n${signature}\n\`\`\``, summary, documentation]
    const value = parts.filter((part) => part).join('\n\n')
    return {
      contents: { kind: MarkupKind.Markdown, value },
      range: contributed?.range ?? rangeOf(document, described),
    }
  })
}

/** Text of a contributor's hover, which is Markdown. */
function markdownOf({ contents }: Hover): string {
  return typeof contents === 'string' ? contents : (contents as MarkupContent).value
}

/** Signature help while the user writes a call. */
export function registerSignatureHelp(connection: Connection, asker: Asker): void {
  connection.onSignatureHelp(async ({ textDocument, position, context }, token) => {
    const asked = at(position, { again: context?.isRetrigger ?? false, trigger: context?.triggerCharacter })
    const found = await asker.ask('signatureHelp', textDocument, asked, token)
    if (!found) return null
    return {
      activeSignature: found.active,
      activeParameter: found.activeParameter,
      signatures: found.signatures.map(({ label, documentation, parameters }) => ({
        label,
        ...markdown(documentation),
        parameters: parameters.map((parameter) => ({
          label: [...parameter.label],
          ...markdown(parameter.documentation),
        })),
      })),
    }
  })
}

const markdown = (value: string) => (value === '' ? {} : { documentation: { kind: MarkupKind.Markdown, value } })

/** Inlay hints: types and parameter names within the text. */
export function registerInlayHints(
  connection: Connection,
  asker: Asker,
  settings: Settings,
  contributors: readonly Contributor[],
): void {
  connection.languages.inlayHint.on(async (params, token) => {
    const contributed = allAnswers(contributors, (each) => each.inlayHints?.(params, token))
    const style = await settings.style()
    const found = await asker.askOfText('inlayHints', params.textDocument, over(params.range, { style }), token)
    const hints = (found ?? []).map(
      ({ position, text, kind, spaceBefore, spaceAfter }): InlayHint => ({
        position,
        label: text,
        paddingLeft: spaceBefore,
        paddingRight: spaceAfter,
        ...(kind !== 'value' && { kind: kind === 'type' ? InlayHintKind.Type : InlayHintKind.Parameter }),
      }),
    )
    return [...(await contributed), ...hints]
  })
  settings.onChange(() => void connection.languages.inlayHint.refresh().catch(() => {}))
}
