/** A report whose verdicts have been revised, so that its overall verdict and its expectations are out of date. */
import { isAsExpected } from '../../../common/report/outcome.js'
import type { CheckReport, PropertyReport } from '../../../common/report/report.js'
import type { SearchOptions } from '../../search/index.js'
import { overallVerdict } from '../report.js'

export type DraftVerdict = Omit<PropertyReport, 'asExpected'>

export interface Draft extends Omit<CheckReport, 'properties'> {
  readonly properties: Readonly<Record<string, DraftVerdict>>
}

/** Writes the overall verdict of a draft, and compares each verdict with what the author expects. */
export function reportFrom(draft: Draft, expect: SearchOptions['expect']): CheckReport {
  const properties: Record<string, PropertyReport> = {}
  for (const [name, property] of Object.entries(draft.properties)) {
    const expected = expect?.[name]
    properties[name] = { ...property, ...(expected && { expected }), asExpected: isAsExpected(property, expected) }
  }
  const { complete } = draft.statistics
  const all = Object.values(properties)
  const verdicts = all.map(({ verdict }) => verdict)
  const asExpected = all.length > 0 ? all.every((each) => each.asExpected) : complete
  return { ...draft, properties, verdict: overallVerdict(verdicts, complete), asExpected }
}
