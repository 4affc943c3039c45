/** The notebooks of the gallery run as users run them, and have the verdicts and numbers of `results/NAME.txt`. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { excessOf } from './ceilings.js'
import { mainLessons } from './notebooks.js'
import { countedResultsOf, expectedFile, resultsOf } from './results.js'

/** Notebooks leave out programs in Python where there is no Python. */
const hasPython = spawnSync('python3', ['--version']).status === 0
const isHere = (line: string) => hasPython || !line.includes(' in Python |')

function assertResults(name: string, results: (name: string) => string): void {
  const file = expectedFile(name)
  assert.ok(existsSync(file), `Run "npm run update -- results ${name}", and read what it writes.`)
  assert.deepEqual(results(name).split('\n'), readFileSync(file, 'utf8').split('\n').filter(isHere))
}

export function testRun(name: string): void {
  test(name, async (context) => {
    if (!mainLessons.includes(name)) return assertResults(name, await resultsOf([name]))
    const { results, work } = countedResultsOf(name)
    await context.test('has its results', () => assertResults(name, results))
    await context.test('stays below the ceilings on its work', () => {
      const excess = excessOf(name, work)
      assert.deepEqual(
        excess,
        [],
        `${excess.join('\n')}\nIf this work is worth its cost, run "npm run update -- ceilings".`,
      )
    })
  })
}
