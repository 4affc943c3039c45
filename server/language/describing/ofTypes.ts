/** Summaries of machines, protocols and the states that properties see, as far as their types show them. */
import ts from 'typescript'
import { type MachineSummary, machineText, protocolText } from './summary.js'

/** Markdown summary of the type of a machine, a protocol or a state that properties see; `''` for any other type. */
export function summaryOfType(checker: ts.TypeChecker, given: ts.Type): string {
  const defined = checker.getNonNullableType(given)
  const type = (checker.isArrayType(defined) && defined.getNumberIndexType()) || defined
  const [first, second] = type.aliasTypeArguments ?? argumentsOf(checker, type)
  const name = (type.aliasSymbol ?? type.getSymbol())?.name
  const machine = machineOf(checker, name === 'NodeView' && first ? first : type)
  if (machine) return machineText(name === 'NodeView' ? { ...machine, receives: [] } : machine)
  if ((name !== 'Protocol' && name !== 'View') || !first) return ''
  const roles = checker
    .getPropertiesOfType(checker.getApparentType(first))
    .map((role) => ({ name: role.name, machine: machineOf(checker, checker.getTypeOfSymbol(role)) }))
  return roles.every(({ machine }) => machine) ? protocolText(roles, second ? literalsOf(second) : []) : ''
}

/** Index of the state value among the type arguments of XState's `StateMachine`. */
const stateValue = 7

function machineOf(checker: ts.TypeChecker, type: ts.Type): MachineSummary | undefined {
  const given = argumentsOf(checker, type)
  if (type.getSymbol()?.name !== 'StateMachine' || given.length <= stateValue) return undefined
  const [context, events] = given
  const keysOf = (object: ts.Type) => checker.getPropertiesOfType(object).map(({ name }) => name)
  return {
    states: statesOf(checker, given[stateValue]),
    receives: membersOf(events).flatMap((event) => {
      const symbol = event.getProperty('type')
      const fields = keysOf(event).filter((key) => key !== 'type' && key !== 'from')
      return symbol ? literalsOf(checker.getTypeOfSymbol(symbol)).map((type) => ({ type, fields })) : []
    }),
    context: keysOf(context),
  }
}

/** Names of the top-level states in the type of a state value. */
const statesOf = (checker: ts.TypeChecker, value: ts.Type): string[] =>
  membersOf(value).flatMap((each) =>
    each.flags & ts.TypeFlags.StringLike ? literalsOf(each) : checker.getPropertiesOfType(each).map(({ name }) => name),
  )

export const membersOf = (type: ts.Type): readonly ts.Type[] => (type.isUnion() ? type.types : [type])

/** The string literals of a union type such as `'a' | 'b'`. */
export const literalsOf = (type: ts.Type): string[] =>
  membersOf(type).flatMap((each) => (each.isStringLiteral() ? [each.value] : []))

function argumentsOf(checker: ts.TypeChecker, type: ts.Type): readonly ts.Type[] {
  const isReference = type.flags & ts.TypeFlags.Object && (type as ts.ObjectType).objectFlags & ts.ObjectFlags.Reference
  return isReference ? checker.getTypeArguments(type as ts.TypeReference) : []
}
