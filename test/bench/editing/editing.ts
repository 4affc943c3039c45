/** The part `editing`: what a user waits for, in this build and in the one that `against` names. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { builds, otherBuild, settings } from '../checks/arguments.js'
import { printHeader, printRow } from '../checks/table.js'
import { secondsOfTimes } from '../peers.js'
import { replaySession, workspace } from './session.js'

/** Each goal is the most that this build may take, as a share of what 7dde59a7 takes. */
const rows = [
  { key: 'wall', text: "the README's example in a terminal, wall s", goal: 0.5 },
  { key: 'cpu', text: 'the same, CPU s' },
  { key: 'untyped', text: 'the same without types, CPU s' },
  { key: 'first', text: 'starting the server and opening a notebook, CPU s', goal: 0.5 },
  { key: 'another', text: 'opening another notebook, CPU s', goal: 0.25 },
  { key: 'save', text: 'a save, CPU s', goal: 0.25 },
  { key: 'unrelated', text: 'a new file that nothing imports, CPU s', goal: 0.25 },
  { key: 'keystroke', text: 'a keystroke, with its diagnostics and its check, CPU s' },
  { key: 'megabytes', text: 'memory with four notebooks that have run, MB', goal: 0.7 },
] as const

type Costs = Record<(typeof rows)[number]['key'], number>

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-editing-'))
cpSync(workspace, folder, { recursive: true })
// Builds must not find each other's code in V8's cache.
const use = (index: number) => Object.assign(process.env, { XDG_CACHE_HOME: join(folder, `cache${index}`) })

function runExample(build: string, ...flags: string[]): { wall: number; cpu: number } {
  const command = [process.execPath, join(build, 'dist/cli.js'), 'run', '--no-cache', ...flags, 'hello.protocol.md']
  const began = performance.now()
  const { stdout } = spawnSync('sh', ['-c', '"$@"; times', 'sh', ...command], { cwd: folder, encoding: 'utf8' })
  const wall = (performance.now() - began) / 1000
  assert.match(stdout, /“one leader” is violated/)
  assert.doesNotMatch(stdout, /\bTS\d|TypeScript/)
  return { wall, cpu: secondsOfTimes(stdout) }
}

const measured = builds.map((): Costs[] => [])
for (let round = 0; round < (settings.rounds ?? 3); round++) {
  for (const [index, build] of builds.entries()) {
    use(index)
    // As for a user, the first run after the installation fills the cache of code.
    if (round === 0) runExample(build)
    const untyped = runExample(build, '--types', 'ignore').cpu
    measured[index].push({ untyped, ...runExample(build), ...(await replaySession(build)) })
  }
}
rmSync(folder, { recursive: true })

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]

printHeader('Editing: medians of the rounds', [
  'step',
  'this build',
  ...(otherBuild ? [otherBuild, 'ratio', 'goal'] : []),
])
for (const row of rows) {
  const [own, other] = measured.map((rounds) => median(rounds.map((costs) => costs[row.key])))
  const shown = (value: number) => value.toFixed(row.key === 'megabytes' ? 0 : 2)
  const compared = otherBuild ? [shown(other), (own / other).toFixed(2), 'goal' in row ? String(row.goal) : ''] : []
  printRow([row.text, shown(own), ...compared])
}
