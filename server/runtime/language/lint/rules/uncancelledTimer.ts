import type { Effect } from '../../machines/machine.js'
import { doneBy, effectsOfState } from '../../machines/messages.js'
import { argumentOf } from '../../machines/reading/follow.js'
import { propertyNamed, propertyOf, stringOf } from '../../syntax.js'
import type { Rule } from '../rule.js'

/** A delayed event that is still raised after its state is left. */
export const uncancelledTimer: Rule = {
  code: 'PN115',
  name: 'timer-not-cancelled',
  severity: 'warning',
  *find({ index }) {
    for (const machine of index.origins) {
      const all = machine.states.flatMap((state) => doneBy(machine, effectsOfState(state)))
      const cancelled = all.filter(isCancel).map((cancel) => stringOf(argumentOf(cancel, 0)?.node))
      for (const state of machine.states) {
        // The root state is never left.
        if (!state.parent) continue
        for (const effect of doneBy(machine, state.entry)) {
          const options = effect.kind === 'send-message' && effect.how === 'raise' && argumentOf(effect, 1)?.node
          if (!options || !propertyNamed(options, 'delay')) continue
          // A `cancel` with a computed name may stop any timer.
          if (cancelled.includes(undefined) || cancelled.includes(stringOf(propertyOf(options, 'id')))) continue
          const message = `This timer keeps running when "${state.key}" is left, and can fire in a later state. Use \`after\`, which ends with its state, or give the timer an \`id\`, and call \`cancel(id)\` on exit.`
          yield { ...effect, message }
        }
      }
    }
  },
}

const isCancel = (effect: Effect): boolean => effect.kind === 'other' && effect.creator === 'cancel'
