/**
 * `Math.random()` as a choice with too many options to list. A simulation draws the number, and its trace shows it. A
 * model that follows such a trace tries only the numbers that the trace has.
 */
import type { Protocol, RunStep } from '../../../../protocols/model/index.js'
import type { Trace } from '../../../common/report/trace/trace.js'

/** The options of such a choice. Its index is a fraction: the number itself. */
export const anyNumber: readonly unknown[] = ['any number']

/** A random number among the choices of a trace's step. */
export interface ShownNumber {
  readonly random: number
}

export function isShownNumber(chosen: unknown): chosen is ShownNumber {
  const random = (chosen as Partial<ShownNumber> | null | undefined)?.random
  return typeof random === 'number' && random >= 0 && random < 1 && Object.keys(chosen as object).length === 1
}

/** For each step that draws any: its random numbers, in order. */
type GivenNumbers = readonly (readonly number[])[]

interface Following extends Protocol {
  readonly givenNumbers?: GivenNumbers
}

/** `undefined` unless the protocol follows a given run. */
export const givenNumbersOf = (protocol: Protocol): GivenNumbers | undefined => (protocol as Following).givenNumbers

/** Marks a protocol as following a run. Without numbers, `random: 'distinct'` keeps the sequence of a check. */
export const following = (protocol: Protocol, givenNumbers: GivenNumbers): Following => ({ ...protocol, givenNumbers })

type Run = Pick<Trace, 'initial' | 'steps'> | readonly RunStep[]

export function numbersIn(run: Run): GivenNumbers {
  const steps: readonly { readonly chosen?: readonly unknown[] }[] = 'steps' in run ? run.steps : run
  const atStart = 'steps' in run ? Object.values(run.initial.chosen ?? {}) : []
  const all: readonly unknown[] = [...atStart, ...steps.map((step) => step?.chosen)]
  return all
    .map((chosen) => (Array.isArray(chosen) ? chosen.filter(isShownNumber).map(({ random }) => random) : []))
    .filter(({ length }) => length > 0)
}

/** The protocol with the random numbers of a simulated run; the protocol itself if the run has none. */
export function withNumbersOf(protocol: Protocol, run: Run): Protocol {
  const numbers = numbersIn(run)
  return numbers.length > 0 ? following(protocol, numbers) : protocol
}
