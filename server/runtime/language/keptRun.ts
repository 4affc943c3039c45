/** Writes the cell that repeats a steered run: the call that has made the output, with more options. */
import ts from 'typescript'
import { literal } from '../../common/exchange/regression.js'
import type { KeptRun } from '../../common/wire/editor/messages.js'
import { awaitedCalls } from './adviceInsertions.js'
import { parseCell } from './cells.js'
import { plainName, unwrapped } from './syntax.js'

/** @returns the options alone if the outputs cannot be matched with the calls, as when a loop or a function makes them */
export function keptRunText({ text, tool, report, reports, options }: KeptRun): { text: string; isCell: boolean } {
  const added = Object.entries(options).map(([name, value]) =>
    Array.isArray(value) && value.length > 0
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

/** Each with its name, if it has one, and its source. */
function optionsIn(given: ts.Expression): (readonly [string, string])[] {
  const object = unwrapped(given)
  if (!ts.isObjectLiteralExpression(object)) return [['', `...${given.getText()}`]]
  return object.properties.map((each) => [(each.name && plainName(each.name)) ?? '', each.getText()])
}
