/** Results of a notebook of the gallery as text, and the files that hold those that are right. */

import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { exercisesIn, parseNotebook } from '../../../notebooks/format/index.js'
import type { WorkDone } from '../../../server/common/util/workDone.js'
import { scopeNotes } from '../../../server/common/wording/scope.js'
import type { RunDocument } from '../../../server/frontends/terminal/result.js'
import { cli } from '../../bundles.js'
import { assertDiagrams } from './diagrams.js'
import { meteredRun } from './meteredRun.js'
import { fileOf } from './notebooks.js'
import { assertRightDesigns } from './rightDesigns.js'

const root = fileURLToPath(new URL('../../../../', import.meta.url))

/** File with the expected results of a notebook. `test/update.ts` writes it. */
export const expectedFile = (name: string): string => join(root, 'test/notebooks/gallery/results', `${name}.txt`)

/** Nested data that takes several lines, or parts of it that are cut short. */
const dump = /^(\w+(\(\d+\))? )?[[{]$|<ref \*|\[(Function|Object|Array|Circular)\b|characters left out/m

type NotebookResult = RunDocument['notebooks'][number]

/**
 * Runs notebooks as users do, with one command, because it takes a second to start. The text of a notebook has a line for
 * each result:
 * - checks: name, size, and the outcome of each property
 * - frontiers: the minimal budgets of each property
 * - simulations: seed, hash of the log, the judgement on each property, and the measurements that the notebook names;
 *   with real programs, whose runs differ, only the judgements
 * - sweeps: a line for each measurement that the notebook names, and for each property that some runs violate
 *
 * @returns a function that returns the text of a notebook, or throws if not all of its results are as expected
 */
export async function resultsOf(names: readonly string[]): Promise<(name: string) => string> {
  return resultsIn(await runCommand(...argumentsFor(names)), names)
}

/** Like {@link resultsOf}, for one notebook on one thread, with the work of its kernel. */
export function countedResultsOf(name: string): { results: (name: string) => string; work: WorkDone } {
  const run = meteredRun(cli, argumentsFor([name]))
  return { results: resultsIn(run, [name]), work: run.work }
}

/** Types are the concern of types.long.test.ts, and take longer to check than some notebooks to run. */
const argumentsFor = (names: readonly string[]) => [
  'run',
  '--no-cache',
  '--json',
  '--types',
  'ignore',
  ...names.map(fileOf),
]

function resultsIn(
  { stdout, stderr }: { stdout: string; stderr: string },
  names: readonly string[],
): (name: string) => string {
  const { notebooks }: RunDocument = JSON.parse(stdout)
  return (name) => {
    const notebook = notebooks[names.indexOf(name)]
    assert.deepEqual(notebook.errors, [], stderr)
    assert.doesNotMatch(
      notebook.checks.flatMap(({ warnings = [] }) => warnings).join('\n'),
      /reads nothing|never entered/,
    )
    assertRightDesigns(notebook.checks)
    assert.doesNotMatch(stderr, dump, 'A lesson shows a dump. Show a machine, a table or a text instead.')
    assertDiagrams([...notebook.checks, ...notebook.frontiers, ...notebook.simulations])
    const text = readFileSync(fileOf(name), 'utf8')
    const lines = [
      ...notebook.checks.map(checkLine),
      ...notebook.frontiers.map(frontierLine),
      ...notebook.simulations.map((simulation) => simulationLine(simulation, text)),
      ...notebook.sweeps.flatMap((sweep) => sweepLines(sweep, text)),
    ]
    assert.ok(notebook.ok, `Not all is as expected:\n${lines.join('\n')}`)
    const numbers = [...exercisesIn(parseNotebook(text).cells).keys()]
    assert.deepEqual(
      notebook.exercises?.map(({ solved }) => solved) ?? [],
      numbers.map(() => false),
      'Every exercise begins unsolved.',
    )
    return lines.map((line) => `${line}\n`).join('')
  }
}

const runCommand = (...args: string[]) =>
  new Promise<{ stdout: string; stderr: string }>((resolve, reject) => {
    const command = [cli, ...args]
    execFile(process.execPath, command, { maxBuffer: 2 ** 28 }, (error, stdout, stderr) => {
      // The document says which notebooks are not as expected.
      if (stdout) resolve({ stdout, stderr })
      else reject(new Error(stderr, { cause: error }))
    })
  })

function checkLine({ protocol, statistics, properties }: NotebookResult['checks'][number]): string {
  const { distinct, generated, depth } = statistics
  const outcomes = Object.entries(properties).map(([property, { verdict, trace, notes }]) => {
    const scope = notes ? ` (${scopeNotes({ notes }).join('; ')})` : ''
    return `${property}: ${verdict}${trace ? ` in ${trace.steps.length}` : ''}${scope}`
  })
  return `${protocol} | ${distinct} ${generated} ${depth} | ${outcomes.join(', ')}`
}

function frontierLine({ protocol, properties }: NotebookResult['frontiers'][number]): string {
  const least = Object.entries(properties).map(([property, { minimal, verdict, unknown }]) => {
    assert.deepEqual(unknown, [])
    return `${property}: ${verdict}${minimal.map(({ name, trace }) => `, ${name} in ${trace.steps.length}`).join('')}`
  })
  return `${protocol} | ${least.join('; ')}`
}

function simulationLine(simulation: NotebookResult['simulations'][number], text: string): string {
  const { protocol, run, driven, properties, metrics } = simulation
  const judgements = Object.entries(properties).map(([property, { judgement }]) => `${property}: ${judgement}`)
  if (driven) return `${protocol} | ${judgements.join(', ')}`
  const numbers = Object.keys(metrics).filter((metric) => isNamed(metric, text))
  const measured = numbers.map((metric) => `${metric}: ${rounded(metrics[metric])}`)
  return `${protocol} | ${[`seed ${run.seed}: ${run.hash}`, ...judgements, ...measured].join(', ')}`
}

function sweepLines({ name, protocol, parameter, points }: NotebookResult['sweeps'][number], text: string): string[] {
  const namesOf = (results: readonly object[]) => [...new Set(results.flatMap((result) => Object.keys(result)))]
  const measured = namesOf(points.map(({ metrics }) => metrics))
    .filter((metric) => isNamed(metric, text))
    .map((metric) => [metric, points.map(({ metrics }) => rounded(metrics[metric]))] as const)
  const violated = namesOf(points.map((point) => point.violated))
    .map((property) => [`${property}: violated`, points.map((point) => point.violated[property] ?? 0)] as const)
    .filter(([, counts]) => counts.some((count) => count > 0))
  const results = [...measured, ...violated].map(
    ([result, values]) => `${result} | ${points.map(({ label }, i) => `${label}: ${values[i]}`).join(', ')}`,
  )
  return (results.length > 0 ? results : ['nothing is violated']).map(
    (result) => `${name ?? protocol} by ${parameter} | ${result}`,
  )
}

/** Does the notebook draw or compute something from a measurement? `busy at` names those of all nodes. */
const isNamed = (metric: string, text: string) =>
  [metric, metric.replace(/ at \S+$/, ' at')].some((name) => text.includes(`'${name}'`))

const rounded = (number: { readonly mean: number } | undefined) => (number ? Number(number.mean.toFixed(1)) : '-')
