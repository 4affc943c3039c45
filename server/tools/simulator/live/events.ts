/** The actions of a live run in words, and as written steps. */
import type { RunStep } from '../../../../protocols/model/index.js'
import type { FrameEvent } from '../../../common/report/simulation/frame.js'
import { shortened } from '../../../common/util/amounts.js'
import { stepText } from '../../../common/wording/steps.js'
import { transitionId, transitionText } from '../../../engine/semantics/index.js'
import { examine, refusingIn, shownCondition } from '../../../engine/traces/writer.js'
import type { Happening } from '../record/eventLog.js'
import type { Run } from '../run/run.js'

const maxChars = 200

/** @returns `undefined` for a change of a clock or a speed, which is no step of the model */
export function writtenOf({ memory }: Run, action: Happening): RunStep | undefined {
  const id = (node: number) => memory.model.nodes[node].id
  switch (action.type) {
    case 'deliver':
    case 'duplicate':
    case 'lose':
      return { [action.type]: action.message, from: id(action.from), to: id(action.to) } as object as RunStep
    case 'timer':
      return { timer: action.timer, at: id(action.node) }
    case 'input':
      return { input: action.event, at: id(action.node) }
    case 'lie':
      return { byzantine: action.message, at: id(action.node), to: id(action.to) }
    case 'disconnect':
      return { disconnect: [id(action.node), id(action.peer)] }
    case 'partition':
      return action.blocked.length > 0
        ? { partition: action.blocked.map(([from, to]) => [id(from), id(to)]) }
        : { heal: true }
    case 'world':
      return undefined
    default:
      return { [action.type]: id(action.node) } as object as RunStep
  }
}

export function lastEventOf(run: Run): FrameEvent | undefined {
  const action = run.log.recorded?.at(-1)
  if (!action) return undefined
  if (action.type === 'world') return { text: action.text }
  const text = shortened(stepText(writtenOf(run, action)!), maxChars)
  const { lastStep: step } = run
  const isDelivery = action.type === 'deliver' || action.type === 'duplicate'
  if (!step || !(isDelivery || action.type === 'timer' || action.type === 'input')) return { text }
  const transitions = step.transitions.map(transitionText)
  // A silent step has left the node as it was, so the node still refuses the message.
  const event = isDelivery && step.silent && { ...action.message, from: run.memory.model.nodes[action.from].id }
  const examined =
    event &&
    examine(run.memory.model, run.state[action.to], event, {
      taken: step.transitions.map(transitionId),
      next: step.next,
    })
  const refusing = examined && refusingIn(examined)
  return refusing ? { text, refusal: shownCondition([refusing])! } : { text, transitions }
}
