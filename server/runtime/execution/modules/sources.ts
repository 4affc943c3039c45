/** Where modules get their code: from the parent of the kernel, which has the compiler, or from a record of its answers. */

import { importingFolder } from '../../language/project/plugAndPlay.js'
import { modifiedTime } from '../files.js'
import type { Answer, Question } from '../kernel/kernelMessages.js'

export interface Sources {
  ask(question: Question): Promise<Answer>
  modified(path: string): number
  /** The folder from which to resolve the packages imported by a file in `folder`. */
  packagesFor(folder: string): string
}

/** The kernel's import resolutions and compiled files, recorded so that a helper thread loads exactly the same code. */
export type Recorded = ReadonlyMap<string, Answer>

const keyOf = (question: Question): string =>
  'source' in question
    ? question.source
    : `${question.importer}\n${question.specifier}${question.isLazy ? '\nlazy' : ''}`

/** Gets the code of modules through `ask`. @param record receives the answers, for helper threads to reuse */
export const localSources = (ask: Sources['ask'], record?: Map<string, Answer>): Sources => ({
  async ask(question) {
    const answer = await ask(question)
    record?.set(keyOf(question), answer)
    return answer
  },
  modified: modifiedTime,
  packagesFor: importingFolder,
})

/**
 * Gets the code of modules from the kernel's recorded answers.
 * @param packages folder with the packages, if the record was made on another computer
 */
export const recordedSources = (record: Recorded, packages: string | undefined): Sources => ({
  async ask(question) {
    const answer = record.get(keyOf(question))
    if (answer) return answer
    throw new Error(`${'source' in question ? question.source : question.specifier} was not sent with the cells.`)
  },
  modified: () => 0,
  packagesFor: (folder) => packages ?? importingFolder(folder),
})
