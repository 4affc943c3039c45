/**
 * A plugin for the editor's own TypeScript. In the files near a notebook, `xstate` and `protocol-notebook` have the
 * types that come with the extension, unless the project has installed them. A file that imports the library also gets
 * our XState in place of an unsupported one, as it does in a kernel. Nothing is written to the user's folder.
 */
import { posix } from 'node:path'
import type TypeScript from 'typescript'
import { isSupported } from '../protocols/model/validation/xstateVersions.js'
import { isInGalleryFolder } from './common/editor/galleryFolder.js'
import { isOwnModule } from './common/util/ownModules.js'

/** How many levels of a project's folders are searched for a notebook. */
const searchDepth = 4

/** The server passes its own TypeScript, whose version may differ from ours. */
export function plugin({ typescript }: { typescript: typeof TypeScript }): TypeScript.server.PluginModule {
  return {
    create({ project, languageService }) {
      supplyTypes(typescript, project)
      return languageService
    },
  }
}

type Resolved = TypeScript.ResolvedModuleFull
type Project = TypeScript.server.Project & TypeScript.LanguageServiceHost

function supplyTypes(ts: typeof TypeScript, project: Project): void {
  const resolveAll = project.resolveModuleNameLiterals?.bind(project)
  if (!resolveAll) return
  const extension = posix.dirname(ts.server.toNormalizedPath(import.meta.dirname))
  const folders = { xstate: `${extension}/dist/types/node_modules/xstate`, 'protocol-notebook': extension }
  const options = { module: ts.ModuleKind.ESNext, moduleResolution: ts.ModuleResolutionKind.Bundler }
  const link = pretendLinks(project)
  /** The library's declarations need the same XState as the file that imports them. */
  let libraryUser: string | undefined

  const find = (specifier: string, from: string, mode: TypeScript.ResolutionMode) =>
    ts.resolveModuleName(specifier, from, options, ts.sys, undefined, undefined, mode).resolvedModule

  // From here, XState is in `node_modules`, and the library is the enclosing package.
  const bundled = (specifier: string, mode: TypeScript.ResolutionMode) =>
    find(specifier, `${extension}/dist/types/index.ts`, mode)

  const supplied = (specifier: string, from: string, mode: TypeScript.ResolutionMode) => {
    const found = bundled(specifier, mode)
    if (!found) return undefined
    const name = isOwnModule(specifier) ? 'protocol-notebook' : 'xstate'
    if (name !== 'xstate') libraryUser = from
    const folder = link(`${posix.dirname(from)}/node_modules/${name}`, folders[name])
    const originalPath = folder + found.resolvedFileName.slice(folders[name].length)
    return { ...found, isExternalLibraryImport: true, originalPath }
  }

  project.resolveModuleNameLiterals = (literals, from, reference, settings, file, reused) =>
    resolveAll(literals, from, reference, settings, file, reused).map((own, index) => {
      const specifier = literals[index].text
      if (!isOwnModule(specifier) && !/^xstate(\/|$)/.test(specifier)) return own
      const mode = ts.getModeForUsageLocation(file, literals[index], settings)
      if (libraryUser && from.startsWith(`${extension}/dist/`))
        return { resolvedModule: usable(find(specifier, libraryUser, mode), libraryUser) ?? bundled(specifier, mode) }
      const isModel = ts.preProcessFile(file.text).importedFiles.some(({ fileName }) => isOwnModule(fileName))
      const installed = isModel ? usable(own.resolvedModule, from) : own.resolvedModule
      if (installed || !isNearNotebook(ts, from, project.getCurrentDirectory())) return own
      return { resolvedModule: supplied(specifier, from, mode) }
    })
}

/** `undefined` for an XState that a kernel would not give to a model in `file`. */
function usable(found: Resolved | undefined, file: string): Resolved | undefined {
  if (found?.packageId?.name !== 'xstate') return found
  return isSupported(found.packageId.version) && !isInGalleryFolder(file) ? found : undefined
}

/**
 * Lets TypeScript read the manifest of a package through a link that does not exist. An automatic import then names the
 * package, and not a path into this version of the extension.
 */
function pretendLinks(project: Project): (link: string, target: string) => string {
  const manifests = new Map<string, string>()
  const [fileExists, readFile] = [project.fileExists.bind(project), project.readFile.bind(project)]
  project.fileExists = (path) => manifests.has(path) || fileExists(path)
  project.readFile = (path) => {
    const manifest = manifests.get(path)
    return readFile(path) ?? (manifest && readFile(manifest))
  }
  return (link, target) => {
    manifests.set(`${link}/package.json`, `${target}/package.json`)
    return link
  }
}

/** Is there a notebook beside the file, above it, or in its project? Elsewhere a missing package is an error. */
function isNearNotebook({ sys }: typeof TypeScript, file: string, projectFolder: string): boolean {
  const hasNotebook = (folder: string, depth: number) =>
    sys.readDirectory(folder, ['.md'], undefined, ['**/*.protocol.md'], depth).length > 0
  for (let folder = posix.dirname(file); folder !== posix.dirname(folder); folder = posix.dirname(folder))
    if (hasNotebook(folder, 1)) return true
  return file.startsWith(`${projectFolder}/`) && hasNotebook(projectFolder, searchDepth)
}
