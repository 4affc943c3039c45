/** Spelling is neutral: a respelt notebook has the same verdicts, vacuity and exit code. */
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { outcomeOf } from '../../../server/common/report/outcome.js'
import type { FileCell } from '../../../server/frontends/terminal/notebookFile.js'
import type { RanNotebook } from '../../../server/frontends/terminal/run/runNotebook.js'
import { run } from '../../system/defaults/cases.js'
import { type RuleName, respell, styles } from './respell.js'

export interface Subject {
  readonly folder: string
  /** Paths in the folder that the notebook needs, which are copied for each run. Default: all. */
  readonly needs?: readonly string[]
  /** A `node_modules` with the packages that it imports. */
  readonly packages?: string
  readonly killsKernel?: boolean
  /** Path of the notebook in the folder. */
  readonly notebook: string
}

/** By the name of each property, error and so on. `undefined` if a limit on time has ended its search. */
type Results = Readonly<Record<string, string | undefined>>

/** Mutants are named after their source text, and real programs are not respelt. */
export const isCompared = ({ text }: { readonly text: string }): boolean => !/\b(doubt|drive)\(/.test(text)

const choose = (_: string, cells: readonly FileCell[]) => cells.filter(isCompared)

/** Runs a respelt copy of a notebook. @returns `undefined` if there are rules, but none of them applies */
async function runRespelt({ folder, notebook, needs = ['.'], packages }: Subject, rules: readonly RuleName[]) {
  const copy = realpathSync(mkdtempSync(join(tmpdir(), 'protocol-notebook-')))
  try {
    for (const path of needs) cpSync(join(folder, path), join(copy, path), { recursive: true })
    if (packages) symlinkSync(packages, join(copy, 'node_modules'), 'junction')
    const rewrites = respell(join(copy, notebook), copy, rules)
    if (rules.length > 0 && rewrites.length === 0) return undefined
    const { ran, text } = await run(join(copy, notebook), { choose })
    return { rewrites, text, results: resultsOf(ran) }
  } finally {
    rmSync(copy, { recursive: true })
  }
}

function resultsOf({ code, result }: RanNotebook): Results {
  const results: Record<string, string | undefined> = {}
  for (const [index, { properties, limits }] of result.checks.entries()) {
    const isTimedOut = limits.some(({ limit }) => limit === 'seconds' || limit === 'cancelled')
    for (const [name, property] of Object.entries(properties))
      results[`check ${index + 1}, ${name}`] =
        isTimedOut && property.verdict === 'unknown' ? undefined : outcomeOf(property)
  }
  for (const [index, { properties }] of result.frontiers.entries())
    for (const [name, property] of Object.entries(properties))
      results[`frontier ${index + 1}, ${name}`] = outcomeOf(property)
  for (const [index, { properties }] of result.simulations.entries())
    for (const [name, { judgement }] of Object.entries(properties))
      results[`simulation ${index + 1}, ${name}`] = judgement
  results.errors = result.errors.map(({ name }) => name).join()
  results['exit code'] = Object.values(results).includes(undefined) ? undefined : String(code)
  return results
}

function differencesOf(original: Results, respelt: Results): string[] {
  const names = new Set([...Object.keys(original), ...Object.keys(respelt)])
  return [...names].flatMap((name) => {
    const [before, after] = [original, respelt].map((results) => (name in results ? results[name] : 'missing'))
    return before === undefined || after === undefined || before === after ? [] : `${name}: ${before} → ${after}`
  })
}

/** Runs a notebook as it is, and in each style. @returns the name of each rewrite that was made */
export async function assertNeutral(subject: Subject): Promise<string[]> {
  const original = (await runRespelt(subject, []))!
  // Two runs that a broken kernel ends would agree.
  assert.ok(subject.killsKernel || !original.results.errors!.includes('KernelEnded'), original.text)
  const tried = async (rules: readonly RuleName[]) => {
    const respelt = await runRespelt(subject, rules)
    return respelt && { ...respelt, differences: differencesOf(original.results, respelt.results) }
  }
  const made: string[] = []
  for (const style of styles) {
    const { rewrites = [], differences = [], text } = (await tried(style)) ?? {}
    made.push(...rewrites)
    if (differences.length === 0) continue
    const culprits: RuleName[] = []
    for (const rule of style) if ((await tried([rule]))?.differences.length) culprits.push(rule)
    const rules = culprits.length > 0 ? culprits.join(' or ') : style.join(' and ')
    assert.fail(`Respelt by ${rules}, ${subject.notebook} has other results:\n${differences.join('\n')}\n\n${text}`)
  }
  return made
}
