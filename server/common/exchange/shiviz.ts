/**
 * Traces as logs for ShiViz: a regular expression, an empty line, and three lines for each event. ShiViz shows data
 * that it does not know among the fields of an event.
 */
import type { Trace } from '../report/trace/trace.js'
import { type ClockedEvent, clockedEvents } from '../report/trace/vectorClocks.js'
import { recordedStart, recordedSteps } from './recorded.js'
import { writtenNames } from './writtenNames.js'

/**
 * Regular expression that ShiViz reads from the first line of a file. It is ShiViz's default with a line before it: the
 * event in the step format of `replay`. The default expression skips that line.
 */
const parser = '(?<entry>{.*})\\n(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})'

export function shivizOf(trace: Trace): string {
  const steps = recordedSteps(trace)
  const events = clockedEvents(trace)
  // ShiViz ends a host name at whitespace, so replace that with `_`. The JSON entry keeps the original name.
  const names = writtenNames([...new Set(events.map(({ host }) => host))], (name) => name.replace(/\s+/g, '_'))
  const lines = events.flatMap((event) => {
    const { step, host } = event
    const entry = step === 0 ? recordedStart(host, trace.initial.nodes[host]) : steps[step - 1]
    return [JSON.stringify(entry), textOf(trace, event), `${names.get(host)} ${clockText(event, names)}`]
  })
  // The second line is ShiViz's delimiter between executions. It is empty, because there is only one execution.
  return `${[parser, '', ...lines].join('\n')}\n`
}

const textOf = (trace: Trace, { step }: ClockedEvent): string =>
  step === 0 ? 'start' : trace.steps[step - 1].text.replace(/\s+/g, ' ')

/** Clock of an event. The count of its own host stands first, as in ShiViz. */
function clockText({ host, clock }: ClockedEvent, names: ReadonlyMap<string, string>): string {
  const others = Object.entries(clock).filter(([other]) => other !== host)
  const counts = [[host, clock[host]] as const, ...others]
  return JSON.stringify(Object.fromEntries(counts.map(([name, count]) => [names.get(name), count])))
}
