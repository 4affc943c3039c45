/** How soon the default check finds the bug of each textbook protocol, and proves its fix with any number of retries. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type MeteredRun, meteredRun } from '../../notebooks/gallery/meteredRun.js'
import { cellsAgainst, columnsAgainst } from './against.js'
import { builds, isSelected } from './arguments.js'
import { printHeader, printRow } from './table.js'
import { yardstick } from './yardstick.js'

const models = join(builds[0], 'test/models/textbook')

/** Runs a notebook without its other check. */
function checkOf(build: string, name: string, hasBug: boolean): MeteredRun {
  const folder = mkdtempSync(join(tmpdir(), 'textbook-'))
  try {
    const lines = readFileSync(join(models, name), 'utf8').split('\n')
    const file = join(folder, name)
    writeFileSync(file, lines.filter((line) => !line.startsWith(`await check(design(${!hasBug})`)).join('\n'))
    const run = meteredRun(join(build, 'dist/cli.js'), ['run', '--no-cache', '--types', 'ignore', file])
    if (run.status !== 0) throw new Error(run.stdout + run.stderr)
    return run
  } finally {
    rmSync(folder, { recursive: true })
  }
}

const y = yardstick()
const columns = ['protocol', 'fix', 'in Y (must 0.25, aim 0.05)', 'bug', ...columnsAgainst]
printHeader('Textbook protocols: CPU time of the whole command, on one thread.', columns)
for (const name of readdirSync(models).filter(isSelected)) {
  const { seconds } = checkOf(builds[0], name, false)
  const [own, other] = builds.map((build) => checkOf(build, name, true))
  const ofFix = [`${seconds.toFixed(1)} s`, y ? (seconds / y).toFixed(2) : '']
  const ofBug = [`${own.seconds.toFixed(1)} s`, ...(other ? cellsAgainst(own, other, { must: 1.1, aim: 0.8 }) : [])]
  printRow([`\`${name.split('.')[0]}\``, ...ofFix, ...ofBug])
}
