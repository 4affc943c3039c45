import type { Rule } from '../../engine/checker/attempts/attempt.js'
import { noteReductions } from '../../engine/checker/attempts/merge.js'
import { TimedOut } from '../../engine/confinement/index.js'
import { ReductionRefused, SavesTooLittle } from '../../engine/search/index.js'

/**
 * Retries for the reductions that the author has named. If partial order saves too little, or one of its trials does
 * not end, the search goes without it.
 *
 * The core refuses a reduction for a whole level, although part of the level may decide all properties. So retry with
 * the direct expander, which stops at its last finding. Its runs are real even if the nodes are not symmetric.
 */
export const dropReduction: Rule = (attempt) => {
  const { reductions, complete, depth: maxDepth = Number.POSITIVE_INFINITY } = attempt.options
  if (typeof reductions !== 'object') return undefined
  let dropped: string | undefined
  let refusal: ReductionRefused | undefined
  return {
    retry(error, { options }) {
      const isTimedOut = error instanceof TimedOut && reductions.partialOrder
      if ((error instanceof SavesTooLittle || isTimedOut) && !dropped) {
        dropped = isTimedOut ? `The reduction \`partialOrder\` is not used: ${error.message}.` : error.message
        refusal = undefined
        const { symmetry } = reductions
        // After a timeout the checkpoint stays, and belongs to the reduced search.
        const own = { reductions: symmetry ? { symmetry } : undefined, ...(isTimedOut && { checkpoint: undefined }) }
        return { ...attempt, options: { ...attempt.options, ...own } }
      }
      if (!(error instanceof ReductionRefused) || error.depth === undefined || complete || refusal) return undefined
      refusal = error
      const depth = Math.min(error.depth + 1, maxDepth)
      return { ...attempt, options: { ...options, depth, isDirect: true, checkpoint: undefined } }
    },
    amend(report) {
      const properties = Object.values(report.properties)
      if (refusal && !(properties.length > 0 && properties.every(({ trace }) => trace))) throw refusal
      return dropped ? noteReductions(report, { refused: [dropped] }) : report
    },
  }
}
