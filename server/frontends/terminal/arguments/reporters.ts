/** Reads which reporters the user asks for. */

import { nearest } from '../../../../protocols/model/validation/nearest.js'
import { printableJson } from '../../../common/util/printable.js'
import { matching } from '../../../runtime/execution/ownFiles.js'
import type { ReporterChoice, Reporters } from '../ending/reporting.js'
import { isDocument } from '../exporting/documentMark.js'

export const coreReporters = {
  text: {
    sharesOutput: true,
    // Cells print what they like, but some line is the place of a result, a notebook's summary, or our own message.
    isOwn: matching(
      /^(?!(?:--|#|\/\/|\*) )\S.*\.(?:md|markdown)(?::\d+$|:\d+:\d+: |: (?:\d+|no) \w)|^protocol-notebook: | in \d+ notebooks?$/im,
    ),
  },
  json: {
    text: ({ document }) => `${printableJson(document, 2)}\n`,
    isOwn: matching(/^{\s*"version": ?1,\s*"notebooks":/),
  },
  document: {
    text: async (...given) => (await import('../exporting/ranCells.js')).documentOfRun(...given),
    isOwn: isDocument,
  },
} satisfies Reporters

/**
 * Reporters for the values of `--reporter`, such as `text` and `junit=report.xml`. If none of them prints, `text` does,
 * so that a log always says what happened.
 *
 * Throws an error if the values make no sense.
 */
export function reportersOf(values: readonly string[], known: Reporters): ReporterChoice[] {
  const choices = [...new Set(values)].map((value) => reporterOf(value, known))
  const printed = choices.filter(({ file }) => file === undefined)
  const alone = printed.find(({ sharesOutput }) => !sharesOutput)
  if (alone && printed.length > 1) {
    throw new Error(
      `Only ${alone.name} or ${printed.find((each) => each !== alone)?.name} can be printed, not both: write one into a file, as in --reporter ${alone.name}=FILE`,
    )
  }
  return printed.length > 0 ? choices : [reporterOf('text', known), ...choices]
}

function reporterOf(value: string, known: Reporters): ReporterChoice {
  const reporterNames = Object.keys(known)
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
  return { ...known[name], name, ...(file !== undefined && { file }) }
}
