/** Traces as files for other programs. */

import type { ReportedTrace } from '../editor/outputTraces.js'
import type { Trace } from '../report/trace/trace.js'
import { type TextFormat, type TraceFormat, traceFormats } from '../report/trace/traceFormats.js'
import type { PaletteName } from '../util/palettes.js'
import { type DrawnMachines, htmlOf, pagePattern } from './html.js'
import { itfOf } from './itf.js'
import { mermaidOf } from './mermaid.js'
import { otlpOf } from './otlp.js'
import { jsonlOf } from './recorded.js'
import { shivizOf } from './shiviz.js'

/** What the exporters need besides the trace. */
export interface ExportContext {
  /** Text of the notebook renderer's bundle. */
  viewer(): string
  /** Drawn charts of the report's machines. */
  readonly charts: DrawnMachines
  /** Draws a trace. @returns the text of an SVG file */
  picture(trace: Trace, options: { readonly theme: PaletteName; readonly protocol: string }): string
  /** Describes a trace in words, as for a terminal. */
  text(trace: Trace): string
}

/**
 * Text of a file with the trace.
 * @param theme colours of an SVG picture
 */
export function written(
  { report, property, trace }: ReportedTrace,
  format: TextFormat,
  around: ExportContext,
  theme: PaletteName = 'light',
): string {
  switch (format) {
    case 'html':
      return htmlOf(report.protocol, shownOf({ report, property, trace }), around.viewer(), around.charts)
    case 'svg':
      return around.picture(trace, { theme, protocol: report.protocol })
    case 'itf':
      return json(itfOf(trace, report.protocol))
    case 'jsonl':
      return jsonlOf(trace)
    case 'mermaid':
      return mermaidOf(trace)
    case 'otlp':
      return json(otlpOf(trace, report.protocol))
    case 'shiviz':
      return shivizOf(trace)
    case 'text':
      return `${around.text(trace)}\n`
    case 'json':
      return json(trace)
  }
}

/** Distinguishes a file made by {@link written} from other files of the same format. */
export const writtenPatterns: { readonly [Format in TextFormat]: RegExp } = {
  html: pagePattern,
  svg: /^<svg [^>]*role="img"[^>]*><title>(Counterexample|Witness|Log)\b/,
  itf: /^{\s*"#meta": {.*?"index": 0,\s*"entry": ""/s,
  jsonl: /^{"seen":"[^"]*","state":.*"context":/,
  mermaid: /^%%{init: {"sequence": {"wrap": true}}}%%\nsequenceDiagram\n {2}title /,
  otlp: /^{\s*"resourceSpans":.*?"scope": {\s*"name": "protocol-notebook"/s,
  shiviz: /^\(\?<entry>{\.\*}\)\\n\(\?<event>/,
  text: /^((Counterexample|Witness) for\s“|Log\s.*?:\s[\d,]+\ssteps?\b)/s,
  json: /^{(?=.*\n {2}"purpose": "(violation|witness|record)").*\n {2}"steps": \[/s,
}

/** Output that an HTML page shows: the check with only this trace; for a log, which has no verdict, the log. */
const shownOf = ({ report, property, trace }: ReportedTrace): object =>
  trace.purpose === 'record'
    ? { type: 'logReport', version: 1, file: report.protocol, entries: trace.steps.length, trace }
    : { ...report, repeated: undefined, properties: { [property]: report.properties[property] } }

const json = (value: unknown): string => `${JSON.stringify(value, undefined, 2)}\n`

/** Name of the file, without a folder: `raft-election-safety.mmd`. */
export function fileNameOf({ report, property }: ReportedTrace, format: TraceFormat): string {
  const { ending } = traceFormats.find((each) => each.format === format)!
  return `${[report.protocol, property].map(slug).filter(Boolean).join('-') || 'trace'}.${ending}`
}

/**
 * Maximum length of each of the two parts of a file name, so that every system accepts the name, even with a number
 * added.
 */
const maxCharacters = 60
const maxBytes = 110

/** Reduces a text to lower-case letters of any script, digits and hyphens: `요청과-재시도`, or `resume` for “Résumé”. */
export function slug(text: string): string {
  const words = text
    .normalize('NFKD')
    // Strip accents from Latin letters only. In other scripts, combining marks are part of the word.
    .replace(/(?<=\p{Script=Latin})\p{M}+/gu, '')
    .normalize('NFC')
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')
    .replace(/^-|-$/g, '')
  let bytes = 0
  const fitting = [...words].slice(0, maxCharacters).filter((letter) => {
    bytes += Buffer.byteLength(letter)
    return bytes <= maxBytes
  })
  return fitting.join('')
}
