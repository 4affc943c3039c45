/**
 * Starts a large bundle from V8's code cache, which takes a quarter of the time. An earlier start writes the cache to
 * the user's cache folder. It only saves time, so errors are ignored.
 */
import { isAscii } from 'node:buffer'
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { url as debuggerUrl } from 'node:inspector'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import { cachedDataVersionTag, setFlagsFromString } from 'node:v8'
import { constants, Script } from 'node:vm'
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads'
import { crc32 } from 'node:zlib'
import { once } from 'es-toolkit'
import { bundleDigest } from './common/threads/bundleDigest.js'
import { editorFlag, editorFlagReset } from './common/threads/editorFlag.js'
import { warmedUp } from './common/threads/storeCode.js'
import { unlessThrown } from './common/util/errors.js'
import { userCacheFolder } from './frontends/terminal/cache/cacheFolder.js'
import { makeFolder, writeWhole } from './runtime/execution/files.js'

/** A process that has neither ended nor called `storeCode` writes its code cache after this long. */
const settledMs = 10_000
const maxAgeMs = 30 * 86_400_000

const [head, tail] = ['(function (exports, require, module, __filename, __dirname) {', '\n})']

/** Names the first bundle of this process. Each program calls other functions of TypeScript, so it has its own caches. */
const program = 'protocol-notebook:program'

/**
 * Runs the bundle `code/NAME.js` in place of its launcher module `NAME.js`.
 * @param v8Flags flags for the whole process. They are set here, because a code cache is only valid for its flags.
 */
export function quickStart(module: NodeJS.Module, v8Flags?: string): void {
  if (v8Flags) setFlagsFromString(v8Flags)
  const { filename } = module
  const [folder, name] = [dirname(filename), basename(filename)]
  if (name === 'server.cjs' && editorFlag) setFlagsFromString(editorFlag)
  const bundle = readFileSync(join(folder, 'code', name))
  const source = Buffer.concat([Buffer.from(head), bundle, Buffer.from(tail)])
  // A cache keeps the script's name, so that is the same in every installation. Only a debugger needs the file.
  const scriptName = join(debuggerUrl() ? folder : 'protocol-notebook/dist', 'code', name)
  setEnvironmentData(program, getEnvironmentData(program) ?? name)
  if (getEnvironmentData(program) === 'run-cli.cjs' && name !== 'typescript.cjs') tuneForRun()
  const key = identity(scriptName, bundle)
  const stored = unlessThrown(() => join(userCacheFolder(), 'code', `${name}-${key}`))
  const cachedData = stored && unlessThrown(() => readCache(stored))
  // Node.js keeps a long Latin-1 text outside the heap, and need not decode it.
  const script = new Script(source.toString(isAscii(source) ? 'latin1' : 'utf8'), {
    filename: scriptName,
    columnOffset: -head.length,
    ...(cachedData && { cachedData }),
    importModuleDynamically: constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  })
  allowImports()
  if (stored && (!cachedData || script.cachedDataRejected)) {
    const store = once(() => unlessThrown(() => writeCache(stored, script)))
    setTimeout(store, settledMs).unref()
    process.on('exit', store).on(warmedUp, (warm = name) => warm === name && store())
  }
  script.runInThisContext().call(module.exports, module.exports, createRequire(filename), module, filename, folder)
}

/** Tunes V8 for a thread of `run`, which does little besides starting: the checks are in its kernels. */
function tuneForRun(): void {
  if (!editorFlag) return
  // These 3 MB of survivors make the young generation grow at once. Many small collections would lead to a full one.
  setFlagsFromString('--semi-space-growth-factor=16')
  Array.from({ length: 48 }, () => new Array(8192))
  setFlagsFromString(`--semi-space-growth-factor=2 ${editorFlag}`)
  // Node's own compiled code is only valid for the default flags. The new thread loads it, and then comes here.
  process.once('worker', () => setFlagsFromString(editorFlagReset!))
}

/** V8 does not verify a cache, and crashes on a damaged one. So the file ends with a checksum. */
function readCache(file: string): Buffer | undefined {
  const bytes = readFileSync(file)
  const code = bytes.subarray(0, -4)
  return bytes.subarray(-4).equals(checksumOf(code)) ? code : undefined
}

const checksumOf = (code: Buffer): Uint8Array => new Uint8Array(Uint32Array.of(crc32(code)).buffer)

/** Also deletes old caches, which earlier versions leave behind. One that is still in use is simply written again. */
function writeCache(file: string, script: Script): void {
  makeFolder(dirname(file), 0o700)
  const code = script.createCachedData()
  writeWhole(file, Buffer.concat([code, checksumOf(code)]))
  for (const other of readdirSync(dirname(file)).map((name) => join(dirname(file), name)))
    if (Date.now() - statSync(other).mtimeMs > maxAgeMs) rmSync(other, { force: true })
}

/** Suppresses Node's warning that `import()` in a `vm.Script` is experimental. Users can do nothing about it. */
function allowImports(): void {
  const emit = process.emitWarning as (...warning: unknown[]) => void
  process.emitWarning = (...warning: unknown[]) => {
    if (!String(warning[0]).includes('USE_MAIN_CONTEXT_DEFAULT_LOADER')) emit.apply(process, warning)
  }
}

/** Cache key. The tag covers V8's version and flags, which `NODE_OPTIONS` may have set, too. */
function identity(scriptName: string, source: Buffer): string {
  const context = [
    process.version,
    process.arch,
    cachedDataVersionTag(),
    getEnvironmentData(program),
    scriptName,
  ].join()
  return createHash('sha1').update(context).update('\n').update(bundleDigest(source)).digest('hex')
}
