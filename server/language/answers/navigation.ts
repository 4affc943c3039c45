/** Declarations, implementations, uses and callers of a name. */
import ts from 'typescript'
import { filePath } from '../../wire/editor/fileAddress.js'
import type {
  Asked,
  Call,
  Callable,
  Definition,
  FoundSymbol,
  Highlight,
  Place,
  PositionRange,
  Target,
} from '../questions.js'
import type { CellModule, NotebookProgram } from '../types/notebookProgram.js'
import { extentOf, offsetAt, placeOf, rangeIn, textOf, within } from './places.js'

export function definitionAt(
  program: NotebookProgram,
  module: CellModule,
  { offset }: Asked<'definition'>,
): Definition | null {
  const found = program.service.getDefinitionAndBoundSpan(module.path, within(module, offset))
  const origin = found && rangeIn(module, found.textSpan)
  return origin ? { origin, targets: targetsOf(program, found.definitions) } : null
}

export function typeDefinitionAt(
  program: NotebookProgram,
  module: CellModule,
  { offset }: Asked<'typeDefinition'>,
): Target[] {
  return targetsOf(program, program.service.getTypeDefinitionAtPosition(module.path, within(module, offset)))
}

export function implementationAt(
  program: NotebookProgram,
  module: CellModule,
  { offset }: Asked<'implementation'>,
): Target[] {
  return targetsOf(program, program.service.getImplementationAtPosition(module.path, within(module, offset)))
}

/** All references to the name at an offset of a cell. With `declaration`, its declarations, too. */
export function referencesAt(
  program: NotebookProgram,
  module: CellModule,
  { offset, declaration }: Asked<'references'>,
): Place[] {
  const at = within(module, offset)
  const entries = (program.service.findReferences(module.path, at) ?? []).flatMap(({ references }) => references)
  // TypeScript marks the import of a name as its declaration, so the real declarations are looked up.
  const declared = declaration ? [] : (program.service.getDefinitionAtPosition(module.path, at) ?? [])
  return distinct(
    entries
      .filter((entry) => !declared.some((each) => isSame(each, entry)))
      .flatMap(({ fileName, textSpan }) => placeOf(program, fileName, textSpan) ?? []),
  )
}

export function highlightsAt(
  program: NotebookProgram,
  module: CellModule,
  { offset }: Asked<'highlights'>,
): Highlight[] {
  const found = program.service.getDocumentHighlights(module.path, within(module, offset), [module.path])
  const spans = (found ?? []).flatMap(({ highlightSpans }) => highlightSpans)
  return spans.flatMap(({ textSpan, kind }) => {
    const range = rangeIn(module, textSpan)
    return range ? { range, writes: kind === 'writtenReference' } : []
  })
}

const isSame = (a: ts.DocumentSpan, b: ts.DocumentSpan): boolean =>
  a.fileName === b.fileName && a.textSpan.start === b.textSpan.start

/** Targets of a "Go to" request, without duplicates. Declarations in generated text are left out. */
function targetsOf(program: NotebookProgram, found: readonly ts.DocumentSpan[] | undefined): Target[] {
  return distinct(
    (found ?? []).flatMap(({ fileName, textSpan, contextSpan }): Target[] => {
      const name = placeOf(program, fileName, textSpan)
      if (!name) return []
      const whole = contextSpan && extentOf(program, fileName, contextSpan)
      return [{ uri: name.uri, range: whole?.range ?? name.range, nameRange: name.range }]
    }),
  )
}

function distinct<T extends Place>(places: readonly T[]): T[] {
  return [...new Map(places.map((place) => [JSON.stringify(place), place])).values()]
}

/** Maximum number of results of a symbol search. */
const maxSymbols = 256

/** @param query letters that the name contains in this order */
export function symbolsNamed(program: NotebookProgram, query: string): FoundSymbol[] {
  return program.service.getNavigateToItems(query, maxSymbols, undefined, true).flatMap((item): FoundSymbol[] => {
    const place = item.kind === 'alias' ? undefined : placeOf(program, item.fileName, item.textSpan)
    const { name, kind, containerName: container, kindModifiers } = item
    return place ? [{ ...place, name, kind, container, deprecated: /\bdeprecated\b/.test(kindModifiers) }] : []
  })
}

// Call hierarchy: callers and callees of a function.

export function callablesAt(program: NotebookProgram, module: CellModule, { offset }: Asked<'callables'>): Callable[] {
  const found = program.service.prepareCallHierarchy(module.path, within(module, offset))
  return [found ?? []].flat().flatMap((item) => callableOf(program, item) ?? [])
}

/** The callers of a function. @param callable source range of the function's name */
export function incomingCalls(program: NotebookProgram, callable: Place): Call[] {
  const at = locate(program, callable)
  const calls = at ? program.service.provideCallHierarchyIncomingCalls(at.path, at.offset) : []
  return calls.flatMap(({ from, fromSpans }) => {
    const other = callableOf(program, from)
    const ranges = rangesOf(program, from.file, fromSpans)
    // The generated imports and exports of a cell are not calls.
    return other && ranges.length > 0 ? [{ other, ranges }] : []
  })
}

/** The functions that a function calls. @param callable source range of its name */
export function outgoingCalls(program: NotebookProgram, callable: Place): Call[] {
  const at = locate(program, callable)
  const calls = at ? program.service.provideCallHierarchyOutgoingCalls(at.path, at.offset) : []
  return calls.flatMap(({ to, fromSpans }) => {
    const other = callableOf(program, to)
    const ranges = rangesOf(program, at?.path ?? '', fromSpans)
    return other && ranges.length > 0 ? [{ other, ranges }] : []
  })
}

function callableOf(program: NotebookProgram, item: ts.CallHierarchyItem): Callable | undefined {
  const module = program.moduleAt(item.file)
  if (
    module &&
    (item.kind === ts.ScriptElementKind.moduleElement || item.kind === ts.ScriptElementKind.scriptElement)
  ) {
    // Code outside all functions belongs to the cell.
    const whole = placeOf(program, item.file, { start: 0, length: module.cell.text.length })
    const name = placeOf(program, item.file, { start: 0, length: 0 })
    return whole && name && { ...whole, nameRange: name.range, name: '(cell)', kind: item.kind, container: '' }
  }
  const [target] = targetsOf(program, [{ fileName: item.file, textSpan: item.selectionSpan, contextSpan: item.span }])
  return target && { ...target, name: item.name, kind: item.kind, container: item.containerName ?? '' }
}

const rangesOf = (program: NotebookProgram, path: string, spans: readonly ts.TextSpan[]): PositionRange[] =>
  spans.flatMap((span) => placeOf(program, path, span)?.range ?? [])

/** Converts an editor location to a file path and an offset; `undefined` if the file cannot be read. */
function locate(program: NotebookProgram, { uri, range }: Place): { path: string; offset: number } | undefined {
  const module = program.module(uri)
  const path = module?.path ?? filePath(uri)
  const text = module ? module.cell.text : path && textOf(program, path)
  return path !== undefined && text !== undefined ? { path, offset: offsetAt(text, range.start) } : undefined
}
