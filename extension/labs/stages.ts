/** Judges the stages of a lab by their results, as `grade` does, and words the student's progress. */
import { checksOf } from '../../server/common/report/checkTable.js'
import { leavesTaskOpen } from '../../server/common/report/samples.js'
import { l10n } from '../../server/common/util/l10n.js'
import type { KeptOutput, Result } from '../results/result.js'

export interface Stage {
  readonly number: number
  /** `undefined` if the stage has not run. */
  readonly result: Result | undefined
  readonly isStale: boolean
  readonly isRunning: boolean
}

/** An unknown verdict is no pass, except that of a sample. Neither is a cell that has checked nothing. */
export function isPassed({ result }: Pick<Stage, 'result'>): boolean {
  if (!result?.hasSucceeded || result.outputs.some(isAgainst)) return false
  return result.outputs.some(({ report, text }) => report || /\bright: true\b/.test(text))
}

const isAgainst = ({ report, text }: KeptOutput): boolean =>
  report?.kind === 'check' || report?.kind === 'checkTable'
    ? checksOf(JSON.parse(report.json)).some(leavesTaskOpen)
    : /\bright: false\b/.test(text)

/** The stage that the student works on: the first that is not passed, or else the last. */
export const currentStage = <Each extends Stage>(stages: readonly Each[]): Each | undefined =>
  stages.find((stage) => !isPassed(stage)) ?? stages.at(-1)

/** The title of the lens, with its icon; `undefined` until a stage has run. */
export function progressTitle(stages: readonly Stage[]): string | undefined {
  const running = stages.find(({ isRunning }) => isRunning)
  if (running) return withIcon('sync', l10n.t('running stage {0} of {1}', running.number, stages.length))
  if (!stages.some(({ result }) => result)) return undefined
  const passed = stages.filter(isPassed).length
  const count = l10n.t('{0} of {1} passed', passed, stages.length)
  if (stages.some(({ isStale }) => isStale)) return withIcon('history', l10n.t('{0} before your edit', count))
  const current = currentStage(stages)
  if (!current || passed === stages.length) return withIcon('pass', count)
  return current.result ? withIcon('error', l10n.t('{0}: see stage {1}', count, current.number)) : count
}

/** A lens drops a plain space after an icon, and an error's icon that touches a 0 would read as "no errors". */
const withIcon = (icon: string, text: string): string => `$(${icon})\u00a0${text}`
