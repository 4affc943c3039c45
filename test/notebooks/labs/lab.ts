/** Runs the stages of a lab in this process, with a solution in the place of the starter. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { transformSync } from 'esbuild'
import * as xstate from 'xstate'
import * as library from '../../../server/api.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import type { SimulationReport } from '../../../server/common/report/simulation/simulation.js'
import { textOfReport } from '../../../server/common/text/index.js'
import { warningsOf } from '../../../server/common/wording/smallPrint.js'
import { readAssignment } from '../../../server/features/grading/assignment.js'
import { compiled } from '../../compiled.js'
import { labs } from './names.js'

type Report = CheckReport | SimulationReport

/** Replacements in the text of a solution. Each text must occur. */
type Edits = Readonly<Record<string, string>>

/** A stage. One failed trial fails it, so a test of a mistake runs only that one, counted from 1. */
interface Place {
  readonly stage: number
  readonly trial?: number
}

/** A plausible wrong solution: where it is rejected, and what the report then says. */
type Mistake = readonly [title: string, place: Place, shows: RegExp, edits: Edits]

/** What a lab is tried with. */
export interface Trials {
  /** The mistakes that are planted in each reference solution, by the name of its file. */
  readonly solutions: Readonly<Record<string, readonly Mistake[]>>
  /** A file with machines that do nothing. */
  readonly idle: string
  /** Edits of the first solution that make it use a variable of the file. */
  readonly sharing: Edits
}

const printsCounterexamples = Boolean(process.env.PROTOCOL_NOTEBOOK_COUNTEREXAMPLES)

/** Shrinking changes no verdict, and takes longer than the runs. */
const unshrunk = printsCounterexamples ? {} : { shrink: 0 }

export const textOf = (report: Report): string => textOfReport(report.type, report)

const notesIn = ({ properties }: CheckReport) => Object.values(properties).flatMap(({ notes = [] }) => notes)

/** The warnings of a report, and the notes beside its verdicts, except the one that fair chance always brings. */
export const doubtsIn = (report: Report): readonly unknown[] =>
  report.type === 'check'
    ? [...warningsOf(report), ...notesIn(report).filter((note) => String(note) !== 'with probability 1')]
    : (report.warnings ?? [])

/** The text of the last report, which must have a run that violates a property. */
export function counterexampleIn(reports: readonly Report[]): string {
  const last = reports.at(-1) ?? assert.fail('Nothing was checked.')
  const traces =
    last.type === 'check'
      ? Object.values(last.properties).map(({ trace }) => trace)
      : Object.values(last.properties).map(({ causes }) => causes[0]?.trace)
  assert.ok(!last.asExpected && traces.some((trace) => trace?.purpose === 'violation'), textOf(last))
  if (printsCounterexamples) console.log(textOf(last))
  return textOf(last).replace(/\s+/g, ' ')
}

export const edited = (source: string, edits: Edits): string =>
  Object.entries(edits).reduce((text, [from, to]) => {
    assert.ok(text.includes(from), `Cannot find ${from}`)
    return text.split(from).join(to)
  }, source)

/** The reports of the stage that is running. */
let reports: Report[] = []

const collecting =
  (run: (...given: never[]) => Promise<Report>) =>
  async (...given: never[]) =>
    reports[reports.push(await run(...given)) - 1]

/** The exports that a text names. A check reads all that a machine can reach, and the whole library takes long. */
const namedIn = (text: string, exports: object): object =>
  Object.fromEntries(Object.entries(exports).filter(([name]) => new RegExp(`\\b${name}\\b[,( ]`).test(text)))

type Require = (specifier: string) => object

/**
 * Compile everything before any stage runs: a check that meets a new script asks V8 for all scripts, which is slow.
 * @returns a function that evaluates the module, and returns its exports
 */
function compile(text: string): (require: Require) => object {
  const { code } = transformSync(text, { loader: 'ts', format: 'cjs' })
  const evaluate = compiled(`((module, require) => {'use strict';${code}})`, 'module.js')
  return (require) => {
    const module = { exports: {} }
    evaluate(module, (specifier: string) => namedIn(text, require(specifier)))
    return module.exports
  }
}

const load = (text: string, own: object): object => compile(text)((wanted) => (wanted === 'xstate' ? xstate : own))

const helpers = load(readFileSync(join(labs, 'lab.ts'), 'utf8'), {
  ...library,
  check: collecting(library.check),
  simulate: collecting((protocol, options: object) => library.simulate(protocol, { ...options, ...unshrunk })),
})

export class Lab {
  readonly stages: readonly number[]
  readonly #specifier: string
  /** The notebook as a module, which exports a function for each stage. */
  readonly #notebook: ReturnType<typeof compile>

  constructor(name: string) {
    const { cells, tasks, specifier } = readAssignment(join(labs, `${name}.protocol.md`))
    const above = cells.filter((each) => !tasks.some(({ cell }) => cell === each)).map(({ text }) => text)
    const stages = tasks.map(({ cell }) => `async () => {\n${cell.text}\n}`)
    this.stages = tasks.map(({ number }) => number)
    this.#specifier = specifier!
    this.#notebook = compile(`${above.join('\n')}\nexport const stages = [${stages}]`)
  }

  /** @returns a function that runs a stage with this solution */
  with(source: string): (place: Place) => Promise<Report[]> {
    const solution = load(source, library)
    return async ({ stage, trial }) => {
      const modules: Record<string, object> = {
        xstate,
        'protocol-notebook': library,
        [this.#specifier]: solution,
        './lab.js': { ...helpers, ...(trial && { stage: (...all: (() => unknown)[]) => all[trial - 1]() }) },
      }
      const { stages } = this.#notebook((wanted) => modules[wanted]) as { stages: (() => Promise<void>)[] }
      reports = []
      await stages[stage - 1]()
      return reports
    }
  }
}
