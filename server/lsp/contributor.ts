/** Answers about cells in addition to those of TypeScript. */
import type {
  CancellationToken,
  CodeAction,
  CodeActionParams,
  CompletionItem,
  CompletionParams,
  Hover,
  InlayHint,
  InlayHintParams,
  Location,
  LocationLink,
  ReferenceParams,
  RenameParams,
  TextDocumentPositionParams,
  WorkspaceEdit,
} from 'vscode-languageserver/node'

/**
 * A source of answers that knows more about protocols than TypeScript. All methods are optional. A method returns
 * `undefined` if it has no answer, so that the other sources are asked.
 */
export interface Contributor {
  /** Entries that come before TypeScript's. If `exclusive` is true, TypeScript is not asked. */
  completion?(
    params: CompletionParams,
    token: CancellationToken,
  ): Answered<{ items: CompletionItem[]; exclusive: boolean }>
  /** Shown above TypeScript's description. */
  hover?(params: TextDocumentPositionParams, token: CancellationToken): Answered<Hover>
  /** Replaces the summary that TypeScript's description has, in Markdown. */
  summary?(params: TextDocumentPositionParams): Answered<string>
  /** Replaces TypeScript's definitions. */
  definition?(params: TextDocumentPositionParams, token: CancellationToken): Answered<LocationLink[]>
  /** Replaces TypeScript's references. */
  references?(params: ReferenceParams, token: CancellationToken): Answered<Location[]>
  /**
   * The first contributor with an answer does the renaming. Throws a ResponseError with the reason if the name cannot
   * be changed.
   */
  prepareRename?(
    params: TextDocumentPositionParams,
    token: CancellationToken,
  ): Answered<{ range: Location['range']; placeholder: string }>
  rename?(params: RenameParams, token: CancellationToken): Answered<WorkspaceEdit>
  /** Shown before TypeScript's actions. */
  codeActions?(params: CodeActionParams, token: CancellationToken): Answered<CodeAction[]>
  /** Shown in addition to TypeScript's hints. */
  inlayHints?(params: InlayHintParams, token: CancellationToken): Answered<InlayHint[]>
}

type Answered<T> = Promise<T | undefined> | T | undefined

/** First answer of any contributor; `undefined` if none has one. */
export async function firstAnswer<T>(
  contributors: readonly Contributor[],
  ask: (contributor: Contributor) => Answered<T>,
): Promise<T | undefined> {
  for (const contributor of contributors) {
    const found = await ask(contributor)
    if (found !== undefined) return found
  }
  return undefined
}

/** Answers of all contributors, in their order. */
export async function allAnswers<T>(
  contributors: readonly Contributor[],
  ask: (contributor: Contributor) => Answered<T[]>,
): Promise<T[]> {
  return (await Promise.all(contributors.map(ask))).flatMap((found) => found ?? [])
}
