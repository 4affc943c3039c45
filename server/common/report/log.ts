/** The log of a real system, read from a file. */

import type { JsonValue } from '../util/json.js'
import type { NodeId, Trace } from './trace/trace.js'

/** Format in which a log was written. */
export type LogFormat = 'jsonl' | 'shiviz' | 'itf' | 'otlp'

/** State of a node after an entry of a log, as far as the log has it. */
export interface SeenNode {
  /** XState's state value, or the name that the log gives to the state. */
  readonly state?: JsonValue
  readonly context?: { readonly [key: string]: JsonValue }
}

/** The time of an event on the system's own clock. */
export interface LoggedTime {
  /** In milliseconds. A date is exact to the microsecond. */
  readonly time?: number
  /** The nanoseconds of a date that follow that microsecond, up to 999. Absent if there are none. */
  readonly nanoseconds?: number
}

/** The call or the answer of a client's operation. An operation without an answer may still take effect. */
export type OperationEvent = LoggedTime & {
  /** Client that called the operation. It does one operation after the other. */
  readonly process: string
} & (
    | { readonly type: 'invoke'; readonly operation: JsonValue }
    /** `fail`: the operation had no effect. `info`: it may still take effect. A logged `ok` is read as `respond`. */
    | { readonly type: 'respond' | 'fail' | 'info'; readonly result?: JsonValue }
  )

/** One entry of a system's log. */
export interface LogEntry extends LoggedTime {
  /** Place of the entry in its file: `line 7`, `state 3`, `span 12`. */
  readonly place: string
  /**
   * Name of the host that wrote the entry, as in the log. Empty if the event belongs to no host, such as a lost message
   * or passing time.
   */
  readonly host: string
  /** Description of the event from the log, in one line. */
  readonly text: string
  /** Other fields of the entry, under the names that the log gives them. */
  readonly fields: { readonly [name: string]: JsonValue }
  /**
   * The entry as a step for `replay` and `conforms`, if the log contains such steps:
   * `{ deliver, from, to, state, context }`.
   */
  readonly step?: { readonly [word: string]: JsonValue }
  /** Calls and answers of operations that the entry records. A span may record both. `undefined` if it records none. */
  readonly operations?: readonly OperationEvent[]
  /**
   * Entries of other hosts that this entry depends on, such as the sending of a message that it receives. Indices into
   * `entries`, all smaller than the index of this entry.
   */
  readonly causes: readonly number[]
  /** States of the nodes after the entry, as far as the log has them. */
  readonly seen: { readonly [host: NodeId]: SeenNode }
}

/**
 * The result of `openLog`. An entry comes after all entries that it depends on. Apart from that, the entries keep their
 * order in the file.
 */
export interface SystemLog {
  readonly type: 'log'
  readonly version: 1
  /** The name of the file. */
  readonly file: string
  readonly format: LogFormat
  readonly entries: readonly LogEntry[]
  /**
   * Number of events that are missing in the log, by host. They are known only because other entries refer to them.
   * `undefined` if none is missing.
   */
  readonly missing?: { readonly [host: string]: number }
  /** Sentences that say which parts of the file were left out. `undefined` if none was. */
  readonly warnings?: readonly string[]
  /** Number of the first entry to show, counted from 1. Default: 1. */
  readonly shownFrom?: number
}

/** A part of a log, shown as a trace. No property was checked on it. */
export interface LogReport {
  readonly type: 'logReport'
  readonly version: 1
  readonly file: string
  /** `undefined` for the run that leads to an error. */
  readonly format?: LogFormat
  /** Number of entries of the whole log. */
  readonly entries: number
  readonly trace: Trace
}

/** Usual names of the formats. */
export const logFormatNames: { readonly [format in LogFormat]: string } = {
  jsonl: 'JSON lines',
  shiviz: 'ShiViz',
  itf: 'ITF',
  otlp: 'OpenTelemetry',
}
