/** Messages for *Check This Machine*: from a machine in a file of the project to its first notebook. */
import type { NotificationOf, RequestOf } from './messages.js'

/** A machine in a file, or a function that returns one. */
export interface FileMachine {
  /** `default` for a default export without a name, `Class.method` for a method or a field. */
  readonly name: string
  /** Offset of its declaration. */
  readonly start: number
  /** Why no notebook can import it. `enclosed`: it is made inside other code, so `export` alone does not help. */
  readonly obstacle?: 'notExported' | 'enclosed'
  /** Offset at which inserting `export` would make the machine importable. */
  readonly exportAt?: number
}

export interface MachineChoice {
  /** Absolute path of the machine's file. */
  readonly path: string
  /** Name of the machine. Default: the file's main machine, which uses the file's other machines. */
  readonly machine?: string
}

export type FirstNotebook =
  | { readonly path: string; readonly text: string }
  /** The candidates, if the request does not identify exactly one importable machine. */
  | { readonly machines: readonly FileMachine[] }

/** A cheap test, without parsing, that rules out most files with no machine. */
export const mayHaveMachines = (text: string): boolean =>
  /\bcreateMachine\b|\.provide\(\s*\{\s*(\/\/.*\s*)*(actions|actors|guards|delays)\b/.test(text)

/** Returns the machines in the text of a file. */
export const machinesInFile: RequestOf<{ path: string; text: string }, readonly FileMachine[]> = {
  method: 'protocolNotebook/machinesInFile',
}

/** What the trial of a proposed notebook is doing. */
export type TrialStage = 'trying' | 'sampling' | 'reaching' | 'bounding' | 'unloadable'

/** Progress of {@link firstNotebook} for the machine's file at `path`. */
export const trialProgress: NotificationOf<{ path: string; stage: TrialStage }> = {
  method: 'protocolNotebook/trialProgress',
}

/**
 * Returns the path and the text of a notebook that checks a machine; `null` if the TypeScript thread has exited. Writes
 * nothing. In a trusted workspace, it tries the notebook first. Cancelling ends the trial, and gives the notebook so far.
 */
export const firstNotebook: RequestOf<MachineChoice, FirstNotebook | null> = {
  method: 'protocolNotebook/firstNotebook',
}
