/** Follows the result of a running call through the syntax of its callers, to see whether it is only printed. */
import { traitsOf } from '../../common/util/globals.js'
import { callersOf, expressionAt, isOfEngine, type Path, pathsIn } from './scripts.js'
import { memberOf, textOf } from './syntax.js'

const maxFrames = 12
const carriers = /^(TemplateLiteral|Property|(Binary|Unary|Array|Object)Expression)$/
const formatters = /^(Date|String|JSON\.stringify|Math\.\w+)$/
const formatMethods = /^(to\w*String|toJSON|toFixed|get[A-Z]\w+|slice|substring|split|padStart)$/

/** Does the value that the user's code is asking the engine for reach nothing but the console? */
export function isOnlyPrinted(): boolean {
  const sites = callersOf(isOnlyPrinted, maxFrames)
  const [site, ...callers] = sites.slice(sites.findIndex((each) => !isOfEngine(each.getFileName() ?? '')))
  return isPrinted(expressionAt(site), callers)
}

function isPrinted(path: Path | undefined, callers: readonly NodeJS.CallSite[]): boolean {
  if (!path?.parent) return false
  const { node, parent } = path
  const around = parent.node
  if (around.type === 'ReturnStatement' || (around.type === 'ArrowFunctionExpression' && around.body === node))
    return isPrinted(expressionAt(callers[0]), callers.slice(1))
  if (around.type === 'VariableDeclarator') {
    const { node: declaration, parent: block } = parent.parent!
    if (around.id.type !== 'Identifier' || Object(declaration).kind !== 'const') return false
    // A use may lie in an inner function, whose callers are not known.
    return usesOf(around.id.name, block!).every((use) => use.node === around.id || isPrinted(use, []))
  }
  if ('callee' in around) {
    const name = textOf(around.callee)
    if (traitsOf(name).conduct === 'prints') return true
    const isFormat = around.callee === node ? formatMethods.test(memberOf(node)) : formatters.test(name)
    return isFormat && isPrinted(parent, callers)
  }
  const isCarried = around.type === 'MemberExpression' ? around.object === node : carriers.test(around.type)
  return isCarried && isPrinted(parent, callers)
}

const usesOf = (name: string, path: Path): Path[] =>
  path.node.type === 'Identifier' && path.node.name === name
    ? [path]
    : pathsIn(path).flatMap((inner) => usesOf(name, inner))
