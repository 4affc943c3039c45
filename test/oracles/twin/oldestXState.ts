/** With `node --import` of this file, the whole process gets the oldest supported XState, as in a project that has it. */
import { type ResolveHook, register } from 'node:module'
import { isMainThread } from 'node:worker_threads'

export const resolve: ResolveHook = (specifier, context, next) =>
  next(specifier.replace(/^xstate(?=\/|$)/, 'xstate-oldest'), context)

if (isMainThread) {
  register(import.meta.url)
  const { createMachine } = await import('xstate')
  if ('options' in createMachine({})) throw new Error('A newer XState has been loaded.')
}
