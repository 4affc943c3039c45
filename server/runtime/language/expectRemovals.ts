/** Finds the text that makes a call of `check` expect something of some properties. */
import ts from 'typescript'
import type { FixedCheck, Removal } from '../../common/wire/editor/advice.js'
import { reportingCall } from './adviceInsertions.js'
import { plainName, unwrapped } from './syntax.js'

/** What is left empty goes too: `expect`, and then the options. @returns `null` if the call does not spell them out */
export function expectRemovals({ names, ...reported }: FixedCheck): Removal[] | null {
  const call = reportingCall(reported)
  const options = call?.arguments[1] && unwrapped(call.arguments[1])
  if (!options || !ts.isObjectLiteralExpression(options)) return null
  const expect = options.properties.findLast((each) => each.name && plainName(each.name) === 'expect')
  const verdicts = expect && ts.isPropertyAssignment(expect) && unwrapped(expect.initializer)
  if (!verdicts || !ts.isObjectLiteralExpression(verdicts)) return null
  const own = verdicts.properties.filter((each) => each.name && names.includes(plainName(each.name)!))
  if (own.length < names.length) return null
  if (own.length < verdicts.properties.length) return without(verdicts.properties, own)
  return options.properties.length > 1
    ? without(options.properties, [expect])
    : without(call.arguments, [call.arguments[1]])
}

/** Removes items of a list that keeps others, each with one comma. */
function without(list: readonly ts.Node[], removed: readonly ts.Node[]): Removal[] {
  const lastKept = list.findLastIndex((item) => !removed.includes(item))
  return list.flatMap((item, index) => {
    if (!removed.includes(item)) return []
    const [start, end] =
      index < lastKept ? [item.getStart(), list[index + 1].getStart()] : [list[index - 1].end, item.end]
    return { offset: start, length: end - start }
  })
}
