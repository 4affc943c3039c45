/** Semantic highlighting and inlay hints. */

import ts from 'typescript'
import { ModifierFlags, type Node, NodeFlags, SyntaxKind } from 'typescript-native/ast'
import { type Type, TypeFlags, type Symbol as TypeSymbol } from 'typescript-native/sync'
import { InlayHintKind } from 'vscode-languageserver-types'
import type { TokenClass } from '../questions.js'
import { isCallee, nodesOutside } from '../syntax.js'
import type { CellAnswer } from '../types/notebookProgram.js'
import type { Types } from '../types/types.js'
import { declarationOf, kindOf } from './kinds.js'
import { positionAt, tsSpan, within } from './places.js'
import { choicesOf } from './problems/wording/types.js'
import { preferencesOf } from './style.js'

/** Semantic tokens of a cell. Without a span, those of the whole cell. */
export const tokensOf: CellAnswer<'tokens'> = (program, module, { span }) => {
  const { text } = module.cell
  const { types } = program
  const [start, end] = [span?.start ?? 0, within(module, span?.end ?? text.length)]
  const isSkipped = (node: ts.Node) => node.end <= start || node.getStart() >= end || ts.isImportDeclaration(node)
  const names = nodesOutside(program.treeOf(module.path)!, isSkipped).filter(ts.isIdentifier)
  const nodes = names.map((name) => types.native(name))
  const symbols = types.checker.getSymbolAtLocation(nodes)
  const typesOfNames = types.checker.getTypeAtLocation(nodes)
  return names.flatMap((name, index) => {
    const token = symbols[index] && classified(types, name, types.unaliased(symbols[index]), typesOfNames[index])
    return token ? { ...positionAt(text, name.getStart()), length: name.getWidth(), ...token } : []
  })
}

function classified(types: Types, name: ts.Identifier, symbol: TypeSymbol, type: Type): TokenClass | undefined {
  const declaration = declarationOf(symbol, ts.isPartOfTypeNode(name))
  let kind = kindOf(declaration)
  if (!declaration || !kind || /^(NaN|Infinity|)$/.test(name.text)) return undefined
  const isOwnName = (name.parent as ts.NamedDeclaration).name === name
  const isMember = isOwnName && ts.isPropertyAccessExpression(name.parent)
  if (kind === 'parameter' && isMember) kind = 'property'
  if (kind === 'variable' || kind === 'property' || kind === 'parameter') {
    const objects = choicesOf(type).filter(({ flags }) => flags & TypeFlags.StructuredOrInstantiable)
    const isFunction = objects.some((each) => each.getCallSignatures().length > 0 && each.getProperties().length === 0)
    if (kind !== 'parameter' && objects.some((each) => each.getConstructSignatures().length > 0)) kind = 'class'
    else if (isFunction || isCallee(isMember ? name.parent : name)) kind = kind === 'property' ? 'method' : 'function'
  }
  const { parent, modifierFlags = 0 } = declaration as Node & { modifierFlags?: number }
  const file = declaration.getSourceFile()
  const scope = parent?.kind === SyntaxKind.VariableDeclarationList ? parent.parent.parent : parent
  const isLocal = scope !== file && !file.isDeclarationFile && /variable|function/.test(kindOf(declaration)!)
  const isReadonly = modifierFlags & ModifierFlags.Readonly || parent?.flags & NodeFlags.Const || kind === 'enumMember'
  const modifiers = {
    declaration: isOwnName && !isMember && !ts.isExportSpecifier(name.parent),
    static: modifierFlags & ModifierFlags.Static,
    async: modifierFlags & ModifierFlags.Async,
    readonly: isReadonly && kind !== 'class',
    defaultLibrary: types.project.program.isSourceFileDefaultLibrary(file),
    local: isLocal && kind !== 'class',
  }
  return { type: kind, modifiers }
}

export const inlayHintsIn: CellAnswer<'inlayHints'> = (program, module, { span, style }) => {
  const { text } = module.cell
  const isOn = ([name, value]: [string, unknown]) => name.endsWith('Hints') && value && value !== 'none'
  if (!Object.entries(style?.preferences ?? {}).some(isOn)) return []
  const wanted = tsSpan({ start: span.start, end: Math.min(span.end, text.length) })
  return program.service
    .provideInlayHints(module.path, wanted, preferencesOf(program, style))
    .filter(({ position }) => position <= text.length)
    .map(({ position, text: words, displayParts, kind, whitespaceBefore = false, whitespaceAfter = false }) => ({
      position: positionAt(text, position),
      label: displayParts ? displayParts.map((part) => part.text).join('') : words,
      paddingLeft: whitespaceBefore,
      paddingRight: whitespaceAfter,
      ...(kind === ts.InlayHintKind.Type && { kind: InlayHintKind.Type }),
      ...(kind === ts.InlayHintKind.Parameter && { kind: InlayHintKind.Parameter }),
    }))
}
