/** The plugins of esbuild, which decide what an import means in a bundle. Every bundle gets all of them. */
import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { repository } from '../locations.mjs'

/**
 * TypeScript is several times the size of all the rest: one file of it serves every bundle. One module of each loads
 * it, because esbuild would copy its 2,200 exports for every importer.
 */
const shareTypeScript = {
  name: 'share TypeScript',
  setup({ initialOptions, onResolve, onLoad }) {
    // Some commands do not need it. Besides, an ES module would first search all of it for the names of its exports.
    const isLazy = initialOptions.format === 'esm' || initialOptions.outfile.endsWith('cli.cjs')
    const lazy = `import module from 'node:module'
      const load = module.createRequire(import.meta.url)
      let ts
      export default new Proxy({}, { get: (_, name) => (ts ??= load('./typescript.cjs'))[name] })`
    const contents = isLazy ? lazy : "export default require('./typescript.cjs')"
    onResolve({ filter: /^typescript$/ }, ({ path }) => ({ path, namespace: 'required' }))
    onResolve({ filter: /^\.\/typescript\.cjs$/ }, ({ path }) => ({ path, external: true }))
    onLoad({ filter: /^/, namespace: 'required' }, () => ({ contents }))
  },
}

/** This package builds a large table of emoji when it is loaded. That waits for its first call. */
const deferTables = {
  name: 'defer tables',
  setup({ initialOptions, onResolve, onLoad }) {
    // V8 would compile such an expression as soon as it reads the bundle.
    initialOptions.supported = { ...initialOptions.supported, 'regexp-set-notation': false }
    onResolve({ filter: /^string-width$/ }, ({ path }) => ({ path, namespace: 'deferred' }))
    onLoad({ filter: /^/, namespace: 'deferred' }, ({ path }) => ({
      contents: `export default (...args) => require(${JSON.stringify(fileURLToPath(import.meta.resolve(path)))}).default(...args)`,
      resolveDir: repository,
    }))
  },
}

/**
 * Imports of the list of features that a bundle leaves out. A kernel has no command. `run` starts without the other
 * commands, because they contain the engines, which it leaves to its kernels.
 */
const omitted = {
  'kernel.cjs': /\/(frontends|reporters|grading)\/|(Command|\/arguments)\.js$/,
  'run-cli.cjs': /(Command|\/fault)\.js$/,
}

const omitCommands = {
  name: 'omit commands',
  setup({ initialOptions, onResolve }) {
    const bundle = basename(initialOptions.outfile)
    if (!omitted[bundle]) return
    onResolve({ filter: omitted[bundle] }, ({ path, importer }) => {
      const isListed = /(features.index|terminal.commands)\.ts$/.test(importer)
      const isOwn = bundle === 'run-cli.cjs' && path.includes('/run/')
      return isListed && !isOwn ? { path, external: true, sideEffects: false } : undefined
    })
  },
}

/** The kernel prefers the XState of the notebook's project to the one in its bundle. */
const preferProjectXState = {
  name: "prefer the project's XState",
  setup({ initialOptions, onResolve, onLoad }) {
    if (!initialOptions.outfile.endsWith('kernel.cjs')) return
    onResolve({ filter: /^xstate(\/|$)/, namespace: 'file' }, ({ path }) => ({ path, namespace: 'preferred' }))
    onLoad({ filter: /^/, namespace: 'preferred' }, ({ path }) => ({
      contents: `const { projectXState } = require('./server/runtime/execution/modules/projectXState.ts')
        module.exports = projectXState('${path}') ?? require('${path}')`,
      resolveDir: repository,
    }))
  },
}

/** The drivers take what is public of the model from the API, so that there is one class `ProtocolError`. */
const shareModel = {
  name: 'share the model',
  setup({ initialOptions, onResolve, onLoad }) {
    if (!initialOptions.outfile.endsWith('drivers.cjs')) return
    onResolve({ filter: /\/model\/index\.js$|^\.\/api\.cjs$/ }, () => ({ path: './api.cjs', external: true }))
    onResolve({ filter: /\/refusal\.js$/, namespace: 'file' }, () => ({ path: 'refusal', namespace: 'shared' }))
    onLoad({ filter: /^/, namespace: 'shared' }, () => ({
      contents: "export * from './protocols/model/refusal.ts'; export { ProtocolError } from './api.cjs'",
      resolveDir: repository,
    }))
  },
}

/** lua-redis-wasm imports its glue code by a computed name, which code in a kernel cannot do. */
const bundleLua = {
  name: 'bundle Lua',
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]lua-redis-wasm[\\/]dist[\\/]index\.node\.mjs$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace('import(moduleUrl)', "import('./redis_lua.mjs')"),
    }))
  },
}

/**
 * The renderer fetches what draws statecharts, plots, maps, schedules or further reports when there is one to draw. Each bundle
 * is named after its folder. An exported page can fetch nothing, so it has the whole renderer.
 */
const loadOnDemand = {
  name: 'load on demand',
  setup({ initialOptions, onResolve }) {
    if (initialOptions.outfile.endsWith('whole-renderer.js')) return
    onResolve({ filter: /\/entry\.js$/ }, ({ kind, path, resolveDir }) =>
      kind === 'dynamic-import'
        ? { path: `./${basename(join(resolveDir, path, '..'))}.js`, external: true }
        : undefined,
    )
  },
}

export const plugins = [
  shareTypeScript,
  deferTables,
  omitCommands,
  preferProjectXState,
  shareModel,
  bundleLua,
  loadOnDemand,
]
