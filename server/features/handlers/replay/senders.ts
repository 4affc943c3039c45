/**
 * Finds code that runs by itself, and may send what a check leaves in an ignored variable: the callback of a timer, a
 * listener for the end of the process, or an endless `async` loop. Nothing leads from the variable to that code.
 */
import timers from 'node:timers'
import { types } from 'node:util'
import { type AnyFunction, isFunction, sourceOf } from '../../../engine/code/functions.js'
import { graphOfCheck } from '../../../engine/code/graph/graph.js'
import { makerOf } from '../../../engine/code/graph/makers.js'
import type { Use } from '../../../engine/code/graph/uses.js'
import { objectsInheriting } from '../../../engine/code/inspector.js'
import { isData } from '../../../engine/code/objects.js'
import { perCheck } from '../../../engine/code/perCheck.js'
import { OutsideState } from '../../../engine/confinement/outside/outsideState.js'
import { ClientSearch, type RealClient } from '../../../engine/confinement/outside/realClients.js'
import { unguarded } from '../../../engine/confinement/values/purity.js'
import type { NodeTimer } from './sleep.js'

const { setTimeout, clearTimeout } = timers

const asyncFunctions: object = Object.getPrototypeOf(async () => {})

const callbacksOf = ({ _destroyed, _onTimeout, _timerArgs = [] }: NodeTimer): unknown[] =>
  _destroyed ? [] : [_onTimeout, ..._timerArgs]

const isLoop = (value: AnyFunction): boolean =>
  /\bwhile\s*\(|\bfor\s*(await\b|\(\s*;)/.test(sourceOf(value)) && makerOf(value).kind === 'user'

/** Unlike `isPrototypeOf`, it runs no trap of a proxy. */
function inherits(object: object, prototype: object): boolean {
  const next = types.isProxy(object) ? null : Object.getPrototypeOf(object)
  return next !== null && (next === prototype || inherits(next, prototype))
}

/** One search of the heap serves both, because its time does not depend on what it finds. */
function timersAndLoops(): unknown[] {
  const sample = unguarded(() => setTimeout(() => {}))
  clearTimeout(sample)
  const ofTimers = Object.getPrototypeOf(sample)
  // Under Jest, timers do not inherit from our own `Object.prototype`.
  const all = objectsInheriting(Object.getPrototypeOf(ofTimers))
  return [
    ...all.flatMap((each) => (inherits(each, ofTimers) ? callbacksOf(each as NodeTimer) : [])),
    ...all.filter((each) => isFunction(each) && inherits(each, asyncFunctions) && isLoop(each)),
  ]
}

const exitListeners = (): unknown[] =>
  ['beforeExit', 'SIGINT', 'SIGTERM'].flatMap((name) => process.listeners(name as never))

const searches = [exitListeners, perCheck(timersAndLoops)]

/** Lazily, because a search of the heap takes half a second. */
function* runners(): Generator<AnyFunction> {
  for (const search of searches) yield* search().filter(isFunction)
}

/** A list or a table is a possible queue. An object with methods, such as a logger, is judged by its own code. */
const isQueue = ({ value }: Use): boolean => isData(value) && !Object.values(Object(value)).some(isFunction)

const usesIn = (user: AnyFunction): readonly Use[] => graphOfCheck().at(user).code.uses

const isSame = (one: Use, other: Use): boolean => one.variable === other.variable && Object.is(one.value, other.value)

/** @param functions all that the check runs */
export function findSender(functions: readonly AnyFunction[], ignore: readonly string[]): RealClient | undefined {
  const queues = (ignore.length > 0 ? functions : []).flatMap((user) =>
    usesIn(user).flatMap((use) => (ignore.includes(use.variable) && isQueue(use) ? { ...use, user } : [])),
  )
  if (queues.length === 0) return undefined
  for (const runner of runners()) {
    if (functions.includes(runner)) continue
    const { reached } = new OutsideState().add([runner])
    const uses = [...reached].filter(isFunction).flatMap(usesIn)
    const queue = queues.find((each) => reached.has(each.value as object) || uses.some((use) => isSame(use, each)))
    const found = queue && new ClientSearch().find([runner], { origin: queue, holder: queue, isIgnored: true })
    if (found) return { ...found, does: `is read by code that runs by itself and ${found.does}` }
  }
  return undefined
}
