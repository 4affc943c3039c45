/** Finds out whether a command reads a file, so that it does not write to it. */
import { existsSync } from 'node:fs'
import { once } from 'es-toolkit'
import { isRegular, isSameFile } from '../../../runtime/execution/files.js'
import { dependenciesOf } from './dependencies.js'

/** What a command reads: the files that it is given, and what the notebooks among them import or open. */
export class Inputs {
  readonly #dependencies = once(() => this.given.map((each) => dependenciesOf(each)))
  /** The notebooks whose code does not show which files they read, as with a driver, `node:fs` or a package. */
  readonly #unclear = once(() =>
    this.#dependencies().filter(({ unknowns }) => unknowns.has('files') || unknowns.has('programs')),
  )
  readonly #files = once(() => {
    const known = this.#dependencies().flatMap(({ files }) => [...files.keys()])
    return [...new Set([...known, ...this.#unclear().flatMap((each) => [...each.mentioned()])])].filter(isRegular)
  })

  constructor(readonly given: readonly string[]) {}

  has(file: string): boolean {
    return (existsSync(file) ? this.#files() : this.given).some((input) => isSameFile(input, file))
  }

  /** False if a notebook may read a file that {@link has} does not know, by a path that it computes. */
  get areKnown(): boolean {
    return this.#unclear().length === 0
  }
}
