/**
 * Copies of files that also export their hidden names (see `hiddenNames.ts`). A cell that imports such a name gets the
 * types of the copy, so that the file itself stays as its own project sees it.
 */
import ts from 'typescript'
import { listedBy, originalName } from '../imports.js'
import { hiddenNames } from '../project/hiddenNames.js'
import type { ImportedModule } from './importedNotebooks.js'

const openedPath = (file: string): string => file.replace(/(\.[cm]?tsx?)$/, '.with-hidden-names$1')

export class OpenedFiles {
  readonly #known = new Map<string, ImportedModule & { readonly names: readonly string[] }>()

  /** @param read returns the text of a file */
  constructor(readonly read: (path: string) => string | undefined) {}

  /** Path of the copy of a file, if an import names something hidden; else `undefined`. */
  resolve(file: string, { parent }: ts.StringLiteralLike): string | undefined {
    const listed = parent && ts.isImportDeclaration(parent) ? listedBy(parent) : undefined
    if (!listed) return undefined
    const copy = this.moduleAt(openedPath(file))
    return listed.some((each) => copy?.names.includes(originalName(each))) ? copy?.path : undefined
  }

  moduleAt(path: string): (ImportedModule & { readonly names: readonly string[] }) | undefined {
    const file = path.replace(/\.with-hidden-names(\.[cm]?tsx?)$/, '$1')
    const code = file === path ? undefined : this.read(file)
    if (code === undefined) return undefined
    if (this.#known.get(path)?.code !== code) {
      const names = hiddenNames(ts.createSourceFile(file, code, ts.ScriptTarget.ESNext))
      this.#known.set(path, { path, notebook: file, code, names, text: `${code}\n;export { ${names.join(', ')} }` })
    }
    return this.#known.get(path)
  }
}
