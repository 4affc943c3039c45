/** Joins test files into one, so that they load the engines once. Each must undo what it changes in the process. */
import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { repository } from '../../../scripts/locations.mjs'

export const compiledFile = (source) => path.resolve(repository, source.replace(/^(.*)\.ts$/, 'out/$1.js'))

/**
 * @param {string[]} sources paths from the root of the repository, which become the names of the suites
 * @returns {string} the file to run
 */
export function writeBatch(sources) {
  const batch = path.join(repository, 'out', `${sources[0]}.batch.js`)
  const suites = sources.map((source) => suiteOf(source, pathToFileURL(compiledFile(source))))
  fs.mkdirSync(path.dirname(batch), { recursive: true })
  fs.writeFileSync(batch, [head, ...suites].join('\n'))
  return batch
}

const clocks = pathToFileURL(compiledFile('test/oracles/reference/time/nodeClocks.ts'))

/**
 * Each file is a suite, so that its hooks stay its own. It loads when the file before it has ended. Any use of the
 * reference leaves its clocks behind, and the product would take them for a running step.
 */
const head = `import { after, describe } from 'node:test'
import { hideClocks } from ${JSON.stringify(clocks)}
const suite = (name, url) =>
  new Promise((next) =>
    describe(name, () => import(url).then(() => after(() => { hideClocks(); next() }), (error) => { next(); throw error })),
  )`

const suiteOf = (name, url) => `await suite(${JSON.stringify(name)}, ${JSON.stringify(url)})`
