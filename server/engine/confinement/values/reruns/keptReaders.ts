/**
 * In a host's process, code may have kept a built-in that reads the order of a collection while it had no patch, as
 * `const clone = structuredClone` does. This file lists what cannot hold one. All else may.
 */
import { format, formatWithOptions, inspect, types } from 'node:util'
import { knownGlobals, rowOf } from '../../../../common/util/globals.js'
import { patchesOfBuiltIns } from '../../../code/digest.js'
import { builtinName, isHarmlessInNode } from '../../../code/effects/builtins.js'
import { isFunction, isNative, type Reference, sourceOf } from '../../../code/functions.js'
import { mayReach } from '../../../code/graph/graph.js'
import { isOfAuthor } from '../../../code/graph/makers.js'
import type { Vertex } from '../../../code/graph/vertex.js'
import { originalOf, originals } from '../../../code/standIns.js'
import { inspectSkipsAllTraps } from '../../../code/traps.js'

/** Native classes whose instances hold nothing but what the walk reads. An iterator is not among them. */
const readableClass =
  /^(Object|(Async)?(Generator)?Function|\w*Array|ArrayBuffer|DataView|(Weak)?(Set|Map)|WeakRef|Date|RegExp|\w*Error|Boolean|Number|String|NumberFormat|DateTimeFormat|Collator)$/

/** Node's modules that neither give back what they were given earlier, nor copy a collection without the patches. */
const harmlessModule =
  /^node:(internal\/)?(abort_controller|assert|child_process|crypto|deps\/undici|event_target|events|fs|https?|net|os|per_context|perf|process|timers|util|v8)\b/

/** Besides those of the table. A check refuses or replaces them. */
const otherGlobals = `fetch Headers Request Response Event EventTarget Blob FormData localStorage sessionStorage
  setImmediate clearImmediate`.split(/\s+/)
const harmlessOfProcess = /^(env|cwd|pid|platform|stdout|stderr|hrtime|nextTick|exit|kill)$/

/**
 * Might the code of a protocol call one of the `readers`? Only `false` is conclusive.
 *
 * @param readers the built-ins that read orders, without their patches
 */
export function mayKeepReader(protocol: object, readers: ReadonlySet<unknown>): boolean {
  // Fake timers have their own `Date`.
  const additions = patchesOfBuiltIns().flatMap(([name, value]) => (name.startsWith('Date.') ? [] : [value]))
  return mayReach([protocol, ...additions], (reached) => readers.has(reached.value) || mayHoldMore(reached))
}

const inspecting = new Set<unknown>([inspect, format, formatWithOptions, globalThis])

/** The ways to get a module, or to run code that does, which no closure shows. */
const loaders = /\b(?:getBuiltinModule|createRequire|require|mainModule|eval|Function)\s*[.(]/

/** Might the code of a protocol list the keys of a watched object without its traps, as `util.inspect` may? */
export const mayBypassTraps = (protocol: object): boolean =>
  inspectSkipsAllTraps &&
  mayReach(
    [protocol],
    ({ value, code: { globals } }) =>
      inspecting.has(originalOf(value)) ||
      globals.some(({ name, member }) => /^global(This)?$/.test(name) && !member) ||
      (isFunction(value) && loaders.test(sourceOf(value)) && isOfAuthor(value)),
  )

/** Might it give code something that is not among its parts? */
function mayHoldMore({ value, hostClass, code: { closure, maker, globals } }: Vertex): boolean {
  if (value === globalThis || value === process || value === Function) return true
  if (originals.has(value) || builtinName(value) || types.isProxy(value)) return false
  if (isFunction(value) && isNative(value)) return !closure?.bound
  if (maker?.kind === 'host' && maker.name.startsWith('node:'))
    return !isHarmlessInNode(maker.name) && !harmlessModule.test(maker.name)
  return Boolean(hostClass && isNative(hostClass) && !readableClass.test(hostClass.name)) || !globals.every(isHarmless)
}

function isHarmless({ name, member }: Reference): boolean {
  if (name === 'globalThis' || name === 'global') return member !== '' && isHarmless({ name: member, member: '' })
  if (name === 'process') return harmlessOfProcess.test(member)
  const row = rowOf(name)
  return !row || (name !== 'Function' && (knownGlobals.has(name) || row.caching || otherGlobals.includes(name)))
}
