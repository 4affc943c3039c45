/** Chooses the file to judge among those that a student has handed in. */
import { readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, extname } from 'node:path'
import { exercisesIn, parseNotebook, readText } from '../../../notebooks/format/index.js'
import { unlessThrown } from '../../common/util/errors.js'
import { dependenciesOf } from '../../frontends/terminal/dependencies/dependencies.js'
import { type Assignment, wantedExports } from './assignment.js'
import { withoutUploadNumber } from './downloads.js'
import { exportedNames, tokensOf } from './sourceCode.js'

export interface HandedIn {
  /** The path that the student knows, such as `lab1.zip/src/raft.ts`. */
  readonly name: string
  readonly path: string
  /** Canvas's id of the file. */
  readonly upload?: number
}

export const codeEnding = /\.([cm]?[jt]s|[jt]sx)$/

/** A larger file is not read to find out what it is. */
const maxBytes = 10_000_000

const mediaEnding = /\.(html?|css|xml|map|log|pdf|docx?|pptx?|xlsx?|hwpx?|png|jpe?g|gif|svg|webp|mp[34]|mov|mkv|webm)$/i

/** Could a file be the student's work, or something that it imports? */
export const mayBeCode = (name: string, size: number): boolean =>
  codeEnding.test(name) || name.endsWith('.json') || (size <= maxBytes && !mediaEnding.test(name))

/** The file that an assignment asks for. */
export class Wanted {
  readonly name: string
  readonly #isLab: boolean
  /** What the notebook imports from the file. */
  readonly #exports: readonly string[]
  readonly #starter: { readonly path: string; readonly content: string }
  /** The other files that students get with the notebook. */
  readonly #handedOut: readonly { readonly stem: string; readonly content: string }[]

  constructor(assignment: Assignment) {
    const { file, cells, edited, specifier } = assignment
    this.name = basename(edited)
    this.#isLab = specifier !== undefined
    this.#exports = wantedExports(assignment)
    this.#starter = { path: realpathSync(edited), content: this.#contentOf(edited) }
    this.#handedOut = dependenciesOf(file, cells)
      .imports.map(({ found }) => found.path)
      .filter((path) => path !== edited)
      .map((path) => ({ stem: stemOf(path), content: this.#contentOf(path) }))
  }

  /** Is this the name of the wanted file, or of another one that was handed out? */
  isKnownName(name: string): boolean {
    return (
      this.#hasEnding(name) && [stemOf(this.name), ...this.#handedOut.map(({ stem }) => stem)].includes(stemOf(name))
    )
  }

  /** Is a file that lies among those of other students one of their own? */
  isWork(path: string): boolean {
    const isOfKind = extname(withoutTxt(path.toLowerCase())) === extname(this.name) || this.#fits(path)
    return isOfKind && this.#isCandidate({ name: path, path })
  }

  /** True for a copy of a file that was handed out, even if it is edited or from another release. */
  isHandedOut({ name, path }: HandedIn): boolean {
    if (!this.#hasEnding(name) || stemOf(name) === stemOf(this.name)) return false
    const own = this.#contentOf(path)
    return this.#handedOut.some(({ stem, content }) => own === content || (stem === stemOf(name) && !this.#fits(path)))
  }

  /** In a student's repository, the file beside the notebook is their work, so there is no starter to compare with. */
  isStarter({ path }: HandedIn): boolean {
    return realpathSync(path) !== this.#starter.path && this.#contentOf(path) === this.#starter.content
  }

  /** Could a file have been judged instead of the chosen one, with another result? */
  isRival(file: HandedIn, chosen: HandedIn): boolean {
    if (!this.#fits(file.path) || this.isStarter(file) || this.isHandedOut(file)) return false
    return this.#contentOf(file.path) !== this.#contentOf(chosen.path)
  }

  /** @returns the files that may be the student's work; more than one only if the choice is ambiguous */
  candidatesIn(files: readonly HandedIn[]): HandedIn[] {
    const nameOf = ({ name, upload }: HandedIn) => plainName(upload ? withoutUploadNumber(name) : name)
    const depthOf = ({ name }: HandedIn) => name.split('/').length
    const preferences: ((file: HandedIn, others: readonly HandedIn[]) => boolean)[] = [
      (file) => !this.isStarter(file),
      (file) => nameOf(file) === plainName(this.name),
      ({ name }) => stemOf(name) === stemOf(this.name),
      ({ path }) => this.#fits(path),
      (file, others) => others.every((other) => depthOf(other) >= depthOf(file)),
      (file, others) =>
        others.every((other) => nameOf(other) === nameOf(file) && (other.upload ?? 0) <= (file.upload ?? 0)),
    ]
    let left = files.filter((file) => this.#isCandidate(file))
    for (const isPreferred of preferences) {
      const preferred = left.filter((file) => isPreferred(file, left))
      if (preferred.length > 0) left = preferred
    }
    return left
  }

  #isCandidate(file: HandedIn): boolean {
    return (this.#hasEnding(file.name) || this.#fits(file.path)) && !this.isHandedOut(file)
  }

  #hasEnding(name: string): boolean {
    return (this.#isLab ? codeEnding : /\.md$/).test(withoutTxt(name.toLowerCase()))
  }

  /** A text for comparing files, without their layout, and without the comments of code. */
  #contentOf(path: string): string {
    const text = textOf(path)
    return (this.#isLab && unlessThrown(() => tokensOf(text).join(' '))) || text.replace(/\s/g, '')
  }

  /** Does a file export what the lab imports, or have a lesson's exercises? */
  #fits(path: string): boolean {
    const text = textOf(path)
    if (!this.#isLab) return exercisesIn(parseNotebook(text).cells).size > 0
    const exported = (text.includes('export') && unlessThrown(() => exportedNames(text))) || []
    return exported.length > 0 && this.#exports.every((name) => exported.includes(name))
  }
}

/** Some editors add this ending. */
export const withoutTxt = (name: string): string => name.replace(/\.txt$/i, '')

/** A student may work in either language. */
const plainName = (path: string): string =>
  basename(path).normalize().toLowerCase().replace('.ko.protocol', '.protocol')

/** A name without its endings, and without the marks of a copy: `raft` for `Raft (1).ts.txt` and `raft-2.ts`. */
const stemOf = (path: string): string => plainName(path).replace(/( ?\(\d+\)|-\d+| (- )?copy( \d+)?)*(\..*)?$/, '')

/** Empty if the file is no text. */
export const textOf = (path: string): string =>
  unlessThrown(() => (statSync(path).size > maxBytes ? '' : readText(readFileSync(path), path))) ?? ''
