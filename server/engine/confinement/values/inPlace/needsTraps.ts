/** Decides whether the values that some code gets must trap writes, or need only be frozen. */

import { types } from 'node:util'
import type { AnyStateMachine } from 'xstate'
import { getOrMake } from '../../../../common/util/collections.js'
import { builtinName, exportedName, isHarmlessInNode, isOfAssertions } from '../../../code/effects/builtins.js'
import { type AnyFunction, isFunction, isNative, mayContain } from '../../../code/functions.js'
import { visitReached } from '../../../code/graph/graph.js'
import { type Maker, makerOf } from '../../../code/graph/makers.js'
import type { Vertex } from '../../../code/graph/vertex.js'
import { kindOf } from '../../../code/nodeKind.js'
import { isMachine, isOfXState, untrapped } from '../../../code/objects.js'
import { isCheckRunning, perCheck } from '../../../code/perCheck.js'
import { heedsFreezing, mayWriteSilently } from '../../../code/silentWrites.js'
import { originalOf } from '../../../code/standIns.js'
import { memoize } from '../../../code/syntax.js'
import { CanonicalValues } from '../values.js'

const knownInCheck = perCheck(() => new Map<unknown, boolean>())

/** @param code a protocol, a machine, a specification, or anything else that leads to functions */
export const needsTraps = (...code: readonly unknown[]): boolean =>
  code.some((part) => getOrMake(knownInCheck(), part, () => mayHideWrites([part])))

/** A table for the values that only this code gets. */
export const valuesFor = (...code: readonly unknown[]): CanonicalValues =>
  new CanonicalValues(undefined, needsTraps(...code))

const specNeedsTraps = memoize((spec: object) => needsTraps(spec))

/** A specification may judge thousands of small histories, so outside of a check it is read only once. */
export const valuesForSpec = (spec: object): CanonicalValues =>
  isCheckRunning() ? valuesFor(spec) : new CanonicalValues(undefined, specNeedsTraps(spec))

/** @param machines the handlers and services that have been judged */
function mayHideWrites(roots: readonly unknown[], machines = new Set<object>()): boolean {
  let isFound = false
  const unread = visitReached(roots, (reached) => {
    const { value } = reached
    if (machines.has(value)) return 'skip'
    const isGenerated = !types.isProxy(value) && isMachine(value) && kindOf(value).isGenerated
    isFound = isGenerated ? mayStoreWriter(value, machines.add(value)) : !isHarmless(reached)
    return isFound ? 'stop' : isGenerated ? 'skip' : undefined
  })
  return isFound || unread.length > 0
}

/**
 * Handlers and services work on copies, so the code that they only call is harmless. But all else, such as a class, may
 * get into a state, where other code calls it.
 */
function mayStoreWriter(machine: AnyStateMachine, machines: Set<object>): boolean {
  const stored: unknown[] = [machine.config.context]
  const unread = visitReached([machine], ({ value, parts, code: { maker } }) => {
    if (maker?.kind === 'engine' || maker?.kind === 'host' || !isFunction(value)) return
    for (const each of parts) if (!each.isCalled) stored.push(each.value)
    if (mayContain(value, ({ type }) => type === 'ClassBody')) stored.push(value)
  })
  return unread.length > 0 || mayHideWrites(stored, machines)
}

function isHarmless({ value, hostClass, code: { closure, maker, globals } }: Vertex): boolean {
  const name = builtinName(value) ?? builtinName(originalOf(value))
  if (name) return heedsFreezing(name)
  if (types.isProxy(untrapped(value))) return false
  if (!isFunction(value)) return !hostClass || isHarmlessClass(hostClass)
  if (exportedName(value) || isOfXState(value) || maker?.kind === 'engine') return true
  if (isNative(value)) return closure?.bound !== undefined
  if (maker?.kind === 'host') return isOfPlatform(maker)
  if (!globals.every(({ name, member }) => heedsFreezing(member ? `${name}.${member}` : name))) return false
  return !mayWriteSilently(value, closure) || makerOf(value).kind === 'engine'
}

/** Test runners have their own realm, with another `Object` and `Array`. */
const isHarmlessClass = (made: AnyFunction): boolean =>
  isNative(made) || builtinName(made) ? made.name === 'Object' || heedsFreezing(made.name) : isOfPlatform(makerOf(made))

/** Is the maker a part of Node.js that only asserts, computes or prints? */
const isOfPlatform = ({ name }: Maker): boolean => isOfAssertions(name) || isHarmlessInNode(name)
