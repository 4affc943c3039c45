/**
 * Chooses TypeScript's declarations of the built-ins that cells can call. A kernel runs on the same executable as this
 * process. Its version number says too little, because Electron has a later V8 than the Node.js that it names.
 */
import { runInNewContext } from 'node:vm'

/** What every supported Node.js has. */
export const baseLib = 'lib.es2024.d.ts'

/** Later declarations, each with the one of its members that V8 got last. */
const witnesses = {
  'es2025.collection': 'Set.prototype.union',
  'es2025.float16': 'Float16Array',
  'es2025.intl': 'Intl.DurationFormat',
  'es2025.iterator': 'Iterator.from',
  'es2025.promise': 'Promise.try',
  'es2025.regexp': 'RegExp.escape',
  'es2026.array': 'Array.fromAsync',
  'es2026.collection': 'Map.prototype.getOrInsert',
  'esnext.date': 'Date.prototype.toTemporalInstant',
  'esnext.disposable': 'DisposableStack',
  'es2026.error': 'Error.isError',
  'esnext.sharedmemory': 'Atomics.pause',
  // V8's earlier draft, behind a flag, has `timeZone` instead.
  'esnext.temporal': 'Temporal.Now.timeZoneId',
  'es2026.typedarrays': 'Uint8Array.fromBase64',
}

/** Does the object have a member at this path? The member itself is not read, because it may be a getter. */
function has(owner: object, [key, ...rest]: readonly string[]): boolean {
  return key in owner && (rest.length === 0 || has(Reflect.get(owner, key), rest))
}

/** The versions of `@types/node` that we ship, the latest first, each with its folder in `node_modules`. */
const nodeTypes = [
  { major: 26, folder: '@types-26' },
  { major: 24, folder: '@types-24' },
  { major: 22, folder: '@types' },
]

/**
 * The folder of our declarations of Node's own API; `undefined` if those of the project are as recent.
 * @param ownVersion that of the project's `@types/node`, if it has one
 */
export function hostTypeRoot(ownVersion: string | undefined): string | undefined {
  const running = Number.parseInt(process.versions.node, 10)
  const { major, folder } = nodeTypes.find((each) => each.major <= running) ?? nodeTypes.at(-1)!
  return ownVersion && Number.parseInt(ownVersion, 10) >= major ? undefined : folder
}

/** The compiler option `lib`. A new context has no polyfills of this process, and neither has a kernel. */
export function hostLibs(builtIns: object = runInNewContext('globalThis')): string[] {
  const present = Object.entries(witnesses).filter(([, path]) => has(builtIns, path.split('.')))
  return [baseLib, ...present.map(([name]) => `lib.${name}.d.ts`)]
}

export const libOfVersion6 = (name: string): string => name.replace('es2026', 'esnext')
