/** Passes the editor's requests about cells to TypeScript. */
import {
  type CancellationToken,
  LSPErrorCodes,
  type Position,
  type Range,
  ResponseError,
  type TextDocumentIdentifier,
} from 'vscode-languageserver/node'
import type { TextDocument } from 'vscode-languageserver-textdocument'
import { errorMessage } from '../../common/util/errors.js'
import type { TextSpan } from '../../runtime/language/cell.js'
import type { Answer, Asked, QuestionKind } from '../../runtime/language/questions.js'
import type { TypeService } from '../../runtime/language/types/typeServiceThread.js'
import type { OpenNotebooks } from './notebooks.js'
import { signalOf } from './requests.js'

/** Kinds of requests that an editor asks for every cell when it opens a notebook. */
const inPassing: ReadonlySet<QuestionKind> = new Set<QuestionKind>(['outline', 'folding', 'tokens', 'inlayHints'])

export class Asker {
  constructor(
    readonly notebooks: OpenNotebooks,
    readonly types: TypeService,
  ) {}

  /**
   * Asks about a cell.
   * @param asked returns the data of the request. It gets the cell's document, to count offsets.
   * @returns `undefined` if there is no such cell, if the request was cancelled, or if TypeScript fails. With
   *   half-typed text TypeScript has errors of its own. They only go to the log, because the user can do nothing about
   *   them.
   */
  async ask<K extends QuestionKind>(
    kind: K,
    textDocument: TextDocumentIdentifier,
    asked: (document: TextDocument) => Asked<K>,
    token: CancellationToken,
  ): Promise<Answer<K> | undefined> {
    const found = this.notebooks.findCell(textDocument.uri)
    if (!found) return undefined
    if (inPassing.has(kind)) await this.notebooks.foreground.idle()
    const place = { notebook: found.notebook, cell: textDocument.uri }
    try {
      return await this.types.ask(kind, place, asked(found.document), signalOf(token))
    } catch (error) {
      console.error(`A TypeScript request failed (${kind}): ${errorMessage(error)}`)
      return undefined
    }
  }

  /**
   * Like {@link ask}, for answers that would do harm if the text has changed, such as edits and long-lived ranges.
   *
   * @throws ResponseError `ContentModified` if the notebook has changed since the request
   */
  async askOfText<K extends QuestionKind>(
    kind: K,
    textDocument: TextDocumentIdentifier,
    asked: (document: TextDocument) => Asked<K>,
    token: CancellationToken,
  ): Promise<Answer<K> | undefined> {
    const notebook = this.notebooks.findCell(textDocument.uri)?.notebook ?? ''
    const revision = this.notebooks.revisionOf(notebook)
    const answer = await this.ask(kind, textDocument, asked, token)
    if (this.notebooks.revisionOf(notebook) === revision) return answer
    throw new ResponseError(LSPErrorCodes.ContentModified, 'The notebook has changed in the meantime. Try again.')
  }

  /** Asks about a whole notebook. */
  askNotebook<K extends QuestionKind>(
    kind: K,
    notebook: string,
    asked: Asked<K>,
    token: CancellationToken,
  ): Promise<Answer<K> | undefined> {
    return this.types.ask(kind, { notebook, cell: '' }, asked, signalOf(token))
  }
}

/** The data of a request about a position. */
export const at =
  <More extends object>(position: Position, more = {} as More) =>
  (document: TextDocument): More & { offset: number } => ({ ...more, offset: document.offsetAt(position) })

/** The data of a request about a range. */
export const over =
  <More extends object>(range: Range, more = {} as More) =>
  (document: TextDocument): More & { span: TextSpan } => ({ ...more, span: spanIn(document, range) })

export const spanIn = (document: TextDocument, { start, end }: Range): TextSpan => ({
  start: document.offsetAt(start),
  end: document.offsetAt(end),
})
