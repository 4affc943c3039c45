/** What a schedule consists of. It is the diagram of handlers that call services: a column for each run. */
import type { NodeId, TraceAwait } from '../../../report/trace/trace.js'

/** `resumed` repeats the start of a statement that has begun in an earlier row. `end` is how a run ends. */
export type Tone = 'statement' | 'resumed' | 'result' | 'change' | 'wait' | 'fault' | 'end' | 'quiet'

export interface Grid {
  readonly title?: string
  readonly columns: readonly string[]
  readonly rows: readonly (readonly string[])[]
  /** Indices of the columns, the most telling first, for when not all of them fit. */
  readonly ranking: readonly number[]
}

export interface Sentence {
  readonly tone: Tone
  readonly text: string
}

/** A text, or tables side by side. */
export type Paragraph = Sentence | { readonly grids: readonly Grid[] }

/** What one run does in a step. */
export interface Entry {
  readonly step: number
  /** `undefined` if it belongs to no run, and spans all columns. */
  readonly column: number | undefined
  readonly paragraphs: readonly Paragraph[]
  /** The call that it is about. */
  readonly awaited?: TraceAwait | undefined
}

export interface Column {
  readonly node: NodeId
  readonly run: number
  /** `api1`, or `api1 #2` if runs of that node overlap. */
  readonly name: string
}

/** Steps during which a run has a transaction open, or one of its statements is under way, or waits. */
export interface Span {
  readonly kind: 'transaction' | 'statement' | 'wait'
  readonly column: number
  readonly from: number
  /** `undefined` if it lasts beyond the trace. */
  readonly to: number | undefined
}

export interface Schedule {
  readonly columns: readonly Column[]
  /** By step. A step without any is machinery, such as the arrival of a reply. Step 0 has the initial contents. */
  readonly entries: ReadonlyMap<number, readonly Entry[]>
  readonly spans: readonly Span[]
}

export const say = (tone: Tone, text: string): Sentence => ({ tone, text })
