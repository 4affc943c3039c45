/** What a strategy may propose about a property, a run or a proof, and which of these proposals are accepted. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport, PropertyReport, Restriction } from '../../../common/report/report.js'
import { isImplied } from '../../properties/index.js'
import { prefixOf } from '../../semantics/index.js'
import type { Attempt } from '../attempts/attempt.js'
import { changedFields } from './sameModel.js'

/** A search of a strategy. It has a report once it has ended. */
export interface Source {
  readonly attempt: Attempt
  readonly report: CheckReport | undefined
}

/** How the search behind a proof differs from the full search, and what it has seen beside its property. */
export interface ProofGuarantees {
  /** No node throws in the runs that it covers. */
  readonly rulesOutErrors?: boolean
  /** The declared restrictions that it drops. Its model has more runs, so only a `holds` carries over. */
  readonly without?: readonly Restriction[]
  /** It covers any number of messages in flight, even if `within` counts them. */
  readonly anyMessages?: true
  readonly ignoresWithin?: boolean
  /** It merges states whose counters differ only by a common offset. */
  readonly shiftsCounters?: true
  /** It has searched the states just outside `within`. */
  readonly looksBeyondBound?: true
}

export interface Evidence {
  readonly property: string
  /** With a trace, this is a run. Otherwise it is a proof: a complete search, which a bound may leave `unknown`. */
  readonly found: PropertyReport
  readonly source: Source & { readonly report: CheckReport }
  /** Only a proof has these. */
  readonly guarantees?: ProofGuarantees
  /** True if it rests on a conjecture about counters, which a search of concrete states may refute. */
  readonly isGuess?: boolean
  /** For a loop with rising counters: how many rounds of it have really been taken. */
  readonly rounds?: number
  /** True if another search may say more, so that this ends none of them. */
  readonly isFallback?: boolean
}

/** The counterexamples and witnesses of a search. */
export const runsOf = (source: Source | undefined): Evidence[] => evidenceOf(source).filter(({ found }) => found.trace)

/** The verdicts of a search that have no run. */
export const proofsOf = (source: Source | undefined, guarantees: ProofGuarantees): Evidence[] =>
  evidenceOf(source).flatMap((each) => (each.found.trace ? [] : { ...each, guarantees }))

function evidenceOf(source: Source | undefined): Evidence[] {
  const { attempt, report } = source ?? {}
  if (!attempt || !report) return []
  return Object.entries(report.properties).map(([property, found]) => ({
    property,
    found,
    source: { attempt, report },
  }))
}

/** Those proposals that are evidence about the protocol of an attempt. */
export async function acceptedAmong(proposed: readonly Evidence[], attempt: Attempt): Promise<Evidence[]> {
  const accepted: Evidence[] = []
  for (const each of proposed) {
    const { trace } = each.found
    const isAccepted = trace
      ? trace.property === each.property &&
        !(attempt.isMain && (await attempt.gate.faultOf(trace, each.source.attempt.protocol)))
      : isProof(each, attempt)
    if (isAccepted) accepted.push(each)
  }
  return accepted
}

function isProof({ property, found, source, guarantees }: Evidence, { protocol, declared, gate }: Attempt): boolean {
  const searched = source.attempt.protocol
  if (!guarantees || !coversRunsOf(searched, guarantees, protocol, declared)) return false
  const asked = protocol.properties[property]
  if (!asked || !(searched.properties[property] === asked || isImplied(asked))) return false
  const isLooser = Boolean(guarantees.without?.length)
  // An error in a looser model may not be real, and reports omit an unknown `noUnhandledError`.
  if (isLooser && (found.verdict !== 'holds' || !guarantees.rulesOutErrors)) return false
  return found.verdict === 'unknown' || gate.ledger.has(declared, property)
}

/** The fields of a protocol that change if a restriction is dropped. */
const fieldsOf: Readonly<Record<Restriction, readonly (keyof Protocol)[]>> = {
  fifo: ['network'],
  timing: ['timing', 'faults'],
  prematureTimeouts: ['prematureTimeouts'],
  from: [],
}

/** Does a searched protocol differ from the original only as its guarantees say? Each of these ways adds runs. */
function coversRunsOf(
  searched: Protocol,
  guarantees: ProofGuarantees,
  original: Protocol,
  declared: Protocol,
): boolean {
  const { without = [], anyMessages, ignoresWithin, shiftsCounters } = guarantees
  const excused: PropertyKey[] = [
    ...without.flatMap((each) => fieldsOf[each]),
    ...(anyMessages || ignoresWithin ? ['within'] : []),
    ...(shiftsCounters ? ['growing'] : []),
  ]
  return (
    prefixOf(searched) === (without.includes('from') ? undefined : prefixOf(original)) &&
    changedFields(searched, original, declared).every((field) => excused.includes(field))
  )
}
