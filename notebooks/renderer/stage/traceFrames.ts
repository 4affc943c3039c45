/** The states of a trace as frames of the stage, whose time is the number of the step. */
import type { Cast, Frame, FrameMessage } from '../../../server/common/report/simulation/frame.js'
import type { NodeId, Trace } from '../../../server/common/report/trace/trace.js'
import { eventText, isStateless, nodeText, valueText } from '../../../server/common/wording/values.js'
import type { Reading } from '../trace/reading/reading.js'
import { contextOf } from '../trace/reading/states.js'
import { fieldsOf, tellingKeys } from '../trace/step/summary.js'

const maxKeys = 3
/** A message has left its sender in the step that sends it. */
const headStart = 0.6

export function castOf(reading: Reading): Cast {
  const keys = tellingKeys(reading)
  const nodes = reading.trace.nodes.filter(({ id }) => keys.has(id))
  return { nodes: nodes.map(({ id, role }) => ({ id, role, keys: keys.get(id)!.slice(0, maxKeys) })) }
}

/** A message that the step delivers or loses is still there, at the end of its way. */
export function frameOf({ trace, states, journeys }: Reading, cast: Cast, step: number): Frame {
  const { nodes, blocked } = states[step]
  const placeOf = (id: string) => cast.nodes.findIndex((node) => node.id === id)
  const messages = journeys.flatMap(({ message, sent, removed, arrivals }): FrameMessage[] => {
    const [from, to] = [placeOf(message.from), placeOf(message.to)]
    if (sent > step || (removed ?? step) < step || from < 0 || to < 0) return []
    const { id, type, event } = message
    const isLost = removed === step && arrivals.at(-1)!.kind === 'lost'
    const isRefused = removed === step && trace.steps[step - 1].refusal !== undefined
    // One that never arrives creeps on, so that older messages are further ahead.
    return [
      {
        id,
        from,
        to,
        type,
        text: eventText(event),
        sent: sent - headStart,
        due: removed ?? step + 1.5,
        isLost,
        isRefused,
      },
    ]
  })
  return {
    since: step,
    acted: step,
    nodes: cast.nodes.map(({ id, keys = [] }) => {
      const node = nodes[id]
      const telling = fieldsOf(node, node, keys).map(({ name, text }) => [name, text])
      const all = Object.entries(contextOf(node)).map(([key, value]) => [key, valueText(value)])
      return {
        state: isStateless(node) ? '' : nodeText(node),
        condition: node.up ? undefined : node.absent ? 'absent' : 'down',
        values: Object.fromEntries([...telling, ...all]),
        timers: node.timers.map((name) => ({ name })),
      }
    }),
    messages,
    cuts: blocked.map(([from, to]) => [placeOf(from), placeOf(to)]),
  }
}

/** The nodes that a violation is about: those that its reason names, or else all that decide the property. */
export function violatorsIn({ nodes, cone, reason = '' }: Trace): readonly NodeId[] {
  const words = new Set(reason.split(/[^\w-]+/))
  const deciding = cone?.nodes ?? nodes.map(({ id }) => id).filter((id) => words.has(id))
  const named = deciding.filter((id) => words.has(id))
  return named.length > 0 ? named : deciding
}
