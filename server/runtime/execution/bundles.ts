/** Finds and loads the bundles of this package. */
import { existsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { constants, Script } from 'node:vm'
import { filePath } from '../../common/editor/fileAddress.js'

/**
 * The bundle behind an entry point. In a build, the entry point is only a launcher for the bundle in `code/` (see
 * `quickStart.ts`), and is identical in every version.
 */
export function bundleOf(entry: string | URL): string {
  const path = typeof entry === 'string' ? entry : (filePath(entry.href) as string)
  const bundle = join(dirname(path), 'code', basename(path))
  return existsSync(bundle) ? bundle : path
}

/**
 * Node's `import()`, resolving from `folder`. Use it for modules outside the bundles, because a bundle that starts from
 * V8's code cache does not know its folder (see `quickStart.ts`).
 */
export function importerIn(folder: string): (specifier: string) => Promise<Record<string, unknown>> {
  const script = new Script('(specifier) => import(specifier)', {
    filename: join(folder, 'notebook.mjs'),
    importModuleDynamically: constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  })
  return script.runInThisContext()
}
