/** Errors in the form of a protocol's `properties`. TypeScript infers their names, so it expects no type of each. */
import ts from 'typescript'
import { TypeFlags } from 'typescript-native/sync'
import { calledName, isLiteralFunction, returnsOf, unwrapped } from '../../../syntax.js'
import { ancestorsOf, type Found, quoted, type Worded } from './found.js'

const isProperties = (node: ts.Node): node is ts.PropertyAssignment =>
  ts.isPropertyAssignment(node) &&
  node.name.getText() === 'properties' &&
  ts.isCallExpression(node.parent.parent) &&
  /^(?:protocol|with)$/.test(calledName(node.parent.parent))

export function wrongProperties({ types, node }: Found): Worded {
  const properties = ancestorsOf(node).find(isProperties)
  if (!properties) return undefined
  const value = unwrapped(properties.initializer)
  if (ts.isIdentifier(value) || ts.isCallExpression(value)) return undefined
  const [returned] = isLiteralFunction(value) ? returnsOf(value).map(unwrapped) : []
  if (!returned || ts.isArrayLiteralExpression(returned) || types.typeAt(returned).getProperty('kind'))
    return {
      at: properties.name,
      message:
        "`properties` is a function that returns the properties by name. Write `({ always }) => ({ 'a name': always((state) => ...) })`.",
    }
  for (const { name, initializer } of ts.isObjectLiteralExpression(returned)
    ? returned.properties.filter(ts.isPropertyAssignment)
    : []) {
    const type = types.typeAt(initializer)
    if (type.flags & TypeFlags.Any || (type.getProperty('kind') && !ts.isObjectLiteralExpression(initializer))) continue
    const [signature] = type.getCallSignatures()
    const text = quoted(initializer)
    if (signature?.getReturnType().getProperty('kind') && !isLiteralFunction(initializer))
      return {
        at: initializer,
        message: `\`${text}\` is a function. Call it: \`${text}(${signature.parameters.length > 1 ? '...' : ''})\`.`,
      }
    return {
      at: name,
      message:
        'A property says when its condition must hold. Write `always((state) => ...)`, or use `eventually`, `quiescent` or `reachable`.',
    }
  }
  return undefined
}
