/** The result of a cell's run, as plain data that outlives the window. */
import type { ReadFile } from '../../server/common/editor/messages.js'
import type { OutputKind } from '../../server/common/report/output.js'
import type { SourceLink } from '../../server/common/report/sourcePosition.js'
import type { HashedFile } from './importedFiles.js'

/** Kinds of outputs that the renderer draws from their JSON. */
export type DrawnKind = OutputKind | 'value'

export interface KeptOutput {
  readonly text: string
  /** The places that the errors in the text name, in their order. */
  readonly links?: readonly SourceLink[]
  /** The output's report or display as JSON. Absent for printed text and errors. */
  readonly report?: { readonly kind: DrawnKind; readonly json: string }
}

export interface Result {
  /** Identifies the code that ran: the cell, and the cells that it needs. Empty if no code matches the result. */
  readonly key: string
  /** Text of the cell when it ran. */
  readonly text: string
  readonly files: readonly HashedFile[]
  /** Start of the run, in milliseconds since 1970. */
  readonly time: number
  readonly outputs: readonly KeptOutput[]
  /** True if the cell ran to its end, and all of its reports were as expected. */
  readonly hasSucceeded?: boolean
  /** True if it has come with the lesson. */
  readonly isShipped?: boolean
}

export interface RunEnd {
  readonly files: readonly ReadFile[]
  /** True if the run ended with an error, so that the kernel never had its variables. */
  readonly hasFailed?: boolean
  readonly hasSucceeded?: boolean
}

/** A code cell. */
export interface CellText {
  readonly uri: string
  readonly text: string
}

export interface KeptCell extends CellText {
  readonly result?: Result
  /** The key of its code, if that has run without an output. */
  readonly silentKey?: string
}

/**
 * Rewrites the cell URIs in a result. VS Code renumbers cells when it reads a file, so an old URI may refer
 * to a different cell. URIs of deleted cells are made to point nowhere.
 */
export function withUris(result: Result, uris: ReadonlyMap<string, string>): Result {
  const moved = (json: string) =>
    json.replace(/vscode-notebook-cell:[^"\\#]*#[\w%]+/g, (uri) => uris.get(uri) ?? `${uri.split('#')[0]}#gone`)
  const outputs = result.outputs.map(({ text, links, report }) => ({
    text,
    ...(links && { links: JSON.parse(moved(JSON.stringify(links))) as SourceLink[] }),
    ...(report && { report: { ...report, json: moved(report.json) } }),
  }))
  return { ...result, outputs }
}
