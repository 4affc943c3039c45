/** Finds the text that makes a call of `check` expect something of some properties. */
import ts from 'typescript'
import type { FixedCheck, Removal } from '../../common/editor/advice.js'
import { reportingCall } from './adviceInsertions.js'
import { plainName, unwrapped } from './syntax.js'

/**
 * What is left empty goes too: the row of a table, `expect`, and then the options.
 *
 * @returns `null` if the call does not spell them out
 */
export function expectRemovals({ names, ...reported }: FixedCheck): Removal[] | null {
  const call = reportingCall(reported)
  if (!call?.arguments[1]) return null
  const removals = removalsIn(call.arguments[1], reported.row ? ['expect', reported.row.protocol] : ['expect'], names)
  return removals === 'all' ? without(call.arguments, [call.arguments[1]]) : removals
}

/** Removes members of the object at a path. @returns `all` if nothing is left of the outer object */
function removalsIn(given: ts.Expression, path: readonly string[], names: readonly string[]): Removal[] | 'all' | null {
  const object = unwrapped(given)
  if (!ts.isObjectLiteralExpression(object)) return null
  const named = (wanted: readonly string[]) =>
    object.properties.filter((each) => each.name && wanted.includes(plainName(each.name)!))
  const removing = (own: readonly ts.Node[]) =>
    own.length < object.properties.length ? without(object.properties, own) : 'all'
  if (path.length === 0) return named(names).length < names.length ? null : removing(named(names))
  const member = named([path[0]]).at(-1)
  if (!member || !ts.isPropertyAssignment(member)) return null
  const inner = removalsIn(member.initializer, path.slice(1), names)
  return inner === 'all' ? removing([member]) : inner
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
