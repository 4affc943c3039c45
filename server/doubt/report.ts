import type { DoubtReport, MutantReport, VariationReport } from '../wire/doubt/doubt.js'
import type { CheckProgress, CheckReport } from '../wire/report.js'
import { outOfTime, threadLost } from './examiner.js'
import type { Inquiry } from './inquiry.js'
import { currentName } from './mutants/mutants.js'

const ranks = { breaks: 0, narrow: 0, survived: 1, undecided: 2, holds: 3, killed: 3 }

const worstFirst = <T extends MutantReport | VariationReport>(all: readonly T[]): T[] =>
  all.toSorted((a, b) => ranks[a.outcome] - ranks[b.outcome])

/** @param checked report of the unchanged protocol */
export function reportOf(
  checked: CheckReport,
  { examiner, fates, varied, options }: Inquiry,
  expected: readonly string[] | undefined,
  statistics: DoubtReport['statistics'],
): DoubtReport {
  const expect = expected?.map((name) => currentName(name, examiner.mutator.mutants))
  const mutants = examiner.mutator.mutants.map(({ name, kind, role, transition, place }, index): MutantReport => {
    const { text, at } = place() ?? {}
    const where = { ...(transition && { transition }), ...(text && { place: text }), ...(at && { at }) }
    const fate = fates.get(index)!
    // A limit on states gives the same answer in every run. A search that was broken off gives none.
    const isJudged = fate.text !== outOfTime.text && fate.text !== threadLost.text
    return { name, kind, role, ...where, ...fate, ...(isJudged && expect?.includes(name) && { accepted: true }) }
  })
  const alive = mutants.filter(({ outcome }) => outcome !== 'killed')
  const stale = expect?.filter((name) => !alive.some((each) => each.name === name))
  const variations = (kind: string) =>
    worstFirst(examiner.variations.flatMap((each, index) => (each.kind === kind && varied.get(index)) || []))
  const warnings = Object.entries(checked.properties).flatMap(([name, { verdict }]) =>
    verdict === 'holds' ? [] : [`"${name}" is ${verdict}, so it was left out.`],
  )
  if (statistics.isCut)
    warnings.push('The time ran out, so a wider bound may still kill a survivor. Raise `seconds` to try everything.')
  return {
    type: 'doubt',
    version: 1,
    protocol: checked.protocol,
    assumptions: checked.assumptions,
    assumed: checked.assumed,
    properties: options.only,
    mutants: worstFirst(mutants),
    faults: variations('fault'),
    bounds: variations('bound'),
    impossibleFaults: checked.impossibleFaults ?? [],
    ...(stale && { stale }),
    asExpected: !stale || (stale.length === 0 && alive.every(({ accepted }) => accepted)),
    warnings,
    machines: checked.machines,
    statistics,
  }
}

export function progressOf({ protocol, examiner, fates }: Inquiry, distinct: number, seconds: number): CheckProgress {
  const { mutants } = examiner.mutator
  const survivors = [...fates]
    .filter(([, { outcome }]) => ranks[outcome] <= ranks.survived)
    .map(([index]) => mutants[index].name)
  return {
    ...{ protocol: protocol.name, distinct, generated: distinct, depth: 0, queue: 0, memoryBytes: 0 },
    statesPerSecond: distinct / seconds,
    stage: { doing: 'doubting', done: fates.size, total: mutants.length, survivors },
  }
}
