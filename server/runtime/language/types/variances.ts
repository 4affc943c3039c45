/**
 * The variances of the libraries' generic types, which a type checker would otherwise spend most of its time on. The
 * TypeScript that we bundle asks here first (see `patchTypeScript.ts`).
 */
import { createHash } from 'node:crypto'
import type ts from 'typescript'
import { getOrMake } from '../../../common/wire/collections.js'
import { isInstalled } from '../project/tsconfigs.js'

/** TypeScript's flags for each type parameter, by a digest of a file's text and the offset of the declaration. */
export type VarianceTable = Record<string, readonly number[]>

const digests = new WeakMap<ts.SourceFile, string>()

/** What is known for one version of XState. */
export class Variances {
  /** Those of XState and of our library, which do not depend on the rest of a project. */
  readonly table: VarianceTable
  readonly #isOwn: (path: string) => boolean
  readonly #others = new WeakMap<ts.Declaration, readonly number[]>()

  /** @param isOwn true for the declaration files of `protocol-notebook` */
  constructor(isOwn: (path: string) => boolean, table: VarianceTable = {}) {
    this.#isOwn = isOwn
    this.table = table
  }

  get(declaration: ts.Declaration): readonly number[] | undefined {
    const key = this.#keyOf(declaration)
    return key ? this.table[key] : this.#others.get(declaration)
  }

  set(declaration: ts.Declaration, variances: readonly number[]): void {
    const key = this.#keyOf(declaration)
    const { fileName } = declaration.getSourceFile()
    if (key) this.table[key] = variances
    // A declaration file of the user's may refer to files that change.
    else if (isInstalled(fileName) || /\/lib\.[\w.]+\.d\.ts$/.test(fileName)) this.#others.set(declaration, variances)
  }

  #keyOf(declaration: ts.Declaration): string | undefined {
    const file = declaration.getSourceFile()
    const digest = getOrMake(digests, file, () => {
      const isOfTable = file.fileName.includes('/node_modules/xstate/') || this.#isOwn(file.fileName)
      return isOfTable ? createHash('sha1').update(file.text).digest('base64url').slice(0, 16) : ''
    })
    return digest ? `${digest} ${declaration.pos}` : undefined
  }
}
