/** What the syntax of a cell says. Code in comments and in strings does not count. */
import type { RequestOf } from './messages.js'

/** A variable at the top level of a cell, which the cells below can use. */
export interface CellVariable {
  readonly name: string
  /** Line in the cell, from 0. */
  readonly line: number
  /** What it holds, if its declaration shows that. A `variant` is made by `.with(...)`. */
  readonly kind?: 'protocol' | 'variant' | 'scenario'
  /** Variable that a variant is made of. */
  readonly base?: string
  /** The option `name`, if it is a literal. */
  readonly title?: string | undefined
}

/** A call of a function such as `check`. */
interface CellRun {
  readonly name: string
  /** Source of the first argument: `raft` or `raft.with({ ... })`. */
  readonly subject: string
  /** True if the subject uses a parameter, a loop's variable or another name that the cells below cannot see. */
  readonly isLocal: boolean
  /** Line in the cell, from 0. */
  readonly line: number
  readonly hasOptions: boolean
  readonly isAwaited: boolean
}

export interface CellFacts {
  readonly variables: readonly CellVariable[]
  /** Names that the cell declares or imports at its top level. */
  readonly declared: readonly string[]
  /** All identifiers, including those of members. */
  readonly names: readonly string[]
  /** Functions and methods that the cell calls, or imports under another name, which hides their calls. */
  readonly calls: readonly string[]
  readonly runs: readonly CellRun[]
  /** Variables on which the cell calls `.with(...)`. */
  readonly varied: readonly string[]
  /** Names that the cell imports from the library. */
  readonly imported: readonly string[]
  readonly awaits: boolean
  readonly expectsViolation: boolean
}

export const callsAny = ({ calls }: CellFacts, ...names: readonly string[]): boolean =>
  names.some((name) => calls.includes(name))

/** Returns the facts of each text. */
export const cellFacts: RequestOf<{ texts: readonly string[] }, readonly CellFacts[]> = {
  method: 'protocolNotebook/cellFacts',
}
