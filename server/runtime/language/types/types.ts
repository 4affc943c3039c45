/** What TypeScript 7 knows about a notebook. Our code reads the syntax trees of TypeScript 6, so this translates nodes. */
import ts from 'typescript'
import type { Expression, Node } from 'typescript-native/ast'
import type { Checker, Diagnostic, NodeHandle, Project, Type, Symbol as TypeSymbol } from 'typescript-native/sync'
import { SymbolFlags } from 'typescript-native/sync'
import { getOrMake } from '../../../common/util/collections.js'

export class Types {
  readonly checker: Checker
  readonly #exports = new Map<string, readonly TypeSymbol[]>()
  readonly #errors = new Map<string, ts.Diagnostic[]>()

  constructor(
    readonly project: Project,
    readonly treeOf: (path: string) => ts.SourceFile | undefined,
  ) {
    this.checker = project.checker
  }

  typeAt(node: ts.Node): Type {
    return this.checker.getTypeAtLocation(this.native(node))
  }

  typeOf(symbol: TypeSymbol): Type {
    return this.checker.getTypeOfSymbol(symbol)
  }

  symbolAt(node: ts.Node): TypeSymbol | undefined {
    return this.checker.getSymbolAtLocation(this.native(node))
  }

  unaliased(symbol: TypeSymbol): TypeSymbol {
    return symbol.flags & SymbolFlags.Alias ? this.checker.getAliasedSymbol(symbol) : symbol
  }

  expectedAt(node: ts.Node): Type | undefined {
    return ts.isExpression(node) ? this.checker.getContextualType(this.native(node) as Expression) : undefined
  }

  native(node: ts.Node): Node {
    return counterpart<Node>(node, this.project.program.getSourceFile(node.getSourceFile().fileName)!)
  }

  /** The syntax of a declaration. This parses its file. */
  syntaxOf(handle: NodeHandle | undefined): ts.Node | undefined {
    const node = handle?.resolve()
    const tree = node && this.treeOf(node.getSourceFile().fileName)
    return tree && counterpart<ts.Node>(node, tree)
  }

  exportsIn(path: string): readonly TypeSymbol[] {
    const module = this.checker.getSymbolOfSourceFile(path)
    return module ? getOrMake(this.#exports, path, () => this.checker.getExportsOfModule(module)) : []
  }

  errorsIn(path: string): ts.Diagnostic[] {
    return getOrMake(this.#errors, path, () => this.#translated(this.project.program.getSemanticDiagnostics(path)))
  }

  suggestionsIn(path: string): ts.Diagnostic[] {
    return this.#translated(this.project.program.getSuggestionDiagnostics(path))
  }

  #translated(diagnostics: readonly Diagnostic[] = []): ts.Diagnostic[] {
    return diagnostics.map((each) => ({
      ...(each as Pick<ts.Diagnostic, 'code' | 'category'>),
      file: each.fileName && this.treeOf(each.fileName),
      start: each.pos,
      length: each.end - each.pos,
      messageText: linesOf(each).join('\n'),
      relatedInformation: this.#translated(each.relatedInformation),
    }))
  }
}

const linesOf = ({ text, messageChain = [] }: Diagnostic): string[] => [
  text,
  ...messageChain.flatMap(linesOf).map((line) => `  ${line}`),
]

/** The node in the same place of another tree of the same text. Nested nodes may have the same range. */
function counterpart<N extends ts.Node | Node>(node: ts.Node | Node, root: N): N {
  if (!node.parent) return root
  const parent = counterpart(node.parent, root)
  const covering = (child: ts.Node | Node) =>
    child.pos <= node.pos && node.end <= child.end ? (child as N) : undefined
  const equal = (child: ts.Node | Node) => (child.pos === node.pos && child.end === node.end ? (child as N) : undefined)
  return (parent as Node).forEachChild(equal) ?? (parent as Node).forEachChild(covering) ?? parent
}
