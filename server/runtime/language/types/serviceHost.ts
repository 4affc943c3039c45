/** Shows a notebook to the language service of TypeScript 6. */
import { posix } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { once } from 'es-toolkit'
import ts from 'typescript'
import { baseLib, libOfVersion6 } from './hostLibs.js'
import type { Sources } from './sources.js'

interface ProgramFiles {
  readonly libraries: ReadonlyMap<string, string>
  readonly options: ts.CompilerOptions
  readonly sources: Sources & { readonly version: number }
  readonly system: ts.System
  exists(path: string): boolean
  read(path: string): string | undefined
  versionOf(path: string): string
  resolve(literal: ts.StringLiteralLike, from: string, mode: ts.ResolutionMode): ts.ResolvedModuleFull | undefined
}

/** @param folders of the notebook, of TypeScript's own declarations, and of the bundled packages */
export function serviceHost(
  program: ProgramFiles,
  folders: Record<'notebook' | 'lib' | 'packages', string>,
): ts.LanguageServiceHost {
  // If the libraries are not installed beside the notebook, TypeScript knows their import names only from `paths`.
  // It ignores those on another drive than their base.
  const paths = Object.fromEntries([...program.libraries].map(([name, path]) => [name, [path]]))
  const packages = /^(.*?)\/node_modules\/xstate\//.exec(program.libraries.get('xstate') ?? '')?.[1]
  const lib = program.options.lib!.map(libOfVersion6)
  let resolved: Sources['imports'] | undefined
  let haveMoved = false
  const host: ts.LanguageServiceHost = {
    getCompilationSettings: () => ({ ...program.options, lib, paths, pathsBasePath: folders.packages }),
    getCurrentDirectory: () => folders.notebook,
    getDefaultLibFileName: () => posix.join(folders.lib, baseLib),
    getProjectVersion: () => {
      // TypeScript notices a changed text, but not that an import has come to mean another file.
      haveMoved = !isDeepStrictEqual(resolved, program.sources.imports)
      resolved = program.sources.imports
      return String(program.sources.version)
    },
    getScriptFileNames: () => [...program.sources.roots],
    getScriptVersion: (path) => program.versionOf(path),
    getScriptSnapshot: (path) =>
      program.exists(path) ? lazySnapshot(once(() => program.read(path) ?? '')) : undefined,
    resolveModuleNameLiterals: (literals, from, _redirect, options, file) =>
      literals.map((literal) => ({
        resolvedModule: program.resolve(literal, from, ts.getModeForUsageLocation(file, literal, options)),
      })),
    useCaseSensitiveFileNames: () => ts.sys.useCaseSensitiveFileNames,
    fileExists: (path) => program.exists(path),
    readFile: (path) => program.read(path),
    directoryExists: (path) => program.system.directoryExists(path),
    getDirectories: ts.sys.getDirectories,
    readDirectory: ts.sys.readDirectory,
    realpath: (path) => program.system.realpath?.(path) ?? path,
  }
  // TypeScript's types do not declare these methods, but TypeScript calls them.
  return Object.assign(host, {
    hasInvalidatedResolutions: () => haveMoved,
    // A folder whose packages can be imported from anywhere.
    getGlobalTypingsCacheLocation: () => packages,
    // Otherwise a package.json that does not list XState would hide it from automatic imports.
    getPackageJsonsVisibleToFile: () => [],
  })
}

/** TypeScript asks for every file after each edit, but takes the text only of those with a new version. */
const lazySnapshot = (text: () => string): ts.IScriptSnapshot => ({
  getText: (start, end) => text().slice(start, end),
  getLength: () => text().length,
  getChangeRange: () => undefined,
})
