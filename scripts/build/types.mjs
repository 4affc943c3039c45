/** Writes the type declarations that are shipped. `declarations` is the folder into which the compiler emits ours. */
import { execFile } from 'node:child_process'
import { copyFileSync, cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { promisify } from 'node:util'
import { repository } from '../locations.mjs'
import { tsc } from '../nativeCompiler.mjs'
import { copy } from './copy.mjs'
import { usedDeclarations } from './usedDeclarations.mjs'

/** The declarations of what programs import, by the name of its files in dist/. */
export const entryPoints = { api: 'server/api.d.ts', drivers: 'protocols/drivers/index.d.ts' }

/** Further threads would each compute XState's types again. */
export function emitDeclarations(declarations) {
  const args = [tsc, '-p', 'server/tsconfig.api.json', '--outDir', declarations, '--singleThreaded']
  return promisify(execFile)(process.execPath, args, { cwd: repository })
}

/** Only npm's package needs the declarations in one file, which takes API Extractor longer than all bundles take. */
export async function writeEntryTypes(file, types, declarations, isForNpm) {
  if (isForNpm) (await import('../publicApi.js')).writeDeclarations(join(declarations, types), file)
  else writeFileSync(file, `export * from './types/protocol-notebook/${types.replace('.d.ts', '.js')}'\n`)
  copyFileSync(file, file.replace(/ts$/, 'cts'))
}

/** Packages whose declarations every notebook has. */
export const typedPackages = ['xstate', '@types/node', '@types-24/node', '@types-26/node', 'undici-types']

/** Writes the declarations of the libraries for the language service, in the folders of server/runtime/language/types/typesLayout.ts. */
export function copyTypes(declarations, dist) {
  const types = join(dist, 'types')
  const lib = join(repository, 'node_modules/typescript/lib')
  for (const name of readdirSync(lib)) {
    if (/^lib\.(es|decorators).*\.d\.ts$/.test(name) && !name.endsWith('.full.d.ts'))
      copy(lib, name, join(types, 'typescript-lib'))
  }
  for (const folder of typedPackages.map((name) => join('node_modules', name))) {
    for (const name of readdirSync(join(repository, folder), { recursive: true })) {
      // These are for earlier versions of TypeScript.
      if (/^ts\d/.test(name)) continue
      if (/\.d\.m?ts$|(^|[/\\])package\.json$/.test(name)) copy(repository, join(folder, name), types)
    }
  }
  const parts = join(repository, 'protocols/library/parts')
  for (const name of readdirSync(parts).filter((each) => each.endsWith('.ts'))) copy(parts, name, join(types, 'parts'))
  for (const [path, text] of usedDeclarations(Object.values(entryPoints).map((name) => join(declarations, name)))) {
    const target = join(types, 'protocol-notebook', relative(declarations, path))
    mkdirSync(dirname(target), { recursive: true })
    writeFileSync(target, text)
  }
}

/** For extension/fallbackTypes.ts. Each name is a pattern, because a pattern gives way to an installed package. */
export function writeFallbackTypes(dist) {
  const specifiers = ['.', 'node_modules/xstate'].flatMap((folder) => {
    const { name, exports } = JSON.parse(readFileSync(join(repository, folder, 'package.json'), 'utf8'))
    return Object.keys(exports).flatMap((path) => (path.endsWith('.json') ? [] : name + path.slice(1)))
  })
  const declared = (name) => `declare module '${name.replace(/.$/, '*$&')}' { export * from '${name}' }\n`
  const folder = join(dist, 'types/fallback')
  // Outside `node_modules`, an automatic import would name a path into this version of the extension.
  const library = join(folder, 'node_modules/protocol-notebook')
  cpSync(join(dist, 'types/protocol-notebook'), library, { recursive: true })
  const exports = { '.': `./${entryPoints.api}`, './drivers': `./${entryPoints.drivers}` }
  writeFileSync(join(library, 'package.json'), JSON.stringify({ type: 'module', exports }))
  // Without a manifest here, `protocol-notebook` would mean the enclosing package.
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ type: 'module' }))
  writeFileSync(join(folder, 'index.d.ts'), specifiers.map(declared).join(''))
}
