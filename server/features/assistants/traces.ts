/** Stores the traces that answers refer to, and formats their steps concisely. */

import { reasonedText } from '../../common/report/trace/explanation.js'
import { isShown } from '../../common/report/trace/shownSteps.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { shortText } from '../../common/text/laneTexts.js'
import { plural } from '../../common/util/amounts.js'
import { deviationsOf } from '../../common/wording/trace/deviations.js'
import { verdictText } from '../../common/wording/trace/reason.js'
import { loopTexts } from '../../common/wording/trace/traceTexts.js'
import { nodeChangesTexts } from '../../common/wording/values.js'
import { type ReportedProperty, ReportPlaces } from '../../frontends/terminal/findings/reportPlaces.js'
import { type Notebook, placeText, Refusal } from './notebooks.js'

/** A trace that an answer refers to, with the source location of each step. */
export interface KnownTrace {
  readonly trace: Trace
  readonly places: readonly string[]
}

/** A property that is false, as answers show it. */
export interface Violation {
  readonly property: string
  /** Place of the property. */
  readonly at: string
  readonly why: string
  /** The faults, late messages and early timeouts of the run. */
  readonly mishaps?: readonly string[]
  /** The rules that have led to the violation, each with its line. */
  readonly rules?: readonly string[]
  /** Steps that matter, each with its place. */
  readonly steps?: readonly string[]
  /** Name of the trace, for explain_protocol_trace. */
  readonly trace?: string
}

/** Maximum number of steps shown for a violation. `explain_protocol_trace` pages through the whole trace. */
const maxSteps = 15

/** Number of traces kept from earlier answers. The traces of the latest answer are always kept. */
const maxTraces = 100

export class Traces {
  readonly #known = new Map<string, KnownTrace>()
  #count = 0

  /** @throws Refusal if there is no trace of that name */
  get(name: string): KnownTrace {
    const known = this.#known.get(name)
    if (known) return known
    const latest = [...this.#known.keys()].slice(-5).join(', ')
    throw new Refusal(
      latest
        ? `There is no trace "${name}"; the latest are ${latest}.`
        : 'There is no trace yet: check_protocol or simulate_protocol finds them.',
    )
  }

  /**
   * Describes violated properties of a notebook, and remembers their traces.
   * @param parts folder with the sources of the library's machines
   */
  describing(notebook: Notebook, parts: string): (violated: Violated) => Violation {
    for (const oldest of this.#known.keys()) if (this.#known.size > maxTraces) this.#known.delete(oldest)
    const reportPlaces = new ReportPlaces(notebook.path, notebook.cells, parts)
    return ({ text, ...reported }) => {
      const { property, trace } = reported
      const { property: place, steps } = reportPlaces.of(reported)
      const described = {
        property,
        at: placeText(notebook, place),
        why: trace?.reason === undefined ? reasonedText({ ...trace, text }) : verdictText({ text, trace }),
      }
      if (!trace) return described
      const known = { trace, places: steps.map((step) => placeText(notebook, step.place)) }
      const name = `t${++this.#count}`
      this.#known.set(name, known)
      const deviations = deviationsOf(trace).map(({ step, text }) => `${step}. ${text}`)
      const mishaps = [...(trace.blame?.clocks ?? []), ...deviations]
      const rules = trace.rules?.map(({ text, place }) => (place ? `${text} (${place.text})` : text))
      return {
        ...described,
        ...(mishaps.length > 0 && { mishaps }),
        ...(rules && { rules }),
        steps: shownSteps(known),
        trace: name,
      }
    }
  }
}

interface Violated extends ReportedProperty {
  readonly property: string
  /** The verdict in words. */
  readonly text: string
}

/** The last relevant steps of a trace, one string per step. */
function shownSteps(known: KnownTrace): string[] {
  const { trace } = known
  const { steps, loop } = trace
  const repeats = loopTexts(trace)
  const texts = steps.flatMap((_, index) => {
    const begins = repeats && index === loop ? [`(${repeats.begins})`] : []
    return isShown(trace, index + 1) ? [...begins, stepLine(known, index)] : begins
  })
  const left = texts.length - maxSteps
  return [
    ...(left > 0 ? [`(${plural(left, 'earlier step is', 'earlier steps are')} in explain_protocol_trace)`] : []),
    ...texts.slice(-maxSteps),
    ...(repeats ? [`(${repeats.ends})`] : []),
    ...(trace.stall ? [`(${trace.stall.text})`] : []),
  ]
}

/** One step as a line: `4. queue1 receives take from worker1 (line 27); queue1: waiting: 1 removed`. */
function stepLine({ trace: { steps }, places }: KnownTrace, index: number): string {
  const { text, changes } = steps[index]
  return [`${index + 1}. ${text} (${places[index]})`, ...nodeChangesTexts(changes, shortText)].join('; ')
}
