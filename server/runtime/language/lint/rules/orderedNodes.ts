import ts from 'typescript'
import { lastName, operatorOf } from '../../syntax.js'
import { codeOf, isWithin, placeIn } from '../codeOf.js'
import type { Rule } from '../rule.js'

/** Code that orders node names, in a machine whose nodes are declared symmetric. */
export const orderedNodes: Rule = {
  code: 'PN119',
  name: 'symmetric-but-ordered',
  severity: 'warning',
  *find({ index, functions }) {
    for (const { protocol, node: check } of index.checks) {
      const asked = /symmetry:\s*(true|\[[^\]]*\])/.exec(check.getText())?.[1]
      if (!asked || !protocol) continue
      const listed = [...asked.matchAll(/['"]([^'"]+)['"]/g)].map(([, role]) => role)
      for (const role of protocol.roles) {
        const isSymmetric = asked === 'true' || listed.includes(role.name.name)
        if (!role.machine || !isSymmetric || role.count === 1) continue
        for (const code of codeOf(role.machine)) {
          for (const node of functions.within(code.node)) {
            const how = isWithin(code, node) ? ordering(node) : undefined
            if (!how) continue
            const message = `${how}, but "${role.name.name}" is declared symmetric: with other names, its nodes would behave differently. Treat all peers alike, or leave the role out of \`symmetry\`.`
            yield { ...placeIn(code, node), message }
          }
        }
      }
    }
  },
}

const ids = /^(id|from|to|peer|peers|self|leader|candidate|owner|votedFor)$/

function ordering(node: ts.Node): string | undefined {
  if (ts.isBinaryExpression(node) && isComparison(node) && isId(node.left) && isId(node.right)) {
    return 'This compares the names of nodes by their order'
  }
  if (
    ts.isElementAccessExpression(node) &&
    ts.isNumericLiteral(node.argumentExpression) &&
    lastName(node.expression) === 'peers'
  ) {
    return 'This picks a peer by its position in the list'
  }
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return undefined
  const { name, expression } = node.expression
  if (lastName(expression) !== 'peers') return undefined
  if (/^(sort|toSorted|indexOf|findIndex|at)$/.test(name.text)) return 'This depends on the order of the peers'
  return undefined
}

const isComparison = (node: ts.BinaryExpression): boolean => ['<', '>', '<=', '>='].includes(operatorOf(node))

const isId = (node: ts.Expression): boolean => ids.test(lastName(node) ?? '')
