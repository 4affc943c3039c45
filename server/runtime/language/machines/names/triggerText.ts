import { actorTrigger } from '../../../../common/wire/text/transitions.js'
import type { Transition } from '../machine.js'
import type { Name } from '../reading/place.js'

/** Trigger of a transition, in the format of `TransitionId.on`. */
export function triggerText({ trigger }: Transition): string {
  switch (trigger.kind) {
    case 'event':
      return `on ${trigger.type.name}`
    case 'after':
      return `after ${trigger.delay.name}`
    case 'always':
      return 'always'
    case 'route':
      return 'on xstate.route'
    case 'done':
      return 'when done'
    case 'actor':
      return actorTrigger(trigger.of, trigger.invocation)
  }
}

/** The event type or the delay under which a transition is written. */
export const triggerName = ({ trigger }: Transition): Name | undefined =>
  trigger.kind === 'event' ? trigger.type : trigger.kind === 'after' ? trigger.delay : undefined
