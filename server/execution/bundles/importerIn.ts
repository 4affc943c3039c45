import { join } from 'node:path'
import { constants, Script } from 'node:vm'

/**
 * The `import()` of Node.js, resolved from a folder. The program's own `import()` fails in Node.js 20 if the program
 * has started from compiled code (see `quickStart.ts`), so modules outside of the bundles are loaded with this one.
 */
export function importerIn(folder: string): (specifier: string) => Promise<Record<string, unknown>> {
  const script = new Script('(specifier) => import(specifier)', {
    filename: join(folder, 'notebook.mjs'),
    importModuleDynamically: constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  })
  return script.runInThisContext()
}
