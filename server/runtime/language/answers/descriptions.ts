/** Hovers and signature help. The API of TypeScript 7 has neither, so they are built from its symbols and types. */
import { lowerCase } from 'es-toolkit'
import ts from 'typescript'
import { getJSDocCommentsAndTags, isJSDoc, type Node } from 'typescript-native/ast'
import {
  type Signature,
  SymbolFlags,
  type Type,
  TypeFormatFlags,
  type Symbol as TypeSymbol,
} from 'typescript-native/sync'
import {
  type MarkupContent,
  MarkupKind,
  type SignatureHelp,
  type SignatureInformation,
} from 'vscode-languageserver-types'
import { plural } from '../../../common/util/amounts.js'
import { firstResult } from '../../../common/util/collections.js'
import { abridged, hasInnerTypes } from '../abridged.js'
import { specifierOf } from '../imports.js'
import type { HoverDescription } from '../questions.js'
import { summaryOfType } from '../summary.js'
import { isIdentifier, lastName, nodeAt, nodesAround } from '../syntax.js'
import type { CellAnswer } from '../types/notebookProgram.js'
import type { Types } from '../types/types.js'
import { declarationOf, kindOf } from './kinds.js'
import { rangeWithin, within } from './places.js'
import { choicesOf } from './problems/wording/types.js'

export const hoverAt: CellAnswer<'hover'> = (program, module, { offset }) => {
  const { types } = program
  const node = nodeAt(program.treeOf(module.path)!, within(module, offset))
  const isThis = node.kind === ts.SyntaxKind.ThisKeyword
  if (!ts.isMemberName(node) && !ts.isStringLiteralLike(node) && !isThis) return null
  if (ts.isConstTypeReference(node.parent)) return null
  const range = rangeWithin(module, { start: node.getStart(), end: node.end })
  if (specifierOf(node.parent)) return { signature: `module ${node.getText()}`, summary: '', documentation: '', range }
  const [expected, other] = expectedKeys(types, node)
  const symbol = expected && !other ? expected : types.symbolAt(node)
  const isPatternKey = ts.isBindingElement(node.parent) && node.parent.propertyName === node
  const isKey = symbol === expected || isPatternKey || !ts.isIdentifier(node)
  const type = symbol && isKey && !isThis ? types.typeOf(symbol) : types.typeAt(node)
  const summary = summaryOfType(types, types.typeAt(node))
  if (symbol && !isThis && node.getText() !== 'undefined')
    return { ...described(types, symbol, type, node), summary, range }
  return ts.isStringLiteralLike(node)
    ? null
    : { signature: typeText(types, type, node), summary, documentation: '', range }
}

/** For a key of an object literal, the properties of that name in the expected type. */
function expectedKeys(types: Types, key: ts.Node): TypeSymbol[] {
  const { name, parent } = key.parent as ts.NamedDeclaration
  if (name !== key || !ts.isObjectLiteralExpression(parent)) return []
  const choices = choicesOf(types.expectedAt(parent))
  return [...new Set(choices.flatMap((each) => each.getProperty((key as ts.Identifier).text) ?? []))]
}

/** An imported name is shown as it was declared, and a called one with the overload that the call takes. */
export function described(types: Types, given: TypeSymbol, type: Type, at: ts.Node): Omit<HoverDescription, 'range'> {
  const symbol = types.unaliased(given)
  const declaration = declarationOf(symbol, ts.isPartOfTypeNode(at))
  const kind = kindOf(declaration) ?? (symbol.flags & SymbolFlags.Module ? 'namespace' : 'property')
  const call = (at.parent && ts.isPropertyAccessExpression(at.parent) && at.parent.name === at ? at.parent : at).parent
  const isCalled = call && ts.isCallOrNewExpression(call) && call.expression.end === at.end
  const isFunction = kind === 'function' || kind === 'method'
  const declared = isFunction ? type.getNonNullableType().getCallSignatures() : []
  const here = declared.findIndex((each) => each.declaration?.resolve() === types.native(at).parent)
  const { all, active } = isCalled ? overloadsOf(types, call) : { all: declared, active: Math.max(here, 0) }
  const signature = all.at(active)
  const more = all.length > 1 ? ` (+${plural(all.length - 1, 'overload')})` : ''
  const style = isFunction ? TypeFormatFlags.WriteTypeArgumentsOfSignature : TypeFormatFlags.WriteArrowStyleSignature
  const rest = signature
    ? `${isFunction ? '' : ': '}${printed((flags) => types.checker.signatureToString(signature, types.native(at), flags | style))}${more}`
    : afterName(types, symbol, declaration, type, at)
  const declarations = [signature?.declaration, ...symbol.declarations]
  const comment = firstResult(declarations, (each) => commentOf(each?.resolve()))
  return {
    signature: abridged(`${keywordOf(kind, declaration)} ${nameOf(given)}${rest}`),
    summary: summaryOfType(types, type),
    documentation: markdownOf(comment ?? symbol.getDocumentationComment(types.checker)),
  }
}

function nameOf(symbol: TypeSymbol): string {
  const { name, flags } = symbol
  const owner = flags & (SymbolFlags.ClassMember | SymbolFlags.EnumMember) ? symbol.getParent()?.name : undefined
  const qualified = owner && !owner.startsWith('__') ? `${owner}.${name}` : name
  return (
    (isIdentifier(name) || /^["#]/.test(name) ? qualified : `"${name}"`) + (flags & SymbolFlags.Optional ? '?' : '')
  )
}

function keywordOf(kind: string, declaration: Node | undefined): string {
  if (kind === 'variable') return /^(const|let|using)\b/.exec(declaration!.parent.getText())?.[0] ?? 'var'
  return /property|method|parameter|member/i.test(kind) ? `(${lowerCase(kind)})` : kind
}

function afterName(types: Types, symbol: TypeSymbol, declaration: Node | undefined, type: Type, at: ts.Node): string {
  const kind = kindOf(declaration)
  if (kind ? /^(variable|parameter|property)$/.test(kind) : !(symbol.flags & SymbolFlags.Module))
    return `: ${typeText(types, type, at)}`
  if (kind === 'enumMember') return ` = ${JSON.stringify(types.checker.getConstantValue(declaration!))}`
  const names = typeParametersOf(declaration)
  const parameters = names.length > 0 ? `<${names.join(', ')}>` : ''
  if (kind !== 'type') return parameters
  return `${parameters} = ${typeText(types, types.checker.getDeclaredTypeOfSymbol(symbol), at, TypeFormatFlags.InTypeAlias)}`
}

const typeText = (types: Types, type: Type, at: ts.Node, style = TypeFormatFlags.None): string =>
  printed((flags) => types.checker.typeToString(type, types.native(at), flags | style))

/** A type that is longer than this, even if abridged, is truncated. */
const maxTypeCharacters = 1000

/** TypeScript's own limit comes second, because XState's internal types would exhaust it. */
function printed(print: (flags: TypeFormatFlags) => string): string {
  const flags = TypeFormatFlags.UseAliasDefinedOutsideCurrentScope | TypeFormatFlags.MultilineObjectLiterals
  const whole = print(flags | TypeFormatFlags.NoTruncation)
  return hasInnerTypes(whole) || whole.length <= maxTypeCharacters ? whole : print(flags)
}

type Call = ts.CallExpression | ts.NewExpression

/** The signatures of a callee. The one that the call takes has its type arguments filled in. */
function overloadsOf(types: Types, call: Call): { all: readonly Signature[]; active: number } {
  const callee = types.typeAt(call.expression).getNonNullableType()
  const constructs = ts.isNewExpression(call) || call.expression.kind === ts.SyntaxKind.SuperKeyword
  const all = constructs ? callee.getConstructSignatures() : callee.getCallSignatures()
  const taken = types.checker.getResolvedSignature(types.native(call))
  const active = all.findIndex(({ declaration }) => declaration?.resolve() === taken.declaration?.resolve())
  // If no overload fits, TypeScript merges those that are not generic.
  return {
    all: all.map((each, index) => (index === active && each.typeParameters?.length ? taken : each)),
    active: Math.max(active, 0),
  }
}

/** `trigger` is the typed character, if typing it caused the request. `again` is true if help is already shown. */
export const signatureHelpAt: CellAnswer<'signatureHelp'> = (program, module, { offset, trigger, again }) => {
  const { types } = program
  const at = within(module, offset)
  const ofType = typeArgumentHelp(types, program.treeOf(module.path)!, at)
  if (ofType) return ofType
  const signsOf = (node: ts.Node) => partsOf(node).filter(({ end }) => end <= at)
  const isOpen = (node: ts.Node) => {
    const kinds = signsOf(node).map(({ kind }) => kind)
    if (!kinds.includes(ts.SyntaxKind.OpenParenToken) || kinds.includes(ts.SyntaxKind.CloseParenToken)) return false
    return ts.isCallOrNewExpression(node) || expectedSignatures(types, node).length > 0
  }
  // A call without its closing parenthesis ends before the spaces that follow it.
  const end = module.text.slice(0, at).trimEnd().length
  const around = nodesAround(program.treeOf(module.path)!, { start: end - 1, end })
  const call = around.slice(again ? around.findLastIndex(ts.isBlock) + 1 : 0).findLast(isOpen)
  if (!call || (trigger && !again && !signsOf(call).some((sign) => sign.end === at && sign.getText() === trigger)))
    return null
  const { all, active } = ts.isCallOrNewExpression(call)
    ? overloadsOf(types, call)
    : { all: expectedSignatures(types, call), active: 0 }
  const index = signsOf(call).filter(({ kind }) => kind === ts.SyntaxKind.CommaToken).length
  const fits = ({ parameters, hasRestParameter }: Signature) => hasRestParameter || index < parameters.length
  const shown = [all[active], ...all].find((each) => each && fits(each)) ?? all[active]
  if (!shown) return null
  return {
    signatures: all.map((each) => signatureOf(types, each, call)),
    activeSignature: all.indexOf(shown),
    activeParameter: shown.hasRestParameter ? Math.min(index, shown.parameters.length - 1) : index,
  }
}

/** The children of a node, with its arguments or parameters and the commas between them. */
const partsOf = (node: ts.Node): ts.Node[] =>
  node.getChildren().flatMap((child, index, all) => {
    const isList = child.kind === ts.SyntaxKind.SyntaxList && all[index - 1]?.kind === ts.SyntaxKind.OpenParenToken
    return isList || ts.isBinaryExpression(child) ? partsOf(child) : child
  })

/** The signatures that a callback may have. Until its arrow is typed, it parses as an expression in parentheses. */
function expectedSignatures(types: Types, node: ts.Node): Signature[] {
  const keys = ts.isMethodDeclaration(node) ? expectedKeys(types, node.name) : []
  const expected = [types.expectedAt(node), ...keys.map((key) => types.typeOf(key))]
  return expected.flatMap((type) => choicesOf(type)).flatMap((type) => type.getCallSignatures())
}

/** Unfinished type arguments parse as a comparison, so they are found in the text. */
function typeArgumentHelp(types: Types, file: ts.SourceFile, at: number): SignatureHelp | undefined {
  const open = /\b<[^<>(){}\n]*$/.exec(file.text.slice(0, at))
  const symbol = open && types.symbolAt(nodeAt(file, open.index))
  const names = symbol ? typeParametersOf(declarationOf(types.unaliased(symbol), true)) : []
  if (names.length === 0) return undefined
  const signatures = [labelled(`${symbol!.name}<`, names, '>')]
  return { signatures, activeSignature: 0, activeParameter: open![0].split(',').length - 1 }
}

const typeParametersOf = (declaration: (Node & { typeParameters?: readonly Node[] }) | undefined): string[] =>
  Array.from(declaration?.typeParameters ?? [], (each) => each.getText())

function signatureOf(types: Types, signature: Signature, call: ts.Node): SignatureInformation {
  const flags =
    TypeFormatFlags.UseAliasDefinedOutsideCurrentScope |
    TypeFormatFlags.NoTruncation |
    TypeFormatFlags.OmitThisParameter
  const text = `function f${types.checker.signatureToString(signature, types.native(call), flags).replace(/^[\w ]+/, '')}`
  const [parsed] = ts.createSourceFile('', text, ts.ScriptTarget.ESNext, true).statements
  const list = (parsed as ts.FunctionDeclaration).parameters
  const comments = signature.getParameters().map((each) => each.getDocumentationComment(types.checker))
  const name = ts.isCallOrNewExpression(call) ? lastName(call.expression) : undefined
  const prefix = (name ?? '') + text.slice('function f'.length, list.pos)
  const parts = list.map((each) => each.getText())
  const documentation = markdownOf(commentOf(signature.declaration?.resolve()) ?? '', 'param')
  return { ...labelled(prefix, parts, text.slice(list.end), comments), ...documented(documentation) }
}

function labelled(prefix: string, parts: string[], suffix: string, comments: string[] = []): SignatureInformation {
  let label = abridged(prefix)
  const parameters = parts.map((part, index) => {
    if (index > 0) label += ', '
    const start = label.length
    label += abridged(part)
    return { label: [start, label.length] as [number, number], ...documented(markdownOf(comments[index] ?? '')) }
  })
  return { label: label + abridged(suffix), parameters }
}

export const documented = (value: string): { documentation?: MarkupContent } =>
  value === '' ? {} : { documentation: { kind: MarkupKind.Markdown, value } }

/** The documentation comment of a declaration, without its stars. */
function commentOf(declaration: Node | undefined): string | undefined {
  const comment = declaration && getJSDocCommentsAndTags(declaration).findLast(isJSDoc)
  return comment?.getText().replace(/^\/\*\*|\*\/$|^[ \t]*\*(?!\/) ?/gm, '')
}

/** A description and its tags in Markdown. `{@link name}` becomes code. */
function markdownOf(comment: string, omittedTag?: string): string {
  const [description, ...tags] = comment
    .replace(/\{@link(?:code|plain)?\s+([^}|\s]+)(?:[|\s]+([^}]*))?\}/g, (_, target: string, text?: string) =>
      text?.trim() ? text.trim() : `\`${target}\``,
    )
    .split(/(?:^|\s)@(?=\w+(?:\s|$))/)
  const lines = tags.flatMap((tag) => {
    const [, name, words] = /^(\w+)\s*(.*)$/s.exec(tag.trim())!
    if (name === omittedTag) return []
    if (name === 'example') return `*@example*\n\n${words.includes('```') ? words : `\`\`\`ts\n${words}\n\`\`\``}`
    if (name === 'param' || name === 'template') {
      const [, parameter, rest] = /^(?:\{.*?\}\s+)?(\S+)\s*(?:-\s*)?([\s\S]*)$/.exec(words) ?? []
      return `*@${name}* \`${parameter ?? ''}\`${rest ? ` — ${rest}` : ''}`
    }
    return `*@${name}*${words ? ` — ${words}` : ''}`
  })
  return [description.trim(), ...lines].join('\n\n').trim()
}
