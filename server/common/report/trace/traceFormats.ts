/** Formats for exporting a trace, in a list to choose from. */
export type TraceFormat = 'html' | 'svg' | 'png' | 'jsonl' | 'itf' | 'mermaid' | 'otlp' | 'shiviz' | 'text' | 'json'

/** Export formats that are plain text. Unlike PNG, they need no webview to render them. */
export type TextFormat = Exclude<TraceFormat, 'png'>

export interface FormatDescription {
  readonly format: TraceFormat
  readonly label: string
  readonly detail: string
  /** File name extension. */
  readonly ending: string
}

export const traceFormats: readonly FormatDescription[] = [
  {
    format: 'html',
    label: 'Web page',
    detail: 'One file with the trace and the viewer; works offline',
    ending: 'html',
  },
  {
    format: 'svg',
    label: 'Picture (SVG)',
    detail: 'The diagram and its steps, light or dark; scales to any size',
    ending: 'svg',
  },
  { format: 'png', label: 'Picture (PNG)', detail: 'The same drawing in pixels, sharp on any screen', ending: 'png' },
  { format: 'mermaid', label: 'Mermaid', detail: 'A sequence diagram for Markdown files and wikis', ending: 'mmd' },
  { format: 'text', label: 'Text', detail: 'The diagram drawn with characters, and the steps in words', ending: 'txt' },
  { format: 'itf', label: 'ITF', detail: 'Informal Trace Format, for Apalache and Quint', ending: 'itf.json' },
  { format: 'shiviz', label: 'ShiViz', detail: 'A log with vector clocks', ending: 'shiviz.log' },
  {
    format: 'otlp',
    label: 'OpenTelemetry',
    detail: 'Spans as OTLP JSON, for trace viewers',
    ending: 'otlp.json',
  },
  {
    format: 'jsonl',
    label: 'JSON lines',
    detail: 'A log that `openLog` can read, with one entry per line',
    ending: 'jsonl',
  },
  { format: 'json', label: 'JSON', detail: 'The trace in the format of Protocol Notebook', ending: 'trace.json' },
]
