/** Quick fixes, refactorings, and actions for a whole cell, such as "Organize Imports". */

import { differenceBy } from 'es-toolkit'
import ts from 'typescript'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { distinctBy, firstResult } from '../../../common/util/collections.js'
import type { TextSpan } from '../cell.js'
import type { Action, ActionDone, Asked, Changes, LaterAction, Style } from '../questions.js'
import { isIdentifier, nodeAt } from '../syntax.js'
import { repairOf } from '../syntaxFault.js'
import type { CellModule, NotebookProgram } from '../types/notebookProgram.js'
import { importables, importOf } from './autoImports.js'
import { changesOf } from './edits.js'
import { changesIn, documentOf, positionAt, spanOf, tsSpan } from './places.js'
import { errorsIn } from './problems/causes.js'
import { problemsOf, withExports } from './problems/cellProblems.js'
import { isLibrary, rankOfModule } from './ranking.js'
import { barePath, bareService } from './structure.js'
import { formatOfNew, preferencesOf } from './style.js'

export const isWanted = ({ only }: Asked<'actions'>, kind: string): boolean =>
  !only || only.some((each) => each === '' || kind === each || kind.startsWith(`${each}.`))

/** False if the caret only moved, which must not start the whole program of TypeScript 6. */
export const isExplicit = ({ invoked, only }: Asked<'actions'>): boolean => invoked || only !== undefined

export function actionsIn(program: NotebookProgram, module: CellModule, asked: Asked<'actions'>): Action[] {
  const wants = (kind: string) => isWanted(asked, kind)
  return [
    ...(wants('quickfix') ? quickFixes(program, module, asked) : []),
    ...refactorings(program, module, asked).filter(({ kind }) => wants(kind)),
    // A request triggered by moving the caret has no `only`. Whole-cell actions are offered only if the editor asks for
    // their kind.
    ...(asked.only ? sourceActions.filter(({ kind }) => wants(kind)) : []).flatMap(
      ({ title, kind, changes }): Action[] => {
        const done = changes(program, module, asked.style)
        return done ? [{ title, kind, changes: done }] : []
      },
    ),
  ]
}

/** Computes the edits of an action that {@link actionsIn} offered lazily; `null` if it changes nothing. */
export function actionDone(
  program: NotebookProgram,
  module: CellModule,
  { action, style }: Asked<'action'>,
): ActionDone | null {
  if (action.type === 'fixAll') {
    const changes = fixAll(program, module, action.fixId, style)
    return changes ? { changes } : null
  }
  const { start, end } = action.span
  const found = program.service.getEditsForRefactor(
    module.path,
    formatOfNew(program, style),
    { pos: start, end },
    action.refactor,
    action.action,
    preferencesOf(program, style),
  )
  const changes = found && changesOf(program, found.edits)
  if (!changes) return null
  const rename = found.renameFilename === module.path ? found.renameLocation : undefined
  const own = changes[module.cell.id]
  if (rename === undefined || !own) return { changes }
  const edited = TextDocument.applyEdits(documentOf(own.text), own.changes)
  return { changes, rename: { uri: module.cell.id, ...positionAt(edited, rename) } }
}

function quickFixes(program: NotebookProgram, module: CellModule, asked: Asked<'actions'>): Action[] {
  const { problems, style } = asked
  const actions: Action[] = []
  const fixIds = new Set<string>()
  const all = problems.length > 0 ? problemsOf(program, module.cell.id) : []
  for (const { code, span } of problems) {
    const advised = advisedAt(program, module, code, span)
    actions.push(...advised)
    // TypeScript guesses a spelling without knowing the library: `Event` for `event`.
    const fixes = fixesAt(program, module, code, span, style, isExplicit(asked)).filter(
      ({ fixName }) => fixName !== 'spelling' || advised.length === 0,
    )
    for (const fix of fixes) {
      const { description, changes, commands, fixId, fixAllDescription } = fix
      const mapped = commands?.length ? undefined : changesOf(program, changes)
      if (!mapped) continue
      const preferred = isPreferred(fix, fixes) && { isPreferred: true }
      actions.push({ title: description, kind: 'quickfix', resolves: code, ...preferred, changes: mapped })
      const several = all.filter((problem) => problem.code === code).length > 1
      if (typeof fixId === 'string' && fixAllDescription && several && !fixIds.has(fixId)) {
        fixIds.add(fixId)
        const later: LaterAction = { type: 'fixAll', fixId }
        actions.push({ title: fixAllDescription, kind: 'quickfix', resolves: code, later })
      }
    }
  }
  return distinctBy(actions, ({ title, resolves, changes }) => JSON.stringify([resolves, changes ?? title]))
}

/** The edits that the message of a syntax error or a reworded error spells out. */
function advisedAt(program: NotebookProgram, { path, cell }: CellModule, code: number, span: TextSpan): Action[] {
  const isAsked = (error: { code: number; start: number | undefined }) =>
    error.code === code && error.start === span.start
  const { fault, changes: repair = [] } = repairOf(cell) ?? {}
  const fixes =
    fault && isAsked(fault) && repair.length > 0
      ? [{ title: 'Repair the syntax as advised', changes: repair }]
      : (errorsIn(program, path).find(isAsked)?.fixes ?? [])
  return fixes.flatMap(({ title, changes: all }) => {
    const textChanges = all.map((each) => ({ span: tsSpan(each), newText: each.text }))
    const changes = changesOf(program, [{ fileName: path, textChanges }])
    const preferred = fixes.length === 1 && { isPreferred: true }
    return changes ? [{ title, kind: 'quickfix', resolves: code, ...preferred, changes }] : []
  })
}

/**
 * The fixes for a problem, with the imports from our library and from XState first.
 * @param withRare adds those that need the whole program of TypeScript 6
 */
function fixesAt(
  program: NotebookProgram,
  module: CellModule,
  code: number,
  span: TextSpan,
  style: Style | undefined,
  withRare: boolean,
): ts.CodeFixAction[] {
  const common = commonFixesAt(program, module, code, span, style)
  const rare = withRare ? programFixesAt(program, module, code, span, style) : []
  const identity = (fix: ts.CodeFixAction) => moduleOf(fix) ?? fix.description
  // TypeScript's version of a common fix knows how to fix all problems of its kind.
  const merged = common.map((fix) => ({ ...rare.find((each) => identity(each) === identity(fix)), ...fix }))
  return [...merged, ...differenceBy(rare, common, identity)].sort(
    (one, other) => rankOfModule(moduleOf(one)) - rankOfModule(moduleOf(other)),
  )
}

function programFixesAt(
  program: NotebookProgram,
  { path }: CellModule,
  code: number,
  { start, end }: TextSpan,
  style?: Style,
): ts.CodeFixAction[] {
  return program.service
    .getCodeFixesAtPosition(path, start, end, [code], formatOfNew(program, style), preferencesOf(program, style))
    .filter(({ fixName, changes }) => fixName !== 'import' || !reachesInside(program, changes))
}

/** Codes of the problems whose fixes need no types: unused or unreachable code, a missing `async`, a changed constant. */
const untypedProblems = [6133, 6192, 6196, 6198, 7027, 1308, 2588]
const unknownNames = [2304, 2552, 18004]
const misspellings = [2551, 2552, 2561, 2724]

/** The fixes that are cheap enough to offer whenever the caret moves. */
const commonFixesAt: typeof programFixesAt = (program, module, code, span, style) => {
  const { path: fileName, text } = module
  if (untypedProblems.includes(code))
    return bareService(text)
      .getCodeFixesAtPosition(barePath, span.start, span.end, [code], formatOfNew(program, style), {})
      .map((fix) => ({ ...fix, changes: fix.changes.map((change) => ({ ...change, fileName })) }))
  const word = text.slice(span.start, span.end)
  const fixes: ts.CodeFixAction[] = []
  const offer = (fixName: string, description: string, change: ts.TextChange) =>
    fixes.push({ fixName, description, changes: [{ fileName, textChanges: [change] }] })
  for (const each of unknownNames.includes(code) ? importables(program, module, style) : [])
    if (each.name === word) offer('import', `Add import from "${each.source}"`, importOf(program, module, each, style))
  const error = program.types.errorsIn(fileName).find((each) => each.code === code && each.start === span.start)
  const newText = misspellings.includes(code) && isIdentifier(word) && /'([^']+)'\?$/.exec(`${error?.messageText}`)?.[1]
  if (newText) offer('spelling', `Change spelling to '${newText}'`, { span: tsSpan(span), newText })
  return fixes
}

/** The module that a fix imports from. If the fix extends an import, only its description names the module. */
const moduleOf = ({ fixName, description }: ts.CodeFixAction): string | undefined =>
  fixName === 'import' ? /"(.+)"/.exec(description)?.[1] : undefined

function isPreferred(fix: ts.CodeFixAction, all: readonly ts.CodeFixAction[]): boolean {
  if (isLibrary(moduleOf(all[0]))) return fix === all[0]
  if (fix.fixName === 'fixMissingFunctionDeclaration' && all.some(moduleOf)) return false
  return preferredFixes.has(fix.fixName) && all.filter(({ fixName }) => fixName === fix.fixName).length === 1
}

/** True if the changes add a relative import of an internal library file, instead of importing the package. */
function reachesInside(program: NotebookProgram, changes: readonly ts.FileTextChanges[]): boolean {
  const added = changes.flatMap(({ textChanges }) => textChanges.map(({ newText }) => newText)).join('\n')
  const path = /from ["'](\..*)["']/.exec(added)?.[1]
  return path !== undefined && program.isInsideLibrary(path)
}

/** Names of the fixes that are marked as preferred, unless TypeScript offers several fixes with the same name. */
const preferredFixes = new Set([
  'addMissingAwait',
  'addMissingConst',
  'extendsInterfaceBecomesImplements',
  'fixAwaitInSyncFunction',
  'fixImportNonExportedMember',
  'fixMissingFunctionDeclaration',
  'fixMissingMember',
  'import',
  'inferFromUsage',
  'removeUnnecessaryAwait',
  'spelling',
  'unusedIdentifier',
])

function refactorings(program: NotebookProgram, module: CellModule, asked: Asked<'actions'>): Action[] {
  const { span, invoked, only, style } = asked
  if (only && !only.some((kind) => kind === '' || kind.startsWith('refactor'))) return []
  const [service, path] = isExplicit(asked) ? [program.service, module.path] : [bareService(module.text), barePath]
  const found = service.getApplicableRefactors(
    path,
    { pos: span.start, end: span.end },
    preferencesOf(program, style),
    invoked ? 'invoked' : 'implicit',
  )
  const holder = ts.findAncestor(
    nodeAt(program.treeOf(module.path)!, span.start),
    (node) => ts.isClassLike(node) || ts.isObjectLiteralExpression(node),
  )
  return found.flatMap(({ name: refactor, actions }) =>
    actions.flatMap(({ name: action, description, kind, notApplicableReason, isInteractive }): Action[] => {
      // A cell has no other file to move code to.
      if (isInteractive || kind?.startsWith('refactor.move')) return []
      // Object literals in a notebook are machines, contexts and options, which an extra `_key` would break.
      if (kind?.endsWith('generateAccessors') && !(holder && ts.isClassLike(holder))) return []
      const preferred = preferredRefactorings.has(action) && { isPreferred: true }
      const described = { title: description, kind: kind ?? 'refactor', ...preferred }
      if (notApplicableReason !== undefined)
        return invoked ? [{ ...described, disabled: { reason: notApplicableReason } }] : []
      return [{ ...described, later: { type: 'refactor', refactor, action, span } }]
    }),
  )
}

const preferredRefactorings = new Set(['constant_scope_0', 'Extract to type alias'])

interface SourceAction {
  readonly title: string
  readonly kind: string
  readonly changes: (program: NotebookProgram, module: CellModule, style?: Style) => Changes | undefined
}

const sourceActions: readonly SourceAction[] = [
  { title: 'Organize Imports', kind: 'source.organizeImports', changes: imports(ts.OrganizeImportsMode.All) },
  { title: 'Sort Imports', kind: 'source.sortImports', changes: imports(ts.OrganizeImportsMode.SortAndCombine) },
  {
    title: 'Remove Unused Imports',
    kind: 'source.removeUnusedImports',
    changes: imports(ts.OrganizeImportsMode.RemoveUnused),
  },
  { title: 'Add All Missing Imports', kind: 'source.addMissingImports.ts', changes: combined('fixMissingImport') },
  { title: 'Remove All Unused Code', kind: 'source.removeUnused.ts', changes: combined('unusedIdentifier_delete') },
  {
    title: 'Fix All',
    kind: 'source.fixAll.ts',
    changes: combined('fixClassIncorrectlyImplementsInterface', 'fixUnreachableCode', 'fixAwaitInSyncFunction'),
  },
]

/** A source action that tries each "fix all" in `fixIds`, and returns the first that changes anything. */
function combined(...fixIds: readonly string[]): SourceAction['changes'] {
  return (program, module, style) =>
    firstResult(fixIds, (fixId) => {
      const changes = fixAll(program, module, fixId, style)
      return changes && Object.keys(changes).length > 0 ? changes : undefined
    })
}

function fixAll(program: NotebookProgram, module: CellModule, fixId: string, style?: Style): Changes | undefined {
  const scope = { type: 'file', fileName: module.path } as const
  const format = formatOfNew(program, style)
  const preferences = preferencesOf(program, style)
  const rivals = fixId === 'fixMissingImport' ? rivalModules(program, module, style) : []
  const autoImportSpecifierExcludeRegexes = [
    ...(preferences.autoImportSpecifierExcludeRegexes ?? []),
    ...rivals.map((module) => `^${module.replace(/\W/g, '\\$&')}$`),
  ]
  const { changes } = program.service.getCombinedCodeFix(scope, fixId, format, {
    ...preferences,
    autoImportSpecifierExcludeRegexes,
  })
  return changesOf(program, changes)
}

/** Other modules that export a missing name of the libraries, as `process` does with `send`. */
function rivalModules(program: NotebookProgram, cell: CellModule, style?: Style): string[] {
  return program.service.getSemanticDiagnostics(cell.path).flatMap(({ code, start = 0, length = 0 }) => {
    const modules = fixesAt(program, cell, code, spanOf({ start, length }), style, true).flatMap(
      (fix) => moduleOf(fix) ?? [],
    )
    return modules.some(isLibrary) ? modules.filter((module) => !isLibrary(module)) : []
  })
}

/** Organises the imports that a cell writes itself. Imports that other cells use stay. */
function imports(mode: ts.OrganizeImportsMode): SourceAction['changes'] {
  return (program, { cell }, style) => {
    // Half-typed code does not show which names are used.
    if (cell.syntax.length > 0) return undefined
    const [file] = bareService(withExports(program, cell)).organizeImports(
      { type: 'file', fileName: barePath, mode },
      formatOfNew(program, style),
      preferencesOf(program, style),
    )
    const own = (file?.textChanges ?? []).filter(({ span }) => spanOf(span).end <= cell.text.length)
    const changes = changesIn(cell.text, own)
    return changes.length > 0 ? { [cell.id]: { text: cell.text, changes } } : undefined
  }
}
