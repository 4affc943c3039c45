/** Compares what an explanation quotes and states with the source, and with what its step has seen. */
import assert from 'node:assert/strict'
import { escapeRegExp } from 'es-toolkit'
import { actsOn } from '../../../../server/common/report/trace/actions.js'
import { nodesAfter } from '../../../../server/common/report/trace/presentState.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { fromJson } from '../../reference/replay.js'
import { plainText, type Seen } from './seenValues.js'

export type Count = (what: string) => void

const squeezed = (text: string): string => text.replace(/[\s'"`]+/g, '')

/** Does a text, in which `…` stands for any part, say the same as another one? */
const fits = (shown: string, whole: string, [start, end] = ['^', '$']): boolean =>
  new RegExp(start + squeezed(shown).split('…').map(escapeRegExp).join('.*') + end).test(squeezed(whole))

/** The code in backticks, without the paths that a step sets or sends, which need not be written anywhere. */
const quotationsIn = (text: string): string[] =>
  [...text.matchAll(/(sets |sends |with )?`([^`]*)`/g)].flatMap(([, verb, code]) => (verb ? [] : code))

export function assertQuoted(text: string, source: string, count: Count): void {
  for (const code of quotationsIn(text)) {
    assert.ok(fits(code, source, ['', '']), `\`${code}\` is not in the source: ${text}`)
    count('a quotation')
    if (code.includes('=>')) count('a quoted callback')
    if (code.includes(' ? ')) count('a quoted ?:')
  }
}

const textAt = (whole: unknown, path: string): string => plainText(new Function('whole', `return whole.${path}`)(whole))

const quoted = /`([^`]*)`/.source
const value = /(Set\{[^}]*\}|\{[^`]*?\}+|\[[^\]]*\]|[\w.…-]*[\w…])/.source
const operand = `(?:${quoted} \\(${value}\\)|(\\d+))`

/** @param seen the evaluations of the step */
export function assertStated(text: string, trace: Trace, step: number, seen: readonly Seen[], count: Count): void {
  const { action, sent } = trace.steps[step - 1]
  const [before, after] = [step - 1, step].map((at) => fromJson(nodesAfter(trace, at)[actsOn(action)!].context))
  // A match must not begin inside a quotation.
  const all = (pattern: string) =>
    text.matchAll(new RegExp(`(?<=^[^\`]*(?:${quoted.replace(/[()]/g, '')}[^\`]*)*)${pattern}`, 'g'))
  const is = (code: string, stated: string) => (each: Seen) => fits(code, each.code) && fits(stated, each.value)
  const assertSeen = (claim: string, isSeen: (each: Seen) => boolean, kind: string) => {
    assert.ok(seen.some(isSeen), `the step has not seen ${claim}, in: ${text}`)
    count(kind)
  }
  for (const code of quotationsIn(text))
    assert.ok(
      seen.some((each) => fits(code, each.code, ['', ''])),
      `the step has not run \`${code}\`, in: ${text}`,
    )
  for (const [claim, code, stated, truth] of all(`${quoted} (?:\\(${value}\\)|is ${value})`))
    assertSeen(claim, is(code, stated ?? truth), 'a value')
  for (const [claim, left, one, literal, sign, right, other, otherLiteral] of all(`${operand} ([<>=!]+) ${operand}`)) {
    const sides = [is(left ?? literal, one ?? literal), is(right ?? otherLiteral, other ?? otherLiteral)]
    assertSeen(
      claim,
      ({ operands }) => sides.every((isSide, at) => operands[at] && isSide(operands[at])),
      'a comparison',
    )
    assert.ok(new Function(`return ${one ?? literal} ${sign} ${other ?? otherLiteral}`)(), `${claim} is false`)
  }
  for (const [claim, path, stated, code] of all(`sets ${quoted} to ${value}(?: \\(${quoted}\\))?`)) {
    const written = textAt(after, path)
    assert.ok(fits(stated, written), `${claim}, but it is ${written} after the step`)
    // The value of `seen.add(id)` or `n++` is not that of its target.
    const isChange = (each: Seen) => fits(code, each.code) && /\.add\(|\+[+=]/.test(each.code)
    if (code) assertSeen(claim, (each) => is(code, stated)(each) || isChange(each), 'a write')
    const isInPlace = (each: Seen) => /^(Assignment|Update)/.test(each.type) && each.code.endsWith(code)
    if (code && seen.some(isInPlace)) count('a change in place')
  }
  for (const [claim, type, path, stated, code] of all(`sends ${quoted} with ${quoted} ${value}(?: \\(${quoted}\\))?`)) {
    assert.ok(
      sent.some((each) => each.type === type && fits(stated, textAt(each.event, path))),
      `no message: ${claim}`,
    )
    if (code) assertSeen(claim, is(code, stated), 'a payload')
  }
  for (const [claim, path, ...ends] of all(`([\\w.[\\]]+) (\\d+) → (\\d+)`)) {
    assert.deepEqual([textAt(before, path), textAt(after, path)], ends, claim)
    count('a change')
  }
}
