/** Sentences that say what to write for an unknown name. */
import { meantBy } from '../../../../../../protocols/model/validation/synonyms.js'

export const either = (names: Iterable<string>): string =>
  new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(names)

const maxListedNames = 16

/** The name that was probably meant, or else the names to choose from. Begins with a space, unless it is empty. */
export function advice(name: string, known: readonly string[]): string {
  const opposite = opposites.get(name)
  if (opposite && known.includes(opposite.name)) return ` Write \`${opposite.example}\`.`
  // Sort the names, because the order in which TypeScript lists them depends on what it has checked before.
  const meant = meantBy(name, [...known].sort())
  if (meant !== undefined) return ` Did you mean '${meant}'?`
  const names = [...new Set(known)].map((each) => `'${each}'`)
  if (names.length > maxListedNames)
    return ` Use ${names.slice(0, maxListedNames - 4).join(', ')} or another that completion lists.`
  return names.length > 0 ? ` Use ${either(names.sort())}.` : ''
}

/** Words for the negation of a known name. Suggesting that name alone would invert the meaning. */
const opposites = new Map([
  ['never', { name: 'always', example: 'always((state) => !(...))' }],
  ...['crashed', 'down', 'isCrashed', 'isDown'].map((word) => [word, { name: 'up', example: '!node.up' }] as const),
])
