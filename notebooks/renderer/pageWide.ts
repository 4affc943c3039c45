/** Returns a value that all bundles on the page share. A variable of a module exists once in each bundle. */
export function pageWide<Value>(name: string, initial: Value): Value {
  const page = globalThis as { [key: symbol]: Value | undefined }
  const key = Symbol.for(`protocol-notebook.${name}`)
  page[key] ??= initial
  return page[key]
}
