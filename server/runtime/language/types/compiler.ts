/** Finds and starts TypeScript 7, which is a native program. */
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { API } from 'typescript-native/sync'
import { unlessThrown } from '../../../common/wire/errors.js'

const require = createRequire(import.meta.url)

/** A build has the program beside its bundles. npm's package leaves it out, and depends on that of its makers. */
function compilerPath(): string | undefined {
  const manifest = `@typescript/typescript-${process.platform}-${process.arch}/package.json`
  const name = process.platform === 'win32' ? 'tsc.exe' : 'tsc'
  const built = join(import.meta.dirname, 'compiler', name)
  return existsSync(built) ? built : unlessThrown(() => join(require.resolve(manifest), '../lib', name))
}

export function startCompiler(): API {
  // TypeScript's client calls this, but Node.js has it only from 20.16 on.
  process.getBuiltinModule ??= require
  return new API({ tsserverPath: compilerPath() })
}
