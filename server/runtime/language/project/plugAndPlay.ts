/**
 * Yarn's Plug'n'Play. Such a project has no `node_modules`: its packages are in zip files, and its `.pnp.cjs` says where.
 * That file is code, so it is loaded only with permission. The kernel uses this module, so it must not import TypeScript.
 */
import { existsSync, realpathSync } from 'node:fs'
import { createRequire, syncBuiltinESMExports } from 'node:module'
import { dirname, join, sep } from 'node:path'
// biome-ignore lint/style/noRestrictedImports: Node.js reads this URL, not an editor
import { pathToFileURL } from 'node:url'
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads'
import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { stampOf } from './fileStamp.js'
import { foldersFrom, installationRoot } from './packageManager.js'

/** The part of https://yarnpkg.com/advanced/pnpapi that is used here. */
interface PnpApi {
  /** Patches `fs`, so that it reads in zip files, and `require`. */
  setup(): void
  findPackageLocator(path: string): { readonly reference: string | null } | null
  /** Throws if the package of `issuer` has no such dependency. */
  resolveToUnqualified(name: string, issuer: string, options: { considerBuiltins: boolean }): string | null
}

export const pnpFileName = '.pnp.cjs'

/** Shared with the threads that this one starts, so that a later permission reaches them, too. */
const permissionKey = "protocol-notebook: Plug'n'Play"
const permission = (getEnvironmentData(permissionKey) ?? new Int32Array(new SharedArrayBuffer(4))) as Int32Array
setEnvironmentData(permissionKey, permission)

/** Lets this process load the `.pnp.cjs` of projects. Call it only where their code may run. */
export function allowPlugAndPlay(): void {
  Atomics.store(permission, 0, 1)
}

const isAllowed = (): boolean => Atomics.load(permission, 0) === 1

/** A package with peers has a virtual path inside the project. Yarn shows other files there too, even `.pnp.cjs`. */
const outsideVirtual = (folder: string): string => folder.split(/[\\/]__virtual__[\\/]/)[0]

/** The `.pnp.cjs` of the project that a folder belongs to; `undefined` if it has none. */
function pnpFileOf(given: string): string | undefined {
  const folder = outsideVirtual(given)
  // Most projects have none, and this test is quicker than that for all kinds of lock files.
  if (!foldersFrom(folder).some((each) => existsSync(join(each, pnpFileName)))) return undefined
  const root = installationRoot(folder)
  return root !== undefined && existsSync(join(root, pnpFileName)) ? join(root, pnpFileName) : undefined
}

/** By the paths of their files, the most recently used first. */
let loaded: { readonly file: string; readonly stamp: string; readonly api: PnpApi | Error }[] = []

function load(file: string): PnpApi | Error {
  const stamp = stampOf(file)
  const known = loaded.find((each) => each.file === file && each.stamp === stamp)
  const entry = known ?? { file, stamp, api: evaluate(file) }
  loaded = [entry, ...loaded.filter((each) => each.file !== file)]
  return entry.api
}

function evaluate(file: string): PnpApi | Error {
  try {
    const require = createRequire(file)
    const path = realpathSync(file)
    delete require.cache[path]
    const api: PnpApi = require(path)
    // One patch serves the zip files of all projects.
    if (!process.versions.pnp) {
      api.setup()
      syncBuiltinESMExports()
    }
    return api
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error))
  }
}

function apiFor(folder: string): PnpApi | undefined {
  if (!isAllowed()) return undefined
  // Packages are usually in a cache outside of the project, and were reached through a project that is loaded.
  const file = /[\\/]node_modules[\\/]/.test(outsideVirtual(folder)) ? undefined : pnpFileOf(folder)
  if (file === undefined) return loaded.map(({ api }) => usable(api)).find((api) => isDependency(api, folder))
  return usable(load(file))
}

const usable = (api: PnpApi | Error): PnpApi | undefined => (api instanceof Error ? undefined : api)

/** A project also claims the folders of other projects inside it. Those are not its dependencies. */
function isDependency(api: PnpApi | undefined, folder: string): boolean {
  const reference = api?.findPackageLocator(folder + sep)?.reference
  return typeof reference === 'string' && !reference.startsWith('workspace:')
}

/** Why the packages of a folder's project cannot be found, and what to do; `undefined` if nothing is in the way. */
export function plugAndPlayFault(folder: string): string | undefined {
  const file = pnpFileOf(folder)
  if (file === undefined) return undefined
  if (!isAllowed()) return `Yarn finds packages by running ${file}. Trust the workspace to allow that.`
  const api = load(file)
  return api instanceof Error ? `${file} does not load (${api.message.split('\n')[0]}). Run yarn install.` : undefined
}

/**
 * Makes it look as if each folder had a `node_modules` with the dependencies of its package.
 * @returns a function that gives the real place of a path; `undefined` if the folder does not use Plug'n'Play
 */
export function packageLocator(folder: string): ((path: string) => string) | undefined {
  const api = apiFor(folder)
  if (!api) return undefined
  return (path) => {
    const parts = /^(.*)[\\/]node_modules(?:[\\/](@[^\\/]+[\\/][^\\/]+|[^@\\/][^\\/]*)(.*)|[\\/]@[^\\/]+)?[\\/]?$/.exec(
      path,
    )
    if (!parts) return path
    const [, owner, name, rest] = parts
    // A resolver first asks whether `node_modules` and the folder of a scope exist.
    if (name === undefined) return existsSync(path) ? path : owner || path
    const answers = getOrMake(answersOf, api, () => new Map())
    const found = getOrMake(answers, `${owner}\0${name}`, () => dependencyOf(api, owner, name))
    return found ? join(found, `.${rest}`).replaceAll(sep, '/') : path
  }
}

/** A resolver probes each package dozens of times, and Yarn is slow to refuse one. */
const answersOf = new WeakMap<PnpApi, Map<string, string>>()

/** The folder of a dependency; `''` if there is none, or if it really is in the `node_modules` of `owner`. */
function dependencyOf(api: PnpApi, owner: string, name: string): string {
  // Yarn keeps each package in a real folder of this name.
  if (existsSync(join(owner, 'node_modules', name))) return ''
  const ask = () =>
    api.resolveToUnqualified(name.replace('\\', '/'), realpathSync(owner) + sep, { considerBuiltins: false })
  return unlessThrown(ask) ?? ''
}

/** The folder path to give Node.js for resolving packages. Yarn knows its folders only by their real paths. */
export const importingFolder = (folder: string): string =>
  (process.versions.pnp && unlessThrown(() => realpathSync(folder))) || folder

/** `NODE_OPTIONS` with which a process finds the packages of a folder, as under `yarn node`; `undefined` if it needs none. */
export function plugAndPlayOptions(folder: string): string | undefined {
  const file = pnpFileOf(folder)
  if (file === undefined) return undefined
  const loader = join(dirname(file), '.pnp.loader.mjs')
  const forModules = existsSync(loader) ? ` --experimental-loader ${pathToFileURL(loader).href}` : ''
  return `--require "${file.replace(/["\\]/g, '\\$&')}"${forModules}`
}
