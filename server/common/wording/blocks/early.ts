/** A verdict of a check that is still running. */
import { traitsOf } from '../../report/propertyKinds.js'
import type { PropertyReport } from '../../report/report.js'
import type { Trace } from '../../report/trace/trace.js'
import { l10n } from '../../util/l10n.js'
import { expectationText, listed } from '../headline.js'
import type { Heading } from './block.js'

/** A `holds` has no check mark yet, because only the report knows whether it has tested anything. */
export function earlyHeading(protocol: string, name: string, property: PropertyReport): Heading {
  const { kind, verdict, asExpected, trace, isProvisional } = property
  const isViolated = verdict === 'violated'
  const { isGoal } = traitsOf(kind)
  const pending = isViolated
    ? isProvisional
      ? l10n.t('not yet shortened or explained')
      : !trace && !isGoal && l10n.t('the counterexample follows')
    : !isGoal && l10n.t('may yet be vacuous')
  return {
    type: 'heading',
    tone: isViolated ? 'bad' : undefined,
    asExpected,
    text: l10n.t(isViolated ? '{0} is violated' : '{0} holds', listed([name])),
    notes: [(isViolated || !asExpected) && expectationText(property), protocol, pending],
  }
}

export const counterexampleOf = ({ verdict, trace }: PropertyReport): PropertyReport['trace'] =>
  verdict === 'violated' ? trace : undefined

/** Changes whenever there is more to show of a verdict. */
export const earlyKey = (protocol: string, name: string, property: PropertyReport): string =>
  JSON.stringify([protocol, name, counterexampleOf(property) !== undefined, property.isProvisional])

export const suspicionHeading = (protocol: string, { property }: Trace): Heading => ({
  type: 'heading',
  tone: 'open',
  text: l10n.t('{0} may be stuck', listed([property!])),
  notes: [protocol],
})

export const suspicionKey = (protocol: string, { property }: Trace): string =>
  JSON.stringify([protocol, property, 'stuck'])
