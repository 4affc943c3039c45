/** The notebooks of the gallery run as users run them, and have the verdicts and numbers of `results/NAME.txt`. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { small, subject } from './notebooks.js'
import { expectedFile, resultsOf } from './results.js'

/** Notebooks leave out programs in Python where there is no Python. */
const hasPython = spawnSync('python3', ['--version']).status === 0
const isHere = (line: string) => hasPython || !line.includes(' in Python |')

const names = subject ? [subject] : small
const results = resultsOf(names)
for (const name of names) {
  test(name, async () => {
    const file = expectedFile(name)
    assert.ok(existsSync(file), `Run "node out/test/notebooks/gallery/accept.js ${name}", and read what it writes.`)
    assert.deepEqual((await results)(name).split('\n'), readFileSync(file, 'utf8').split('\n').filter(isHere))
  })
}
