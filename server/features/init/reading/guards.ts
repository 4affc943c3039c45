/**
 * What the guards of a machine depend on. If a guard never passes, that shows whether the machine is at fault, or
 * perhaps only the made-up values.
 */
import ts from 'typescript'
import type { Value } from '../../../runtime/language/machines/reading/follow.js'
import { liesIn, operatorOf, plainName, unwrapped, valueNode } from '../../../runtime/language/syntax.js'
import type { Guard } from '../draft.js'
import type { AnalysedMachine, MachineAnalysis } from './analysis.js'
import { listMethods } from './clues.js'
import { isUnknown } from './samples.js'

/** Functions whose results the samples cover. */
const plainCalls =
  /^(and|or|not|stateIn|assertEvent|assign|Boolean|String|isArray|trim|to(Lower|Upper)Case|includes|slice|concat|log|warn|error|debug|info)$/
const environment = /^(window|document|navigator|globalThis|process|env|(local|session)Storage|Date|performance)$/

export function guardsOf(analysis: MachineAnalysis, machine: AnalysedMachine): Guard[] {
  const { code } = analysis
  const { parts, context, types } = machine
  const allKeys = new Set([...context.keys(), ...(types.context?.getProperties().map(({ name }) => name) ?? [])])
  const initial = new Set(code.reached([code.field(parts.config, 'context')]).map(({ node }) => node))
  const fields = parts.syntax.filter(({ node }) => ts.isObjectLiteralElement(node) && !initial.has(node))
  const nameOf = ({ node }: Value) => {
    const { name } = node as ts.ObjectLiteralElement
    return name && plainName(name)
  }
  const assignersOf = (key: string) =>
    fields.flatMap((field) =>
      nameOf(field) === key ? { ...field, node: valueNode(field.node as ts.ObjectLiteralElementLike) } : [],
    )
  // Such code may assign any key: `{ [event.field]: event.value }`, or an action that the application provides.
  const hasHiddenAssigners =
    fields.some(({ node }) => /^(\[|\.\.\.\(?)event\b/.test(node.getText())) || parts.lacksActions()

  function dependenciesOf(guard: Value): Pick<Guard, 'isOpaque' | 'keys' | 'words'> {
    const syntax = parts.withNamedGuards(guard)
    const keys = new Set<string>()
    // `syntax` is a worklist that grows during the loop.
    for (const { node } of syntax) {
      if (!ts.isIdentifier(node) || !allKeys.has(node.text) || keys.has(node.text) || !mayReadContext(node)) continue
      keys.add(node.text)
      syntax.push(...code.reached([context.get(node.text), ...assignersOf(node.text)]))
    }
    const isSetElsewhere = (key: string) =>
      !code.literal(context.get(key)) && (hasHiddenAssigners || assignersOf(key).length === 0)
    // A made-up list or string has only one of the parts that the code looks for.
    const searched = syntax.flatMap((value) =>
      /^(includes|some)$/.test(code.callee(value) ?? '')
        ? (code.follower.method(value)?.receiver.node.getText() ?? [])
        : [],
    )
    return {
      isOpaque:
        new Set(searched).size < searched.length ||
        [...keys].some(isSetElsewhere) ||
        syntax.some((value) => isOpaque(analysis, machine, value)),
      keys: [...keys],
      words: [...new Set(syntax.flatMap(({ node }) => (ts.isIdentifier(node) ? node.text : [])))],
    }
  }

  return parts.guards().map(({ state, trigger, guard }) => {
    const names = [...parts.namedGuardsIn(guard)]
    const opaqueNames = names.flatMap(([name, value]) => (dependenciesOf(value).isOpaque ? name : []))
    return { state, trigger, opaqueNames, ...dependenciesOf(guard) }
  })
}

/** False for the field of an event, and for the key of a new object. */
function mayReadContext(name: ts.Identifier): boolean {
  const { parent } = name
  if (ts.isPropertyAccessExpression(parent) && parent.name === name) return !/^\(?event\b/.test(parent.getText())
  return ts.isBindingElement(parent)
}

/** True for code whose result may depend on more than the samples vary. */
function isOpaque({ code, checker }: MachineAnalysis, { parts }: AnalysedMachine, value: Value): boolean {
  const { node } = value
  if (ts.isRegularExpressionLiteral(node)) return true
  if (ts.isCallExpression(node)) {
    const name = code.callee(value) ?? ''
    return !plainCalls.test(name) && !listMethods.test(name) && !code.follower.calledFunction(value)
  }
  if (ts.isElementAccessExpression(node)) return !/^(0$|['"])/.test(node.argumentExpression.getText())
  if (ts.isTypeOfExpression(node)) return isUnknown(checker.getTypeAtLocation(node.expression))
  if (ts.isBinaryExpression(node)) {
    const isConstant = (side: ts.Node) =>
      code.literal({ ...value, node: side }) !== undefined || /^(null|undefined)$/.test(unwrapped(side).getText())
    const [operator, sides] = [operatorOf(node), [node.left, node.right]]
    const isComparison = /^([=!]==?|[<>]=?)$/.test(operator)
    // Made-up lists and strings have few lengths.
    if (isComparison && /\.(length|size)\b/.test(node.getText()))
      return !sides.some((side) => code.literal({ ...value, node: side }) === 0)
    // A made-up number is the limit itself, which suits only a sum with a field of the context.
    const starts = (name: RegExp) => sides.some((side) => name.test(unwrapped(side).getText()))
    if (/^[-+*/%]$/.test(operator) && starts(/^(event|input)\b/)) return operator !== '+' || !starts(/^context\b/)
    return /^(in|instanceof)$/.test(operator) || ((isComparison || /^[*/%]$/.test(operator)) && !sides.some(isConstant))
  }
  if (!ts.isIdentifier(node)) return false
  const declared = checker.getSymbolAtLocation(node)?.valueDeclaration
  if (environment.test(node.text)) return true
  if (!declared || !parts.config || declared.getSourceFile().isDeclarationFile) return false
  // A variable of the module, or an argument of the factory, of which only one is made up.
  const isAround = (scope: ts.Node) => liesIn(parts.config!.node, scope)
  const parameter = ts.findAncestor(declared, ts.isParameter)
  if (parameter) return isAround(parameter.parent)
  const isVariable = ts.isVariableDeclaration(declared) && !(ts.getCombinedNodeFlags(declared) & ts.NodeFlags.Const)
  return isVariable && isAround(ts.findAncestor(declared, ts.isFunctionLike) ?? parts.config.node)
}
