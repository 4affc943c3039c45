import ts from 'typescript'
import { actionsOf } from '../../machines/messages.js'
import { isLiteralFunction, plainName, returnsOf, unwrapped } from '../../syntax.js'
import { isWithin, placeIn } from '../codeOf.js'
import { pathFromArgument } from '../functions.js'
import type { Rule } from '../rule.js'

/** `assign({ count: ({ context }) => context.count++ })`, which assigns the old value again. */
export const lostIncrement: Rule = {
  code: 'PN139',
  name: 'lost-increment',
  severity: 'error',
  *find({ index }) {
    for (const action of [...index.machines, ...index.parts].flatMap((machine) => actionsOf(machine))) {
      if (action.kind !== 'assign' || !ts.isCallExpression(action.node)) continue
      for (const { key, value } of action.node.arguments.flatMap(assignmentsIn)) {
        const owner = ts.findAncestor(value, isLiteralFunction)
        if (!owner || !ts.isPostfixUnaryExpression(value)) continue
        if (pathFromArgument(value.operand, owner)?.join('.') !== `context.${key}`) continue
        const text = `${value.operand.getText()} ${value.operator === ts.SyntaxKind.PlusPlusToken ? '+' : '-'} 1`
        const place = placeIn(action, value)
        yield {
          ...place,
          message: `\`${value.getText()}\` returns the old value, so \`${key}\` stays the same. Write \`${text}\`.`,
          ...(isWithin(action, value) && { fix: { title: `Change to \`${text}\``, edits: [{ ...place, text }] } }),
          // The `assign` may never run.
          harm: 'possible',
        }
      }
    }
  },
}

const assignmentsIn = (changes: ts.Expression): { key: string | undefined; value: ts.Expression }[] =>
  resultsOf(changes)
    .filter(ts.isObjectLiteralExpression)
    .flatMap(({ properties }) => properties.filter(ts.isPropertyAssignment))
    .flatMap(({ name, initializer }) => resultsOf(initializer).map((value) => ({ key: plainName(name), value })))

const resultsOf = (value: ts.Expression): ts.Expression[] =>
  (isLiteralFunction(value) ? returnsOf(value) : [value]).map(unwrapped)
