/**
 * What `import { randomUUID } from 'node:crypto'` refers to. The public `syncBuiltinESMExports()` updates all exports of
 * all modules, so it would copy the host's spies into imports, where they stay. This sets one export, as that function does.
 */
import { syncBuiltinESMExports } from 'node:module'
import { unlessThrown } from '../../common/util/errors.js'
import { closureOf, scopeWith } from '../code/inspector.js'

/** Node's record of one of its modules. It has a `module` from the first `import` on. */
interface BuiltinModule {
  readonly exports: object
  readonly module?: { getNamespace(): object; setExport(key: PropertyKey, value: unknown): void }
}

export interface Slot {
  get(): unknown
  set(value: unknown): void
}

function readRecords(): ReadonlyMap<string, BuiltinModule> | undefined {
  const scope = scopeWith('BuiltinModule', closureOf(syncBuiltinESMExports).scopes)
  return Object(scope?.BuiltinModule).map
}

let known: { readonly records: ReturnType<typeof readRecords> } | undefined

/** The named import of a member; `undefined` if its owner is not one of Node's modules. */
export function namedImport(owner: object, key: PropertyKey): Slot | undefined {
  known ??= { records: unlessThrown(readRecords) }
  if (!known.records) return following(owner, key)
  for (const record of known.records.values()) {
    if (record.exports !== owner) continue
    return {
      get: () => record.module && Reflect.get(record.module.getNamespace(), key),
      set: (value) => record.module?.setExport(key, value),
    }
  }
  return undefined
}

/** Where the records cannot be read, as under Node's permission model, the import can only follow its module. */
function following(owner: object, key: PropertyKey): Slot {
  let current = Reflect.get(owner, key)
  return {
    get: () => current,
    set(value) {
      current = value
      syncBuiltinESMExports()
    },
  }
}
