import { conversationsIn, handles, hasActors, receiversOf } from '../conversation.js'
import type { Rule } from '../rule.js'

/** A message that no receiver has a transition for. */
export const unheardMessage: Rule = {
  code: 'PN104',
  name: 'message-nobody-handles',
  severity: 'warning',
  *find({ index }) {
    for (const { roles, sent } of conversationsIn(index)) {
      for (const each of sent) {
        const { type } = each.message
        const receivers = receiversOf(roles, each)
        if (
          receivers.length === 0 ||
          receivers.some(({ machine }) => handles(machine, type.name) || hasActors(machine))
        )
          continue
        const who = each.sending.receiver ? `"${receivers[0].name.name}"` : 'any role'
        yield {
          ...type,
          message: `The message "${type.name}" is not handled by ${who}: add \`${type.name}\` to \`on\` in a state that should receive it.`,
        }
      }
    }
  },
}
