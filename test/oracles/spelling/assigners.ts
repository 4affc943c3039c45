/** The ways to change a context: a constant or a function in `assign`, one function for all keys, or a change in place. */
import ts from 'typescript'
import {
  bare,
  descendantsOf,
  isCallOf,
  isUnder,
  mentions,
  nameOf,
  type Project,
  type Rule,
  wrapped,
} from './rewriting.js'

/** Exchanges `assign({ key: 1 })` and `assign({ key: () => 1 })`. */
export const constants: Rule =
  (_, { did }) =>
  (node) => {
    if (!ts.isPropertyAssignment(node) || !isCallOf(node.parent.parent, /^assign$/)) return undefined
    const [key, value] = [node.name.getText(), node.initializer]
    if (isLiteral(value)) return did('function in assign', `${key}: () => (${value.getText()})`)
    return ts.isArrowFunction(value) &&
      isLiteral(value.body) &&
      !ts.isObjectLiteralExpression(bare(value.body)) &&
      !ts.isArrayLiteralExpression(bare(value.body))
      ? did('constant in assign', `${key}: ${value.body.getText()}`)
      : undefined
  }

/** Exchanges a function for each key and one for all keys. */
export const assigners: Rule =
  (_, { did }) =>
  (node) => {
    const update = updateOf(node)
    if (!update || !ts.isCallExpression(node)) return undefined
    const [callee, parameter] = [node.expression.getText(), parameterFor(update.names)]
    const listed = (written: (text: string) => string) =>
      `{ ${update.values.map(([key, value]) => `${key}: ${written(value.getText())}`).join(', ')} }`
    return ts.isObjectLiteralExpression(node.arguments[0])
      ? did('one assigner', `${callee}(${parameter} => (${listed(String)}))`)
      : did('an assigner for each key', `${callee}(${listed((value) => `${parameter} => (${value})`)})`)
  }

/** Exchanges `assign` and an action that changes the context in place. */
export const mutations: Rule = (project, { did, insertBefore }) => {
  const inPlace = (node: ts.Node, { names, values }: Update): string => {
    const dependsOnEarlier = values.slice(1).some(([, value]) => mentions(value, 'context'))
    const temporaries = values.map(([key]) => (dependsOnEarlier ? project.newName(`${key}After`) : ''))
    const statements = dependsOnEarlier
      ? [
          ...values.map(([, value], index) => `const ${temporaries[index]} = ${value.getText()}`),
          ...values.map(([key], index) => `context.${key} = ${temporaries[index]}`),
        ]
      : values.map(([key, value]) => changeOf(project, key, value))
    const action = `${parameterFor(new Set(['context', ...names]))} => { ${statements.join('; ')} }`
    return did('change in place', ts.isConditionalExpression(node.parent) ? `(${action})` : action)
  }
  const withAssign = (node: ts.ArrowFunction): string | undefined => {
    const [only, ...others] = ts.isBlock(node.body) ? node.body.statements : []
    const change = only && others.length === 0 && ts.isExpressionStatement(only) ? only.expression.getText() : ''
    const [, key, operator, value] = /^context\.(\w+)(?:( [-+]?= )(.+)|\+\+)$/s.exec(change) ?? []
    if (!key || !namesTakenBy(node) || !/^(actions|exit)$/.test(nameOf(ownerOf(node)))) return undefined
    const assign = project.newName('assignTo')
    insertBefore(
      ts.findAncestor(node, ({ parent }) => ts.isSourceFile(parent))!,
      `import { assign as ${assign} } from 'xstate'`,
    )
    const result = operator === ' = ' ? value : `context.${key} ${operator?.[1] ?? '+'} (${value ?? 1})`
    return did('assign', `${assign}({ ${key}: (${node.parameters[0].getText()}) => (${result}) })`)
  }
  return (node) => {
    const update = updateOf(node)
    if (update && !update.names.has('spawn') && ts.isCallExpression(node) && ts.isIdentifier(node.expression))
      return mayMutate(project, node) ? inPlace(node, update) : undefined
    return ts.isArrowFunction(node) && mayMutate(project, node) ? withAssign(node) : undefined
  }
}

interface Update {
  /** What the functions take from their argument, such as `context`. */
  readonly names: ReadonlySet<string>
  readonly values: readonly (readonly [key: string, value: ts.Node])[]
}

/** The new value of each key, if the node is an `assign` that has an expression for each. */
function updateOf(node: ts.Node): Update | undefined {
  if (!isCallOf(node, /^assign$/) || node.arguments.length !== 1) return undefined
  const [argument] = node.arguments
  const whole = ts.isArrowFunction(argument) ? argument : undefined
  const literal = bare(whole?.body ?? argument)
  if (!ts.isObjectLiteralExpression(literal) || literal.properties.length === 0) return undefined
  const functions = whole ? [whole] : []
  const values: [string, ts.Node][] = []
  for (const property of literal.properties) {
    if (!ts.isPropertyAssignment(property) || !ts.isIdentifier(property.name)) return undefined
    const { name, initializer } = property
    const own = !whole && ts.isArrowFunction(initializer) ? initializer : undefined
    if (own ? ts.isBlock(own.body) : !whole && !isLiteral(initializer)) return undefined
    if (own) functions.push(own)
    values.push([name.text, own?.body ?? initializer])
  }
  const taken = functions.map(namesTakenBy)
  const names = new Set(taken.flatMap((each) => each ?? []))
  const capturesName = (each: ts.ArrowFunction, index: number) =>
    !taken[index] || [...names].some((name) => !taken[index]?.includes(name) && mentions(each.body, name))
  return functions.some(capturesName) ? undefined : { names, values }
}

/** The names in `({ context, event }) =>`; `undefined` for parameters of any other form. */
function namesTakenBy({ parameters }: ts.ArrowFunction): string[] | undefined {
  if (parameters.length === 0) return []
  const { name } = parameters[0]
  if (parameters.length > 1 || !ts.isObjectBindingPattern(name)) return undefined
  const names = name.elements.map((each) => each.getText())
  return names.every((each) => /^\w+$/.test(each)) ? names : undefined
}

const parameterFor = (names: ReadonlySet<string>): string => (names.size > 0 ? `({ ${[...names].join(', ')} })` : '()')

function isLiteral(expression: ts.Node): boolean {
  const node = bare(expression)
  return ts.isStringLiteralLike(node) || /^(-?[\d_.]+|true|false|null|undefined|\[\]|\{\})$/.test(node.getText())
}

const ownerOf = ({ parent }: ts.Node): ts.Node => (ts.isArrayLiteralExpression(parent) ? parent.parent : parent)

/**
 * Does a change in place mean the same as `assign` here? XState defers the other actions of a start until after its
 * assigners, repeats an `always` only after an `assign`, and shares an initial context among the children of a node.
 * A monitor must not mutate anything.
 */
function mayMutate(project: Project, action: ts.Node): boolean {
  const statement = ts.findAncestor(action, ({ parent }) => ts.isSourceFile(parent))
  const owner = ownerOf(action)
  if (!statement || !ts.isPropertyAssignment(owner) || isUnder(action, /^entry$/)) return false
  const nodes = descendantsOf(statement)
  const isAtStart = (node: ts.Node) =>
    ts.isStringLiteral(node) && node.text === nameOf(owner) && isUnder(node, /^entry$/)
  const isSpecial = (node: ts.Node) =>
    (ts.isPropertyAssignment(node) && nameOf(node) === 'always') ||
    (isCallOf(node, /^raise$/) && isUnder(node, /^entry$/))
  const machine = ts.isVariableStatement(statement) ? nameOf(statement.declarationList.declarations[0]) : ''
  const isNoNode = (node: ts.Node) =>
    (nodes.includes(node) ? isCallOf(node, /^createMachine$/) : ts.isIdentifier(node) && node.text === machine) &&
    (isUnder(node, /^(actors|src)$/) || isCallOf(node.parent, /^(monitor|refines|spawn|spawnChild)$/))
  return (
    nodes.some((node) => isCallOf(node, /^createMachine$/)) &&
    !nodes.some((node) => isAtStart(node) || isSpecial(node)) &&
    !project.nodes.some(isNoNode)
  )
}

/** The statement that gives a key its value. It changes the old list or table if nothing else can refer to that. */
function changeOf(project: Project, key: string, expression: ts.Node): string {
  const [value, place] = [bare(expression), `context.${key}`]
  if (value.getText() === `${place} + 1`) return `${place}++`
  const parts = ts.isArrayLiteralExpression(value)
    ? value.elements
    : ts.isObjectLiteralExpression(value)
      ? value.properties
      : []
  const [first, added] = parts
  if (parts.length === 2 && first.getText() === `...${place}` && !mayHaveAlias(project, key)) {
    if (ts.isArrayLiteralExpression(value)) return `${place}.push(${added.getText()})`
    if (ts.isPropertyAssignment(added) && ts.isComputedPropertyName(added.name))
      return `${place}${added.name.getText()} = ${added.initializer.getText()}`
  }
  return `${place} = ${expression.getText()}`
}

function mayHaveAlias({ nodes }: Project, key: string): boolean {
  return nodes.some((node) => {
    if (!ts.isIdentifier(node) || node.text !== key || ts.isPropertySignature(node.parent)) return false
    if (ts.isPropertyAssignment(node.parent)) {
      const { initializer } = node.parent
      const value = bare(ts.isArrowFunction(initializer) ? initializer.body : initializer)
      return !ts.isArrayLiteralExpression(value) && !ts.isObjectLiteralExpression(value)
    }
    if (!ts.isPropertyAccessExpression(node.parent) || node.parent.name !== node) return true
    const { parent: user } = wrapped(node.parent)
    const isListed =
      isCallOf(user, /^(keys|values|entries)$/) || ts.isSpreadElement(user) || ts.isSpreadAssignment(user)
    return !isListed && !ts.isPropertyAccessExpression(user) && !ts.isElementAccessExpression(user)
  })
}
