/** Takes the steps of the option `from` at the start of a run. Only their ticks take time. */

import type { TraceMessage, TraceStep } from '../../../common/report/trace/trace.js'
import { toJson } from '../../../common/util/json.js'
import { keyOf } from '../../../engine/following/index.js'
import { OptionError } from '../setting.js'
import { Directed, type DirectedRun } from './directed.js'
import { toMicros } from './time.js'

/** @throws OptionError if the run cannot repeat a step, for example because a machine draws a random number */
export function takePrefix(run: DirectedRun, sentAtStart: readonly TraceMessage[], steps: readonly TraceStep[]): void {
  const directed = new Directed(run)
  const slots = new Map<string, number>()
  const { model } = run.memory
  /** The slot of an equal message that has no id yet. */
  const unknownCopy = ({ from, to, event }: TraceMessage): number | undefined => {
    const known = new Set(slots.values())
    const wanted = keyOf(from, to, event)
    return directed.messages.find(
      (each) =>
        !known.has(each.slot) &&
        keyOf(model.nodes[each.from].id, model.nodes[each.to].id, toJson(each.message)) === wanted,
    )?.slot
  }
  const isFound = (message: TraceMessage): boolean => {
    const slot = unknownCopy(message)
    if (slot !== undefined) slots.set(message.id, slot)
    return slot !== undefined
  }
  const messages = new Map([...sentAtStart, ...steps.flatMap(({ sent }) => sent)].map((each) => [each.id, each]))
  /** Ids of the messages whose copy in flight was made only for a later step. */
  const spares = new Set<string>()
  /**
   * In a network that is a set, equal messages have one id, and every delivery leaves a copy. A simulation has each
   * message that was sent, and a copy only if a later step needs one.
   */
  const takeFromSet = (step: TraceStep, index: number): boolean => {
    const { action } = step
    if (action.type !== 'duplicate' && action.type !== 'lose') return directed.take(step, slots)
    const message = messages.get(action.message)!
    const { id } = message
    if (action.type === 'lose') {
      for (let copy = unknownCopy(message); copy !== undefined; copy = unknownCopy(message)) directed.lose(copy)
      return directed.take(step, slots)
    }
    if (spares.delete(id) && unknownCopy(message) !== undefined) {
      const spare = slots.get(id)!
      isFound(message)
      directed.lose(spare)
    }
    const next = unknownCopy(message)
    const isNeeded = steps.slice(index + 1).some((later) => 'message' in later.action && later.action.message === id)
    if (isNeeded && next === undefined) spares.add(id)
    const isTaken = directed.take(spares.has(id) ? step : { ...step, action: { ...action, type: 'deliver' } }, slots)
    if (next !== undefined) slots.set(id, next)
    return isTaken
  }
  const { order, duplication } = run.setting.protocol.network
  const take: typeof takeFromSet =
    order !== 'fifo' && duplication === 'unbounded' ? takeFromSet : (step) => directed.take(step, slots)
  const isAsGiven = ({ nodes, sent, lost = [] }: TraceStep): boolean => {
    for (const id of lost) slots.delete(id)
    const areAlike = model.nodes.every(({ id }, node) => !nodes[id] || directed.looksLike(run.state[node], nodes[id]))
    return areAlike && sent.every((message) => lost.includes(message.id) || isFound(message))
  }
  for (const message of sentAtStart) isFound(message)
  for (const [index, step] of steps.entries()) {
    if (run.ended) break
    if (step.action.type === 'tick') run.now += toMicros(step.action.milliseconds)
    else if (!take(step, index) || !isAsGiven(step))
      throw new OptionError(
        `The simulation of "${model.protocol.name}" cannot repeat step ${index + 1} of \`from\`: ${step.text}. ` +
          'Its random numbers, ids and dates differ from those of a check. End `from` before this step, or use `check`.',
      )
  }
  run.choices.wanted = undefined
}
