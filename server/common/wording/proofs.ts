/** The words around the facts of a proof, the same in the editor, the terminal and the answers to assistants. */

import type { ProofReason, ProofReport } from '../report/proof.js'
import type { CheckReport, PropertyReport } from '../report/report.js'
import { sumOf } from '../util/collections.js'
import { l10n } from '../util/l10n.js'

export type ProvedProperty = Pick<PropertyReport, 'kind'> & { readonly proof: ProofReport }

/** The properties that hold by a proof. */
export const provedIn = ({ properties }: Pick<CheckReport, 'properties'>): [string, ProvedProperty][] =>
  Object.entries(properties).filter(
    (entry): entry is [string, PropertyReport & ProvedProperty] =>
      entry[1].verdict === 'holds' && entry[1].proof !== undefined,
  )

/** Introduces the reasons. */
export const argumentText = (property: ProvedProperty): string =>
  property.proof.reasons.length > 0
    ? `${methodText(property)} ${l10n.t('Within the bounds of this check:')}`
    : methodText(property)

function methodText({ kind, proof: { facts, reasons } }: ProvedProperty): string {
  if (facts === 0)
    return kind === 'step'
      ? l10n.t('It is true of every step that a node can take, in all states that the others can then be in.')
      : l10n.t('It is true however the states of the nodes are combined, as long as each two can occur together.')
  const omitted = facts - sumOf(reasons, ({ similar }) => 1 + similar)
  if (reasons.length === 0) return l10n.t('The facts of this proof cannot be put into words.')
  return omitted > 0
    ? l10n.t('The proof rules out a violation with the facts below, and {0} more.', omitted)
    : l10n.t('The proof rules out a violation with the facts below.')
}

export const similarText = ({ similar }: ProofReason): string =>
  similar > 0 ? l10n.t('(and {0} similar)', similar) : ''

/** A reason in one line of plain text. */
export function proofReasonText(reason: ProofReason): string {
  const transitions = reason.transitions.map(({ words }) => words).join('; ')
  return [reason.text, similarText(reason), transitions && `See: ${transitions}`].filter(Boolean).join(' ')
}
