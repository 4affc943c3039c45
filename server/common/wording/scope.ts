/** How far a verdict goes, and how its line says so. */
import type { BoundReport } from '../report/bounds.js'
import type { Note, Untested } from '../report/untested.js'
import { l10n } from '../util/l10n.js'
import { boundNotes } from './bounds.js'
import { storedNote } from './storedReports.js'

/** The part of a verdict that says how far it goes. */
export interface Scope {
  readonly bounds?: readonly BoundReport[]
  readonly untested?: readonly Untested[]
  readonly notes?: readonly Note[]
  readonly mayBeVacuous?: true
}

/** Phrases for the line of a verdict. */
export const scopeNotes = ({ bounds, notes = [] }: Scope): string[] => [
  ...new Set(notes.map(([phrase, ...texts]) => l10n.t(storedNote(phrase), ...texts))),
  ...boundNotes(bounds),
]
