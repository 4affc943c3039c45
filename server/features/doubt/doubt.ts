import { type Machines, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import type { DoubtReport, MutantReport, VariationReport } from '../../common/report/doubt.js'
import type { CheckProgress, CheckReport } from '../../common/report/report.js'
import { printable } from '../../common/text/index.js'
import { checkWith, thresholdsOfTools } from '../../engine/checker/index.js'
import { now } from '../../engine/confinement/index.js'
import type { Tool } from '../../runtime/execution/kernel/call.js'
import { Examiner, outOfTime, threadLost } from './examiner.js'
import { Inquiry } from './inquiry.js'
import { currentName } from './mutants/mutants.js'
import { type DoubtOptions, doubtFields, planOf } from './options.js'
import { type ExaminerPool, serveExaminer, Team } from './threads.js'

const progressIntervalMs = 250

/**
 * Looks for what a check that holds may hide: planted mistakes that it does not notice, bounds that are too narrow,
 * undeclared faults that break the protocol, and declared faults that never happen.
 *
 * @throws ProtocolError if no property holds, or if the protocol or an option is wrong
 * @example await doubt(raft, { seconds: 60 })
 */
export function doubt<R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  options: DoubtOptions<NoInfer<P>> = {},
): Promise<DoubtReport> {
  return doubtWith(undefined, protocol as unknown as Protocol, options).then(printable)
}

/** Does the same as {@link doubt}. Without a pool, the threads share each search instead of the mutants. */
async function doubtWith(
  pool: ExaminerPool | undefined,
  protocol: Protocol,
  options: DoubtOptions,
): Promise<DoubtReport> {
  validateOptions<DoubtOptions>(`The doubt of "${protocol.name}"`, options, doubtFields(protocol))
  const { expect, states, faults: _, wider: __, ...shared } = options
  const { signal, progress } = options
  const started = now()
  const elapsed = () => (now() - started) / 1000
  const checked = await checkWith({ thresholds: thresholdsOfTools }, protocol, shared)
  const checkSeconds = elapsed()
  const only = holdingIn(checked)
  const seconds = options.seconds ?? (expect ? Number.POSITIVE_INFINITY : 20 * Math.max(1, checkSeconds))
  const examiner = new Examiner(protocol, { signal })
  const inquiry = new Inquiry(protocol, examiner, only, planOf(checked, only, states))
  const team = new Team(examiner, pool, options, started + 1000 * seconds)
  team.counts.distinct = checked.statistics.distinct
  const tell = () => progress?.(progressOf(inquiry, team.counts.distinct, elapsed()))
  const timer = setInterval(tell, progressIntervalMs)
  const end = () => pool?.end()
  signal?.addEventListener('abort', end)
  try {
    tell()
    await inquiry.run(team, options)
  } finally {
    clearInterval(timer)
    signal?.removeEventListener('abort', end)
    end()
  }
  return reportOf(checked, inquiry, expect, { ...team.counts, seconds: elapsed(), checkSeconds })
}

function holdingIn({ protocol, properties }: CheckReport): string[] {
  const all = Object.entries(properties)
  const holding = all.filter(([, { verdict }]) => verdict === 'holds').map(([name]) => name)
  const error = all.find(([, { kind, verdict }]) => kind === 'noUnhandledError' && verdict === 'violated')
  if (holding.length > 0 && !error) return holding
  const first = error ?? all.at(0)
  const reason = first ? `"${first[0]}" is ${first[1].verdict}. ${first[1].text}` : 'it has no properties.'
  throw new ProtocolError(`Make the check of "${protocol}" hold before you doubt it: ${reason}`)
}

const ranks = { breaks: 0, narrow: 0, survived: 1, undecided: 2, holds: 3, killed: 3 }

const worstFirst = <T extends MutantReport | VariationReport>(all: readonly T[]): T[] =>
  all.toSorted((a, b) => ranks[a.outcome] - ranks[b.outcome])

/** @param checked report of the unchanged protocol */
function reportOf(
  checked: CheckReport,
  { examiner, fates, varied, options }: Inquiry,
  expected: readonly string[] | undefined,
  statistics: DoubtReport['statistics'],
): DoubtReport {
  const expect = expected
    ?.filter((name) => !examiner.mutator.needless.includes(name))
    .map((name) => currentName(name, examiner.mutator.mutants))
  const mutants = examiner.mutator.mutants.map(
    ({ name, kind, role, transition, place, quote }, index): MutantReport => {
      const { text, at } = place() ?? {}
      const code = quote?.()
      const where = {
        ...(code && { code }),
        ...(transition && { transition }),
        ...(text && { place: text }),
        ...(at && { at }),
      }
      const fate = fates.get(index)!
      // A limit on states gives the same answer in every run. A search that was broken off gives none.
      const isJudged = fate.text !== outOfTime.text && fate.text !== threadLost.text
      return { name, kind, role, ...where, ...fate, ...(isJudged && expect?.includes(name) && { accepted: true }) }
    },
  )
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

function progressOf({ protocol, examiner, fates }: Inquiry, distinct: number, seconds: number): CheckProgress {
  const { mutants } = examiner.mutator
  const survivors = [...fates]
    .filter(([, { outcome }]) => ranks[outcome] <= ranks.survived)
    .map(([index]) => mutants[index].name)
  return {
    protocol: protocol.name,
    distinct,
    generated: distinct,
    depth: 0,
    queue: 0,
    memoryBytes: 0,
    statesPerSecond: distinct / seconds,
    stage: { doing: 'doubting', done: fates.size, total: mutants.length, survivors },
  }
}

/** `doubt` in a cell. */
export const doubtTool: Tool = {
  async run(call, protocol: Protocol, options: DoubtOptions = {}) {
    call.admit(protocol)
    const all = { ...options, ...call.searchOptions(options) }
    return call.showUnlessStopped(doubtWith(call.workers.threads('doubt'), protocol, all))
  },
  serve: async (protocol) => serveExaminer(protocol),
}
