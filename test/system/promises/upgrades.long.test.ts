/**
 * The programs in the manual and the lessons of the last release still have correct types and reach their verdicts, once
 * the changelog's upgrade steps are applied. docs/internals/testing.md says how their archive is made.
 */
import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { after, test } from 'node:test'
import type { NotebookResult, RunDocument } from '../../../server/frontends/terminal/result.js'
import { cli } from '../../bundles.js'
import { root, textOf } from '../../docs/pages.js'
import { clientsFolder } from '../../protocols/drivers/clients.js'
import { upgrades } from './upgrades.js'

/** Results that a page prints although its cell does not expect them. All others must be as their cells expect. */
const shown: Readonly<Record<string, readonly string[]>> = {
  'README.md': ['Who leads?: one leader: violated'],
  'docs/logs.md': ['A request and its retry: the log is a behaviour of the model: violated'],
  'docs/your-machines.md': ['orderMachine: no unhandled error: violated'],
}

const folder = fs.mkdtempSync(path.join(tmpdir(), 'protocol-notebook-upgrades-'))
after(() => fs.rmSync(folder, { recursive: true }))
execFileSync('tar', ['-xzf', path.join(root, 'test/system/promises/fixtures/programs.tar.gz')], { cwd: folder })
const read = (file: string): string => fs.readFileSync(path.join(folder, file), 'utf8')

for (const [file, from, to] of Object.values(upgrades).flatMap(({ edits }) => edits)) {
  const parts = read(file).split(from)
  assert.equal(parts.length, 2, `${file} must contain this once: ${from}`)
  fs.writeFileSync(path.join(folder, file), parts.join(to))
}

test('the changelog has the step of each edit', () => {
  const changelog = textOf('CHANGELOG.md').replace(/\s+/g, ' ')
  for (const [name, { step }] of Object.entries(upgrades)) assert.ok(changelog.includes(step), name)
})

const programs = fs
  .globSync(['README.md', 'docs/**/*.md', 'notebooks/gallery/*.protocol.md'], { cwd: folder })
  .filter((file) => /^```ts protocol/m.test(read(file)))
  .sort()
assert.ok(programs.length > 70)

for (const file of programs)
  test(file, () => {
    const result = run(file)
    const { errors, typeErrors, ok } = result
    assert.deepEqual(
      { errors, typeErrors, unexpected: unexpectedIn(result), ok },
      { errors: [], typeErrors: [], unexpected: shown[file] ?? [], ok: !shown[file] },
    )
  })

/** A page of the manual is a notebook but for its name. */
function run(file: string): NotebookResult {
  const notebook = file.replace(/(\.protocol)?\.md$/, '.protocol.md')
  if (notebook !== file) fs.copyFileSync(path.join(folder, file), path.join(folder, notebook))
  const packages = path.join(folder, 'node_modules')
  if (read(file).includes('protocol-notebook/drivers'))
    fs.symlinkSync(path.join(clientsFolder(), 'node_modules'), packages)
  const args = [cli, 'run', '--json', '--no-cache', '--types', 'report', notebook]
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 28 })
  fs.rmSync(packages, { force: true })
  assert.ok(stdout, stderr)
  const { notebooks }: RunDocument = JSON.parse(stdout)
  return notebooks[0]
}

/** An exercise begins unsolved, so its checks are meant to fail. */
function unexpectedIn({ checks, frontiers, simulations, sweeps, doubts = [], exercises = [] }: NotebookResult) {
  const isUnexpected = ({ line, asExpected }: { line: number; asExpected?: boolean | undefined }): boolean =>
    asExpected === false && !exercises.some((exercise) => exercise.line === line)
  return [
    ...checks.filter(isUnexpected).flatMap(({ protocol, properties }) =>
      Object.entries(properties)
        .filter(([, { asExpected }]) => !asExpected)
        .map(([name, { verdict, mayBeVacuous }]) => `${protocol}: ${name}: ${mayBeVacuous ? 'vacuous' : verdict}`),
    ),
    ...[...frontiers, ...simulations, ...sweeps, ...doubts].filter(isUnexpected).map(({ protocol }) => protocol),
    ...exercises.filter(({ solved }) => solved).map(({ line }) => `the exercise in line ${line} is solved`),
  ]
}
