/**
 * Holds back errors that may follow from another, until that one is fixed. When a call of `createMachine` or `protocol`
 * has an error, TypeScript gives up inference, so the machine has no states and the protocol no properties.
 */

import { uniqBy } from 'es-toolkit'
import ts from 'typescript'
import { SyntaxKind } from 'typescript-native/ast'
import type { NodeHandle } from 'typescript-native/sync'
import { nearest } from '../../../../../protocols/model/validation/nearest.js'
import { isUnparsed, statementAt, withUsedStatements } from '../../statements.js'
import { contains, containsName, keysAround, nodeAt } from '../../syntax.js'
import type { NotebookProgram } from '../../types/notebookProgram.js'
import { isAsyncMaker } from './wording/asyncCode.js'
import { isCallOfLibrary, isInMachine } from './wording/found.js'
import { unknownNameIn } from './wording/names.js'
import { linesOf, type WordedError, worded } from './wording.js'

/** Type errors of a cell's module or of a file, with one short message per mistake. */
export function errorsIn(program: NotebookProgram, path: string): WordedError[] {
  const all = program.diagnostics(path)
  const file = all[0]?.file
  if (!file) return all
  const files = [...filesAbove(program, path), file]
  const errors = file.statements
    .filter((statement) => errorsOf(program, statement).length > 0 && !isUnparsed(statement))
    .flatMap((statement) => causesIn(program, statement, files))
  return uniqBy(errors, (error) => `${error.start} ${linesOf(error)}`)
}

function filesAbove(program: NotebookProgram, path: string): ts.SourceFile[] {
  const paths = program.cells.map(({ id }) => program.module(id)!.path)
  return paths.slice(0, Math.max(0, paths.indexOf(path))).flatMap((each) => program.treeOf(each) ?? [])
}

function errorsOf(program: NotebookProgram, statement: ts.Statement): ts.Diagnostic[] {
  const file = statement.getSourceFile()
  return program.diagnostics(file.fileName).filter(({ start = 0 }) => statementAt(file, start) === statement)
}

const infersTypes = (node: ts.Node): boolean => isCallOfLibrary(node) || isAsyncMaker(node)

function causesIn(program: NotebookProgram, statement: ts.Statement, files: readonly ts.SourceFile[]): WordedError[] {
  // Only earlier statements count, so that two errors never hide each other.
  const isEarlier = (other: ts.Statement) => other.parent !== statement.parent || other.pos < statement.pos
  const earlier = files.flatMap(({ statements }) => statements.filter(isEarlier))
  const broken = [...withUsedStatements(statement, files)].filter(
    (used) => isEarlier(used) && (isUnparsed(used) || !errorsOf(program, used).every(leavesTypes)),
  )
  const isOfLibrary = contains(statement, infersTypes)
  const hasLostTypes = broken.some((used) => isOfLibrary || isUnparsed(used) || contains(used, infersTypes))
  const follows = (error: ts.Diagnostic): boolean => {
    const name = unknownNameOf(error)
    if (name) return earlier.some((other) => explainsName(program, other, name))
    if (isOfFixedType(program, error)) return false
    return hasLostTypes ? !isUnknownOption(error) : broken.length > 0 && rankOf(error) >= ranks.lostType
  }
  const errors = errorsOf(program, statement)
  const best = Math.min(...errors.map(rankOf))
  const kept = errors.filter((error) => rankOf(error) === best || (!isOfLibrary && rankOf(error) < ranks.lostType))
  const likely = kept.filter((error) => !follows(error)).slice(0, isOfLibrary && best !== ranks.local ? 1 : undefined)
  const standsAlone = (error: ts.Diagnostic): boolean => {
    const name = unknownNameOf(error)
    return name ? error === errors.find((each) => unknownNameOf(each) === name) : isOfFixedType(program, error)
  }
  const causes = errors.filter(
    (error) => likely.includes(error) || (best !== ranks.unknownOption && standsAlone(error) && !follows(error)),
  )
  const messages = new Set<string>()
  return causes.flatMap((error) => {
    const short = worded(program, error)
    const message = linesOf(short).join()
    return short !== error && messages.has(message) ? [] : messages.add(message) && [short]
  })
}

/** True if a statement has an error that also accounts for later uses of an unknown name. */
function explainsName(program: NotebookProgram, statement: ts.Statement, name: string): boolean {
  if (isUnparsed(statement)) return statement.getFullText().includes(name)
  if (!ts.isImportDeclaration(statement))
    return containsName(statement, name) && errorsOf(program, statement).some((error) => unknownNameOf(error) === name)
  return errorsOf(program, statement).some((error) => nearest(markedBy(error).getText(), [name]))
}

/** Of the errors in one machine or protocol, those of the lowest rank are the likely causes of the others. */
const ranks = { unknownOption: 0, unknownName: 1, local: 2, shape: 3, lostType: 4, implicitAny: 5 }

function rankOf(error: ts.Diagnostic): number {
  const cause = linesOf(error).at(-1) ?? ''
  if (unknownNameOf(error) || cause.includes('only refers to a type')) return ranks.unknownName
  if (isUnknownOption(error) || isOfSetup(error) || lacksFunction.test(cause)) return ranks.unknownOption
  if (isImplicitAny(error.code)) return ranks.implicitAny
  if (lostType.test(cause)) return ranks.lostType
  return /^Property '.*' does not exist on|^Argument of type '"|^This comparison/.test(cause)
    ? ranks.local
    : ranks.shape
}

const markedBy = ({ file, start = 0 }: ts.Diagnostic): ts.Node => nodeAt(file!, start)

const unknownNameOf = (error: ts.Diagnostic): string | undefined => unknownNameIn(linesOf(error)[0])

/** An unknown key at the top of a call's options. It depends on no inferred type. */
function isUnknownOption(error: ts.Diagnostic): boolean {
  const call = markedBy(error).parent?.parent?.parent
  return linesOf(error)[0].startsWith('Object literal may only') && !!call && isCallOfLibrary(call)
}

/** An unknown member or key of a library's type, such as a node or the network. No inference decides its members. */
function isOfFixedType({ types }: NotebookProgram, error: ts.Diagnostic): boolean {
  const [message] = linesOf(error)
  if (!unknownMember.test(message) && !message.startsWith('Object literal may only')) return false
  const { parent } = markedBy(error)
  const owner = ts.isPropertyAccessExpression(parent)
    ? types.typeAt(parent.expression)
    : ts.isObjectLiteralExpression(parent.parent) && types.expectedAt(parent.parent)
  if (!owner) return false
  const type = owner.getNonNullableType()
  // A failed inference falls back to a constraint, which has no type arguments or is one of XState's types.
  const isGeneric = type.getAliasTypeArguments().length > 0 || type.isTypeReference()
  const parts = type.isIntersectionType() ? type.getTypes() : [type]
  return isGeneric && parts.some((part) => part.getSymbol()?.declarations.some(listsMembers))
}

function listsMembers({ kind, path }: NodeHandle): boolean {
  const isListing = kind === SyntaxKind.InterfaceDeclaration || kind === SyntaxKind.TypeLiteral
  return isListing && /\.d\.[mc]?ts$/.test(path) && !path.includes('/xstate/')
}

/** An unknown name or member within an action or a guard. It counts as `any`, so the machine keeps its types. */
const leavesTypes = (error: ts.Diagnostic): boolean =>
  (unknownNameOf(error) !== undefined || isImplicitAny(error.code) || unknownMember.test(linesOf(error)[0])) &&
  isInMachine(markedBy(error)) &&
  keysAround(markedBy(error)).some((key) => /^(?:actions|entry|exit|guards?)$/.test(key))

/** An error in the `types` of a machine, from which all its other types follow. */
function isOfSetup(error: ts.Diagnostic): boolean {
  const types = ts.findAncestor(
    markedBy(error),
    (node) => ts.isPropertyAssignment(node) && node.name.getText() === 'types',
  )
  return !!types && isInMachine(types)
}

const unknownMember = /^Property '.*' does not exist on/

/** A condition in the place of a function, whose parameters it lacks. */
const lacksFunction = /^Argument of type 'boolean' is not assignable to parameter of type '\(/

/** True for errors about an implicit `any`. */
export const isImplicitAny = (code: number): boolean => code >= 7000 && code < 8000

/** An error about an empty type, which is what a failed inference leaves. */
const lostType =
  /type '(?:never|unknown|\{\})'\.$|^Type 'string' is not assignable to type '(?:Guard|Action)\w*<.*'\.$|type '(?:\w+<never>|Property(?:Kinds)?<View<(?:NoInfer<)?Machines>.*)'\.$/
