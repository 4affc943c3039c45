/** Evaluates a cell in this process. Of the cells above it, only the statements that it needs are run. */
import ts from 'typescript'
import { getOrMake } from '../../../../server/common/util/collections.js'
import { authorsCode } from '../../../../server/engine/code/scripts.js'
import { meansValue, parseCell } from '../../../../server/runtime/language/cells.js'
import { listedBy, originalName, specifierOf } from '../../../../server/runtime/language/imports.js'
import { changedNames } from '../../../../server/runtime/language/sideEffects/effects.js'
import { compiled } from '../../../compiled.js'

type Require = (specifier: string) => object

interface Statement {
  readonly code: string
  readonly isExpression: boolean
  readonly declares: readonly string[]
  readonly changes: readonly string[]
  readonly uses: readonly string[]
}

/** @returns the value of the cell's last expression */
export function evaluateCell(above: readonly string[], cell: string, require: Require): Promise<unknown> {
  const own = statementsOf(cell)
  const needed = new Set(own.flatMap(({ uses }) => uses))
  for (const name of own.flatMap(({ declares }) => declares)) needed.delete(name)
  let body = own.map((each) => transpile(`${each === own.at(-1) && each.isExpression ? 'return ' : ''}${each.code}`))
  // Each cell is a block within the one above, so that it may declare a name again.
  for (const text of above.toReversed())
    body = [...takeNeeded(statementsOf(text), needed).map(({ code }) => transpile(code)), '{', ...body, '}']
  return asInKernel(`(async (require) => {${body.join('\n')}})`, 'lesson.js')(require)
}

/** @returns the exports of a `.ts` file */
export function evaluateModule(text: string, require: Require): object {
  const exports = {}
  asInKernel(`((exports, require) => {${transpile(text)}})`, 'module.js')(exports, require)
  return exports
}

/** A kernel's code is strict, and known to checks, which would otherwise ask the inspector for it. */
function asInKernel(functionSource: string, fileName: string) {
  const code = `"use strict";${functionSource}`
  authorsCode.set(fileName, code)
  return compiled(code, fileName)
}

/** Selects the statements that make the `needed` names, and leaves in that set what the cells above must provide. */
function takeNeeded(statements: readonly Statement[], needed: Set<string>): Statement[] {
  const makes = ({ declares, changes }: Statement, name: string) => declares.includes(name) || changes.includes(name)
  for (const name of needed)
    for (const used of statements.flatMap((each) => (makes(each, name) ? each.uses : []))) needed.add(used)
  const taken = statements.filter((each) => [...needed].some((name) => makes(each, name)))
  for (const name of statements.flatMap(({ declares }) => declares)) needed.delete(name)
  return taken
}

const parsed = new Map<string, Statement[]>()

const statementsOf = (text: string): Statement[] =>
  getOrMake(parsed, text, () => {
    const { tree, syntax } = parseCell({ id: 'cell', text })
    if (syntax.length > 0) throw new SyntaxError(`${syntax[0].message}\n${text}`)
    return tree.statements.map(readStatement)
  })

function readStatement(node: ts.Statement): Statement {
  const code = ts.isImportDeclaration(node) ? asRequire(node) : node.getText().replace(/^export /, '')
  const { tree, declarations, references } = parseCell({ id: 'statement', text: code })
  return {
    code,
    isExpression: ts.isExpressionStatement(node),
    declares: declarations.flatMap(({ name, meaning }) => (meansValue(meaning) ? name : [])),
    changes: changedNames(tree).map(({ text }) => text),
    uses: references.flatMap(({ name, typeOnly }) => (typeOnly ? [] : name)),
  }
}

function asRequire(node: ts.ImportDeclaration): string {
  const names = listedBy(node)?.map((each) => `${originalName(each)}: ${each.name.text}`)
  return `const { ${names} } = require('${specifierOf(node)?.text}')`
}

const transpiled = new Map<string, string>()
const compilerOptions = { target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.CommonJS }

const transpile = (code: string): string =>
  getOrMake(transpiled, code, () => ts.transpileModule(code, { compilerOptions }).outputText)
