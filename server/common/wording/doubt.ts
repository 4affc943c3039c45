/** The findings of `doubt`, in words. */
import type { DoubtReport, MutantReport, VariationReport } from '../report/doubt.js'
import { l10n } from '../util/l10n.js'

/** The sections that have findings, worst first. An accepted mutant is no finding. */
export function doubtSections({ mutants, bounds, faults, impossibleFaults, stale = [] }: DoubtReport): DoubtSection[] {
  const left = (wanted: DoubtKind) => mutants.filter(({ outcome, accepted }) => outcome === wanted && !accepted)
  const breaking = (all: readonly VariationReport[]) => all.filter(({ outcome }) => outcome === 'breaks')
  const section = (kind: DoubtKind, title: string, entries: readonly DoubtEntry[] = left(kind)) =>
    entries.length > 0 ? [{ kind, title, entries }] : []
  const impossible = impossibleFaults.map(({ fault, shape, reason }) => ({
    name: shape ? `${fault} (${shape})` : fault,
    text: reason,
  }))
  const gone = stale.map((name) => ({ name, text: 'Remove it from `expect`.' }))
  return [
    ...section('bound', l10n.t('A wider bound breaks the protocol'), breaking(bounds)),
    ...section('narrow', l10n.t('The bound is too narrow for these mutants')),
    ...section('impossible', l10n.t('Declared faults that never happen'), impossible),
    ...section('fault', l10n.t('Undeclared faults that break the protocol'), breaking(faults)),
    ...section('survived', l10n.t('Survivors: a property is missing, or the code is not needed')),
    ...section('undecided', l10n.t('Undecided')),
    ...section('stale', l10n.t('Accepted, but killed or gone'), gone),
  ]
}

/** The findings to mark in the source. An undecided mutant says nothing about its line, unless `expect` lacks it. */
export const doubtFindings = (report: DoubtReport): DoubtFinding[] =>
  doubtSections(report).flatMap(({ kind, entries }) => {
    const isUnexpected = !report.asExpected && !['bound', 'impossible', 'fault'].includes(kind)
    if (kind === 'undecided' && !isUnexpected) return []
    return entries.map((entry) => ({ ...entry, kind, label: labels[kind], isUnexpected }))
  })

export function killsText({ mutants }: DoubtReport): string {
  const killed = mutants.filter(({ outcome }) => outcome === 'killed')
  return l10n.t('The check kills {0} of {1}', killed.length, l10n.count(mutants.length, 'mutant'))
}

// The findings of a doubt, in the order and the words that its text, its view, its marks and the tools share.

/** Label of a single finding of each kind, worst first. */
export const labels = {
  bound: 'A wider bound breaks a property',
  narrow: 'The bound hides a mutant',
  impossible: 'A declared fault never happens',
  fault: 'An undeclared fault breaks a property',
  survived: 'A mutant survives',
  undecided: 'A mutant is undecided',
  stale: 'An accepted mutant is killed or gone',
}

export type DoubtKind = keyof typeof labels

export type DoubtEntry = Pick<MutantReport, 'name' | 'text' | 'code' | 'property' | 'place' | 'at'> &
  Pick<VariationReport, 'trace'>

export interface DoubtSection {
  readonly kind: DoubtKind
  readonly title: string
  readonly entries: readonly DoubtEntry[]
}

export interface DoubtFinding extends DoubtEntry {
  readonly kind: DoubtKind
  readonly label: string
  /** True if the finding contradicts `expect`, and so fails the cell. */
  readonly isUnexpected: boolean
}

/** True for a flaw of the protocol or its check. The other kinds may be the author's intention. */
export const isFlaw = (kind: DoubtKind): boolean => ['bound', 'narrow', 'impossible', 'stale'].includes(kind)
