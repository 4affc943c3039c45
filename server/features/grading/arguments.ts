/** The arguments and the help of `grade` and `handout`. */
import { defaultMemory, memory } from '../../frontends/terminal/arguments/options.js'
import { type ArgumentsOf, row } from '../../frontends/terminal/arguments/row.js'
import { atLeast, matching, type Reader, secondsOf } from '../../frontends/terminal/arguments/values.js'

const pointsOf: Reader<number[]> = (text, flag) => {
  const parts = text.split(',')
  if (parts.every((part) => /^\d{1,9}(\.\d+)?$/.test(part.trim()))) return parts.map(Number)
  throw new Error(`${flag} takes numbers that are separated by commas, such as 10,20,2.5, not "${text}".`)
}

export const grade = row({
  summary: "judge students' work, by running their code",
  operands: ['FILE', 'SUBMISSIONS'],
  note: "SUBMISSIONS is a folder or a zip with each student's work, as from Canvas or Moodle, or one file.",
  misuse: "Name the teacher's notebook, and the folder or archive of submissions",
  options: {
    folder: {
      value: 'FOLDER',
      read: matching(/./s, 'the name of a folder'),
      help: 'folder for the tables and the counterexamples',
      default: 'grades',
    },
    stage: { value: 'N', read: atLeast(0), help: 'judge only the stage or exercise N', otherwise: 'all' },
    points: {
      value: 'LIST',
      read: pointsOf,
      help: 'points of all stages or exercises, separated by commas: 10,20,30',
      otherwise: 'one each',
    },
    gradescope: { help: "take SUBMISSIONS for one student's folder, and also write Gradescope's results.json" },
    jobs: { value: 'N', short: 'j', read: atLeast(1), help: 'judge N submissions in parallel', default: '1' },
    timeout: { value: 'SECONDS', read: secondsOf, help: 'time limit for each stage or exercise', otherwise: '120' },
    memory,
  },
  parse: ({ timeout, memory, ...values }, [file, submissions]) => ({
    file,
    submissions,
    ...values,
    timeoutSeconds: timeout ?? 120,
    memoryLimitBytes: memory ?? defaultMemory(values.jobs),
    // By default, Gradescope ends a run after 10 minutes.
    totalSeconds: values.gradescope && timeout === undefined ? 540 : undefined,
  }),
})

export type GradeCommand = ArgumentsOf<typeof grade>

export const handout = row({
  summary: 'copy a lab or a lesson for students, without solutions',
  operands: ['FILE', 'FOLDER'],
  misuse: 'Name a notebook, and the folder for its copy',
  options: { memory },
  parse: ({ memory }, [file, folder]) => ({ file, folder, memoryLimitBytes: memory ?? defaultMemory(1) }),
})

export type HandoutCommand = ArgumentsOf<typeof handout>
