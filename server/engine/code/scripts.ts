/** The scripts that run in this thread: their syntax, positions in them, and the expressions being evaluated. */

import type { Debugger } from 'node:inspector'
// biome-ignore lint/style/noRestrictedImports: these URLs come from Node's inspector
import { fileURLToPath } from 'node:url'
import { Script } from 'node:vm'
import { type AnyNode, parse } from 'acorn'
import { once } from 'es-toolkit'
import { defer, unwind } from '../../../protocols/model/cleanups.js'
import { type AnyFunction, sourceOf, syntaxOf } from './functions.js'
import { closureOf, sourceOfScript, urlOf } from './inspector.js'
import { childrenOf, memoize } from './syntax.js'

/** URLs of the cells' scripts, to distinguish the notebook's code from imported code. Empty in a Node program. */
export const cellScripts = new Set<string>()

/** The latest compiled code of each cell and imported file, by the name of its script. Empty in a Node program. */
export const authorsCode = new Map<string, string>()

/** The module objects through which cells reach their own variables, and those of other cells. */
export const cellModules = new WeakSet<object>()

/** Lines and columns count from 0. */
export interface ScriptPosition {
  readonly script: string
  readonly url: string
  readonly line: number
  readonly column: number
}

/** The position after a text that begins at `start`. */
export function after(start: ScriptPosition, text: string): ScriptPosition {
  const lines = text.split('\n')
  const column = lines.at(-1)!.length + (lines.length === 1 ? start.column : 0)
  return { ...start, line: start.line + lines.length - 1, column }
}

const startOf = memoize((value: AnyFunction): ScriptPosition => {
  const { script = '', line, column } = closureOf(value)
  return { script, url: urlOf(script), line, column }
})

/** Where a function, or a node of its syntax, begins. */
export function positionIn(value: AnyFunction, node?: AnyNode): ScriptPosition {
  const start = startOf(value)
  const root = syntaxOf(value)
  if (!node || !root) return start
  const text = (root.start === 1 ? '(' : '({') + sourceOf(value)
  // V8 places a function at its parameters.
  const begin = root.type === 'ArrowFunctionExpression' ? 1 : text.indexOf('(', 1)
  return after(start, text.slice(begin, node.start))
}

/** Where a node of a function begins and ends, as the inspector takes it. */
export function rangeIn(value: AnyFunction, node: AnyNode): [Debugger.Location, Debugger.Location] {
  const locationAt = (start: number): Debugger.Location => {
    const { script, line, column } = positionIn(value, { ...node, start })
    return { scriptId: script, lineNumber: line, columnNumber: column }
  }
  return [locationAt(node.start), locationAt(node.end)]
}

/** A stack trace that points to a position. The inspector turns the paths of scripts into URLs, so it has both. */
export function stackAt({ url, line, column }: ScriptPosition): string {
  const names = url.startsWith('file:///') ? [fileURLToPath(url.replaceAll('#', '%23')), url] : [url]
  return names.map((name) => `\n${stackFrameAt({ url: name, line, column })}`).join('')
}

/** The file of a script, with `/` between folders. */
export const pathOfScript = (url: string): string =>
  (url.startsWith('file:///') ? fileURLToPath(url.replaceAll('#', '%23')) : url).replaceAll('\\', '/')

/** Is this script our bundle, that of the drivers or, where there is none, one of our modules? */
export function isOfEngine(url: string): boolean {
  const root = /^(.*\/)server\/engine\/code\/scripts\.js$/.exec(ownScript())?.[1]
  const path = pathOfScript(url)
  if (root) return ['server/', 'protocols/'].some((folder) => path.startsWith(root + folder))
  return path === ownScript() || path === driversScript()
}

const ownScript = once(() => pathOfScript(callersOf(callersOf, 1)[0]?.getFileName() ?? ''))

/** The name of the drivers' bundle in stack traces. Like that of ours, it need not be a file: see `quickStart.ts`. */
export const driversScript = (): string => ownScript().replace(/(code\/)?[^/]*$/, 'drivers.cjs')

/** The line of a stack trace for a position. Whatever maps stack traces to sources maps it, too. */
export function stackFrameAt({ url, line, column }: Omit<ScriptPosition, 'script'>): string {
  const script = new Script('new Error().stack', { filename: url, lineOffset: line, columnOffset: column })
  return String(script.runInThisContext()).split('\n')[1] ?? ''
}

/** A node of a syntax tree, with the nodes around it. */
export interface Path {
  readonly node: AnyNode
  readonly parent?: Path
}

export const pathsIn = (parent: Path): Path[] => childrenOf(parent.node).map((node) => ({ node, parent }))

/** Longer scripts are bundles, which take too long to parse. */
export const maxScriptLength = 300_000

/** The innermost frames of the stack below the call of `entry`. */
export function callersOf(entry: AnyFunction, count: number): readonly NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error
  const holder: { stack?: NodeJS.CallSite[] } = {}
  Error.prepareStackTrace = (_, sites) => sites
  Error.stackTraceLimit = count
  const level = defer(() => {
    Error.prepareStackTrace = prepareStackTrace
    Error.stackTraceLimit = stackTraceLimit
  })
  try {
    Error.captureStackTrace(holder, entry)
    return Array.isArray(holder.stack) ? holder.stack : []
  } finally {
    unwind(level)
  }
}

/** By the hash of their text. */
const scripts = new Map<string, { readonly root: AnyNode | undefined; readonly found: Map<number, Path> }>()

/** The expression that a frame evaluates; `undefined` for a built-in, or if the source is not available. */
export function expressionAt(site: NodeJS.CallSite | undefined): Path | undefined {
  const hash = site?.getScriptHash()
  if (!site || !hash) return undefined
  if (!scripts.has(hash)) {
    const source = sourceOfScript(hash)
    scripts.set(hash, {
      root: source && source.length <= maxScriptLength ? parseScript(source) : undefined,
      found: new Map(),
    })
  }
  const { root, found } = scripts.get(hash)!
  const position = site.getPosition()
  if (root && !found.has(position)) found.set(position, widened(innermost({ node: root }, position)))
  return found.get(position)
}

export function parseScript(source: string): AnyNode | undefined {
  for (const sourceType of ['module', 'script'] as const) {
    try {
      const options = { sourceType, allowReturnOutsideFunction: true, directSourceFile: source }
      return parse(source, { ...options, ecmaVersion: 'latest' })
    } catch {}
  }
  return undefined
}

/** Source text of a node. The option `directSourceFile` has given each node the text of its script. */
export const codeOf = (node: AnyNode): string =>
  (node as AnyNode & { sourceFile: string }).sourceFile.slice(node.start, node.end)

function innermost(path: Path, position: number): Path {
  const inner = pathsIn(path).find(({ node }) => node.start <= position && position < node.end)
  return inner ? innermost(inner, position) : path
}

/** V8 places `a.b` and `a.b()` at the name `b`. */
function widened(path: Path): Path {
  const around = path.parent?.node
  if (around?.type === 'MemberExpression' && around.property === path.node && !around.computed)
    return widened(path.parent!)
  return around?.type === 'CallExpression' && around.callee === path.node ? path.parent! : path
}
