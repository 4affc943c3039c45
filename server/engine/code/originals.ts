/** Finds the text that a running script was compiled from: through its source map, or in its file. */
import { readFileSync } from 'node:fs'
import { AnyMap, originalPositionFor, sourceContentFor, type TraceMap } from '@jridgewell/trace-mapping'
import { getOrMake } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import type { AnyFunction } from './functions.js'
import { sourceMapUrlOf } from './inspector.js'
import { pathOfScript, positionIn, type ScriptPosition } from './scripts.js'

/** A cell or a file, as its author wrote it. */
export interface Original {
  readonly uri: string
  readonly text: string
  readonly lineStarts: readonly number[]
}

interface OriginalPosition {
  readonly original: Original
  readonly offset: number
}

/** Returns `undefined` for code that a compiler has added. */
type Mapping = (position: ScriptPosition) => OriginalPosition | undefined

/** A script that a kernel has compiled. Its map includes its one source. */
interface Compiled {
  readonly map: TraceMap
  /** Number of generated characters before the author's text. */
  readonly prefix: number
  readonly uri: string
}

const ofKernel = new Map<string, Mapping>()
const byScript = new Map<string, Mapping | undefined>()

/** @param name the file name under which the script runs */
export function noteCompiled(name: string, { map, prefix, uri }: Compiled): void {
  let original: Original | undefined
  ofKernel.set(pathOfScript(name), ({ line, column }) => {
    original ??= originalOf(uri, map.sourcesContent![0]!.slice(prefix))
    const found = originalPositionFor(map, { line: line + 1, column })
    if (found.line === null) return undefined
    return positionAt(original, found.line - 1, found.column - (found.line === 1 ? prefix : 0))
  })
}

/** Is a function that of a cell, or of a file that a cell imports? A program is spared the slow look at its scripts. */
export const isOfKernel = (code: AnyFunction): boolean =>
  ofKernel.size > 0 && ofKernel.has(pathOfScript(positionIn(code).url))

/** `undefined` if the running text is the only one that is known. */
export function mappingOf({ script, url }: ScriptPosition): Mapping | undefined {
  const compiled = ofKernel.get(pathOfScript(url))
  if (compiled) return compiled
  if (!byScript.has(script))
    byScript.set(
      script,
      unlessThrown(() => bySourceMap(script, url) ?? withErasedTypes(url)),
    )
  return byScript.get(script)
}

function bySourceMap(script: string, url: string): Mapping | undefined {
  const address = sourceMapUrlOf(script)
  if (!address) return undefined
  const base = URL.canParse(url) ? url : `file:///${url.replace(/^\//, '')}`
  const inline = /^data:[^,]*;base64,(.*)/s.exec(address)?.[1]
  const mapUrl = new URL(inline ? base : address, base)
  const map = new AnyMap(inline ? Buffer.from(inline, 'base64').toString() : readFileSync(mapUrl, 'utf8'), mapUrl.href)
  const originals = new Map<string, Original>()
  const read = (uri: string) =>
    getOrMake(originals, uri, () => originalOf(uri, sourceContentFor(map, uri) ?? readFileSync(new URL(uri), 'utf8')))
  // A map is of no use if it was published without its sources.
  read(map.resolvedSources[0])
  return ({ line, column }) => {
    const found = originalPositionFor(map, { line: line + 1, column })
    if (found.source === null) return undefined
    const { source, line: sourceLine, column: sourceColumn } = found
    return unlessThrown(() => positionAt(read(source), sourceLine - 1, sourceColumn))
  }
}

/** Node.js replaces types by spaces, so all positions stay. */
function withErasedTypes(url: string): Mapping | undefined {
  if (!/\.[cm]?ts$/.test(url)) return undefined
  const original = originalOf(url, readFileSync(pathOfScript(url), 'utf8'))
  return ({ line, column }) => positionAt(original, line, column)
}

function originalOf(uri: string, text: string): Original {
  const breaks = text.matchAll(/\r\n|[\n\r\u2028\u2029]/g)
  return { uri, text, lineStarts: [0, ...breaks.map((found) => found.index + found[0].length)] }
}

const positionAt = (original: Original, line: number, column: number): OriginalPosition | undefined =>
  line < original.lineStarts.length ? { original, offset: original.lineStarts[line] + column } : undefined
