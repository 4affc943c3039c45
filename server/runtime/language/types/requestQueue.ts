/** The queue of requests to TypeScript. It chooses the next request and drops outdated ones. */
import { remove } from 'es-toolkit'
import type { QuestionKind } from '../questions.js'
import type { TypeRequest } from './typeService.js'

export interface QueuedRequest {
  readonly id: number
  readonly request: TypeRequest
}

export class RequestQueue {
  readonly #waiting: QueuedRequest[] = []

  /** @param drop called with the id of each request that leaves the queue without an answer */
  constructor(readonly drop: (id: number) => void) {}

  /** Adds a request, and drops the queued requests of the same kind that it supersedes. */
  add(queued: QueuedRequest): void {
    this.#remove(({ request }) => overtakes(queued.request, request))
    this.#waiting.push(queued)
  }

  /** Requeues an interrupted request, unless a newer one has superseded it. */
  putBack(queued: QueuedRequest): void {
    if (this.#waiting.some(({ request }) => overtakes(request, queued.request))) this.drop(queued.id)
    else this.#waiting.unshift(queued)
  }

  /**
   * Removes and returns the next request. Requests about the caret come first, then others that a person waits for,
   * then background requests.
   */
  take(): QueuedRequest | undefined {
    const caret = this.#waiting.findIndex(({ request }) => followsCaret.has(request.kind))
    const next = caret >= 0 ? caret : this.#waiting.findIndex(({ request }) => !canWait.has(request.kind))
    return this.#waiting.splice(Math.max(next, 0), 1)[0]
  }

  cancel(id: number): void {
    this.#remove((queued) => queued.id === id)
  }

  /**
   * Drops the requests for a notebook's diagnostics, because its text has changed. Requests for completion and hover
   * stay and are answered from the new text, because the editor filters a completion while the user types.
   */
  textChanged(notebook: string): void {
    this.#remove(({ request }) => request.notebook === notebook && request.kind === 'diagnostics')
  }

  closed(notebook: string): void {
    this.#remove(({ request }) => request.notebook === notebook)
  }

  get empty(): boolean {
    return this.#waiting.length === 0
  }

  #remove(matches: (queued: QueuedRequest) => boolean): void {
    for (const { id } of remove(this.#waiting, matches)) this.drop(id)
  }
}

/**
 * Kinds of requests that may take long and that nobody waits for. All other requests interrupt them, and they start
 * again afterwards.
 */
export const canWait: ReadonlySet<QuestionKind> = new Set(['diagnostics', 'tokens', 'inlayHints'])
/** Kinds of requests about the caret. Only the newest request of a kind matters, in whichever cell it is. */
const followsCaret: ReadonlySet<QuestionKind> = new Set(['completion', 'hover', 'signatureHelp', 'highlights'])
/** Kinds of requests about a whole cell. Only the newest request of a kind matters for each cell. */
const showsCell: ReadonlySet<QuestionKind> = new Set(['diagnostics', 'outline', 'folding'])

function overtakes(newer: TypeRequest, older: TypeRequest): boolean {
  if (newer.kind !== older.kind) return false
  if (followsCaret.has(newer.kind)) return true
  return showsCell.has(newer.kind) && newer.notebook === older.notebook && newer.cell === older.cell
}
