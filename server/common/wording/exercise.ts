/** Exercises. Their checks expect the verdicts of a right answer, but a wrong answer is no failure. */

import type { ExerciseReport, MayBeInExercise } from '../report/exercise.js'
import { l10n } from '../util/l10n.js'
import type { Heading } from './blocks/block.js'
import type { Tone } from './headline.js'

export const exerciseHeading = ({ solved }: ExerciseReport): Heading =>
  solved
    ? { type: 'heading', tone: 'good', text: l10n.t('Solved'), notes: [] }
    : {
        type: 'heading',
        tone: undefined,
        text: l10n.t('Not solved yet'),
        notes: [l10n.t('Change the lines marked ←, and run the cell again.')],
      }

/** Nothing is red in an exercise: a violation is either a part of the right answer, or a hint towards it. */
export const toneIn = ({ inExercise }: MayBeInExercise, tone: Tone | undefined): Tone | undefined =>
  inExercise && tone === 'bad' ? undefined : tone

/** The heading of a report, or of one of its findings. In an exercise, an unexpected result has no colour. */
export function headingIn<Said extends Pick<Heading, 'tone' | 'text' | 'asExpected'>>(
  report: MayBeInExercise & { readonly asExpected: boolean },
  heading: Said,
): Said {
  return report.inExercise && !(heading.asExpected ?? report.asExpected)
    ? { ...heading, tone: undefined }
    : { ...heading, tone: toneIn(report, heading.tone) }
}
