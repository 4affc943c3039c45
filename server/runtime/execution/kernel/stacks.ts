/** Makes stack traces point into cells and the user's files, not into the compiled JavaScript. */

import { inspect } from 'node:util'
import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping'
import { cureOf, subjectOf } from '../../../../protocols/model/errorSubject.js'
import type { CellError, StackFrame } from '../../../common/report/output.js'
import type { SourcePosition } from '../../../common/report/sourcePosition.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { noteCompiled } from '../../../engine/code/originals.js'
import { findPlacesWith } from '../../../engine/traces/index.js'
import { type NotebookLayout, placeName } from '../placeNames.js'
import type { CompiledModule } from './kernelMessages.js'

/** A script that the kernel evaluates. */
interface Script {
  readonly map: TraceMap
  readonly prefix: number
  readonly uri: string
  /** Name of the script in stack traces. */
  readonly shown: string
}

const scripts = new Map<string, Script>()
const uris = new Map<string, string>()
const maxFrames = 20
let layout: NotebookLayout | undefined

/** Says where the cells are, for the places that reports name from now on. */
export function setLayout(current: NotebookLayout | undefined): void {
  layout = current
}

/**
 * Registers a script, so that stack traces and quotations refer to its source.
 * @param file file name of the script in the engine
 * @param uri URI of the cell or file
 * @param shown name of the script in stack traces
 */
export function registerScript(file: string, { map, prefix }: CompiledModule, uri: string, shown: string): void {
  const script = { map: new TraceMap(map), prefix, uri, shown }
  scripts.set(file, script)
  noteCompiled(file, script)
  uris.set(shown, uri)
}

/** Makes the stacks of all later errors, and the messages in traces, name cells and source files. */
export function mapStackTraces(): void {
  findPlacesWith((stack) => {
    const position = stack.split('\n').flatMap((line) => frameOf(line) ?? [])[0]?.position
    return position && { text: placeName(layout, position), at: position }
  })
  Error.prepareStackTrace = (error, sites) => {
    // The frames below the user's code belong to the kernel and are left out.
    const shown = sites.slice(0, sites.findLastIndex((site) => placeOf(site)) + 1 || sites.length)
    const lines = shown.map((site) => `\n    at ${describe(site)}`)
    return `${headline(error)}${lines.join('')}`
  }
}

/** Thrown for a file with an error that was found before its evaluation. */
export class SourceError extends Error {
  constructor(readonly error: CellError) {
    super(error.message)
    this.name = error.name
  }
}

/** Error that the user sees for a thrown value. */
export function cellErrorOf(thrown: unknown): CellError {
  if (thrown instanceof SourceError) return thrown.error
  if (!isError(thrown)) return { name: 'Error', message: `A cell threw ${inspect(thrown)}`, frames: [] }
  const stack = String(thrown.stack ?? '')
  const frames = stack.split('\n').flatMap((line) => frameOf(line) ?? [])
  const early = earlyErrorPosition(stack)
  const cure = cureOf(thrown)
  const subject = subjectOf(thrown)
  return {
    name: thrown.name,
    message: messageOf(thrown),
    frames: [...(early ? [{ name: '', position: early }] : []), ...frames].slice(0, maxFrames),
    ...(cure && { cure }),
    ...(Object.keys(subject).length > 0 && { subject }),
  }
}

const isError = (thrown: unknown): thrown is Error =>
  thrown instanceof Error || Object.prototype.toString.call(thrown) === '[object Error]'

/** Message of an error, with its cause if the message does not contain the cause. */
function messageOf({ message, cause }: Error): string {
  if (!isError(cause) || message.includes(cause.message)) return message
  return `${message} (${cause.name}: ${messageOf(cause)})`
}

function headline(error: Error): string {
  return unlessThrown(() => String(error)) ?? 'Error'
}

function describe(site: NodeJS.CallSite): string {
  const method = site.getMethodName()
  const type = site.getTypeName()
  const plain = site.getFunctionName() ?? ''
  const called = plain || !type || !method ? plain : `${type}.${method}`
  const place = placeOf(site)
  if (!place) return site.toString()
  const name = `${(site as { isAsync?(): boolean }).isAsync?.() ? 'async ' : ''}${site.isConstructor() ? 'new ' : ''}${called}`
  return called ? `${name} (${place})` : place
}

/** `script:line:column`, counted from 1 as in editors; `undefined` for scripts that are not the user's. */
function placeOf(site: NodeJS.CallSite): string | undefined {
  const script = scripts.get(site.getFileName() ?? '')
  const line = site.getLineNumber()
  if (!script || line === null) return undefined
  const mapped = originalOf(script, line, site.getColumnNumber() ?? 1)
  return `${script.shown}:${mapped.line + 1}:${mapped.column + 1}`
}

/** Converts a position in the compiled text, counted from 1, to one in the source, counted from 0. */
function originalOf({ map, prefix }: Script, line: number, column: number): { line: number; column: number } {
  const original = originalPositionFor(map, { line, column: column - 1 })
  if (original.line === null) return { line: 0, column: 0 }
  const shift = original.line === 1 ? prefix : 0
  return { line: original.line - 1, column: Math.max(0, original.column - shift) }
}

/** Frame in a line of a stack trace; `undefined` for frames of the kernel and of Node.js. */
function frameOf(text: string): StackFrame | undefined {
  const [, called = '', line = '', column = ''] = /^\s+at (.*):(\d+):(\d+)\)?$/.exec(text) ?? []
  // The path may contain parentheses itself, so try each ` (` as its start.
  const starts = [0, ...Array.from(called.matchAll(/ \(/g), ({ index }) => index + 2)]
  const start = starts.find((each) => uris.has(called.slice(each)))
  const uri = start === undefined ? undefined : uris.get(called.slice(start))
  if (!uri) return undefined
  const name = called.slice(0, Math.max(0, (start ?? 0) - 2))
  return { name: name.replace(/^async /, ''), position: { uri, line: Number(line) - 1, column: Number(column) - 1 } }
}

/**
 * Position of an early error, which V8 finds before it runs a script; `undefined` for other errors. The stack of an
 * early error begins with `file:line`, the source line, and a line of carets.
 */
function earlyErrorPosition(stack: string): SourcePosition | undefined {
  const [first = '', , marks = ''] = stack.split('\n')
  const [, file = '', line = ''] = /^(.*):(\d+)$/.exec(first) ?? []
  const script = scripts.get(file)
  if (!script || !marks.includes('^')) return undefined
  return { uri: script.uri, ...originalOf(script, Number(line), marks.indexOf('^') + 1) }
}
