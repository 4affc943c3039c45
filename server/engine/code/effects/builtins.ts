/** What methods and the functions of Node's modules, XState and the library do. For globals, see util/globals.ts. */
import * as xstate from 'xstate'
import * as library from '../../../../protocols/model/index.js'
import { knownGlobals } from '../../../common/util/globals.js'
import { wrapperNames } from '../standIns.js'

const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/))

/** Methods that call a function for each item. */
export const iterators = words(`forEach map flatMap filter find findLast findIndex findLastIndex some every reduce
  reduceRight sort toSorted replace replaceAll getOrInsertComputed`)

/** Methods that return an item. */
export const pickers = words('get at find findLast pop shift deref')

/** Methods of promises. */
export const continuations = words('then catch finally')

/** Files of Node.js whose functions only compute or print. */
export const isHarmlessInNode = (url: string): boolean =>
  /^node:(util|path|url|querystring|buffer|crypto|internal\/(console|url|buffer|encoding|errors|crypto\/hash|util\/(inspect|comparisons|types)))\b/.test(
    url,
  )

/** The package `debug` counts as pure printing, although it stores the time of its last line. */
export const isOfPrinting = (url: string): boolean => url.includes('/node_modules/debug/')

/**
 * Source files of assertion libraries. They keep state and use proxies, so the analysis would mistake them for clients.
 */
export const isOfAssertions = (url: string): boolean =>
  /^node:(internal\/)?assert|node_modules\/(chai|expect|should|vitest|@vitest\/expect|@jest\/expect)\//.test(url)

/** Functions that return an action, and do nothing themselves. `log` is left out, because a check ignores it anyway. */
export const creators =
  words(`assign raise sendTo sendParent forwardTo emit cancel enqueueActions spawnChild stopChild stop
  send reply broadcast boot retire sync invoke respond adjustClock measure`)

/** Functions of XState that run actors. */
export const starters = words('createActor interpret Actor waitFor toPromise')

let ours: ReadonlyMap<unknown, string> | undefined

/** Name of a function that XState or the library exports. */
export function exportedName(value: object): string | undefined {
  ours ??= new Map([...Object.entries(xstate), ...Object.entries(library)].map(([name, each]) => [each, name]))
  return ours.get(value)
}

let table: { readonly names: Map<unknown, string>; readonly methods: Set<string> } | undefined

/** Globals that Node.js loads when they are first read, or whose members have getters with effects. */
const lazy = words('process performance crypto globalThis global DOMException Buffer')

function tableOfBuiltins(): NonNullable<typeof table> {
  const names = new Map<unknown, string>([...(table?.names ?? []), [globalThis, 'globalThis'], [process, 'process']])
  const methods = new Set(['next', 'toArray'])
  for (const name of knownGlobals) {
    const owner = lazy.has(name) ? undefined : (globalThis as Record<string, unknown>)[name]
    if (Object(owner) !== owner) continue
    names.set(owner, name)
    const { prototype = {} } = owner as { prototype?: object }
    for (const [prefix, object] of [
      [name, owner],
      [`${name}.prototype`, prototype],
    ] as const) {
      for (const [key, { value }] of Object.entries(Object.getOwnPropertyDescriptors(object))) {
        if (typeof value !== 'function' || key === 'constructor') continue
        names.set(value, `${prefix}.${key}`)
        if (object === prototype && name !== 'Promise') methods.add(key)
      }
    }
  }
  return { names, methods }
}

/** Name of a global or of one of its functions: `Array.prototype.map`. */
export function builtinName(value: unknown): string | undefined {
  // Checks patch these when they need them, and the table may be older.
  if (!table?.names.has(Map.prototype.keys) || !table.names.has(structuredClone)) table = tableOfBuiltins()
  return table.names.get(value) ?? wrapperNames.get(value)
}

/** Does any built-in type, such as String or Array, have a method with this name? */
export function isBuiltinMethod(key: unknown): boolean {
  table ??= tableOfBuiltins()
  return table.methods.has(key as string)
}
