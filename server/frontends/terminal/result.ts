/** Result of a run: the JSON document and the exit code. */

import { checksOf } from '../../common/report/checkTable.js'
import type { DoubtReport } from '../../common/report/doubt.js'
import { isInExercise } from '../../common/report/exercise.js'
import type { FrontierProperty, FrontierReport } from '../../common/report/frontier.js'
import { isOpen } from '../../common/report/outcome.js'
import type { CellOutput, OutputKind, Reports } from '../../common/report/output.js'
import type { CheckReport, PropertyReport } from '../../common/report/report.js'
import type { SimulatedProperty, SimulationReport, SweepReport } from '../../common/report/simulation/simulation.js'
import { doubtFindings } from '../../common/wording/doubt.js'
import type { FileCell } from './notebookFile.js'

/** Document that `--json` prints. */
export interface RunDocument {
  readonly version: 1
  /** All notebooks that the run was to examine, also those that it did not get to. */
  readonly notebooks: readonly NotebookResult[]
  /** Errors of the run as a whole; `undefined` if there are none. */
  readonly errors?: readonly RunError[]
  /** The shards that this document covers; `undefined` if it covers a whole run. */
  readonly shards?: Shards
  readonly exitCode: ExitCode
}

/** Some shards of a run: one for `run --shard`, or those that `merge` has found while others were missing. */
export interface Shards {
  /** Numbers of the shards, from 1 to `count`. */
  readonly numbers: readonly number[]
  readonly count: number
  /** Digest of the paths and code of all notebooks, and of `--grep`. It is the same for all shards of a run. */
  readonly selection: string
  /** The value of `--grep`, if at least one shard must have a matching protocol. */
  readonly grep?: string
  /** After `merge`: the exit code of these shards alone. */
  readonly exitCode?: ExitCode
}

/** Something that cut a run short or made it fail, and that belongs to no notebook. */
export interface RunError {
  /** `Interrupted`, `InputError`, `WriteError`, `InternalError` or `MissingShard`. */
  readonly name: string
  readonly message: string
}

/** Document that `--json` prints for `lint` and `types`. */
export interface ProblemsDocument {
  readonly version: 1
  readonly notebooks: readonly {
    readonly file: string
    /** True if there are no errors. */
    readonly ok: boolean
    /** True if the run ended before it had examined the notebook. */
    readonly notRun?: true
    readonly problems: readonly Problem[]
  }[]
  /** Errors of the run as a whole; `undefined` if there are none. */
  readonly errors?: readonly RunError[]
  readonly exitCode: ExitCode
}

interface Problem {
  readonly file: string
  /** Place in the file, from 1; `undefined` if the problem concerns the whole file. */
  readonly line?: number | undefined
  readonly column?: number | undefined
  readonly endLine?: number | undefined
  readonly endColumn?: number | undefined
  readonly severity: 'error' | 'warning' | 'note'
  /** Code of the lint rule or of the TypeScript error. */
  readonly code: string
  readonly message: string
}

export interface NotebookResult {
  readonly file: string
  /** Duration of the run. */
  readonly seconds: number
  /** True if every cell ran to its end and every check was as expected. */
  readonly ok: boolean
  /** True if nothing ran, because the results of an earlier run are still valid. */
  readonly cached?: true
  /** True if the run ended before the notebook began. `errors` says so, too. */
  readonly notRun?: true
  /** Cells that an interruption, the timeout or a dead kernel cut short or kept from running. `errors` says why. */
  readonly unfinishedCells?: readonly UnfinishedCell[]
  readonly checks: readonly CheckResult[]
  readonly frontiers: readonly FrontierResult[]
  /** Reports of `doubt`, with the line of the cell. Documents of earlier versions lack the list. */
  readonly doubts?: readonly (DoubtReport & { readonly line: number })[]
  /** Reports of `simulate`, with the line of the cell. */
  readonly simulations: readonly (SimulationReport & { readonly line: number })[]
  /** Reports of `sweep`, with the line of the cell. */
  readonly sweeps: readonly (SweepReport & { readonly line: number })[]
  /** The exercises that have run, with the line of the cell; `undefined` if there are none. */
  readonly exercises?: readonly ExerciseResult[]
  readonly errors: readonly ErrorResult[]
  /** Type errors that do not fail the run. With `--types fail` they are in `errors`. */
  readonly typeErrors: readonly ErrorResult[]
}

export interface ExerciseResult {
  /** First line of the cell in the notebook's file, from 1. */
  readonly line: number
  readonly solved: boolean
}

export interface UnfinishedCell {
  /** First line of the cell in the notebook's file, from 1. */
  readonly line: number
  /** True if the cell was cut short, false if it did not run. */
  readonly began: boolean
}

/** A notebook that has run. */
export interface FinishedNotebook {
  readonly result: NotebookResult
  /** Code cells when the run began. Empty if the notebook could not be read. */
  readonly cells: readonly FileCell[]
  /** All that its cells have shown, in order. Absent after `merge`, because the JSON document has only the reports. */
  readonly outputs?: readonly PlacedOutput[]
  /** The cells that the command has not asked for, as with `--grep`, and that have not run. */
  readonly skipped?: readonly FileCell[]
}

export interface PlacedOutput {
  readonly output: CellOutput
  /** First line of the cell, in the notebook's file, from 1. */
  readonly line: number
}

export interface CheckResult extends CheckReport {
  /** First line of the cell that made the check, in the notebook's file, from 1. */
  readonly line: number
}

export interface FrontierResult extends FrontierReport {
  /** First line of the cell that made the report, in the notebook's file, from 1. */
  readonly line: number
}

export interface ErrorResult {
  /** File with the error: the notebook, or a file that it imports. */
  readonly file: string
  /** Line, from 1; `undefined` if the error concerns the whole file. */
  readonly line?: number
  readonly column?: number
  readonly name: string
  readonly message: string
}

/** 0: as expected. 1: not as expected. 2: bad input. 3: unknown or vacuous. 130: interrupted. */
export type ExitCode = 0 | 1 | 2 | 3 | 130

const precedence: readonly ExitCode[] = [130, 2, 1, 3]

/** Exit code with the highest precedence; 0 if there is none. */
export const worstOf = (codes: readonly ExitCode[]): ExitCode => precedence.find((code) => codes.includes(code)) ?? 0

/** Exit code of a simulation. */
export const codeOfSimulation = ({ asExpected, properties }: SimulationReport): ExitCode =>
  asExpected ? 0 : codeOfUnexpected(Object.values<SimulatedProperty>(properties))

const codeOfUnexpected = (properties: readonly Pick<SimulatedProperty, 'asExpected' | 'judgement'>[]): ExitCode =>
  properties.some(({ asExpected, judgement }) => !asExpected && judgement !== 'not judged') ? 1 : 3

/** Exit code of a sweep; `undefined` without `expect`, because a sweep may be meant to show violations. */
function codeOfSweep({ asExpected, points }: SweepReport): ExitCode | undefined {
  if (asExpected === undefined) return undefined
  return asExpected ? 0 : codeOfUnexpected(points.flatMap(({ expectations = {} }) => Object.values(expectations)))
}

/** Exit code of a check. */
function codeOfCheck({ asExpected, properties }: CheckReport): ExitCode {
  if (asExpected) return 0
  const unexpected = Object.values<PropertyReport>(properties).filter((property) => !property.asExpected)
  return unexpected.every(isOpen) ? 3 : 1
}

/**
 * Exit code of a frontier. A property with undecided budgets is open, because one of them may be the smallest that
 * breaks it.
 */
function codeOfFrontier({ asExpected, properties }: FrontierReport): ExitCode {
  if (asExpected) return 0
  const unexpected = Object.values<FrontierProperty>(properties).filter((property) => !property.asExpected)
  return unexpected.some(({ unknown, mayBeVacuous }) => unknown.length === 0 && !mayBeVacuous) ? 1 : 3
}

/** Exit code of a doubt. It is open if only undecided mutants are missing from `expect`. */
function codeOfDoubt(report: DoubtReport): ExitCode {
  if (report.asExpected) return 0
  return doubtFindings(report).some(({ kind, isUnexpected }) => isUnexpected && kind !== 'undecided') ? 1 : 3
}

/** Lists of reports in the JSON document. */
export type ReportLists = Required<Pick<NotebookResult, 'checks' | 'frontiers' | 'doubts' | 'simulations' | 'sweeps'>>

interface Documented<Kind extends OutputKind> {
  /** The list of the JSON document that holds this kind of report. */
  readonly list: keyof ReportLists
  /** Exit code of a report; `undefined` if it is not judged. */
  readonly codeOf: (report: Reports[Kind]) => ExitCode | undefined
}

/** Place of each kind of report in the JSON document; `undefined` if it has none. */
export const documented: { readonly [Kind in OutputKind]: Documented<Kind> | undefined } = {
  check: { list: 'checks', codeOf: codeOfCheck },
  frontier: { list: 'frontiers', codeOf: codeOfFrontier },
  simulation: { list: 'simulations', codeOf: codeOfSimulation },
  sweep: { list: 'sweeps', codeOf: codeOfSweep },
  doubt: { list: 'doubts', codeOf: codeOfDoubt },
  // Its rows are listed as checks.
  checkTable: undefined,
  exploration: undefined,
  playback: undefined,
  plots: undefined,
  logReport: undefined,
  protocol: undefined,
  exercise: undefined,
}

/** Exit code of a report; `undefined` if it is not judged, as in an exercise. */
export function codeOfReport<Kind extends OutputKind>(kind: Kind, report: Reports[Kind]): ExitCode | undefined {
  if (isInExercise(report)) return undefined
  return kind === 'checkTable' ? worstOf(checksOf(report).map(codeOfCheck)) : documented[kind]?.codeOf(report)
}

/** The result without the reports of exercises, which make no claim about the notebook. */
export function outsideExercises(result: NotebookResult): NotebookResult {
  const outside = <Report extends object>(reports: readonly Report[]) => reports.filter((each) => !isInExercise(each))
  const { checks, frontiers, doubts = [], simulations, sweeps } = result
  return {
    ...result,
    checks: outside(checks),
    frontiers: outside(frontiers),
    doubts: outside(doubts),
    simulations: outside(simulations),
    sweeps: outside(sweeps),
  }
}

/** All reports of a notebook, in the order of their cells. */
export const reportsInOrder = ({ checks, frontiers, doubts = [], simulations, sweeps }: NotebookResult) =>
  [...checks, ...frontiers, ...doubts, ...simulations, ...sweeps].sort((one, other) => one.line - other.line)
