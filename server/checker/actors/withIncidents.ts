import type { Protocol } from '../../../protocols/model/index.js'
import { impliedName } from '../../properties/index.js'
import { type Incident, NewIncident, prepared } from '../../search/index.js'
import { TickTooLong } from '../../semantics/index.js'
import type { CheckReport } from '../../wire/report.js'
import { only } from '../only.js'
import { withProperties } from '../report.js'

/**
 * Checks a protocol, and restarts whenever the search meets a new {@link Incident}. The implied property (no unhandled
 * error) is reported only if it is violated, so an incident in an unreachable step does not show.
 *
 * @param names properties to check; `undefined`: all
 */
export async function withIncidents(
  declared: Protocol,
  names: readonly string[] | undefined,
  check: (protocol: Protocol) => Promise<CheckReport>,
): Promise<CheckReport> {
  let incidents: readonly Incident[] = []
  for (;;) {
    try {
      return withoutUnviolated(await check(prepared(only(declared, names), declared, incidents)), impliedName(declared))
    } catch (error) {
      if (error instanceof NewIncident) incidents = error.incidents
      else if (error instanceof TickTooLong && !incidents.includes(error.tick)) incidents = [...incidents, error.tick]
      else throw error
    }
  }
}

function withoutUnviolated(report: CheckReport, name: string | undefined): CheckReport {
  if (name === undefined) return report
  const { [name]: implied, ...declared } = report.properties
  return implied && implied.verdict !== 'violated' ? withProperties(report, declared) : report
}
