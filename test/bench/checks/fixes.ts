/** How soon the check after an edit has evidence for the fix of each case study. */
import type { CheckProgress } from '../../../server/common/report/report.js'
import { boundEvidence, sampleEvidence } from '../../../server/common/wording/unknown/evidence.js'
import { situationOf } from '../../../server/common/wording/unknown/situation.js'
import { studies, studyFile } from '../../notebooks/case-studies/studies.js'
import { Recording } from '../../server/runtime/execution/recording.js'
import { isSelected, settings } from './arguments.js'
import { printHeader, printRow } from './table.js'

/** The kernel adds its CPU time since the start of the check to each progress report. */
const cellFor = (model: string, isFixed: boolean) => `import { check } from 'protocol-notebook'
import { design } from ${JSON.stringify(model)}
const start = process.cpuUsage()
const note = () => console.log(Object.values(process.cpuUsage(start)).reduce((a, b) => a + b) / 1e6)
await check(design(${isFixed}), { threads: 1, progress: note })
note()`

const columns = ['fix', 'the old counterexample', 'a bound that includes it', 'enough random runs', '`holds`']

function evidenceIn({ report }: CheckProgress): boolean[] {
  const situation = report && situationOf(report, Object.keys(report.properties)[0])
  const hasBound = situation?.hint('tried')?.triedBound?.includesBug && boundEvidence(situation)
  return [report?.fixes, hasBound, situation && sampleEvidence(situation)?.isStrong].map(Boolean)
}

printHeader('Fixes: CPU time of the kernel since the start of the check, on one thread.', columns)
for (const { name } of studies.notebooks.filter(({ name }) => isSelected(name))) {
  const cleanups: (() => unknown)[] = []
  const notebook = new Recording(
    { after: (cleanup) => cleanups.push(cleanup as () => unknown) },
    { memoryLimitBytes: 2 ** 32 },
  )
  const timesOf = () => notebook.printed.trim().split('\n').map(Number)
  notebook.edit([cellFor(studyFile(name), false)])
  await notebook.run()
  notebook.edit([cellFor(studyFile(name), true)])
  notebook.progress = []
  const ran = notebook.run()
  await Promise.race([ran, notebook.until(() => timesOf().at(-1)! > (settings.seconds ?? 11))])
  notebook.session.stopChecks()
  await ran
  const times = timesOf()
  const firsts = [0, 1, 2].map((kind) => times[notebook.progress.findIndex((each) => evidenceIn(each)[kind])])
  const holds = notebook.reports[0].verdict === 'holds' ? times.at(-1) : undefined
  printRow([`\`${name}\``, ...[...firsts, holds].map((time) => (time === undefined ? '' : `${time.toFixed(1)} s`))])
  for (const cleanup of cleanups) await cleanup()
}
