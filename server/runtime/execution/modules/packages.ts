/** Loads installed packages with the loaders of Node.js. */

import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { compileFunction } from 'node:vm'
import { projectFolder } from '../../../../protocols/drivers/project.js'
import { clockOfNode } from '../../../../protocols/model/index.js'
import type { IdFormat } from '../../../common/report/idFormat.js'
import { getOrMake } from '../../../common/util/collections.js'
import { driversScript } from '../../../engine/code/scripts.js'
import { importerIn } from '../bundles.js'

/** Exports of a module, by name. */
export type Exports = Record<string, unknown>

/** Node.js error codes for imports that it rejects but a bundler may accept. */
const strictness = new Set([
  'ERR_IMPORT_ASSERTION_TYPE_MISSING',
  'ERR_IMPORT_ATTRIBUTE_MISSING',
  'ERR_INVALID_MODULE_SPECIFIER',
  'ERR_MODULE_NOT_FOUND',
  'ERR_PACKAGE_IMPORT_NOT_DEFINED',
  'ERR_PACKAGE_PATH_NOT_EXPORTED',
  'ERR_UNKNOWN_FILE_EXTENSION',
  'ERR_UNSUPPORTED_DIR_IMPORT',
  'ERR_UNSUPPORTED_ESM_URL_SCHEME',
  'ERR_UNSUPPORTED_NODE_MODULES_TYPE_STRIPPING',
])

const codeOf = (error: unknown): string => (error as { code?: string } | undefined)?.code ?? ''

/** Yarn's loader of ES modules gives no code to its error about a missing dependency. */
const isUndeclared = (error: unknown): boolean =>
  process.versions.pnp !== undefined && / tried to access /.test(String(Object(error).message))

const isTooStrict = (error: unknown): boolean =>
  error instanceof SyntaxError || strictness.has(codeOf(error)) || isUndeclared(error)

const importers = new Map<string, (specifier: string) => Promise<Exports>>()

/** @returns `undefined` if Node.js does not find the package, or does not understand it */
export async function loadPackage(specifier: string, folder: string): Promise<Exports | undefined> {
  const importer = getOrMake(importers, folder, () => importerIn(folder))
  try {
    const module = await importer(specifier)
    return viewOf(specifier === 'pino' ? withoutTransports(module) : withRepeatableIds(specifier, module))
  } catch (error) {
    if (!isTooStrict(error)) throw error
  }
  // Fall back to `require`, which unlike `import` tries extensions and `index.js`, as `lodash/get` needs.
  try {
    return viewOf({ default: createRequire(join(folder, 'notebook'))(specifier) })
  } catch (error) {
    // Node.js has many codes for an ES module that it cannot require.
    if (!isTooStrict(error) && !/^(?:ERR_|MODULE_NOT_FOUND)/.test(codeOf(error))) throw error
    return undefined
  }
}

/**
 * Exports of a package for compiled code. Node.js imports a CommonJS package with `module.exports` as its default
 * export. The view adds the names that Node.js did not detect there. If the package was compiled from an ES module, the
 * default export is `exports.default`, as with TypeScript's `esModuleInterop`.
 */
export function viewOf(module: Exports): Exports {
  const whole = (Object(module.default) === module.default ? module.default : {}) as Exports
  const sources = new Map<string, Exports>(Object.keys(module).map((name) => [name, module]))
  for (const name of Object.keys(whole)) if (!sources.has(name)) sources.set(name, whole)
  if ('__esModule' in whole && whole.__esModule && 'default' in whole) sources.set('default', whole)
  sources.delete('__esModule')
  const view = typeof whole === 'function' ? callable(whole) : {}
  if (typeof view === 'function') sources.delete('prototype')
  for (const [name, source] of sources) Object.defineProperty(view, name, { enumerable: true, get: () => source[name] })
  return Object.defineProperty(view, '__esModule', { value: true }) as Exports
}

/** A package that is one function or class can be called: `require('debug')('door')`. */
function callable(whole: (...args: unknown[]) => unknown): object {
  function view(this: unknown, ...args: unknown[]): unknown {
    return new.target ? Reflect.construct(whole, args, new.target) : whole.apply(this, args)
  }
  return Object.assign(view, { prototype: whole.prototype })
}

type Make = (...args: unknown[]) => unknown

/** Goes through `crypto.randomUUID`, which a check replaces, and which the analysis of side effects knows. */
const nextId = (idFormat: IdFormat): string => (crypto.randomUUID as (options: object) => string)({ idFormat })

const ofUuid =
  (uuid: 1 | 4 | 6 | 7) =>
  (make: Make): Make =>
  (...args) => {
    if (!(clockOfNode in globalThis)) return make(...args)
    const [options, buffer, offset] = args as [Record<string, unknown>?, unknown?, number?]
    const fixedPart = options?.msecs ?? options?.random ?? options?.rng
    if (fixedPart === undefined && !(buffer instanceof Uint8Array)) return nextId({ uuid })
    // The package knows what its arguments mean, so only its random bytes are replaced.
    const rng = () => Buffer.from(nextId({ uuid: 4 }).replaceAll('-', ''), 'hex')
    return make({ rng, ...options }, buffer, offset)
  }

const urlAlphabet = '-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz'

const ofAlphabet =
  (make: Make, alphabet = urlAlphabet, defaultSize = 21): Make =>
  (...args) =>
    clockOfNode in globalThis ? nextId({ alphabet, size: Number(args[0] ?? defaultSize) }) : make(...args)

const ofNanoid = {
  nanoid: ofAlphabet,
  customAlphabet:
    (custom: Make): Make =>
    (...args) =>
      ofAlphabet(custom(...args) as Make, ...(args as [string, number?])),
}

const makers = new Map<string, Readonly<Record<string, (make: Make) => Make>>>([
  ['uuid', { v1: ofUuid(1), v4: ofUuid(4), v6: ofUuid(6), v7: ofUuid(7) }],
  ['@paralleldrive/cuid2', { createId: (make) => ofAlphabet(make, 'abcdefghijklmnopqrstuvwxyz', 24) }],
  ['nanoid', ofNanoid],
  ['nanoid/non-secure', ofNanoid],
])

/**
 * Id-generating packages keep a pool of random bytes, so a step that uses them would not be repeatable. During a check,
 * they instead return the node's next deterministic id, in their own format.
 */
export function withRepeatableIds(specifier: string, module: Record<string, unknown>): Record<string, unknown> {
  const wrappers = makers.get(specifier)
  if (!wrappers) return module
  const wrapped = (exports: Record<string, unknown>) => {
    const names = Object.keys(wrappers).filter((name) => typeof exports[name] === 'function')
    return { ...exports, ...Object.fromEntries(names.map((name) => [name, wrappers[name](exports[name] as Make)])) }
  }
  const whole = module.default
  return { ...wrapped(module), ...(typeof whole === 'object' && whole && { default: wrapped(whole as never) }) }
}

/**
 * A transport of pino runs in a worker thread, which loads its file without the kernel's compiler and stand-ins. It may
 * send logs to a real server, and its failure ends the process. So pino writes to its default destination instead.
 */
interface Pino {
  (...args: unknown[]): unknown
  destination(): unknown
}

function withoutTransports(module: Record<string, unknown>): Record<string, unknown> {
  const original = module.default as Pino
  function pino(...args: unknown[]): unknown {
    const { transport, ...options } = Object(args[0])
    return transport ? original(options, ...args.slice(1)) : original(...args)
  }
  const changed = { default: pino, pino, transport: () => original.destination() }
  Object.assign(pino, original, changed)
  return { ...module, ...changed, ...('module.exports' in module && { 'module.exports': pino }) }
}

let drivers: Exports | undefined

/**
 * Loads `protocol-notebook/drivers`. It is a bundle of its own, so that other notebooks do not pay for it.
 * @param own the kernel's libraries, which the bundle gets in place of the installed ones
 * @param folder where the project's packages are found
 */
export async function loadDrivers(own: ReadonlyMap<string, Exports>, folder: string): Promise<Exports> {
  Reflect.set(globalThis, projectFolder, folder)
  if (drivers) return drivers
  const filename = join(import.meta.dirname, 'drivers.cjs')
  // The kernel of a checkout may run from its compiled modules.
  if (!existsSync(filename))
    return viewOf(await importerIn(import.meta.dirname)('../../../../protocols/drivers/index.js'))
  const module = { exports: {} }
  const require = (specifier: string): unknown =>
    own.get(specifier === './api.cjs' ? 'protocol-notebook' : specifier) ?? createRequire(filename)(specifier)
  const names = { module, exports: module.exports, require, __filename: filename, __dirname: dirname(filename) }
  compileFunction(readFileSync(filename, 'utf8'), Object.keys(names), { filename: driversScript() })(
    ...Object.values(names),
  )
  drivers = module.exports
  return drivers
}
