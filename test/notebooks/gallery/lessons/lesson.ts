/**
 * Changes a notebook of the gallery as a student would. `NAME.long.test.ts` tests the claims of `NAME.protocol.md`:
 *
 *     const storm = lessonOf('retry-storm')
 *     await storm.run('await check(withBudget(8))')          // a new last cell; fails unless all is as expected
 *     await storm.run<Simulation>("afternoons['a budget']")  // its last expression is the result
 *     await storm.edit('gap: 30', 'gap: 60').runCell('check(withBudget(4))') // the cell that contains this text
 *     raft.edit('> half', '>= half', 'raft.ts')              // an edit of a module
 *     for (const each of storm.variations('patience: 500')) test(each.title, ...) // seeds, longer, halved, doubled
 *     await storm.assertExercise(2, ['const places = 3'])    // the solution passes, and these answers do not
 *
 * A new cell sees the names of the notebook, of the library and of XState, and `assert`. Only the statements that it
 * needs are run, anew each time, without a type check. Lessons are immutable.
 */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as xstate from 'xstate'
import { exercisesIn, parseNotebook } from '../../../../notebooks/format/index.js'
import * as library from '../../../../server/api.js'
import { getOrMake } from '../../../../server/common/util/collections.js'
import { workDone } from '../../../../server/common/util/workDone.js'
import { runFunctions } from '../../../../server/runtime/language/cellFacts.js'
import { gallery, mainLessons } from '../notebooks.js'
import { evaluateCell, evaluateModule } from './evaluate.js'

// Cells name logs and programs relative to their notebook.
process.chdir(gallery)

type Options = library.SimulationOptions
type Report = { readonly asExpected: boolean }
type Edit = readonly [from: string | RegExp, to: string]

/** An answer to an exercise: the code for its first block of lines that end with a bare `// ←`, or edits of its cell. */
type Answer = string | readonly Edit[]

/** What the solution of an exercise in a main lesson may cost. Each of these takes a second or two. */
const workOfSolution = { successors: 1_000_000, expansions: 20_000, xstateRuns: 20_000, simulatedEvents: 100_000 }

export const lessonOf = (name: string): Lesson => new Lesson(`${name}.protocol.md`, name, {}, (options) => options)

export class Lesson {
  constructor(
    private readonly file: string,
    /** The notebook and its changes, as a name for a test. */
    readonly title: string,
    private readonly edited: Readonly<Record<string, string>>,
    private readonly adjust: (options: Options) => Options,
  ) {}

  /** Replaces every occurrence of a text in the notebook, or in a module beside it. There must be one. */
  edit(from: string | RegExp, to: string, file: string = this.file): Lesson {
    const edited = { ...this.edited, [file]: replace(this.read(file), [from, to]) }
    return new Lesson(this.file, `${this.title}, ${to || `without ${from}`}`, edited, this.adjust)
  }

  /** Overrides options of every `simulate` and `sweep`. */
  withOptions(title: string, change: (options: Options) => Options): Lesson {
    return new Lesson(this.file, `${this.title}, ${title}`, this.edited, (given) => {
      const options = this.adjust(given)
      return { ...options, ...change(options) }
    })
  }

  /** One lesson for each seed. Simulations of several runs share no seed. */
  seeds(count = 20): Lesson[] {
    return Array.from({ length: count }, (_, i) =>
      this.withOptions(`seed ${i + 1}`, ({ runs = 1 }) => ({ seed: 1 + i * runs })),
    )
  }

  longer(): Lesson {
    return this.withOptions('ten times as long', ({ duration = 60_000 }) => ({ duration: 10 * duration }))
  }

  /** Halves and doubles the numbers in a text such as `uniform(150, 300)`. A whole number above 1 stays whole. */
  halvedAndDoubled(text: string, file: string = this.file): Lesson[] {
    return [0.5, 2].map((factor) => this.edit(text, scale(text, factor), file))
  }

  /** 20 seeds, a run ten times as long, and each of the parameters halved and doubled. */
  variations(...parameters: string[]): Lesson[] {
    return [...this.seeds(), this.longer(), ...parameters.flatMap((text) => this.halvedAndDoubled(text))]
  }

  /** Runs a new last cell, asserts that all reports are as expected, and returns the value of its last expression. */
  async run<T = unknown>(code: string): Promise<T> {
    return this.assertPasses(await this.evaluate(this.cells(), code)).value as T
  }

  /** Runs the first cell that contains a text, asserts that all reports are as expected, and returns them. */
  async runCell<T = library.CheckReport>(text: string): Promise<T[]> {
    const cells = this.cells()
    const index = cells.findIndex((cell) => cell.includes(text))
    assert.ok(index >= 0, `No cell contains ${text}`)
    return this.assertPasses(await this.evaluate(cells.slice(0, index), cells[index])).reports as T[]
  }

  /** @param right default: the code of the printed solution */
  async assertExercise(number: number, wrong: readonly Answer[], right: Answer = this.solution(number)): Promise<void> {
    const before = { ...workDone }
    const solved = this.assertPasses(await this.answer(number, right))
    if (mainLessons.includes(this.file.split('.')[0]))
      for (const [counter, most] of Object.entries(workOfSolution))
        assert.ok(
          workDone[counter] - before[counter] <= most,
          `${this.title}: too many ${counter} in solution ${number}`,
        )
    assert.ok(agrees(solved), `${this.title}: exercise ${number} rejects ${right}`)
    for (const answer of wrong)
      assert.ok(!agrees(await this.answer(number, answer)), `${this.title}: exercise ${number} accepts ${answer}`)
  }

  /** The first block of code in the printed solution. */
  solution(number: number): string {
    const details = new RegExp(`^\\*\\*${number}\\. .*?</details>`, 'ms').exec(this.read(this.file))?.[0]
    return details?.match(/```ts\n(.*?)\n```/s)?.[1] ?? assert.fail(`Solution ${number} has no code.`)
  }

  private answer(number: number, answer: Answer): Promise<Outcome> {
    const given = exercisesIn(parseNotebook(this.read(this.file)).cells).get(number)
    assert.ok(given, `There is no exercise ${number}.`)
    const edits: readonly Edit[] = typeof answer === 'string' ? [[/(.*\/\/ ←$\n?)+/m, `${answer}\n`]] : answer
    const cells = this.cells()
    return this.evaluate(cells.slice(0, cells.indexOf(given)), edits.reduce(replace, given))
  }

  private assertPasses(outcome: Outcome): Outcome {
    for (const report of outcome.reports)
      if (report.asExpected === false) assert.doesNotThrow(() => library.assertExpected(report), this.title)
    return outcome
  }

  private async evaluate(above: readonly string[], cell: string): Promise<Outcome> {
    const reports: Report[] = []
    const modules = new Map(Object.entries<object>({ xstate, 'protocol-notebook': this.libraryFor(reports) }))
    modules.set('assert', { assert })
    const prelude = [...modules].map(([name, exports]) => `import { ${Object.keys(exports)} } from '${name}'`)
    const require = (name: string): object =>
      getOrMake(modules, name, () => evaluateModule(this.read(name.replace(/^\.\/(.*)\.js$/, '$1.ts')), inModule))
    // A module's machines close over the whole library, and must not reach `reports`, which changes between checks.
    const inModule = (name: string): object => (name === 'protocol-notebook' ? library : require(name))
    return { value: await evaluateCell([...prelude, ...above], cell, require), reports }
  }

  /** The library, with the overridden options. It collects its reports, as the output of a cell does. */
  private libraryFor(reports: Report[]): object {
    const collecting = runFunctions.map((name) => [
      name,
      async (subject: unknown, ...rest: Options[]) => {
        const options = ['simulate', 'sweep'].includes(name) ? [this.adjust(rest[0] ?? {})] : rest
        const report: Report = await Reflect.get(library, name)(subject, ...options)
        reports.push(report)
        return report
      },
    ])
    return { ...library, ...Object.fromEntries(collecting), show: () => {} }
  }

  private cells(): string[] {
    return parseNotebook(this.read(this.file)).cells.flatMap(({ kind, text }) => (kind === 'code' ? text : []))
  }

  private read(file: string): string {
    return this.edited[file] ?? readFileSync(join(gallery, file), 'utf8')
  }
}

interface Outcome {
  readonly value: unknown
  readonly reports: readonly Report[]
}

/** The editor's rule for a solved exercise. */
const agrees = ({ value, reports }: Outcome): boolean =>
  reports.every(({ asExpected }) => asExpected !== false) && Object(value).right !== false

function replace(text: string, [from, to]: Edit): string {
  assert.ok(typeof from === 'string' ? text.includes(from) : text.search(from) >= 0, `Cannot find ${from}`)
  return typeof from === 'string' ? text.split(from).join(to) : text.replace(from, to)
}

const scale = (text: string, factor: number): string =>
  text.replace(/\b\d[\d_]*(\.\d+)?/g, (digits) => {
    const value = Number(digits.replaceAll('_', ''))
    return String(Number.isInteger(value) && value > 1 ? Math.ceil(value * factor) : value * factor)
  })
