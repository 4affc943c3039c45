/** The arguments and the help of the commands that belong to no feature. */

import type { NotebookChoice } from '../chosenNotebooks.js'
import type { ReporterChoice } from '../ending/reporting.js'
import { chosenReporters, reporting, running, runningCommand, threads } from './options.js'
import { type ArgumentsOf, row, type Values } from './row.js'
import { atLeast, matching, oneOf, shardOf } from './values.js'

const choosing = {
  'changed-since': { value: 'REF', help: 'only notebooks affected by changes since this commit or branch' },
  shard: { value: 'I/N', read: shardOf, help: 'only shard I of N, such as 2/3' },
} as const

const choice = (
  { shard, 'changed-since': changedSince }: Values<typeof choosing>,
  files: readonly string[],
): NotebookChoice => ({
  files,
  ...(changedSince !== undefined && { changedSince }),
  ...(shard && { shard }),
})

const filesNote = "FILE... may also be a folder, or a pattern such as 'notebooks/**/raft*.protocol.md'."

export const typeErrors = ['report', 'fail', 'ignore'] as const
const typeErrorsOf = oneOf(typeErrors)

export const run = row({
  summary: 'run all cells; print verdicts and traces',
  operands: ['FILE...'],
  note: filesNote,
  misuse: 'Name the notebooks to run',
  options: {
    grep: {
      value: 'TEXT',
      read: matching(/./s, 'a text that the names of protocols contain'),
      help: 'only protocols whose name contains this text or is computed, and the cells that they depend on; "Stage 2" runs only that stage of a lab',
    },
    ...choosing,
    types: {
      value: 'HOW',
      read: typeErrorsOf,
      help: 'report type errors, fail (with exit code 2), or ignore them',
      default: 'report',
    },
    jobs: { value: 'N', short: 'j', read: atLeast(1), help: 'run N notebooks in parallel', default: '1' },
    update: { short: 'u', help: 'rewrite each expect option to match the actual verdicts' },
    'no-cache': { help: 'ignore cached results' },
    watch: { short: 'w', help: 'rerun notebooks when they or their dependencies change' },
    ...running,
  },
  parse: (values, files, reporters) => {
    const { types, grep, watch, jobs, update } = values
    const shared = { ...runningCommand(values, reporters, jobs), ...choice(values, files) }
    return { type: 'run' as const, ...shared, grep, types, watch, jobs, update, cache: !values['no-cache'] }
  },
})

export type RunCommand = ArgumentsOf<typeof run>

export const simulate = row({
  summary: 'simulate the scenarios of a notebook',
  operands: ['FILE'],
  misuse: 'Name the notebooks to simulate',
  surplus: 'One notebook is simulated at a time',
  options: {
    scenario: { value: 'NAME', help: 'constant or name of the scenario', otherwise: 'all scenarios' },
    seed: {
      value: 'N',
      read: atLeast(0),
      help: 'seed of the first run; each further run has the next seed',
      default: '1',
    },
    runs: { value: 'N', read: atLeast(1), help: 'number of runs', default: '1' },
    threads,
    only: { value: 'NAME', multiple: true, help: 'judge only this property or deadline', otherwise: 'all' },
    'fail-fast': { help: 'stop at the first run with a violation' },
    ...running,
  },
  parse: (values, [file], reporters) => {
    const { scenario, seed, runs, threads, only, 'fail-fast': failFast } = values
    const judged = only.length > 0 ? only : undefined
    return { file, ...runningCommand(values, reporters), scenario, seed, runs, threads, failFast, only: judged }
  },
})

export type SimulateCommand = ArgumentsOf<typeof simulate>

/** Arguments of `protocol-notebook lint` and `protocol-notebook types`. */
export interface ProblemsCommand extends NotebookChoice {
  readonly reporters: readonly ReporterChoice[]
  readonly type: 'lint' | 'types'
  /** Largest number of warnings with which `lint` succeeds. Default: any number. */
  readonly maxWarnings?: number
}

export const lint = row({
  summary: 'find probable mistakes without running anything',
  operands: ['FILE...'],
  note: filesNote,
  misuse: 'Name the notebooks to lint',
  options: {
    'max-warnings': { value: 'N', read: atLeast(0), help: 'fail if there are more warnings', otherwise: 'no limit' },
    ...choosing,
    ...reporting,
  },
  parse: (values, files, reporters): ProblemsCommand => ({
    type: 'lint',
    reporters: chosenReporters(values, reporters),
    ...choice(values, files),
    maxWarnings: values['max-warnings'],
  }),
})

export const types = row({
  summary: 'find type errors without running anything',
  operands: ['FILE...'],
  note: filesNote,
  misuse: 'Name the notebooks to type-check',
  options: { ...choosing, ...reporting },
  parse: (values, files, reporters): ProblemsCommand => ({
    type: 'types',
    reporters: chosenReporters(values, reporters),
    ...choice(values, files),
  }),
})

export const merge = row({
  summary: 'report several runs as one',
  operands: ['RESULT...'],
  note: 'RESULT is a file of --reporter json=FILE.',
  misuse: 'Name the files that --reporter json=FILE has written',
  options: reporting,
  parse: (values, files, reporters) => ({ files, reporters: chosenReporters(values, reporters) }),
})

export type MergeCommand = ArgumentsOf<typeof merge>
