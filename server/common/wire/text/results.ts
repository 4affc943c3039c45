/** How the runs of a handler have ended, with the values in backticks. */
import type { FunctionReport } from '../report.js'
import { l10n } from './l10n.js'

export function resultTexts({ role, returned, threw }: FunctionReport): string[] {
  const isOne = returned.length + threw.length === 1
  const [values, errors] = [returned, threw].map((texts) => texts.map((text) => `\`${text}\``).join(', '))
  if (isOne && values) return [l10n.t('{0}: every run returned {1}', role, values)]
  if (isOne) return [l10n.t('{0}: every run threw {1}', role, errors)]
  return [
    values && l10n.t('{0}: runs returned {1}', role, values),
    errors && l10n.t('{0}: runs threw {1}', role, errors),
  ].filter(Boolean)
}
