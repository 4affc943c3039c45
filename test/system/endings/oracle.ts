/** What must be true after any ending. Nothing here depends on the moment at which it has struck. */

import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { run } from '../../server/frontends/terminal/program.js'
import { type ReporterName, summaryFile, type Trial } from './draw.js'
import type { Outcome } from './perform.js'
import { type Reading, readReport } from './readReport.js'
import { files, updated } from './scenarios.js'

interface Report extends Reading {
  readonly name: ReporterName
  readonly place: string
}

export async function judge(trial: Trial, outcome: Outcome, folder: string): Promise<void> {
  const textOf = (file: string) =>
    existsSync(join(folder, file)) ? readFileSync(join(folder, file), 'utf8') : undefined
  judgeProcess(trial, outcome)
  judgeFiles(trial, outcome, folder, textOf)
  if (!trial.scenario.notebooks) return
  const reports = reportsOf(trial, outcome, textOf)
  judgeReports(trial, outcome, reports)
  const document = reports.find(({ name }) => name === 'json')
  if (document && !trial.scenario.finds) await judgeMerged(trial, document, folder)
}

/** Exit code 1 takes precedence over 3, so a violation that was found before a timeout still counts. */
const isViolationBeforeTimeout = ({ code, stderr }: Outcome): boolean => code === 1 && /: Timeout: /.test(stderr)

/** True if the exit code claims a complete run. */
const isVerdict = (outcome: Outcome): boolean =>
  outcome.code === 0 || (outcome.code === 1 && !isViolationBeforeTimeout(outcome))

function judgeProcess({ name, scenario, strike, full, closed, ending }: Trial, outcome: Outcome): void {
  const { code, signal, stdout, stderr } = outcome
  assert.doesNotMatch(stderr, /^\s+at .*(node:|\.c?js)/m, 'a stack is printed')
  // While it computes, `tla` leaves signals to the system.
  if (name === 'tla' && strike.type === 'signal' && signal === strike.signal) return
  assert.ok([0, 1, 2, 3, 130].includes(code as number), `it ends with ${code ?? signal}`)
  if (code === 3) assert.equal(ending, 'timeout')
  if (code === 2 && full !== 'stderr' && closed !== 'stderr') assert.ok(stderr || stdout, 'nothing says why it failed')
  if (ending.includes('signal') && strike.type === 'signal' && strike.to === 'process') assert.notEqual(code, 2)
  // `--update` leaves the expectations of an unfinished notebook as they are.
  if (isViolationBeforeTimeout(outcome)) assert.ok(scenario.code === 1 || name === 'update', 'nothing is violated')
  if (!isVerdict(outcome)) return
  assert.equal(code, scenario.code, 'the exit code is a false verdict')
  assert.doesNotMatch(stderr, /^protocol-notebook: (Unexpected error|The .* cannot be written)/m)
  if (full === 'stdout') assert.ok(!scenario.prints, 'its output is lost')
  else if (scenario.prints && closed !== 'stdout') assert.match(stdout, scenario.prints)
}

/** Files are whole or untouched, and nothing temporary is left. */
function judgeFiles(
  trial: Trial,
  outcome: Outcome,
  folder: string,
  textOf: (file: string) => string | undefined,
): void {
  const { name, scenario, strike } = trial
  const left = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.part'))
  assert.deepEqual(left, [])
  for (const [file, text] of Object.entries(files)) {
    const mayChange = name === 'update' && file === 'bad.md'
    const allowed = mayChange ? [updated, ...(outcome.code === 0 ? [] : [text])] : [text]
    assert.ok(allowed.includes(textOf(file) as string), `${file} is damaged`)
  }
  for (const [file, end] of Object.entries(scenario.writes ?? {})) {
    const text = textOf(file)
    if (text !== undefined || (isVerdict(outcome) && strike.type !== 'lost folder')) assert.match(text ?? '', end)
  }
}

/** All reports that were asked for, except those that the ending has hit. The exit code must admit these. */
function reportsOf(trial: Trial, outcome: Outcome, textOf: (file: string) => string | undefined): Report[] {
  const { printed, reports, strike, mostBlocks, full, closed, badPath } = trial
  const asked: [place: string, ReporterName][] = Object.entries(reports)
  if (printed === 'github' || 'reports/github' in reports) asked.push([summaryFile, 'markdown'])
  const inFiles = asked.flatMap(([place, name]) => {
    if (strike.type === 'lost folder' && outcome.isStruck && place.startsWith(strike.folder)) return []
    const text = textOf(place)
    const isHit = place === badPath?.instead || (mostBlocks !== undefined && outcome.stderr.includes(`${place} cannot`))
    if (!isHit) return { name, place, ...readReport(name, text ?? assert.fail(`${place} is missing`)) }
    // The reporter `github` has nothing to write if all is well.
    if (name !== 'github') assert.ok(!isVerdict(outcome), `${place} is lost`)
    if (name !== 'text') assert.ok(!text, `a part of ${place} is left`)
    return []
  })
  const isOutputHit = [full, closed].includes('stdout') || outcome.stderr.includes('The output cannot be written')
  // A run that is refused prints only the reason.
  if (!printed || isOutputHit || (printed === 'text' && (outcome.code === 2 || badPath) && outcome.stdout === ''))
    return inFiles
  return [...inFiles, { name: printed, place: 'stdout', ...readReport(printed, outcome.stdout) }]
}

function judgeReports(
  { name: command, scenario, closed, ending }: Trial,
  outcome: Outcome,
  reports: readonly Report[],
): void {
  const { code, stdout, stderr } = outcome
  const notebooks = Object.entries(scenario.notebooks ?? {}).map(([file, verdicts]) => ({
    ...{ file, verdicts: Object.entries(verdicts).map((each) => each.join(': ')) },
  }))
  const truth = notebooks.flatMap(({ verdicts }) => verdicts)
  // What has reached the screen counts, also if the rest has not.
  const witnesses = [...reports, readReport('text', stdout)].flatMap(({ verdicts = [] }) => verdicts)
  const found = new Set(witnesses)
  if (truth.length > 0) for (const verdict of found) assert.ok(truth.includes(verdict), `${verdict} is wrong`)
  const isWitnessed = reports.some(({ verdicts }) => verdicts)
  const incomplete = isWitnessed ? notebooks.filter(({ verdicts }) => verdicts.some((each) => !found.has(each))) : []
  if (isVerdict(outcome)) assert.deepEqual(incomplete, [], 'the exit code is a verdict, but results are missing')
  if (isViolationBeforeTimeout(outcome) && isWitnessed)
    assert.ok(
      witnesses.some((verdict) => verdict.endsWith(': violated')),
      'no report has the violation',
    )
  const unfinished =
    stderr.match(
      /(\d+ cells from line [\d a-z,]+?|The (?:cells? at|calls? for) lines? [\d a-z,]+?) (did not run|did not end|was stopped)/g,
    ) ?? []
  const notRun = notebooks.filter(({ file }) =>
    reports.some(({ text }) => new RegExp(`did not run: .*${file}|${file} \\| did not run`).test(text)),
  )
  for (const { name, place, text, verdicts, isGreen, exitCode, blames } of reports) {
    for (const verdict of truth.length > 0 ? found : []) {
      const [property, value] = verdict.split(': ')
      if (verdicts) assert.ok(verdicts.includes(verdict), `${place} has lost ${verdict}`)
      else if (['junit', 'html'].includes(name) || (value === 'violated' && command !== 'update'))
        assert.ok(text.includes(property), `${place} has lost ${verdict}`)
    }
    for (const { file } of [...incomplete, ...notRun]) assert.ok(blames(file), `${place} does not name ${file}`)
    if (place !== 'stdout' || name !== 'text')
      for (const sentence of unfinished) assert.ok(text.includes(sentence), `${place} lacks "${sentence}"`)
    if (
      scenario.finds &&
      (code === 1 || (stdout.includes(scenario.finds) && closed !== 'stdout')) &&
      (name !== 'junit' || command !== 'lint')
    )
      assert.ok(text.includes(scenario.finds), `${place} has lost the problem`)
    // `--watch` goes on after its reports, and a printed report cannot name what happens after it.
    if (command === 'watch' || (place === 'stdout' && ['exception', 'rejection', 'full disk'].includes(ending)))
      continue
    if (exitCode !== undefined) assert.equal(exitCode, code, `${place} has another exit code`)
    if (code === 0) assert.ok(isGreen, `${place} is not green`)
    // Warnings of `lint` fail the run by their number alone.
    else if (code !== 1 || command !== 'lint') assert.ok(!isGreen, `${place} is green`)
  }
}

/** `merge` of the document says what the document says. */
async function judgeMerged({ scenario }: Trial, document: Report, folder: string): Promise<void> {
  const file = join(folder, 'merged.json')
  writeFileSync(file, document.text)
  for (const name of ['text', 'junit', 'markdown', 'sarif', 'github'] as const) {
    const { code, out } = await run('merge', file, '--reporter', name)
    const { isGreen, blames } = readReport(name, out)
    assert.deepEqual([code, isGreen], [document.exitCode, document.isGreen], `merge into ${name}:\n${out}`)
    for (const each of Object.keys(scenario.notebooks ?? {}))
      assert.equal(blames(each), document.blames(each), `merge into ${name}:\n${out}`)
  }
}
