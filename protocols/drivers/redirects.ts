/** Makes the loaders of Node.js give other exports for some packages, also to the packages that import them. */
import Module from 'node:module'
import { isInRun } from './driver.js'
import { adaptKnex } from './knex.js'
import { adaptPrisma, startingCompilers } from './prisma.js'

/** The exports of all stand-ins so far. */
const standIns = new Map<string, object>()

/** The specifiers of each call of {@link redirecting} that has not ended. */
const loads = new Set<readonly string[]>()

const redirected = (): string[] => [...loads].flat()

const prismaRuntimes = ['', '.js', '.mjs'].map((extension) => `@prisma/client/runtime/client${extension}`)

const withPg = (getPrismaClient: never) => adaptPrisma(getPrismaClient, standIns.get('pg') as never)

export async function redirecting<T>(modules: ReadonlyMap<string, object>, load: () => Promise<T>): Promise<T> {
  const specifiers = [...modules.keys()]
  for (const [specifier, exports] of modules) standIns.set(specifier, exports)
  publish ??= install()
  loads.add(specifiers)
  publish(sources())
  try {
    const loaded = await load()
    await Promise.all(startingCompilers.splice(0))
    return loaded
  } finally {
    loads.delete(specifiers)
    publish(sources())
  }
}

/** The text of the ES module for each specifier. One that has `REAL` in it wraps the real module. */
type Sources = ReadonlyMap<string, string>

let publish: ((sources: Sources) => void) | undefined

/** The global in which those modules find their exports. */
const registry = 'protocol-notebook.standIns'
const fromRegistry = `globalThis[Symbol.for('${registry}')]`

function sources(): Sources {
  const prisma = `import * as real from REAL; export * from REAL
    export const getPrismaClient = ${fromRegistry}.adaptPrisma(real.getPrismaClient)`
  return new Map([
    ...redirected().map((specifier) => [specifier, sourceOf(specifier)] as const),
    ...(redirected().includes('pg') ? prismaRuntimes.map((specifier) => [specifier, prisma] as const) : []),
  ])
}

function sourceOf(specifier: string): string {
  const names = Object.keys(standIns.get(specifier) as object).filter((name) => name !== 'default')
  return [
    `const all = ${fromRegistry}.standIns.get('${specifier}')`,
    'export default all.default ?? all',
    ...names.map((name, at) => `const _${at} = all['${name}']; export { _${at} as '${name}' }`),
  ].join('\n')
}

/** The private part of `node:module`. */
interface Loaders {
  _load(specifier: string, parent?: Module, ...rest: unknown[]): unknown
}

/** @returns a function that tells the loader of ES modules what to redirect from now on */
function install(): (sources: Sources) => void {
  Reflect.set(globalThis, Symbol.for(registry), { standIns, adaptPrisma: withPg })
  redirectRequire(Module as unknown as Loaders)
  let current: Sources = new Map()
  Module.registerHooks({
    resolve(specifier, context, next) {
      const isImport = [...context.conditions].includes('import') && !context.parentURL?.startsWith('data:')
      // A test runner such as Vitest imports a package by the URL of its file.
      const source = isImport && current.get(specifier.replace(/^(file:|\/).*\/node_modules\//, ''))
      if (!source) return next(specifier, context)
      const code = source.replaceAll(' REAL', () => ` ${JSON.stringify(next(specifier, context).url)}`)
      return { url: `data:text/javascript,${encodeURIComponent(code)}`, shortCircuit: true }
    },
  })
  return (sources) => void (current = sources)
}

function redirectRequire(loaders: Loaders): void {
  const { _load } = loaders
  // A client that is made in a handler may require its driver only then.
  const isRedirected = (name: string): boolean => redirected().includes(name) || (standIns.has(name) && isInRun())
  loaders._load = (specifier, parent, ...rest) => {
    const standIn = isRedirected(specifier) && standIns.get(specifier)
    if (standIn && /[\\/]knex[\\/]lib[\\/]dialects[\\/]postgres[\\/]index\.js$/.test(parent?.filename ?? ''))
      adaptKnex(parent?.exports, standIn, parent?.require('tarn'))
    if (standIn) return standIn
    const real = _load.call(Module, specifier, parent, ...rest) as { getPrismaClient: never }
    // Bluebird keeps one queue for all promises, which a timer empties. That would carry work from one replay to the next.
    if (specifier === 'bluebird' && loads.size > 0)
      Object(real).setScheduler((drain: () => void) => queueMicrotask(drain))
    const isPrisma = prismaRuntimes.includes(specifier) && isRedirected('pg')
    return isPrisma ? { ...real, getPrismaClient: withPg(real.getPrismaClient) } : real
  }
}
