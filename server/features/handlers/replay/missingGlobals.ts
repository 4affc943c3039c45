/** Globals that only the application has, such as a logger or a constant of its bundler. */
import { withCleanup } from '../../../../protocols/model/cleanups.js'
import { type AnyFunction, nodesIn } from '../../../engine/code/functions.js'
import { graphOfCheck } from '../../../engine/code/graph/graph.js'
import { makerOf } from '../../../engine/code/graph/makers.js'
import { type AnyNode, memberOf, nameOf } from '../../../engine/code/syntax.js'
import { sourcesOfNode } from '../../../engine/confinement/values/running.js'

/** What a class extends has been read already, so no scope keeps that variable. */
function isInBase({ start, end }: AnyNode, user: AnyFunction): boolean {
  const made = Object.getPrototypeOf(user) !== Function.prototype && nodesIn(user).find((node) => 'superClass' in node)
  const base: AnyNode | undefined = Object(made).superClass
  return Boolean(base && base.start <= start && end <= base.end)
}

/** The global that `typeof name` or `globalThis.name` asks for. Such code is prepared to do without it. */
function testedBy(node: AnyNode): string[] {
  if (node.type === 'UnaryExpression') return node.operator === 'typeof' ? [nameOf(node.argument)] : []
  return node.type === 'MemberExpression' && /^global(This)?$/.test(nameOf(node.object)) ? [memberOf(node)] : []
}

export function missingGlobalsOf(functions: readonly AnyFunction[]): string[] {
  const own = functions.filter((each) => makerOf(each).kind === 'user')
  const tested = own.flatMap((user) => nodesIn(user)).flatMap(testedBy)
  const named = own
    .flatMap((user) =>
      graphOfCheck()
        .at(user)
        .code.globals.filter(({ node }) => node && !isInBase(node, user)),
    )
    .map(({ name }) => name)
  return [...new Set(named)]
    .filter((name) => !(name in globalThis || tested.includes(name) || name === 'arguments'))
    .sort()
}

/** Using one of the globals throws as usual, but leaves a note, because the code may catch that error. */
export function noticingReads<T>(names: readonly string[], work: () => T): T {
  const missing = names.filter((name) => !(name in globalThis))
  if (missing.length === 0) return work()
  for (const name of missing) {
    const use = (): never => {
      sourcesOfNode()?.substitutions.note({ kind: 'missingGlobals', names: [name] })
      const error = new ReferenceError(`${name} is not defined`)
      Error.captureStackTrace(error, use)
      throw error
    }
    Object.defineProperty(globalThis, name, { get: use, set: use, configurable: true })
  }
  return withCleanup(work, () => {
    for (const name of missing) Reflect.deleteProperty(globalThis, name)
  })
}
