/**
 * For `node --require`: takes from Node.js what Electron lacks, also in the threads and forked processes that it starts.
 * See "Desktop VS Code" in docs/internals/language.md.
 */
const childProcess = require('node:child_process')
const crypto = require('node:crypto')
const { syncBuiltinESMExports } = require('node:module')
const v8 = require('node:v8')

Object.defineProperty(process.versions, 'electron', { value: '43.0.0', enumerable: true })

/** BoringSSL's table of digests, and RIPEMD-160, which Electron adds. */
const digests = ['md4', 'md5', 'md5-sha1', 'ripemd160', 'sha1', 'sha224', 'sha256', 'sha384', 'sha512', 'sha512-256']

crypto.getHashes = () => [...digests]
for (const name of ['createHash', 'createHmac', 'hash']) {
  crypto[name] = new Proxy(crypto[name], {
    apply(real, self, args) {
      if (!digests.includes(args[0].toLowerCase())) throw new Error('Digest method not supported')
      return Reflect.apply(real, self, args)
    },
  })
}

const { serialize, deserialize } = v8
const withVersion = (bytes, version) => Buffer.from(bytes).fill(version, 1, 2)
v8.serialize = (value) => withVersion(serialize(value), 16)
v8.deserialize = (bytes) => deserialize(withVersion(bytes, 15))

/** A test may lower it, so that it need not fill 4 GiB. */
const maxHeapMegabytes = Number(process.env.ELECTRON_HEAP_MEGABYTES ?? 4096)

const capped = (flag) =>
  flag.replace(/(?<=^--max-old-space-size=)\d+/, (megabytes) => Math.min(megabytes, maxHeapMegabytes))

const { fork } = childProcess
childProcess.fork = (file, args, { env = process.env, execArgv = [], ...options }) =>
  fork(file, args, {
    ...options,
    env: { ...env, ELECTRON_RUN_AS_NODE: '1' },
    execArgv: ['--require', __filename, ...execArgv.map(capped)],
  })

const { spawn } = childProcess.ChildProcess.prototype
childProcess.ChildProcess.prototype.spawn = function (options) {
  if (options.file === process.execPath && !options.envPairs.includes('ELECTRON_RUN_AS_NODE=1'))
    throw new Error('This would open a window of VS Code.')
  return spawn.call(this, options)
}
// No child may get the variable merely by inheritance.
delete process.env.ELECTRON_RUN_AS_NODE

syncBuiltinESMExports()
