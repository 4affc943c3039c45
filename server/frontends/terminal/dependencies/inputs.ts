/** Finds out whether a command reads a file, so that it does not write to it. */
import { existsSync } from 'node:fs'
import { once } from 'es-toolkit'
import { isSameFile } from '../../../runtime/execution/files.js'
import { dependenciesOf } from './dependencies.js'

/** @param given the files that the command is given. What a notebook among them imports or opens counts, too. */
export function inputTest(given: readonly string[]): (file: string) => boolean {
  const read = once(() =>
    [...new Set(given.flatMap((each) => [...dependenciesOf(each).files.keys()]))].filter(existsSync),
  )
  return (file) => (existsSync(file) ? read() : given).some((input) => isSameFile(input, file))
}
