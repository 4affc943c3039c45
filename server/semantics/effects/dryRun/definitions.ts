/** The syntax, closure and location of the user's functions. */
import type { Session } from 'node:inspector'
// biome-ignore lint/style/noRestrictedImports: the inspector has made this URL from a path of this machine
import { fileURLToPath } from 'node:url'
import { types } from 'node:util'
import { Script } from 'node:vm'
import { type Function as FunctionNode, getLineInfo, type Node } from 'acorn'
import { unguarded } from '../../values/purity.js'
import { type AnyFunction, type Inside, Scopes, sourceOf, withScopes } from '../../values/scopes.js'
import { cellScripts } from '../reading/cells.js'
import { Origins } from '../reading/origins.js'

export interface Definition extends Inside {
  readonly node: FunctionNode
  readonly source: string
}

const inspecting = <T>(work: (scopes: Scopes) => T): T => unguarded(() => withScopes(work))

/** Asks the inspector about each function only once. */
class CachedScopes extends Scopes {
  constructor(
    session: Session,
    readonly cache: WeakMap<AnyFunction, Inside>,
  ) {
    super(session)
  }

  override of(value: AnyFunction): Inside {
    const inside = this.cache.get(value) ?? super.of(value)
    this.cache.set(value, inside)
    return inside
  }
}

/** Caches the definitions of an action and of its helpers, because the inspector is slow. */
export class Definitions {
  readonly #known = new WeakMap<AnyFunction, Definition | undefined>()
  readonly #insides = new WeakMap<AnyFunction, Inside>()

  constructor(readonly action: AnyFunction) {}

  /** `undefined` for anything but a function of the user's own code. */
  of(value: unknown): Definition | undefined {
    if (typeof value !== 'function' || types.isProxy(value)) return undefined
    const callee = value as AnyFunction
    if (!this.#known.has(callee)) this.#known.set(callee, this.#find(callee))
    return this.#known.get(callee)
  }

  #find(callee: AnyFunction): Definition | undefined {
    return inspecting(({ session }) => {
      const scopes = new CachedScopes(session, this.#insides)
      const origins = new Origins(scopes)
      origins.begin(this.action)
      const origin = origins.of(callee, [])
      if (origin.kind !== 'author' || !('params' in origin.node) || scopes.isOfThisProgram(callee)) return undefined
      return { ...scopes.of(callee), node: origin.node, source: sourceOf(callee) }
    })
  }
}

const frames = new WeakMap<Node, string>()

/** The line of a stack trace that points to `node`. */
export function stackFrameAt(node: Node, definition: Definition): string {
  const cached = frames.get(node)
  if (cached) return cached
  const url = inspecting((scopes) => scopes.urlOf(definition.script!))
  const { line, column } = getLineInfo(definition.source, node.start - 1)
  // A script that claims this position gets the source map of the real one.
  const script = new Script('new Error().stack', {
    filename: url.startsWith('file:') && !cellScripts.has(url) ? fileURLToPath(url) : url,
    lineOffset: definition.line + line - 1,
    columnOffset: line === 1 ? definition.column + column : column,
  })
  const [, frame = ''] = String(script.runInThisContext()).split('\n')
  frames.set(node, frame)
  return frame
}
