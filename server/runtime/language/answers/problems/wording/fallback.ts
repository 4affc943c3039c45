/** Advice for an error in a call of the libraries that no other rewording has recognised. */
import ts from 'typescript'
import { abridged, hasInnerTypes } from '../../../abridged.js'
import { advice } from './advice.js'
import { documentedCall, examplesOf, listed } from './examples.js'
import { type Found, quoted, valueAt, type Worded } from './found.js'
import { fieldsOf, namesOf } from './types.js'

const maxTypeCharacters = 50

export function fallback(found: Found): Worded {
  const { lines, cause } = found
  const short = abridged(cause).replace(/(?<=[Tt]ypes? ')[^']+/g, (type) =>
    type.length > maxTypeCharacters ? `${/^\w*/.exec(type)![0]}…` : type,
  )
  const fix = adviseOn(found)
  if (!fix && lines.length === 1 && short === cause && !hasInnerTypes(cause)) return undefined
  return { message: short + (fix ?? '') }
}

function adviseOn({ types, node, lines, cause }: Found): string | undefined {
  const text = quoted(node)
  if (/^Parameter .* implicitly has/.test(cause)) return ` Declare its type, as in \`${text}: string\`.`
  if (cause.endsWith("is of type 'unknown'."))
    return ts.isPropertyAccessExpression(node.parent) && node.parent.expression === node
      ? ` Test its type first, or write \`Object(${text}).${node.parent.name.text}\`.`
      : ` Say what it is, as in \`${text} as number\`.`
  if (/ is possibly '/.test(cause)) return ' Test for that first, or give it a default with `??`.'
  if (/^Operator .* cannot be applied|side of an arithmetic operation/.test(cause))
    return ' Both sides must be numbers. Read a field that is one, or convert a string with `Number(...)`.'
  if (cause.includes('is a read-only property')) return ' Make a changed copy instead: `{ ...old, key: value }`.'
  if (cause.startsWith('No index signature') && ts.isElementAccessExpression(node)) {
    const keys = namesOf(fieldsOf(types, types.typeAt(node.expression)))
    return ` Declare \`${quoted(node.expression)}\` as \`Record<string, ...>\`.${advice('', keys).replace(' Use', ' Or use')}`
  }
  if (!lines.some((line) => /not assignable|No overload|is missing/.test(line))) return undefined
  const value = valueAt(node)
  const expected = types.expectedAt(value)
  const examples = expected ? examplesOf(types, expected).filter((each) => each !== '...') : []
  if (examples.length > 0) return ` Write ${listed(examples)}.`
  const call = ts.findAncestor(value.parent, ts.isCallExpression)
  const usage = call && documentedCall(types, call)
  return usage && ` Compare with \`${usage}\`.`
}
