/** Stand-ins for `localStorage` and `sessionStorage`. In a step, they use the items of the running node. */
import { clockOfNode } from '../../../../protocols/model/index.js'
import { refusal } from '../../../../protocols/model/refusal.js'
import { noteOpaque } from '../../../common/util/instances.js'
import { storageNames } from '../../code/standIns.js'
import { loadingScope } from '../substitutions.js'
import { keysIn } from '../values/orders.js'
import { running, type Sources } from '../values/running.js'
import { itemsKey } from './storedItems.js'

/** What the top-level code of imported files has stored. Every node starts with it. */
const initialItems = new Map<string, string | null>()

/** The file that has stored each of them. */
const writers = new Map<string, string | undefined>()

/** Call this before a file loads again: after an edit, it may no longer store the same items. */
export function forgetItemsOf(file: string): void {
  for (const [key, writer] of writers) if (writer === file) initialItems.delete(key)
}

/** The node whose step uses the storage; `undefined` outside of a model. */
function claimNode(): Sources | undefined {
  if (!(clockOfNode in globalThis)) return undefined
  const node = running.sources
  // A replay would read items that were written after the first run.
  if (!node || node.options.isGenerated) {
    const message = 'Only the XState machine of a node may use browser storage, in a check or a simulation.'
    throw refusal(new Error(`${message} Keep the value in a context or a service.`))
  }
  // Registering a prefix makes the node store more than its context.
  node.names.prefixes.add(itemsKey)
  node.substitutions.note({ kind: 'browserStorage' })
  return node
}

function read(key: string): string | null {
  const own = claimNode()?.items?.[key]
  return own === undefined ? (initialItems.get(key) ?? null) : own
}

function write(key: string, value: string | null): void {
  const node = claimNode()
  if (!node) {
    initialItems.set(key, value)
    writers.set(key, loadingScope.file?.())
    return
  }
  const { items = {} } = node
  const keys = keysIn(items).filter((other) => other !== key)
  if (value !== (initialItems.get(key) ?? null)) keys.push(key)
  const entries = keys.sort().map((each) => [each, each === key ? value : items[each]])
  node.items = keys.length > 0 ? Object.fromEntries(entries) : undefined
}

function createStorage(name: string): object {
  const prefix = `${name}.`
  const keys = (): string[] =>
    [...new Set([...initialItems.keys(), ...keysIn(claimNode()?.items ?? {})])]
      .filter((key) => key.startsWith(prefix) && read(key) !== null)
      .map((key) => key.slice(prefix.length))
      .sort()
  const methods = {
    getItem: (key: string) => read(prefix + key),
    setItem: (key: string, value: unknown) => write(prefix + key, String(value)),
    removeItem: (key: string) => write(prefix + key, null),
    clear: (): void => keys().forEach(methods.removeItem),
    key: (index: number) => keys()[index] ?? null,
    get length() {
      return keys().length
    },
  }
  const itemAt = (key: string | symbol) => (typeof key === 'string' ? (methods.getItem(key) ?? undefined) : undefined)
  const storage = new Proxy(Object.create(methods), {
    get: (target, key) => (key in target ? target[key] : itemAt(key)),
    has: (target, key) => key in target || itemAt(key) !== undefined,
    set(_, key, value) {
      methods.setItem(String(key), value)
      return true
    },
    deleteProperty(_, key) {
      methods.removeItem(String(key))
      return true
    },
    ownKeys: keys,
    getOwnPropertyDescriptor(_, key) {
      const value = itemAt(key)
      return value === undefined ? undefined : { value, enumerable: true, configurable: true, writable: true }
    },
  })
  storageNames.set(storage, name)
  noteOpaque(storage, name)
  return storage
}

export const browserStorages: Readonly<Record<string, object>> = {
  localStorage: createStorage('localStorage'),
  sessionStorage: createStorage('sessionStorage'),
}

/** Has the author or a test environment defined this global? Later versions of Node.js have getters for some. */
export function isProvided(name: string): boolean {
  const property = Object.getOwnPropertyDescriptor(globalThis, name)
  return property !== undefined && (!property.get || 'window' in globalThis)
}
