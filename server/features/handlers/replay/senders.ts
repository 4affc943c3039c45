/**
 * Finds code that runs by itself, and may send what a check leaves in an ignored variable: the callback of a timer, a
 * listener for the end of the process, or an endless `async` loop. Nothing leads from the variable to that code.
 */
import timers from 'node:timers'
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

function timerCallbacks(): unknown[] {
  const sample = unguarded(() => setTimeout(() => {}))
  clearTimeout(sample)
  const all = objectsInheriting(Object.getPrototypeOf(sample)) as NodeTimer[]
  return all.flatMap(({ _destroyed, _onTimeout, _timerArgs = [] }) => (_destroyed ? [] : [_onTimeout, ..._timerArgs]))
}

const asyncFunctions: object = Object.getPrototypeOf(async () => {})

const loops = (): AnyFunction[] =>
  objectsInheriting(asyncFunctions)
    .filter(isFunction)
    .filter((each) => /\bwhile\s*\(|\bfor\s*(await\b|\(\s*;)/.test(sourceOf(each)) && makerOf(each).kind === 'user')

const exitListeners = (): unknown[] =>
  ['beforeExit', 'SIGINT', 'SIGTERM'].flatMap((name) => process.listeners(name as never))

const searches = [exitListeners, perCheck(timerCallbacks), perCheck(loops)]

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
