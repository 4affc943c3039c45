/** Validates and writes new names in machines. */

import { quotedText } from '../../../../common/wire/text/source.js'
import { isIdentifier } from '../../syntax.js'
import type { Name } from '../reading/place.js'
import type { Occurrence, Occurrences } from './occurrences.js'

/** Message that says why the entity cannot be renamed to `to`; `undefined` if it can. */
export function refusalOf(
  occurrences: Occurrences,
  { kind, entity, state, machine }: Occurrence,
  to: string,
): string | undefined {
  if (to === '') return 'A name is needed.'
  if (kind === 'state' && /[.#\\]/.test(to))
    return `A state cannot be called "${to}": dots and # have a special meaning in targets.`
  if (kind === 'id' && /[.#\\]/.test(to))
    return `An id cannot be "${to}": dots and # have a special meaning in targets.`
  if (kind === 'event' && (to === '*' || to.startsWith('xstate.'))) return `"${to}" is reserved for XState.`
  if (kind === 'state') {
    if (!state?.parent) return undefined
    return state.parent.children.some(({ key }) => key === to) ? `There is already a sibling state "${to}".` : undefined
  }
  const scope = entity.slice(0, entity.lastIndexOf(' '))
  const taken = occurrences.all.some(
    (each) =>
      each.kind === kind &&
      each.name.name === to &&
      (kind === 'id' ? each.machine === machine : each.entity.slice(0, each.entity.lastIndexOf(' ')) === scope),
  )
  return taken ? `There is already ${/^[aeiou]/.test(kind) ? 'an' : 'a'} ${kind} "${to}".` : undefined
}

/**
 * A new name in the form of the name that it replaces: with quotes escaped, or as a key.
 * @param text text of the source with the old name
 */
export function written({ form, start, name }: Name, to: string, text: string): string {
  if (form === 'string') {
    const quote = text[start - 1] ?? "'"
    return to.replaceAll('\\', '\\\\').replaceAll(quote, `\\${quote}`)
  }
  const key = isIdentifier(to) ? to : quotedText(to)
  return form === 'shorthand' ? `${key}: ${name}` : key
}
