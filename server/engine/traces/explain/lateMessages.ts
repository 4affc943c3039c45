/** A message is late if its receiver takes a younger step first, and the violation is gone with the message before it. */
import { isDeepStrictEqual } from 'node:util'
import { toJson } from '../../../common/wire/text/json.js'
import { actsOn, mapMessages, messagesOf } from '../../../common/wire/trace/actions.js'
import type { Trace } from '../../../common/wire/trace/trace.js'
import { actionOf, anyStep, type CodedAction } from '../../semantics/index.js'
import type { OrderTrials } from './orderTrials.js'

export function withLateMessages(trials: OrderTrials, trace: Trace): Trace {
  const { first, last, actions, replayed, states, successors } = trials
  if (!trials.violates(actions)) return trace
  const { steps } = trace
  const ids = [...messagesOf(trace).keys()]
  return mapMessages(trace, (message) => {
    const { id, from, to, event } = message
    const sending = steps.findIndex(({ sent }) => sent.includes(message))
    const taking = steps.findIndex(({ action, lost }) => Object(action).message === id || lost?.includes(id))
    const arrives = taking >= 0 && taking < last && 'handled' in steps[taking].action && !steps[taking].lost
    if (!(arrives || (taking < 0 && trials.isSafety)) || steps[sending]?.inCone === false) return message
    const others = actions.filter((_, at) => first + at !== taking)
    for (let at = (arrives ? taking : last) - 1; at > sending && at >= first; at--) {
      const { action, inCone } = steps[at]
      if (actsOn(action) !== to || inCone === false) continue
      const delivers = (coded: CodedAction) => {
        const it = actionOf(replayed.model, coded, states[at].configuration[coded.a])
        return it.type === 'deliver' && isDeepStrictEqual([it.from, it.node, toJson(it.message)], [from, to, event])
      }
      const sooner = trials.judged(at, [], ({ path }) => anyStep(successors, path[0], delivers)?.action)
      // The step's own action also has its choices, and may leave a copy.
      const delivery = sooner && (arrives ? { ...replayed.coded[taking], a: sooner.a } : sooner)
      if (!delivery || trials.violates(others.toSpliced(at - first, 0, delivery))) continue
      const isInTurn = 'message' in action && ids.indexOf(action.message) < ids.indexOf(id)
      return isInTurn ? message : { ...message, lateFor: at + 1 }
    }
    return message
  })
}
