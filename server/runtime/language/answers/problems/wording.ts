/**
 * Rewrites TypeScript's errors about machines and protocols as one sentence, at the position of the mistake. TypeScript
 * itself marks the whole transition, and prints all the types that XState inferred for it.
 */
import ts from 'typescript'
import { hasInnerTypes } from '../../abridged.js'
import { nodeAt } from '../../syntax.js'
import type { NotebookProgram } from '../../types/notebookProgram.js'
import * as asyncCode from './wording/asyncCode.js'
import * as calls from './wording/calls.js'
import { offer, respelling } from './wording/fixes.js'
import { type Found, isCallOfLibrary, type Worded } from './wording/found.js'
import { repeatedKey, unknownKey } from './wording/keys.js'
import { misplacedAction, missingInput, missingSender, unknownImplementation } from './wording/machines.js'
import * as members from './wording/members.js'
import * as names from './wording/names.js'
import { isCallOfExport } from './wording/types.js'
import { wrongComparison, wrongOperand, wrongStep, wrongValue } from './wording/values.js'

export interface WordedError extends ts.Diagnostic {
  readonly fixes?: Found['fixes']
}

/** The error with a short message. Errors in plain TypeScript stay as they are. */
export function worded(program: NotebookProgram, diagnostic: ts.Diagnostic): WordedError {
  const { file, start, length = 0, category } = diagnostic
  if (!file || start === undefined || category !== ts.DiagnosticCategory.Error) return diagnostic
  const node = ts.findAncestor(nodeAt(file, start), ({ end }) => end >= start + length)
  if (!node?.parent) return diagnostic
  const lines = linesOf(diagnostic)
  const found = {
    types: program.types,
    libraries: program.libraries,
    cells: program.cells.map(({ tree }) => tree),
    node,
    lines,
    cause: lines[lines.length - 1],
    fixes: [],
  }
  const isOurs =
    lines.some((line) => hasInnerTypes(line) || ourTypes.test(line)) ||
    ts.findAncestor(node, (each) => isCallOfLibrary(each) || isCallOfExport(found, each)) !== undefined
  const general = isOurs ? wordings : wordingsOfAnyCode
  for (const word of asyncCode.isInAsyncCode(node) ? [...wordingsOfAsyncCode, ...general] : general) {
    const own: Found = { ...found, fixes: [] }
    const { message, at } = word(own) ?? {}
    if (message === undefined) continue
    // TypeScript's own messages, which some wordings only shorten, suggest a name in the same words.
    const meant = /Did you mean '([^']+)'(?: from '[^']+')?\?$/.exec(message)?.[1]
    if (meant && own.fixes.length === 0)
      offer(own, `Change spelling to '${meant}'`, respelling(at ?? node, meant, !!names.unknownNameIn(message)))
    const place = at && { start: at.getStart(), length: at.getWidth() }
    return { ...diagnostic, ...place, messageText: message, relatedInformation: [], fixes: own.fixes }
  }
  return diagnostic
}

export const linesOf = ({ messageText }: ts.Diagnostic): string[] =>
  ts.flattenDiagnosticMessageText(messageText, '\n').split(/\n\s*/)

/** Types of results, which are used outside the library's calls. */
const ourTypes = /\b(?:\w+Report|\w*Statistics|Verdict|Protocol|NodeView)\b/

type Wording = (found: Found) => Worded

const wordingsOfAnyCode: readonly Wording[] = [
  names.laterBuiltIn,
  names.unknownName,
  names.unknownExport,
  names.defaultImport,
  names.unknownModule,
  members.missingAwait,
  names.wrongEventType,
  calls.needlessNew,
]

/** In handlers and services, these come before the others. */
const wordingsOfAsyncCode: readonly Wording[] = [
  asyncCode.missingAsync,
  asyncCode.rejectedHandler,
  members.missingAwait,
  members.positionalParameters,
  asyncCode.unlistedService,
  asyncCode.serviceAsClient,
  asyncCode.thisAsState,
  asyncCode.keyOfPrisma,
  asyncCode.untypedEvent,
  asyncCode.missingState,
  asyncCode.missingSleep,
  asyncCode.wrongTable,
  asyncCode.untypedTable,
  asyncCode.wrongServices,
  unknownKey,
  members.unknownMember,
]

/** The first that applies is taken. */
const wordings: readonly Wording[] = [
  calls.wrongProperties,
  ...wordingsOfAnyCode,
  repeatedKey,
  names.typeAsValue,
  members.positionalParameters,
  members.destructuredParameters,
  members.outerName,
  missingInput,
  missingSender,
  misplacedAction,
  calls.wrongArguments,
  calls.needlessCall,
  calls.functionInMessage,
  unknownImplementation,
  wrongStep,
  unknownKey,
  members.unknownMember,
  members.nodeAsIndex,
  members.absentOwner,
  wrongOperand,
  wrongComparison,
  wrongValue,
  calls.fallback,
]
