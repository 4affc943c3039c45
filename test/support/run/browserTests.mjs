/**
 * `node browserTests.mjs FILE... [--grep PATTERN]` runs files of mocha tests, which share one browser. The pattern
 * selects tests by title. They need `npm run compile`, `npm run build` and `npm run package`.
 */
import path from 'node:path'
import { parseArgs } from 'node:util'
import Mocha from 'mocha'
import { installBrowser } from '../host/chromium.mjs'
import { tell, tellFailure } from './command.mjs'

installBrowser()

const options = { grep: { type: 'string', default: '' } }
const { values, positionals: files } = parseArgs({ options, allowPositionals: true })
const mocha = new Mocha({ color: false, timeout: 1_800_000, grep: new RegExp(values.grep), failZero: true })
for (const file of files) mocha.addFile(path.resolve(file))
await mocha.loadFilesAsync()
const retried = []
const tests = []
const runner = mocha.run((failed) => tell({ passed: runner.stats.passes, failed, retried, tests }))
runner.on('pass', ({ title, duration }) => tests.push({ name: title, seconds: duration / 1000 }))
runner.on('fail', ({ title }, error) => tellFailure(title, error))
runner.on('retry', ({ title }, error) => {
  retried.push(title)
  console.log(`  RETRY ${title}: ${error.stack}`)
})
