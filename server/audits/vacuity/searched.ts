/** What the tables of a search show to be untested. They hold at least all that has happened, so nothing is made up. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { Untested } from '../../common/report/untested.js'
import { transientWarning } from '../../common/wording/caveats/properties.js'
import type { Audit, FinishedSearch, SearchNotes } from '../../engine/checker/audit.js'
import { propertiesOf } from '../../engine/properties/index.js'
import { impossibleFaultsIn } from '../assumptions.js'
import { actorWarnings, timerWarnings } from './actorWarnings.js'
import { coverageOf } from './exercised.js'
import { MissingNames } from './missingNames.js'
import { untestedOf } from './ofProperty.js'
import { Slips } from './slips.js'
import { untestedAround, untestedByNodes } from './unusedEnvironment.js'

/** @param isRead will anybody read more than the verdicts? */
export function coverageAudit(protocol: Protocol, isRead: boolean): Audit {
  const slips = new Slips(protocol)
  /** The properties that are unknown need only one look for slips. */
  const unread = new Set(isRead ? Object.keys(protocol.properties) : [])
  return {
    read(finished) {
      const { model } = finished.search
      // A name that the machines of another version lack is no slip of this one.
      const isOwn = Object.entries(protocol.nodes).every(
        ([role, { machine }]) => model.protocol.nodes[role]?.machine === machine,
      )
      const missing = new MissingNames(model, isOwn ? slips : new Slips(model.protocol))
      const notes = readCoverage(finished, missing)
      return {
        ...(isRead && notes),
        annotate(report) {
          for (const [name, property] of isOwn ? propertiesOf(model.protocol) : [])
            if (report.properties[name].verdict === 'unknown' && unread.delete(name)) missing.of(name, property)
          return notes.annotate(report)
        },
      }
    },
    conclude(report) {
      slips.refuse(report)
      return report
    },
  }
}

function readCoverage(finished: FinishedSearch, missing: MissingNames): Required<SearchNotes> {
  const { search, options, isComplete } = finished
  const { model } = search
  const impossible = impossibleFaultsIn(finished)
  const ofNodes = untestedByNodes(model)
  let around: Untested[] | undefined
  return {
    untested: (name, property) => [
      ...missing.of(name, property),
      ...untestedOf(name, property, search),
      ...(around ??= untestedAround(search, options, impossible)),
      ...ofNodes,
    ],
    annotate(report) {
      const coverage = coverageOf(search, isComplete)
      const unsent = isComplete ? coverage.vacuity.unsentMessages : []
      const unreached = propertiesOf(model.protocol).flatMap(([name, property]) =>
        property.isGoal && report.properties[name]?.verdict === 'violated' ? missing.of(name, property) : [],
      )
      const transient = unreached.flatMap((each) => (each.kind === 'transientState' ? transientWarning(each) : []))
      const warnings = [
        ...(report.warnings ?? []),
        ...transient,
        ...actorWarnings(model, unsent),
        ...timerWarnings(model),
      ]
      return { ...report, ...coverage, ...(warnings.length > 0 && { warnings }) }
    },
  }
}
