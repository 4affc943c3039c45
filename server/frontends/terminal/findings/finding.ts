/** What a run has found, in the terms that all reporters share. */
import { isAbsolute, relative, resolve, sep } from 'node:path'
import { plural } from '../../../common/util/amounts.js'
import { withSigns } from '../../../common/util/printable.js'
import type { RunError } from '../result.js'

/** A range of a file. Lines and columns count from 1. The end is the place after the last character. */
export interface FileRange {
  readonly file: string
  /** `undefined` if the finding is about the whole file. */
  readonly line?: number
  readonly column?: number
  readonly endLine?: number
  readonly endColumn?: number
}

/** A problem to report: a violated property, an error, or a lint or type diagnostic. */
export interface Finding extends FileRange {
  /**
   * Kind of the finding: `violated`, `unexpected`, `unknown`, the name of an error such as `TypeError`, or the code of a
   * rule or of a type error.
   */
  readonly rule: string
  readonly severity: Severity
  /** A few words that name the finding. */
  readonly title: string
  /** The reason, in a sentence or two. */
  readonly text: string
  /** Steps of the run that shows the finding. Empty if there is no such run. */
  readonly steps: readonly FindingStep[]
  /** True if the last step violates the property. False if only the run as a whole does, as with a lasso. */
  readonly endsWrong: boolean
}

export type Severity = 'error' | 'warning' | 'note'

export interface FindingStep {
  readonly text: string
  /** Place of the transition that the step took, or of the fault or setting that allows the step. */
  readonly place: FileRange
  /** False if the violation does not depend on this step. */
  readonly matters: boolean
}

/** One property of one report. */
export interface Claim {
  /** Name that no other claim of the notebook has. */
  readonly name: string
  /** `undefined` if the property is as expected. */
  readonly finding?: Finding
  /** For a property that holds within bounds, or was not fully tested: `holds only for term ≤ 2`. */
  readonly bounded?: string
}

export interface ExaminedNotebook {
  readonly file: string
  /** Duration of the run. */
  readonly seconds: number
  /** Set if the notebook did not begin, or did not get to its end. One of its errors says why. */
  readonly cut?: 'notRun' | 'unfinished'
  readonly claims: readonly Claim[]
  /** Errors of the notebook and its types. */
  readonly errors: readonly Finding[]
  /** Locations that help explain a result, but are not errors themselves. */
  readonly notes?: readonly Finding[]
}

/** Input of the reporters. */
export interface Examined {
  readonly notebooks: readonly ExaminedNotebook[]
  /** Errors of the run as a whole. Default: none. */
  readonly errors?: readonly RunError[]
  readonly exitCode: number
  /** Version of the CLI. */
  readonly version: string
  /** Root folder of the repository. */
  readonly root: string
}

export const severities: readonly Severity[] = ['error', 'warning', 'note']

/** A run that stops at a violation leaves other properties unreached or unjudged, so these rules sort after it. */
const consequences = ['unexpected', 'unknown']

/** Sorts the most severe first. */
export const bySeverity = (one: Finding, other: Finding): number =>
  severities.indexOf(one.severity) - severities.indexOf(other.severity) ||
  consequences.indexOf(one.rule) - consequences.indexOf(other.rule)

/** All findings of a notebook, the most severe first. */
export const findingsOf = ({ claims, errors, notes = [] }: ExaminedNotebook): readonly Finding[] =>
  [...errors, ...claims.flatMap(({ finding }) => finding ?? []), ...notes].sort(bySeverity)

/** `file:line`, or the file alone. */
export const placeText = ({ file, line }: FileRange): string => (line === undefined ? file : `${file}:${line}`)

/**
 * Path of a file from the root of its repository, with slashes. Services that show results beside the code expect it,
 * also if the CLI runs in another folder. A file outside of the repository has its absolute path.
 */
export function repositoryPath(file: string, root: string): string {
  const path = relative(root, resolve(file))
  const isOutside = isAbsolute(path) || path.split(sep)[0] === '..'
  return (isOutside ? resolve(file) : path).replaceAll(sep, '/')
}

// Lists the steps of a finding.

export interface ListedSteps {
  /** Sentence about the steps that are not listed; `undefined` if all are. */
  readonly left?: string
  readonly steps: readonly { readonly number: number; readonly text: string }[]
}

/**
 * The last steps of a finding, each with its place.
 * @param max maximum number of steps
 */
export function listedSteps({ steps }: Finding, max = 50): ListedSteps {
  const left = Math.max(0, steps.length - max)
  return {
    ...(left > 0 && { left: `The first ${plural(left, 'step is', 'steps are')} not shown.` }),
    steps: steps.slice(left).map(({ text, place }, index) => ({
      number: left + index + 1,
      text: withSigns(`${text} (${placeText(place)})`),
    })),
  }
}

/** The last steps of a finding, one in each line. */
export function stepLines(finding: Finding, max?: number): string[] {
  const { left, steps } = listedSteps(finding, max)
  return [...(left ? [left] : []), ...steps.map(({ number, text }) => `${number}. ${text}`)]
}
