/** Writes the cell that repeats a steered or simulated run: the call that has made the output, with more options. */
import ts from 'typescript'
import type { KeptRun, RegressionChoice } from '../../common/editor/messages.js'
import { regressionCell, replayabilityIn, titleOf } from '../../common/exchange/regression.js'
import { literal } from '../../common/wording/expressions.js'
import { awaitedCalls } from './adviceInsertions.js'
import { parseCell } from './cells.js'
import { plainName, unwrapped } from './syntax.js'

/** @returns the options alone if the outputs cannot be matched with the calls, as when a loop or a function makes them */
export function keptRunText({ text, tool, report, reports, options }: KeptRun): { text: string; isCell: boolean } {
  const added = Object.entries(options).map(([name, value]) =>
    Array.isArray(value) && typeof value[0] === 'object'
      ? `${name}: [\n${value.map((each) => `    ${literal(each)},\n`).join('')}  ]`
      : `${name}: ${literal(value)}`,
  )
  const calls = awaitedCalls(parseCell({ id: 'cell', text }).tree, tool)
  const [subject, given] = calls.length === reports ? (calls[report]?.arguments ?? []) : []
  const linesOf = (all: readonly string[]) => all.map((each) => `  ${each},\n`).join('')
  if (!subject || ts.isSpreadElement(subject) || (given && ts.isSpreadElement(given)))
    return { text: linesOf(added), isCell: false }
  const own = given ? optionsIn(given).filter(([name]) => !Object.hasOwn(options, name)) : []
  const lines = linesOf([...own.map(([, source]) => source), ...added])
  return { text: `await simulate(${subject.getText()}, {\n${lines}})`, isCell: true }
}

/** The regression cell of a trace. If the steps of a simulated violation leave something out, it repeats the simulation. */
export function regressionText({ trace, name, protocol, imports, call }: RegressionChoice): string {
  if (call && trace.purpose === 'violation' && replayabilityIn(trace) !== 'replayable') {
    // A simulation judges errors by itself, and `only` cannot name them unless the protocol does.
    const only = !trace.property.startsWith('no unhandled error') && { only: [trace.property] }
    const { text, isCell } = keptRunText({ ...call, tool: 'simulate', options: { ...only, expect: {} } })
    if (isCell) return `${titleOf(name)}\n${text}`
  }
  return regressionCell(trace, name, protocol, imports)
}

/** Each with its name, if it has one, and its source. */
function optionsIn(given: ts.Expression): (readonly [string, string])[] {
  const object = unwrapped(given)
  if (!ts.isObjectLiteralExpression(object)) return [['', `...${given.getText()}`]]
  return object.properties.map((each) => [(each.name && plainName(each.name)) ?? '', each.getText()])
}
