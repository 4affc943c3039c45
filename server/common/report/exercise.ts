/** The reports of exercises. */

/** A report that the cell of an exercise may show. */
export interface MayBeInExercise {
  /** True in the output of an exercise. The report then fails neither its cell nor the run. */
  readonly inExercise?: true
}

export const isInExercise = (report: object): boolean => 'inExercise' in report

/** Last output of a cell that is an exercise. */
export interface ExerciseReport {
  readonly type: 'exercise'
  readonly version: 1
  /** True if the cell has judged something, every report is as expected, and no value has `right: false`. */
  readonly solved: boolean
}
