import ts from 'typescript'
import type { Effect } from '../../machines/machine.js'
import { doneBy, effectsOfState } from '../../machines/messages.js'
import { propertyNamed, propertyOf } from '../../syntax.js'
import type { Rule } from '../rule.js'

/** A delayed event that is still raised after its state is left. */
export const uncancelledTimer: Rule = {
  code: 'PN115',
  name: 'timer-not-cancelled',
  severity: 'warning',
  *find({ index }) {
    for (const machine of index.origins) {
      const all = machine.states.flatMap((state) => doneBy(machine, effectsOfState(state)))
      const cancelled = all.filter(isCancel).map(firstArgument)
      for (const state of machine.states) {
        // The root state is never left.
        if (!state.parent) continue
        for (const effect of doneBy(machine, state.entry)) {
          const options = effect.kind === 'send-message' && effect.how === 'raise' ? optionsOf(effect.node) : undefined
          if (!options?.delayed) continue
          // A `cancel` with a computed name may stop any timer.
          if (cancelled.includes(undefined) || (options.id !== undefined && cancelled.includes(options.id))) continue
          const message = `This timer keeps running when "${state.key}" is left, and can fire in a later state. Use \`after\`, which ends with its state, or give the timer an \`id\`, and call \`cancel(id)\` on exit.`
          yield { ...effect, message }
        }
      }
    }
  },
}

const isCancel = (effect: Effect): boolean => effect.kind === 'other' && effect.creator === 'cancel'

function firstArgument({ node }: Effect): string | undefined {
  const [first] = ts.isCallExpression(node) ? node.arguments : []
  return first && ts.isStringLiteralLike(first) ? first.text : undefined
}

function optionsOf(node: ts.Node): { delayed: boolean; id?: string } | undefined {
  const options = ts.isCallExpression(node) ? node.arguments[1] : undefined
  if (!options) return undefined
  const id = propertyOf(options, 'id')
  return { delayed: !!propertyNamed(options, 'delay'), id: id && ts.isStringLiteralLike(id) ? id.text : undefined }
}
