/** The code that a violation depends on, as the viewer and the terminal list it. */

import { actsOn, messagesOf } from '../../report/trace/actions.js'
import type { Trace, TraceCondition } from '../../report/trace/trace.js'
import { l10n } from '../../util/l10n.js'
import { siteText } from '../transitions.js'

export interface ListedStep {
  readonly step: number
  /** Its node and its transitions. */
  readonly subject: string
  readonly conditions: readonly TraceCondition[]
}

export const conditionsTitle = (): string => l10n.t('The steps that lead there, and what their code tests')

export const conditionsByStep = (trace: Trace): ListedStep[] =>
  [...Map.groupBy(trace.conditions ?? [], ({ step }) => step)].map(([step, own]) => {
    const { action, taken = [] } = trace.steps[step - 1]
    const ignored = taken.length === 0 && messagesOf(trace).get(Object(action).message)
    const sites = ignored ? [`on ${ignored.type}`] : taken.map((id) => (id.state ? siteText(id) : id.on))
    const subject = [actsOn(action), ...new Set(sites)].join(', ')
    return { step, subject, conditions: own.filter(({ text }) => text) }
  })
