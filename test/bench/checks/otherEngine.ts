/** `node --import otherEngine.js?build=PATH` runs the workloads of this checkout on the engine of another built one. */
import { type ResolveHook, register } from 'node:module'
import { pathToFileURL } from 'node:url'
import { isMainThread } from 'node:worker_threads'

const own = new URL('../../../', import.meta.url).href
const other = `${pathToFileURL(new URL(import.meta.url).searchParams.get('build')!)}/out/`

export const resolve: ResolveHook = async (specifier, context, next) => {
  if (/^xstate(\/|$)/.test(specifier)) return next(specifier, { ...context, parentURL: other })
  const found = await next(specifier, context)
  const isOfEngine = ['server/', 'protocols/'].some((folder) => found.url.startsWith(own + folder))
  return isOfEngine ? next(other + found.url.slice(own.length), context) : found
}

// Node.js loads this module again, in a thread for its hooks.
if (isMainThread) register(import.meta.url)
