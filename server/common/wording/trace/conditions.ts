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
  [...Map.groupBy(storedConditions(trace), ({ step }) => step)].map(([step, own]) => {
    const { action, taken = [] } = trace.steps[step - 1]
    // Eventless transitions only continue the step, and each condition has its own line.
    const triggered = taken.filter(({ on }) => on !== 'always')
    const message = triggered.length === 0 && messagesOf(trace).get(Object(action).message)
    const sites = message ? [`on ${message.type}`] : triggered.map((id) => (id.state ? siteText(id) : id.on))
    const subject = [actsOn(action), ...new Set(sites)].join(', ')
    return { step, subject, conditions: own.filter(({ text }) => text) }
  })

/** Release 0.9.0, whose conditions name no node, did not count a simulated run's changes of links and clocks. */
function storedConditions({ conditions = [], steps }: Trace): readonly TraceCondition[] {
  if (conditions[0]?.node || steps[0]?.time === undefined) return conditions
  const counted = steps.flatMap(({ action }, index) => (/^(partition|heal|event)$/.test(action.type) ? [] : index + 1))
  return conditions.map((each) => ({ ...each, step: counted[each.step - 1] }))
}
