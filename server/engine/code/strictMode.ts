/** Tells whether a function is strict code. Neither its object nor its own source shows that. */
import { type AnyFunction, sourceOf } from './functions.js'
import { type Closure, sourceOfScript } from './inspector.js'
import { authorsCode, maxScriptLength, parseScript } from './scripts.js'
import { type AnyNode, childrenOf } from './syntax.js'

/** The outermost strict parts and the text of each script. */
const scripts = new Map<string, { readonly strict: readonly AnyNode[]; readonly text: string }>()

/** Only `true` is conclusive. Reading a script is slow, so that is the last resort. */
export function isStrict(value: AnyFunction, { isInModule, script }: Closure): boolean {
  if (isInModule) return true
  if (script === undefined) return false
  const source = sourceOf(value)
  for (const code of authorsCode.values()) if (code.startsWith('"use strict"') && code.includes(source)) return true
  if (!scripts.has(script)) {
    const text = sourceOfScript(script) ?? ''
    const root = text.length <= maxScriptLength ? parseScript(text) : undefined
    scripts.set(script, { strict: root ? strictParts(root) : [], text })
  }
  // Test runners shift the positions in a script, so each place with the function's text counts.
  const { strict, text } = scripts.get(script)!
  const places: number[] = []
  for (let at = text.indexOf(source); at >= 0; at = text.indexOf(source, at + 1)) places.push(at)
  return places.length > 0 && places.every((at) => strict.some(({ start, end }) => start <= at && at < end))
}

function strictParts(node: AnyNode): AnyNode[] {
  const statements = node.type === 'Program' ? node.body : 'params' in node ? childrenOf(node.body) : []
  const hasDirective = statements.some((each) => 'directive' in each && each.directive === 'use strict')
  return hasDirective || node.type.startsWith('Class') ? [node] : childrenOf(node).flatMap(strictParts)
}
