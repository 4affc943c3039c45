/** `reductions: 'verify'`: compares the verdicts of a small instance with and without reductions. */
import { type Protocol, ProtocolError } from '../../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../common/report/report.js'
import { multiNodeRoles, type Reductions } from '../../../search/index.js'
import { type Attempt, deriveAttempt } from '../attempt.js'
import { noteReductions, verdictsWithTrace } from '../reports.js'
import { refusalText, searchReduced } from './refusals.js'

/**
 * Checks a protocol again with each reduction that is not refused.
 *
 * @returns the report of a reduced check, with the sizes of the other state spaces and the reasons for refusals
 * @throws ProtocolError if a reduction changes a verdict
 */
export async function verify(attempt: Attempt, full: CheckReport): Promise<CheckReport> {
  const { protocol } = attempt
  const refused = new Set<string>()
  async function reduceBy(reductions: Reductions): Promise<CheckReport | undefined> {
    const reduced = await searchReduced(deriveAttempt(attempt, { options: { reductions, complete: true } })).catch(
      (error) => {
        const why = refusalText(error)
        if (!why) throw error
        return void refused.add(why)
      },
    )
    if (reduced) compare(protocol, full, reduced)
    return reduced
  }
  let symmetric = await reduceBy({ symmetry: true })
  // If the roles are not all symmetric, try each role on its own.
  const several = multiNodeRoles(protocol)
  for (const role of several.length > 1 ? several : []) symmetric ??= await reduceBy({ symmetry: [role] })
  const ordered = await reduceBy({ partialOrder: true })
  const roles = symmetric?.statistics.reductions?.symmetry?.roles
  if (roles && ordered) await reduceBy({ symmetry: roles, partialOrder: true })
  const { distinct, generated } = full.statistics
  // Counterexamples come from the check without reductions, because it also looks for the fewest faults.
  const shown = symmetric ?? ordered ?? full
  const properties = { ...shown.properties, ...verdictsWithTrace(full) }
  return noteReductions(
    { ...shown, properties },
    {
      ...(ordered && { partialOrder: partialOrderOf(ordered) }),
      full: { distinct, generated },
      ...(refused.size > 0 && { refused: [...refused] }),
    },
  )
}

function compare(protocol: Protocol, full: CheckReport, reduced: CheckReport): void {
  for (const [name, { verdict }] of Object.entries(full.properties)) {
    const other = reduced.properties[name].verdict
    // A limit may have stopped only one of the two searches.
    if (other === verdict || other === 'unknown' || verdict === 'unknown') continue
    throw new ProtocolError(
      `"${protocol.name}": the reductions change the verdict on "${name}": ${verdict} in full, ${other} reduced. ` +
        'This is a fault of the checker; check without reductions, and please report it.',
    )
  }
}

function partialOrderOf({ statistics: { distinct, generated, reductions } }: CheckReport) {
  return { reduced: reductions?.partialOrder?.reduced ?? 0, distinct, generated }
}
