/** The part `editing`: what a user waits for, in this build and in the one that `against` names. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { builds, isSelected, otherBuild, settings } from '../checks/arguments.js'
import { printHeader, printRow } from '../checks/table.js'
import { secondsOfTimes } from '../peers.js'
import { replayRaft } from './raftSession.js'
import { replaySession, workspace } from './session.js'

/** Each goal is the most that this build may take, as a share of what 0.5.0 takes, or for the fix 0.9.0. */
const rows = [
  { key: 'cpu', text: "the README's example in a terminal, CPU s", must: 0.35, aim: 0.15 },
  { key: 'wall', text: 'the same, wall s' },
  { key: 'untyped', text: 'the same without types, CPU s' },
  { key: 'output', text: "Raft's first output, from a cold server, CPU s", must: 0.5, aim: 0.2 },
  {
    key: 'firstVerdict',
    text: "the first keystroke in Raft's election until its verdict, CPU s",
    must: 0.35,
    aim: 0.1,
  },
  { key: 'mending', text: 'a keystroke that fixes it, until its verdict, CPU s', must: 0.7, aim: 0.4 },
  { key: 'allOfMending', text: 'the same until all other cells have followed, CPU s', must: 0.5, aim: 0.25 },
  { key: 'verdict', text: 'a later keystroke until its verdict, CPU s', must: 0.35, aim: 0.1 },
  { key: 'burst', text: 'ten keystrokes with two pauses, until the last verdict, CPU s' },
  { key: 'allOfBurst', text: 'the same until all other cells have followed, CPU s' },
  { key: 'typeError', text: 'a keystroke until its type error, CPU s', must: 0.4, aim: 0.2 },
  { key: 'completion', text: 'a keystroke until its completions, CPU s', must: 0.4, aim: 0.2 },
  { key: 'first', text: 'starting the server and opening a notebook, CPU s' },
  { key: 'another', text: 'opening another notebook, CPU s' },
  { key: 'save', text: 'a save, CPU s' },
  { key: 'unrelated', text: 'a new file that nothing imports, CPU s' },
  { key: 'megabytes', text: 'memory with four notebooks that have run, MB', must: 0.8, aim: 0.5 },
  { key: 'idleMegabytes', text: 'the same a minute later, MB' },
] as const

type Costs = Partial<Record<(typeof rows)[number]['key'], number>>

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-editing-'))
cpSync(workspace, folder, { recursive: true })
// Builds must not find each other's code in V8's cache.
const useCache = (name: string) => Object.assign(process.env, { XDG_CACHE_HOME: join(folder, `cache-${name}`) })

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
    const costs: Costs = {}
    useCache(`${index}`)
    if (isSelected('terminal')) {
      // As for a user, the first run after the installation fills the cache of code.
      if (round === 0) runExample(build)
      Object.assign(costs, { untyped: runExample(build, '--types', 'ignore').cpu }, runExample(build))
    }
    if (isSelected('four-notebooks')) Object.assign(costs, await replaySession(build))
    useCache(`empty-${index}-${round}`)
    if (isSelected('typing')) Object.assign(costs, await replayRaft(build))
    measured[index].push(costs)
  }
}
rmSync(folder, { recursive: true })

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]

printHeader('Editing: medians of the rounds', [
  'step',
  'this build',
  ...(otherBuild ? [otherBuild, 'ratio', 'must; aim'] : []),
])
for (const row of rows.filter(({ key }) => key in measured[0][0])) {
  const [own, other] = measured.map((rounds) => median(rounds.map((costs) => costs[row.key]!)))
  const shown = (value: number) => value.toFixed(row.text.endsWith('MB') ? 0 : 2)
  const compared = otherBuild
    ? [shown(other), (own / other).toFixed(2), 'must' in row ? `${row.must}; ${row.aim}` : '']
    : []
  printRow([row.text, shown(own), ...compared])
}
