/**
 * Preloaded under Wine. TypeScript 7 reserves the name of its pipe with a first instance that it never reads. Wine,
 * unlike Windows, connects the first client to that instance. So an idle client goes first.
 */
const fs = require('node:fs')

const { openSync } = fs
const idleClients = new Map()

fs.openSync = (file, ...rest) => {
  if (typeof file === 'string' && file.includes('\\pipe\\typescript-') && !idleClients.has(file))
    idleClients.set(file, openSync(file, ...rest))
  return openSync(file, ...rest)
}
