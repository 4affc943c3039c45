import ts from 'typescript'
import { nodesIn, unwrapped } from '../../syntax.js'
import { codeOfAll, placeIn } from '../codeOf.js'
import { isFunction } from '../functions.js'
import type { Rule } from '../rule.js'

/** A child actor whose logic is created during a step. */
export const unexplorable: Rule = {
  code: 'PN118',
  name: 'actor-not-explorable',
  severity: 'error',
  *find({ index }) {
    for (const code of codeOfAll(index.machines)) {
      for (const node of nodesIn(code.node).filter(ts.isCallExpression)) {
        if (!/(^|\.)spawn(Child)?$/.test(node.expression.getText())) continue
        const logic = node.arguments[0] && unwrapped(node.arguments[0])
        const makes =
          logic &&
          ts.isCallExpression(logic) &&
          /(createMachine|\.provide|fromTransition)$/.test(logic.expression.getText())
        if (!makes || (ts.findAncestor(node, isFunction)?.pos ?? -1) < code.node.pos) continue
        yield {
          ...placeIn(code, logic.expression),
          message:
            'Each step creates this logic again, so the checker cannot compare states. Create it once, name it in `setup({ actors })`, and pass its data as `input`.',
        }
      }
    }
  },
}
