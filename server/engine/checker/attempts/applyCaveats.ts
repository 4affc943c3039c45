/** Turns a `holds` verdict into vacuous or `unknown` if its caveats require that. Runs after all searches. */
import { mapValues } from 'es-toolkit'
import type { CheckReport, PropertyReport } from '../../../common/report/report.js'
import { outcomeOfCaveat, untestedFields, warningOf } from '../../../common/wording/caveats.js'
import { scopeNotes } from '../../../common/wording/scope.js'
import type { Draft } from '../gate/draft.js'

export function applyCaveats({ warnings = [], ...found }: CheckReport): Draft {
  const report = { ...found, properties: mapValues(found.properties, applyCaveatsTo) }
  // Drop each warning that already appears as the advice of an `unknown` verdict.
  const advice = Object.values(report.properties).flatMap(({ hints = [] }) =>
    hints.flatMap((hint) => (hint.kind === 'untried' ? (hint.advice ?? []) : [])),
  )
  const others = warnings.filter((text) => !advice.includes(text))
  return others.length > 0 ? { ...report, warnings: others } : report
}

function applyCaveatsTo(property: PropertyReport, name: string): PropertyReport {
  const { kind, verdict, untested, trace, bounds, expected, asExpected } = property
  if (verdict !== 'holds' || !untested) return property
  // A property that holds by a witness trace stays valid, whichever cases the check has not tried.
  const untried = trace ? [] : untested.filter((each) => outcomeOfCaveat(each) === 'unknown')
  if (untried.length === 0) return { ...property, ...untestedFields(untested) }
  // An untried case may be the reason why a premise never occurred, so do not also call the property vacuous.
  const { notes } = untestedFields(untried)
  const advice = warningOf(untried[0], `“${name}”`)
  return {
    kind,
    verdict: 'unknown',
    text: `No violation was found, but not every case was tried: ${scopeNotes({ notes }).join('; ')}.`,
    ...(expected && { expected }),
    asExpected,
    ...(bounds && { bounds }),
    untested,
    hints: [{ kind: 'untried', notes, ...(advice && { advice }) }],
  }
}
