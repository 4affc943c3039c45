/** What a row of the table of caveats has. */

import type { Assumption } from '../../report/assumptions.js'
import type { RetiredAssumption, RetiredUntested } from '../../report/caveats/retired.js'
import type { Note, Untested } from '../../report/untested.js'

/** What else a verdict assumes, and which roles are made of `async` code. */
interface Setting {
  readonly all: readonly Assumption[]
  readonly roles: Readonly<Record<string, 'handler' | 'service' | undefined>>
}

/** The part of a row for an {@link Assumption}. */
export interface Assumed<Of> {
  text(assumption: Of): string
  /** The phrase on the line of a verdict. Only sizes, faults and bounds have one: the rest is under *Details*. */
  brief?(assumption: Of, all: readonly Assumption[]): string | false
  /** What every `holds` has then not tested, if the assumption may remove the very behaviour that it is about. */
  implies?(assumption: Of, setting: Setting): Untested[]
  /** True if only a search finds out that it applies. A report that rests on several searches needs those of all. */
  readonly isFound?: true
  /** True if it replaces the application around a machine, which it does in a simulation, too. */
  readonly isStandIn?: true
}

/** The part of a row for an {@link Untested}. */
export interface Noted<Of> {
  /** The phrase in the line of the verdict. */
  note(untested: Of): Note
  /** What to do. Absent if the note says it all, or if another part of the report has the warning. */
  warning?(untested: Of, property: string): string
  /**
   * What becomes of a `holds`. `vacuous`: it is a fact that the property has tested nothing. `unknown`: the verdict
   * depends on something that the check has fixed, replaced or skipped, or on a question that it could not answer.
   * Without it, the verdict is only narrower than it seems.
   */
  readonly outcome?: 'vacuous' | 'unknown'
}

export type Rows<A extends Assumption, U extends Untested> = {
  readonly [Kind in A['kind']]: Assumed<A & { kind: Kind }>
} & {
  readonly [Kind in U['kind']]: Noted<U & { kind: Kind }>
}

export type CaveatTable = Rows<Exclude<Assumption, RetiredAssumption>, Exclude<Untested, RetiredUntested>>

/** Returns a function that gives these traits to some rows. */
const having =
  (traits: Pick<Assumed<never>, 'isFound' | 'isStandIn'>) =>
  <Kinds extends keyof CaveatTable>(rows: Pick<CaveatTable, Kinds>) =>
    Object.fromEntries(Object.entries<object>(rows).map(([kind, row]) => [kind, { ...traits, ...row }])) as typeof rows

export const found = having({ isFound: true })
export const standIns = having({ isFound: true, isStandIn: true })

export const perRole = <Kind>({ kind, role }: { kind: Kind; role: string }) => [{ kind, role }]
export const perName = <Kind>({ kind, names }: { kind: Kind; names: string[] }) => names.map((name) => ({ kind, name }))

/** A view translates the phrase when it shows it. */
export const l10n = { t: (...note: Note): Note => note }
