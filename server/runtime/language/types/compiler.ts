/** Finds and starts TypeScript 7, which is a native program. */
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { API } from 'typescript-native/sync'
import { unlessThrown } from '../../../common/wire/errors.js'

const require = createRequire(import.meta.url)

function compilerPath(): string | undefined {
  const manifest = `@typescript/typescript-${process.platform}-${process.arch}/package.json`
  const name = process.platform === 'win32' ? 'tsc.exe' : 'tsc'
  const path = unlessThrown(() => join(require.resolve(manifest), '../lib', name))
  return path && existsSync(path) ? path : undefined
}

export function startCompiler(): API {
  // TypeScript's client calls this, but Node.js has it only from 20.16 on.
  process.getBuiltinModule ??= require
  return new API({ tsserverPath: compilerPath() })
}
