/** A trace as a cell that replays it, so that a counterexample becomes a test. */

import { messagesOf, writtenStep } from '../wire/trace/actions.js'
import type { JsonValue, Trace, TraceStep } from '../wire/trace/trace.js'

/**
 * Text of a cell that replays the trace.
 * @param name of the test, which stands in the first line; line breaks become spaces
 * @param protocol name of the protocol in the notebook, or an expression for it
 * @param imports whether the cell has to import `replay`
 */
export function regressionCell(trace: Trace, name: string, protocol: string, imports: boolean): string {
  const steps = stepTexts(trace)
  const expect = trace.purpose === 'violation' && trace.loop === undefined
  const lines = [
    `// ${name.replace(/\s+/g, ' ').trim()}`,
    ...(imports ? ["import { replay } from 'protocol-notebook'", ''] : []),
    ...(trace.loop === undefined
      ? []
      : [`// The stem and one round of the loop, which begins after step ${trace.loop}.`]),
    'await replay(',
    `  ${protocol},`,
    '  [',
    ...steps,
    '  ],',
    ...(expect ? [`  { expect: { ${literal(trace.property)}: 'violated' } },`] : []),
    ')',
  ]
  return lines.join('\n')
}

/** Source text of a trace's steps for `replay`, one per line. */
const stepTexts = (trace: Trace): string[] => trace.steps.map((step) => `    ${stepSource(trace, step)},`)

/**
 * Text of a cell in which a reader explores the protocol from a step of the trace on.
 * @param steps number of steps of the trace that are taken first
 * @param protocol name of the protocol in the notebook
 */
export function exploringCell(trace: Trace, steps: number, protocol: string): string {
  const taken = stepTexts(trace).slice(0, steps)
  if (taken.length === 0) return `await explore(${protocol})`
  return [`await explore(${protocol}, {`, '  from: [', ...taken, '  ],', '})'].join('\n')
}

/** Source text of one step for `replay`. @param step step of the trace, or one that may follow it */
export const stepSource = (trace: Trace, step: TraceStep): string =>
  literal({ ...writtenStep(step, messagesOf(trace)), ...(step.chosen && { chosen: step.chosen }) })

/** A plain value as an expression. */
export function literal(value: JsonValue): string {
  if (typeof value === 'string')
    return `'${value.replace(/[\\']/g, '\\$&').replace(/\n/g, '\\n').replace(/\r/g, '\\r')}'`
  if (typeof value !== 'object' || value === null) return String(value)
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`
  const { $undefined, $bigint, $map, $set } = value as { readonly [key: string]: JsonValue }
  if ($undefined === true) return 'undefined'
  if (typeof $bigint === 'string') return `${$bigint}n`
  if (Array.isArray($set)) return `new Set(${literal($set)})`
  if (Array.isArray($map)) return `new Map(${literal($map)})`
  const fields = Object.entries(value).map(([key, inner]) => {
    const name = /^[A-Za-z_$][\w$]*$/.test(key) ? key : literal(key)
    return `${name}: ${literal(inner)}`
  })
  return fields.length > 0 ? `{ ${fields.join(', ')} }` : '{}'
}
