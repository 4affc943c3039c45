/** What a counterexample says of its rules, judged by the states and messages of its own steps. */
import assert from 'node:assert/strict'
import { actsOn, messagesOf } from '../../../../server/common/report/trace/actions.js'
import { nodesAfter } from '../../../../server/common/report/trace/presentState.js'
import { isShown } from '../../../../server/common/report/trace/shownSteps.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'

const comparisons: Record<string, (left: number, right: number) => boolean> = {
  '<': (left, right) => left < right,
  '<=': (left, right) => left <= right,
  '>': (left, right) => left > right,
  '>=': (left, right) => left >= right,
  '===': (left, right) => left === right,
  '!==': (left, right) => left !== right,
}

/** @returns the number of claims that were tested */
function assertTrue(trace: Trace, step: number, text: string): number {
  const { action } = trace.steps[step - 1]
  const [before, after] = [step - 1, step].map((at) => Object(nodesAfter(trace, at)[actsOn(action)!].context))
  const message = messagesOf(trace).get(Object(action).message)
  const all = (pattern: RegExp, holds: (match: string[]) => boolean) =>
    [...text.matchAll(pattern)].map((match) => assert.ok(holds(match), `step ${step}: ${match[0]} in: ${text}`)).length
  const isGuard = trace.steps[step - 1].transitions.length <= 1
  return [
    all(
      /` \((-?\d+)\) ([<>]=?|[=!]==) (?:`[^`]*` \((-?\d+)\)|(-?\d+)\b(?![.\d]\d))/g,
      ([, left, sign, right, literal]) => comparisons[sign](Number(left), Number(right ?? literal)),
    ),
    all(
      /`event\.(\w+)` \((-?\d+)\)/g,
      ([, key, value]) => !message || !isGuard || Object(message.event)[key] === Number(value),
    ),
    // A key may have other values within a step that changes it.
    all(
      /`context\.(\w+)` \((-?\d+)\)/g,
      ([, key, value]) => before[key] !== after[key] || before[key] === Number(value),
    ),
    all(/sets `(\w+)` to (-?\d+) /g, ([, key, value]) => after[key] === Number(value)),
    all(
      /crash in step (\d+)/g,
      ([, crash]) => Number(crash) <= step && trace.steps[Number(crash) - 1].action.type === 'crash',
    ),
  ].reduce((sum, count) => sum + count)
}

/** @returns the number of claims that were tested */
export function assertRules(trace: Trace): number {
  const { steps, rules = [], conditions = [] } = trace
  let claims = 0
  for (const { step, text } of rules) {
    assert.ok(isShown(trace, step), `step ${step} is folded: ${text}`)
    claims += assertTrue(trace, step, text)
  }
  for (const { step, text } of conditions) {
    assert.notEqual(steps[step - 1].inCone, false, `the violation does not need step ${step}`)
    claims += assertTrue(trace, step, text)
  }
  for (const [index, { refusal, condition = refusal, changes, sent }] of steps.entries()) {
    if (refusal)
      assert.deepEqual([Object.values(changes).flat(), sent], [[], []], `step ${index + 1} is called refused`)
    if (condition) claims += assertTrue(trace, index + 1, condition.text)
  }
  return claims
}
