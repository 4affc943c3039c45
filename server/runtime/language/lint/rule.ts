/** Types of a lint rule and of its findings. */
import type { MachineIndex } from '../machines/machineIndex.js'
import type { Place } from '../machines/reading/place.js'
import type { TextChange } from '../textChanges.js'
import type { Functions } from './functions.js'

export type Severity = 'error' | 'warning' | 'information' | 'hint'

export interface Rule {
  /** Code of the rule, such as `PN101`. Its page is `extension/rules/PN101.md`. */
  readonly code: `PN${number}`
  /** Name of the rule, such as `unreachable-state`. An ignore comment may give the name in place of the code. */
  readonly name: string
  /** Severity, unless the settings give another. */
  readonly severity: Severity
  find(notebook: LintedNotebook): Iterable<Finding>
}

/** Input of a rule. */
export interface LintedNotebook {
  readonly index: MachineIndex
  readonly functions: Functions
}

export interface Finding extends Place {
  /** The problem and what to do about it, in a sentence or two. */
  readonly message: string
  /** Quick fix, if the right edit is unambiguous. */
  readonly fix?: Fix
  /**
   * Set if the code may work as it is meant to, so that the `lint` command must not fail. The editor still underlines
   * `possible` harm with the severity of the rule.
   */
  readonly harm?: 'none' | 'possible' | undefined
  /** Set for what is evidently a slip of writing. The editor shows it as an error, unless the settings give a severity. */
  readonly isEvident?: boolean
  /** Set for an option of a machine that this notebook does not use. In a file it is not reported: another notebook may. */
  readonly isUnusedOption?: boolean
  /** The finding at the place that needs the edit, if that is elsewhere. The editor shows it instead, if it is the user's. */
  readonly cause?: Finding | undefined
}

export interface Fix {
  /** Title in a menu: `Make "votedFor" durable`. */
  readonly title: string
  readonly edits: readonly Edit[]
}

/** The `fix` of a finding, made of changes of one text; none without changes. */
export function fixIn(
  { source }: Place,
  title: string,
  ...changes: (TextChange | readonly TextChange[])[]
): { fix?: Fix } {
  const edits = changes.flat().map((change) => ({ ...change, source }))
  return edits.length > 0 ? { fix: { title, edits } } : {}
}

/** Replacement of a range. An empty range makes it an insertion. */
export interface Edit extends Place {
  readonly text: string
}
