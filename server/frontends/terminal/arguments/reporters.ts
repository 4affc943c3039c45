/** Reads which reporters the user asks for. */
import { nearest } from '../../../../protocols/model/validation/nearest.js'

export const reporterNames = ['text', 'json', 'junit', 'github', 'markdown', 'sarif', 'html'] as const

export type ReporterName = (typeof reporterNames)[number]

export interface ReporterChoice {
  readonly name: ReporterName
  /** File that the report is written to. Default: the standard output. */
  readonly file?: string
}

/** Reporters that can share the standard output. All others print a document that has to stand alone. */
const sharing: readonly ReporterName[] = ['text', 'github']

/**
 * Reporters for the values of `--reporter`, such as `text` and `junit=report.xml`. If none of them prints, `text` does,
 * so that a log always says what happened.
 *
 * Throws an error if the values make no sense.
 */
export function reportersOf(values: readonly string[]): ReporterChoice[] {
  const choices = [...new Set(values)].map(reporterOf)
  const printed = choices.filter(({ file }) => file === undefined)
  const alone = printed.find(({ name }) => !sharing.includes(name))
  if (alone && printed.length > 1) {
    throw new Error(
      `Only ${alone.name} or ${printed.find((each) => each !== alone)?.name} can be printed, not both: write one into a file, as in --reporter ${alone.name}=FILE`,
    )
  }
  return printed.length > 0 ? choices : [{ name: 'text' }, ...choices]
}

function reporterOf(value: string): ReporterChoice {
  const [, wanted = '', file] = /^([^=]*)(?:=(.*))?$/s.exec(value) ?? []
  const name = reporterNames.find((each) => each === wanted)
  if (!name) {
    const parts = wanted.split(',')
    if (parts.length > 1)
      throw new Error(`Give each reporter its own option: ${parts.map((part) => `--reporter ${part}`).join(' ')}`)
    const meant = nearest(wanted, reporterNames)
    throw new Error(
      `There is no reporter "${wanted}"${meant ? `; did you mean ${meant}?` : ''} There are ${reporterNames.join(', ')}.`,
    )
  }
  if (file === '') throw new Error(`--reporter ${name}= needs the name of a file.`)
  return { name, ...(file !== undefined && { file }) }
}
