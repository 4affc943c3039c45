/** Finds the declarations that every notebook can use, independent of the packages installed beside it. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'

export interface TypesLayout {
  /**
   * Main declaration file of `protocol-notebook`. The declarations may import each other by relative paths, and
   * `xstate`.
   */
  readonly api: string
  /**
   * Folder whose `node_modules` contains `xstate`, the versions of `@types/node` and their `undici-types`: their
   * package.json and their `.d.ts` and `.d.mts` files, in their places.
   */
  readonly packages: string
  /** Folder with the sources of the library's machines, which the machine index reads. */
  readonly parts: string
  /** Folder with TypeScript's own `lib.es*.d.ts` and `lib.decorators*.d.ts`. */
  readonly lib: string
}

/**
 * Paths of the declarations in a folder. An installed extension has
 *
 *     <root>/protocol-notebook/server/api.d.ts      and what it needs of other files, with the same paths as in `out/`
 *     <root>/node_modules/**
 *     <root>/parts/*.ts                             from `protocols/library/parts/`
 *     <root>/typescript-lib/lib.*.d.ts
 *
 * and a compiled development checkout has the same files in `out/` and `node_modules/`.
 *
 * @param root folder of the installed extension's types, or of the checkout
 */
export function typesLayout(root: string): TypesLayout {
  const lib = join(root, 'typescript-lib')
  return existsSync(lib)
    ? { packages: root, api: join(root, 'protocol-notebook/server/api.d.ts'), parts: join(root, 'parts'), lib }
    : {
        packages: root,
        api: join(root, 'out/server/api.d.ts'),
        parts: join(root, 'protocols/library/parts'),
        lib: join(root, 'node_modules/typescript/lib'),
      }
}

/** Main declaration file of `protocol-notebook/drivers`. */
export const driversTypes = ({ api }: TypesLayout): string => join(api, '../../protocols/drivers/index.d.ts')

/** Folder with all declarations of `protocol-notebook`. */
export const libraryFolder = ({ api }: TypesLayout): string => join(api, '../..')
