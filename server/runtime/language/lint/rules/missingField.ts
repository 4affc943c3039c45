import ts from 'typescript'
import { nearest } from '../../../../../protocols/model/validation/nearest.js'
import type { Field } from '../../machines/machine.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import type { Name } from '../../machines/reading/place.js'
import { nodeAt } from '../../syntax.js'
import { conversationsIn, type RoleMessage, receiversOf } from '../conversation.js'
import type { Finding, Rule } from '../rule.js'
import { unknownName } from '../unknown.js'

/** A message without a field that its receiver declares, or with another type of value in it. */
export const missingField: Rule = {
  code: 'PN109',
  name: 'missing-field',
  severity: 'warning',
  *find({ index }) {
    for (const { roles, sent } of conversationsIn(index)) {
      for (const each of sent) {
        if (each.message.open) continue
        for (const { machine, name: role } of receiversOf(roles, each)) {
          const declared = machine.setup?.events?.members.filter(({ type }) => type.name === each.message.type.name)
          // A message may match any of several declarations.
          const faults = (declared ?? []).map(
            ({ fields }) => lacking(index, each, fields, role.name) ?? mistyped(index, each, fields, role.name),
          )
          if (faults[0] && faults.every((fault) => fault)) yield faults[0]
        }
      }
    }
  },
}

function lacking(
  index: MachineIndex,
  { message }: RoleMessage,
  fields: readonly Field[],
  role: string,
): Finding | undefined {
  const missing = fields
    .filter(({ name, optional }) => !optional && name.name !== 'from')
    .map(({ name }) => name.name)
    .filter((name) => !message.fields.some((field) => field.name === name))
  if (missing.length === 0) return undefined
  const misspelt = message.fields.find(
    ({ name }) => !fields.some((field) => field.name.name === name) && nearest(name, missing) !== undefined,
  )
  if (misspelt)
    return {
      ...unknownName(index, misspelt, `"${role}" expects no \`${misspelt.name}\` in "${message.type.name}".`, missing),
      isEvident: true,
    }
  const names = missing.map((name) => `\`${name}\``).join(', ')
  return {
    ...message.type,
    message: `This "${message.type.name}" lacks ${names}, which "${role}" expects. ${missing.length === 1 ? 'Add this field, or declare it as optional.' : 'Add these fields, or declare them as optional.'}`,
  }
}

function mistyped(
  index: MachineIndex,
  { message, machine }: RoleMessage,
  fields: readonly Field[],
  role: string,
): Finding | undefined {
  const declarationOf = ({ source, start }: Name) => nodeAt(index.files.get(source)!, start).parent
  const declaredKind = (field: Field | undefined) => {
    const declaration = field && declarationOf(field.name)
    return declaration && ts.isPropertySignature(declaration) ? kinds[declaration.type?.getText() ?? ''] : undefined
  }
  for (const name of message.fields) {
    const property = declarationOf(name)
    if (!property || !ts.isPropertyAssignment(property)) continue
    const value = property.initializer
    const inContext = machine.setup?.context?.members.find((each) => value.getText() === `context.${each.name.name}`)
    const given = declaredKind(inContext) ?? kindOfLiteral(value)
    const wanted = declaredKind(fields.find((field) => field.name.name === name.name))
    if (given && wanted && given !== wanted)
      return {
        ...name,
        message: `\`${name.name}\` is ${given} here, but "${role}" expects ${wanted} in "${message.type.name}". Change the value, or the declared type.`,
      }
  }
  return undefined
}

/** How messages describe the types that can be compared without a type checker. */
const kinds: { readonly [type: string]: string | undefined } = {
  number: 'a number',
  boolean: 'a boolean',
  string: 'a string',
  NodeId: 'a string',
}

function kindOfLiteral(node: ts.Node): string | undefined {
  if (ts.isNumericLiteral(node)) return kinds.number
  if (ts.isStringLiteralLike(node) || ts.isTemplateExpression(node)) return kinds.string
  if (ts.isArrayLiteralExpression(node)) return 'a list'
  if (ts.isObjectLiteralExpression(node)) return 'an object'
  return /^(?:true|false)$/.test(node.getText()) ? kinds.boolean : undefined
}
