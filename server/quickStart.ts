/**
 * Starts a large bundle from V8's code cache, which takes a quarter of the time. An earlier start writes the cache to
 * the user's cache folder.
 */
import { createHash } from 'node:crypto'
import type { EventEmitter } from 'node:events'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import { cachedDataVersionTag, setFlagsFromString } from 'node:v8'
import { constants, Script } from 'node:vm'
import { readCached, writeCached } from './frontends/terminal/cache/userCache.js'

/** Delay before the code cache is written, in milliseconds. By then V8 has compiled most of the startup code. */
const settledMs = 1000

/** An event of `process`, because the bundles and their launcher each have a copy of this module. */
const warmedUp: string = 'protocol-notebook:warmedUp'

/** Writes a missing code cache now. For a thread that has just done its typical work, and may be ended at any moment. */
export function storeCode(): void {
  ;(process as EventEmitter).emit(warmedUp)
}

/**
 * Runs the bundle `code/NAME.js` in place of its launcher module `NAME.js`.
 * @param v8Flags flags for the whole process. They are set here, because a code cache is only valid for its flags.
 */
export function quickStart(module: NodeJS.Module, v8Flags?: string): void {
  if (v8Flags) setFlagsFromString(v8Flags)
  const { filename } = module
  const folder = dirname(filename)
  const file = join(folder, 'code', basename(filename))
  const bytes = readFileSync(file)
  const require = createRequire(filename)
  // Each program that loads the bundle calls other functions of it.
  const stored = `code/${basename(filename)}-${identity(`${file} ${require.main?.filename}`, bytes)}`
  const cachedData = readCached(stored)
  const head = '(function (exports, require, module, __filename, __dirname) {'
  const script = new Script(`${head}${bytes}\n})`, {
    ...{ filename: file, columnOffset: -head.length },
    ...(cachedData && { cachedData }),
    importModuleDynamically: constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  })
  allowImports()
  const store = () => writeCached(stored, () => script.createCachedData())
  if (!cachedData || script.cachedDataRejected) {
    setTimeout(store, settledMs).unref()
    process.once(warmedUp, store)
  }
  script.runInThisContext().call(module.exports, module.exports, require, module, filename, folder)
}

/** Suppresses Node 20's warning that `import()` in a `vm.Script` is experimental. Users can do nothing about it. */
function allowImports(): void {
  const emit = process.emitWarning as (...warning: unknown[]) => void
  process.emitWarning = (...warning: unknown[]) => {
    if (!String(warning[0]).includes('USE_MAIN_CONTEXT_DEFAULT_LOADER')) emit.apply(process, warning)
  }
}

/**
 * Cache key: Node version, architecture, source, and V8's flags, which `NODE_OPTIONS` may have set, too. The path
 * counts as well, because the cache keeps it for stack traces, and a check tells our frames from the user's by it.
 */
function identity(file: string, source: Buffer): string {
  const context = [process.version, process.arch, cachedDataVersionTag(), file].join(' ')
  return createHash('sha1').update(context).update('\n').update(source).digest('hex')
}
