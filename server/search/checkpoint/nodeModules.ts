import { builtinModules, createRequire } from 'node:module'

/** Modules whose members hold values of the author or of the machine, such as `process.env`. */
const ofProcess = new Set(['process', 'module'])

/**
 * Names of Node's modules, and of the functions and objects that they export. Only the loaded modules are looked at,
 * because no value can come from the others.
 */
export function namesInNode(): Map<unknown, string> {
  const load = createRequire(import.meta.url)
  const loaded = new Set((process as { moduleLoadList?: readonly string[] }).moduleLoadList)
  const names = new Map<unknown, string>()
  const add = (value: unknown, name: string) => {
    if (Object(value) === value && !names.has(value)) names.set(value, name)
  }
  for (const module of builtinModules.toSorted()) {
    if (!loaded.has(`NativeModule ${module}`) || module.startsWith('_') || ofProcess.has(module)) continue
    const exported = load(`node:${module}`)
    add(exported, `node:${module}`)
    // Getters are not called, because some of them load more modules or print warnings.
    for (const [key, { value, enumerable }] of Object.entries(Object.getOwnPropertyDescriptors(exported)))
      if (enumerable) add(value, `node:${module}.${key}`)
  }
  return names
}
