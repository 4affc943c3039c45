/** Reason of a violated `monitor`: what the nodes emitted, and where this took the monitor. */
import { eventText, stateText } from '../../wire/text/values.js'
import type { Story } from './story.js'
import { code, few } from './words.js'

/**
 * Describes a monitor's violation as a clause; `undefined` if the monitor supplies its own text or never changed state.
 */
export function monitorText({ trace, replayed, last }: Story): string | undefined {
  const { model, states, property, observed } = replayed
  const monitors = states.map(({ locals }) => model.observers.of(property, locals))
  const places = monitors.map((found) => code(stateText(found?.observer.shown?.(found.state).value ?? {})))
  const emitted = (step: number) => {
    const own = observed.filter((each) => each.step === step)
    const events = own.map(({ event }) => code(eventText(event)))
    return own.length > 0 && step > 0 ? `${model.nodes[own[0].node].id} emits ${few(events)}` : undefined
  }
  const movedBefore = (state: number) =>
    monitors.findLastIndex((found, index) => index > 0 && index < state && found?.state !== monitors[index - 1]?.state)
  const entered = places.findLastIndex((place) => place !== places[last]) + 1
  if (trace.loop !== undefined) {
    if (entered > trace.loop) return 'the monitor loops for ever, in states that are all tagged `pending`'
    const cause = emitted(entered)
    return `${cause ? `${cause}, and from then on ` : ''}the monitor waits for ever in ${places[last]}`
  }
  const cause = emitted(entered)
  const end = monitors[last]
  if (!cause || !end?.observer.violation(end.state) || end.observer.hasOwnText?.(end.state)) return undefined
  const earlier = emitted(movedBefore(entered))
  const move = `takes the monitor from ${places[entered - 1]} to ${places[last]}`
  return earlier ? `${earlier}, and then ${cause}, which ${move}` : `${cause}, which ${move}`
}
