/** Names of nodes for formats that do not allow every name. */

/**
 * @param written changes a name into one that the format allows; an allowed name stays the same
 * @returns the new name of each node; no two of them are equal
 */
export function writtenNames(names: readonly string[], written: (name: string) => string): ReadonlyMap<string, string> {
  const taken = new Set(names.filter((name) => written(name) === name))
  return new Map(
    names.map((name) => {
      const wanted = written(name)
      let found = wanted
      for (let number = 2; found !== name && taken.has(found); number++) found = `${wanted}_${number}`
      taken.add(found)
      return [name, found]
    }),
  )
}
