// The extension host loads this file and not the suite, because its own output is not shown. The output of the suite goes
// to a file, which the launcher prints.
const fs = require('node:fs')
const { pathToFileURL } = require('node:url')
const { format } = require('node:util')

const suite = process.env.HOST_SUITE
const output = process.env.HOST_SUITE_OUTPUT

const print = (text) => fs.appendFileSync(output, text)

// The extension host has made accessors of these properties, which ignore assignments.
const replace = (object, name, value) =>
  Object.defineProperty(object, name, { value, configurable: true, enumerable: true, writable: true })

for (const name of ['log', 'info', 'warn', 'error', 'debug']) {
  replace(console, name, (...values) => print(`${format(...values)}\n`))
}
for (const name of ['stdout', 'stderr']) {
  const write = (chunk, encoding, callback) => {
    print(chunk)
    const done = typeof encoding === 'function' ? encoding : callback
    if (done) done()
    return true
  }
  replace(process, name, Object.create(process[name], { write: { value: write } }))
}

exports.run = async () => {
  print('') // Creates the file, which shows the launcher that the suite has begun.
  const { run } = await import(pathToFileURL(suite).href)
  await run()
}
