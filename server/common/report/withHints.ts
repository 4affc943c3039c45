import { bestFirst, type Hint } from './hints.js'
import type { CheckReport } from './report.js'

/** Adds hints to the properties that are unknown. */
export function withHints(report: CheckReport, hintsOn: (name: string) => readonly Hint[]): CheckReport {
  const properties = Object.entries(report.properties).map(([name, property]) => {
    const more = property.verdict === 'unknown' ? hintsOn(name) : []
    return [name, more.length > 0 ? { ...property, hints: bestFirst([...(property.hints ?? []), ...more]) } : property]
  })
  return { ...report, properties: Object.fromEntries(properties) }
}
