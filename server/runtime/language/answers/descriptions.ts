/** Completions, hovers and signature help of a cell. All ranges are in the cell's own text. */

import ts from 'typescript'
import {
  type CompletionItem,
  type CompletionList,
  type MarkupContent,
  MarkupKind,
  type SignatureHelp,
  type SignatureInformation,
} from 'vscode-languageserver-types'
import { abridged, hasInnerTypes } from '../abridged.js'
import type { Asked, HoverDescription, ItemOrigin } from '../questions.js'
import { snippetsAt } from '../snippetOffers.js'
import { summaryOfType } from '../summary.js'
import { nodeAt } from '../syntax.js'
import type { CellModule, NotebookProgram } from '../types/notebookProgram.js'
import { ownChanges } from './edits.js'
import { itemKindOf, tagsOf } from './kinds.js'
import { changesIn, rangeWithin, spanOf, within } from './places.js'
import { orderOfEntry } from './ranking.js'
import { formatOfNew, preferencesOf } from './style.js'

export function completionsAt(
  program: NotebookProgram,
  module: CellModule,
  { offset, trigger, style }: Asked<'completion'>,
): CompletionList {
  const triggerCharacter = trigger as ts.CompletionsTriggerCharacter | undefined
  const preferences = preferencesOf(program, style)
  // Exclude Node's two thousand names, which would bury the libraries' completions. A quick fix still imports them.
  const autoImportFileExcludePatterns = [...(preferences.autoImportFileExcludePatterns ?? []), ...program.lentTypes]
  const found = program.service.getCompletionsAtPosition(
    module.path,
    within(module, offset),
    { ...preferences, autoImportFileExcludePatterns, ...(triggerCharacter && { triggerCharacter }) },
    formatOfNew(program, style),
  )
  const file = program.program.getSourceFile(module.path)
  const snippets = file && !trigger ? snippetsAt(module.cell, file, within(module, offset)) : []
  if (!found) return { isIncomplete: false, items: snippets }
  const prefixes = snippets.map(({ label }) => label)
  const items = found.entries
    // Entries of kind `warning` are only guesses from the words in the file, as TypeScript makes for JavaScript.
    .filter(({ kind }) => kind !== ts.ScriptElementKind.warning)
    .filter((entry) => !isHidden(program, entry))
    .map((entry) => itemOf(module, offset, entry, found.optionalReplacementSpan, orderOfEntry(entry, prefixes)))
  return { isIncomplete: found.isIncomplete === true, items: [...items, ...snippets] }
}

export function completionDetailsAt(
  program: NotebookProgram,
  module: CellModule,
  { item, style }: Asked<'completionDetails'>,
): CompletionItem | null {
  const { offset, name, source, data } = item.data as ItemOrigin
  const found = program.service.getCompletionEntryDetails(
    module.path,
    within(module, offset),
    name,
    formatOfNew(program, style),
    source,
    preferencesOf(program, style),
    data as ts.CompletionEntryData | undefined,
  )
  if (!found) return null
  const textChanges = (found.codeActions ?? []).flatMap(({ changes }) =>
    changes.flatMap((change) => (change.fileName === module.path ? change.textChanges : [])),
  )
  const checker = program.program.getTypeChecker()
  const symbol = program.service.getCompletionEntrySymbol(module.path, within(module, offset), name, source)
  const signature = declarationOf(module, name, found.displayParts)
  const summary = symbol && summaryOfType(checker, checker.getTypeOfSymbol(symbol))
  const changes = changesIn(module.cell.text, ownChanges(module, textChanges) ?? [])
  return {
    ...item,
    detail: source !== undefined || data ? `${item.labelDetails?.description ?? ''}\n${signature}`.trim() : signature,
    ...documented([summary, documentationOf(found)].filter((part) => part).join('\n\n')),
    ...(changes.length > 0 && { additionalTextEdits: changes }),
  }
}

export function hoverAt(
  program: NotebookProgram,
  module: CellModule,
  { offset }: Asked<'hover'>,
): HoverDescription | null {
  const infoOf = (length?: number) =>
    program.service.getQuickInfoAtPosition(module.path, within(module, offset), length)
  const first = infoOf()
  // XState's internal types would exhaust the length limit, and TypeScript would truncate what follows them.
  const found = hasInnerTypes(ts.displayPartsToString(first?.displayParts)) ? infoOf(20_000) : first
  if (!found) return null
  const span = spanOf(found.textSpan)
  const checker = program.program.getTypeChecker()
  const file = program.program.getSourceFile(module.path)
  return {
    range: rangeWithin(module, span),
    summary: file ? summaryOfType(checker, checker.getTypeAtLocation(nodeAt(file, span.start))) : '',
    signature: declarationOf(module, module.text.slice(span.start, span.end), found.displayParts),
    documentation: documentationOf(found),
  }
}

/**
 * True if a completion would import an internal file of the library. Names that are added to an existing import also
 * report such a file, as the place of their declaration.
 */
const isHidden = (program: NotebookProgram, { data }: ts.CompletionEntry): boolean =>
  data?.fileName !== undefined && data.moduleSpecifier !== 'protocol-notebook' && program.isInsideLibrary(data.fileName)

/** @param word the word at the offset */
function itemOf(
  module: CellModule,
  offset: number,
  entry: ts.CompletionEntry,
  word: ts.TextSpan | undefined,
  sortText: string,
): CompletionItem {
  const { name, kind, kindModifiers, insertText, replacementSpan, source, data } = entry
  const isOptional = kindModifiers?.split(',').includes(ts.ScriptElementKindModifier.optionalModifier)
  // Only the word before the position is replaced. The text after the position stays.
  const replaced = replacementSpan ? spanOf(replacementSpan) : word && { start: word.start, end: offset }
  // When `a.b` becomes `a?.b`, the dot is replaced, too. The editor compares the whole replaced text with the filter
  // text.
  const replacesDot =
    replaced && insertText !== undefined && module.cell.text.slice(replaced.start, replaced.end).startsWith('.')
  const from = ts.displayPartsToString(entry.sourceDisplay)
  return {
    label: isOptional ? `${name}?` : name,
    kind: itemKindOf(kind),
    sortText,
    ...((insertText !== undefined || isOptional) && { insertText: insertText ?? name }),
    ...(replaced && { textEdit: { range: rangeWithin(module, replaced), newText: insertText ?? name } }),
    ...((replacesDot || isOptional) && { filterText: replacesDot ? `.${name}` : name }),
    ...tagsOf(kindModifiers),
    ...(from !== '' && { labelDetails: { description: from } }),
    data: { cell: module.cell.id, offset, name, source, data } satisfies ItemOrigin,
  }
}

/**
 * Declaration of a name. A name from an earlier cell is shown as that cell declares it, without the generated import.
 */
function declarationOf({ cell }: CellModule, name: string, parts: ts.SymbolDisplayPart[] | undefined): string {
  const whole = ts.displayPartsToString(parts)
  const shown = abridged(whole)
  if (shown === whole && cell.declarations.some((declaration) => declaration.name === name && declaration.imported))
    return shown
  const signature = shown.replace(/^\(alias\) /, '').replace(/\nimport [\w$]+$/, '')
  const isBareCall = signature !== shown && signature.startsWith(name) && /^[(<]/.test(signature.slice(name.length))
  return isBareCall ? `function ${signature}` : signature
}

/** `trigger` is the typed character, if typing it caused the request. `again` is true if help is already shown. */
export function signatureHelpAt(
  program: NotebookProgram,
  module: CellModule,
  { offset, trigger, again }: Asked<'signatureHelp'>,
): SignatureHelp | null {
  const character = trigger as ts.SignatureHelpTriggerCharacter | undefined
  const triggerReason: ts.SignatureHelpTriggerReason = again
    ? { kind: 'retrigger', ...(character && { triggerCharacter: character }) }
    : character
      ? { kind: 'characterTyped', triggerCharacter: character }
      : { kind: 'invoked' }
  const found = program.service.getSignatureHelpItems(module.path, within(module, offset), { triggerReason })
  if (!found) return null
  const active = found.items[found.selectedItemIndex]
  const last = (active?.parameters.length ?? 1) - 1
  return {
    signatures: found.items.map(signatureOf),
    activeSignature: found.selectedItemIndex,
    activeParameter: active?.isVariadic ? Math.min(found.argumentIndex, last) : found.argumentIndex,
  }
}

function signatureOf(item: ts.SignatureHelpItem): SignatureInformation {
  const words = (parts: ts.SymbolDisplayPart[]) => abridged(ts.displayPartsToString(parts))
  let label = words(item.prefixDisplayParts)
  const parameters = item.parameters.map((parameter, index) => {
    if (index > 0) label += words(item.separatorDisplayParts)
    const start = label.length
    label += words(parameter.displayParts)
    return { label: [start, label.length] as [number, number], ...documented(documentationOf(parameter)) }
  })
  return {
    label: label + words(item.suffixDisplayParts),
    ...documented(documentationOf({ ...item, tags: item.tags.filter(({ name }) => name !== 'param') })),
    parameters,
  }
}

const documented = (value: string): { documentation?: MarkupContent } =>
  value === '' ? {} : { documentation: { kind: MarkupKind.Markdown, value } }

interface Documented {
  readonly documentation?: readonly ts.SymbolDisplayPart[]
  readonly tags?: readonly ts.JSDocTagInfo[]
}

/**
 * Converts documentation comments to Markdown.
 * A description and its tags; `''` if there is neither.
 */
function documentationOf({ documentation, tags }: Documented): string {
  const lines = (tags ?? []).map(({ name, text }) => {
    const words = plain(text)
    if (name === 'example') return `*@example*\n\n${words.includes('```') ? words : `\`\`\`ts\n${words}\n\`\`\``}`
    if (name === 'param' || name === 'template') {
      const [, parameter, rest] = /^(\S+)\s*(?:-\s*)?([\s\S]*)$/.exec(words) ?? []
      return `*@${name}* \`${parameter ?? ''}\`${rest ? ` — ${rest}` : ''}`
    }
    return `*@${name}*${words ? ` — ${words}` : ''}`
  })
  return [plain(documentation), ...lines].filter((part) => part !== '').join('\n\n')
}

/** Plain text of documentation. `{@link name}` becomes code. */
function plain(parts: readonly ts.SymbolDisplayPart[] | undefined): string {
  return ts
    .displayPartsToString(parts?.slice())
    .replace(/\{@link(?:code|plain)?\s+([^}|\s]+)(?:[|\s]+([^}]*))?\}/g, (_, target: string, text?: string) =>
      text?.trim() ? text.trim() : `\`${target}\``,
    )
    .trim()
}
