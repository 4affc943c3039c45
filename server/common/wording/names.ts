/** Plurals and singulars of the names that authors choose. They need a dictionary, which the renderer does without. */
import pluralize from 'pluralize'
import { plural } from '../util/amounts.js'

/**
 * Returns the plural of a name: `people` for `person`. Abbreviations in capitals get an `s`, and so do words in `ey`,
 * some of which `pluralize` gets wrong (`berkelies`).
 */
export const pluralOfName = (name: string): string =>
  /^[A-Z\d]+$|ey$/.test(name) ? `${name}s` : pluralize.plural(name)

/** Returns a number of nodes: `2 proxies`. A letter has no plural: `2 × a`. */
export const countOfRole = (count: number, role: string): string =>
  role.length === 1 ? `${count} × ${role}` : plural(count, role, pluralOfName(role))

/** Returns the singular of a unit: `message` for `messages`. Short units such as `ms` and `s` stay as they are. */
export const unitOfOne = (unit: string): string => (/^[a-z]{3,}s$/.test(unit) ? pluralize.singular(unit) : unit)
