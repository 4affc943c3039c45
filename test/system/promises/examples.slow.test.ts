/** The examples of each release's page on simulation still exit with 0. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import { cli } from '../../bundles.js'
import { longTest, test } from '../../effort.js'
import { recordedFile, recordedText, releasesSince } from './releases.js'

const notebook = 'simulation.protocol.md'
/** The release before this one had no such page, and no example that runs by itself. */
const first = '0.1.0-c3e5aa13'

function codeOf(release: string): string {
  const imported = fs.readdirSync(recordedFile(release, 'examples')).map((name) => `examples/${name}`)
  return [notebook, ...imported].map((file) => recordedText(release, file)).join()
}

for (const alike of Map.groupBy(releasesSince(first), codeOf).values()) {
  // The first page has the most examples, and the later ones vary them.
  const declare = alike.includes(first) ? test : longTest
  declare(`${alike.join(', ')}: the examples of simulations exit with 0`, () => {
    const args = [cli, 'run', '--no-cache', '--types', 'ignore', recordedFile(alike[0], notebook)]
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
    assert.equal(status, 0, stdout + stderr)
  })
}
