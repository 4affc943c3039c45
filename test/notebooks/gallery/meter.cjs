/**
 * Preloaded into a command line of any release, and from there into its kernel. Both see one processor, and each
 * writes what it has cost to a file in the folder `COSTS_FOLDER`.
 */
const childProcess = require('node:child_process')
const { writeFileSync } = require('node:fs')
const { syncBuiltinESMExports } = require('node:module')
const os = require('node:os')
const { join } = require('node:path')
const { isMainThread } = require('node:worker_threads')

function writeCosts() {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage()
  const work = globalThis[Symbol.for('protocol-notebook.workDone')]
  const costs = { seconds: (userCPUTime + systemCPUTime) / 1e6, peakBytes: 1024 * maxRSS, work }
  writeFileSync(join(process.env.COSTS_FOLDER, `${process.send ? 'kernel' : 'cli'}.json`), JSON.stringify(costs))
}

if (isMainThread) {
  const [{ fork }, { send }] = [childProcess, process]
  os.availableParallelism = () => 1
  childProcess.fork = (path, args, options) =>
    fork(path, args, { ...options, execArgv: [...options.execArgv, '--require', __filename] })
  syncBuiltinESMExports()
  process.on('exit', writeCosts)
  // A kernel is killed after its last cell.
  if (send) {
    process.send = (message, ...rest) => {
      if (message.type === 'ended') writeCosts()
      return send.call(process, message, ...rest)
    }
  }
}
