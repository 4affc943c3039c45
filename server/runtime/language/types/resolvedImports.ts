/**
 * Notices when an import of the user's code has come to mean another file. TypeScript itself only notices that a text
 * has changed.
 */
import type ts from 'typescript'
import { getOrMake } from '../../../common/wire/collections.js'

export class ResolvedImports {
  /** By the path of a file: for each of its imports, a test whether it still means the same. */
  readonly #tests = new Map<string, { readonly file: ts.SourceFile; readonly imports: Map<ts.Node, () => boolean> }>()
  #areInDoubt = false
  #haveMoved = false

  /** Resolves an import, and remembers how. */
  resolve(
    file: ts.SourceFile,
    literal: ts.StringLiteralLike,
    resolve: () => ts.ResolvedModuleFull | undefined,
  ): ts.ResolvedModuleFull | undefined {
    if (this.#tests.get(file.fileName)?.file !== file) this.#tests.delete(file.fileName)
    const { imports } = getOrMake(this.#tests, file.fileName, () => ({ file, imports: new Map() }))
    const found = resolve()
    imports.set(literal, () => resolve()?.resolvedFileName === found?.resolvedFileName)
    return found
  }

  /** To be called when any file may have changed. It costs nothing until the next {@link review}. */
  doubt(): void {
    this.#areInDoubt = true
  }

  /** To be called whenever TypeScript is about to update the program. */
  review(): void {
    const tests = this.#areInDoubt ? [...this.#tests.values()].flatMap(({ imports }) => [...imports.values()]) : []
    this.#haveMoved = !tests.every((isSame) => isSame())
    this.#areInDoubt = false
    if (this.#haveMoved) this.#tests.clear()
  }

  /** True if this update has to resolve all imports again. */
  get haveMoved(): boolean {
    return this.#haveMoved
  }
}
