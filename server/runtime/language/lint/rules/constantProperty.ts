import ts from 'typescript'
import type { Code } from '../../machines/reading/place.js'
import { unwrapped } from '../../syntax.js'
import { type Functions, isFunction } from '../functions.js'
import type { Rule } from '../rule.js'

/** A property with the same value in every state. */
export const constantProperty: Rule = {
  code: 'PN117',
  name: 'constant-property',
  severity: 'warning',
  *find({ index, functions }) {
    for (const { properties } of index.protocols) {
      for (const { name, parts } of properties) {
        for (const part of parts) {
          const message = constant(functions, part)
          if (message) yield { ...name, message: `"${name.name}" ${message}` }
        }
      }
    }
  },
}

function constant(functions: Functions, { node }: Code): string | undefined {
  if (!isFunction(node)) return undefined
  const results = functions.results(node).map((result) => unwrapped(result).kind)
  if (results.length === 0) return node.body ? 'returns nothing, which counts as false. Return a condition.' : undefined
  for (const kind of [ts.SyntaxKind.TrueKeyword, ts.SyntaxKind.FalseKeyword]) {
    if (results.every((result) => result === kind))
      return `is ${ts.tokenToString(kind)} in every state, so it says nothing about the protocol.`
  }
  return node.parameters.length === 0 ? 'does not use the state, so it has the same value in every state.' : undefined
}
