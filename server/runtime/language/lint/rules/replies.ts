/** Rules about the action `reply`. */
import type { Effect, StateNode } from '../../machines/machine.js'
import { implementationOf, transitionsOf } from '../../machines/messages.js'
import { encloses } from '../../machines/reading/place.js'
import { readsOf } from '../context.js'
import { conversationsIn } from '../conversation.js'
import type { Rule } from '../rule.js'

/** Names of fields that distinguish one request of a sender from the next. */
const identifying =
  /^(id|number|seq|sequence|request|requestId|ballot|round|view|epoch|term|attempt|op|operation|slot|index|version)$/i

/** A reply without any field that identifies its request. */
export const uncorrelatedReply: Rule = {
  code: 'PN108',
  name: 'reply-without-correlation',
  severity: 'hint',
  *find({ index, functions }) {
    for (const { roles, sent } of conversationsIn(index)) {
      for (const transition of roles.flatMap(({ machine }) => transitionsOf(machine))) {
        const { trigger } = transition
        if (trigger.kind !== 'event') continue
        const requests = sent.filter(({ message }) => message.type.name === trigger.type.name)
        const marks = requests
          .flatMap(({ message }) => message.fields.map(({ name }) => name))
          .filter((name) => identifying.test(name))
        if (marks.length === 0) continue
        for (const { sending, message } of sent) {
          if (sending.how !== 'reply' || message.open || !encloses(transition, sending)) continue
          const carried = new Set([...message.fields.map(({ name }) => name), ...readsOf(functions, message.body.node)])
          if (message.fields.some(({ name }) => identifying.test(name)) || marks.some((mark) => carried.has(mark)))
            continue
          const text = `This reply does not say which "${trigger.type.name}" it answers, so a late reply to an earlier one looks the same. Send \`${marks[0]}\` back, and compare it.`
          yield { ...message.type, message: text }
        }
      }
    }
  },
}

/** A `reply` when a machine starts or a timer fires. XState's types do not know which event is handled there. */
export const nobodyToAnswer: Rule = {
  code: 'PN134',
  name: 'nobody-to-answer',
  severity: 'error',
  *find({ index }) {
    for (const machine of index.machines) {
      const isReply = (effect: Effect) => effect.kind === 'send-message' && effect.how === 'reply'
      const isOrNamesReply = (effect: Effect) =>
        effect.kind === 'named'
          ? implementationOf(machine, 'action', effect.use.name.name)?.effects.some(isReply)
          : isReply(effect)
      const replies = (effects: readonly Effect[], when: string) =>
        effects.filter(isOrNamesReply).map(({ source, start, end }) => ({
          ...{ source, start, end },
          message: `\`reply\` has nobody to answer when ${when}. Use \`send\`, and name the receiver.`,
        }))
      for (const state of machine.states) {
        if (isInitial(state)) yield* replies(state.entry, 'the machine starts')
        for (const { trigger, actions } of state.transitions)
          if (trigger.kind === 'after') yield* replies(actions, 'a timer fires')
      }
    }
  },
}

function isInitial(state: StateNode): boolean {
  const { parent } = state
  return !parent || ((parent.type === 'parallel' || parent.initial?.state === state) && isInitial(parent))
}
