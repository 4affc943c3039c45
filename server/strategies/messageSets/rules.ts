import { type AnyMessagesObstacle, attemptText, withAssumptions } from '../../common/wire/assumptions.js'
import { appendTo } from '../../common/wire/collections.js'
import type { Rule } from '../../engine/checker/attempts/attempt.js'
import { mergeVerdicts } from '../../engine/checker/attempts/merge.js'
import { alsoHoldsText } from '../../engine/checker/sentences.js'
import { pure } from '../../engine/confinement/index.js'
import { isImplied, propertiesOf } from '../../engine/properties/index.js'
import { obstacleToSets, scopeOf } from './scope.js'
import { CopiesMatter } from './task.js'

/** Says of each property that holds under a bound on messages what is known without that bound. */
export const noteMessageBound: Rule = ({ protocol, options, evidence }) => ({
  amend(report) {
    if (!evidence.borders.read) return report
    const properties = { ...report.properties }
    let scope: readonly string[] | undefined
    const isInScope = (name: string) => (scope ??= pure(() => scopeOf(protocol))).includes(name)
    const bounded = new Map<AnyMessagesObstacle | undefined, string[]>()
    for (const [name, property] of propertiesOf(protocol)) {
      const known = properties[name]
      if (known.verdict !== 'holds' || known.trace || known.anyMessages || isImplied(property)) continue
      // Liveness without `bounds` is from a search that nothing has cut. With time, a finer tick may still reach the bound.
      const isUncut = report.statistics.outside === 0 || (property.decidedBy === 'path' && !known.bounds)
      if (isUncut && protocol.timing.kind === 'asynchronous') {
        const text = report.statistics.outside === 0 ? `${known.text} ${alsoHoldsText}` : known.text
        properties[name] = { ...known, text, anyMessages: true }
        continue
      }
      const notTried = obstacleToSets(protocol, options) ?? (isInScope(name) ? undefined : 'property')
      properties[name] = {
        ...known,
        text: `${known.text} A proof for any number of messages ${attemptText(notTried)}.`,
      }
      appendTo(bounded, notTried, name)
    }
    return withAssumptions(
      mergeVerdicts(report, properties),
      [...bounded].map(([notTried, names]) => ({ kind: 'messageBound', properties: names, notTried })),
    )
  },
})

/** The search has noted in its task which copies to count from now on. */
export const countCopies: Rule = () => ({
  retry: (error, searched) => (error instanceof CopiesMatter ? searched : undefined),
})
