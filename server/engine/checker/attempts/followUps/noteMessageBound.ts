import type { AnyMessagesObstacle } from '../../../../common/report/assumptions.js'
import { appendTo } from '../../../../common/util/collections.js'
import { withAssumptions } from '../../../../common/wording/assumptions.js'
import { attemptText } from '../../../../common/wording/caveats/phrases.js'
import { pure } from '../../../confinement/index.js'
import { isImplied, propertiesOf } from '../../../properties/index.js'
import { obstacleToLinks, propertiesForSetsOrLinks } from '../../anyMessages.js'
import { alsoHoldsText } from '../../sentences.js'
import type { FollowUp } from '../attempt.js'

/** For each property that holds under a bound on messages, reports whether it also holds without that bound. */
export const noteMessageBound: FollowUp = (report, { protocol, options, observations }) => {
  if (!observations.borders.read) return report
  const properties = { ...report.properties }
  let scope: readonly string[] | undefined
  const isInScope = (name: string) => (scope ??= pure(() => propertiesForSetsOrLinks(protocol))).includes(name)
  const bounded = new Map<AnyMessagesObstacle | undefined, string[]>()
  for (const [name, property] of propertiesOf(protocol)) {
    const known = properties[name]
    if (known.verdict !== 'holds' || known.trace || known.anyMessages || isImplied(property)) continue
    // A liveness verdict without `bounds` comes from an untruncated search. A finer tick may still reach the bound.
    const isUncut = report.statistics.outside === 0 || (property.decidedBy === 'path' && !known.bounds)
    if (isUncut && protocol.timing.kind === 'asynchronous') {
      const text = report.statistics.outside === 0 ? `${known.text} ${alsoHoldsText}` : known.text
      properties[name] = { ...known, text, anyMessages: true }
      continue
    }
    const notTried = obstacleToLinks(protocol, options) ?? (isInScope(name) ? undefined : 'property')
    properties[name] = {
      ...known,
      text: `${known.text} A proof for any number of messages ${attemptText(notTried)}.`,
    }
    appendTo(bounded, notTried, name)
  }
  return withAssumptions(
    { ...report, properties },
    [...bounded].map(([notTried, names]) => ({ kind: 'messageBound', properties: names, notTried })),
  )
}
