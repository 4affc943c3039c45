/** What a function gets from Node's own `import()`. In a notebook, the compiler has replaced that. */
import { createRequire, isBuiltin } from 'node:module'
// biome-ignore lint/style/noRestrictedImports: these URLs are those of Node's loader
import { pathToFileURL } from 'node:url'
import { constants, Script } from 'node:vm'
import { unlessThrown } from '../../../common/util/errors.js'
import { type AnyFunction, nodesIn } from '../../../engine/code/functions.js'
import { makerOf } from '../../../engine/code/graph/makers.js'
import type { Origin } from '../../../engine/code/graph/summary.js'
import { loadedUrls } from '../../../engine/code/inspector.js'
import { pathOfScript, positionIn, stackAt } from '../../../engine/code/scripts.js'
import { type AnyNode, stringOf } from '../../../engine/code/syntax.js'
import { drainOthers } from '../../../engine/confinement/effects/microtasks.js'
import { ImpureError, unguarded } from '../../../engine/confinement/values/purity.js'

/**
 * The exports of the project's files that a function imports. Packages only offer the means to connect, which is blocked.
 *
 * @throws ImpureError for a file that is not loaded: the function would go on with its exports after the check
 */
export function nativeImportsOf(user: AnyFunction): { readonly exports: unknown[]; readonly origin: Origin }[] {
  return nodesIn(user).flatMap((node) => {
    if (node.type !== 'ImportExpression' || makerOf(user).kind !== 'user') return []
    const specifier = stringOf(node.source)
    if (specifier === undefined) throw unseen(user, node, 'Give import() a literal path')
    const path = unlessThrown(() => createRequire(pathOfScript(makerOf(user).name)).resolve(specifier))
    const isOfPackage = path ? /[\\/]node_modules[\\/]/.test(path) : !/^[.#/]|^file:/.test(specifier)
    if (isBuiltin(specifier) || isOfPackage) return []
    const namespace = path && loadedModule(pathToFileURL(path).href)
    if (!namespace) throw unseen(user, node, `Import "${specifier}" before the check`)
    return { exports: Object.values(namespace), origin: { variable: specifier, user } }
  })
}

/** A bundle that starts from V8's code cache cannot use `import()` itself. */
const importNatively = (url: string): Promise<object> =>
  new Script('(url) => import(url)', {
    importModuleDynamically: constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  }).runInThisContext()(url)

function loadedModule(url: string): object | undefined {
  if (url.endsWith('.json')) return {}
  if (!loadedUrls().includes(url)) return undefined
  let namespace: object | undefined
  unguarded(() => {
    importNatively(url).then(
      (loaded) => (namespace = loaded),
      () => {},
    )
  })
  drainOthers()
  return namespace
}

function unseen(user: AnyFunction, node: AnyNode, cure: string): Error {
  const error = new ImpureError(
    `it uses import(), and a check cannot tell whether that module has a real client. ${cure}, or import it at the top ` +
      'of the file.',
  )
  return Object.assign(error, { stack: error + stackAt(positionIn(user, node)) })
}
