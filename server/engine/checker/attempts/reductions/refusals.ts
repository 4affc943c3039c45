/** Why a search cannot use a reduction. */
import type { Protocol } from '../../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../common/report/report.js'
import { restartFor, TimedOut } from '../../../confinement/index.js'
import { propertiesOf } from '../../../properties/index.js'
import { type CheckOptions, ReductionRefused } from '../../../search/index.js'
import type { Attempt } from '../attempt.js'

/** Why the options or properties rule out all reductions, whatever the machines do. */
export function whyNoReduction(protocol: Protocol, { order, storage, checkpoint }: CheckOptions): string | undefined {
  if (order !== undefined && order !== 'breadth-first') return `the order is ${order}.`
  if (storage === 'fingerprints') return 'states are stored as fingerprints.'
  if (checkpoint !== undefined) return 'a checkpoint belongs to one search. Name the reductions to use them.'
  const ofPaths = propertiesOf(protocol).find(([, { decidedBy }]) => decidedBy === 'path')
  return ofPaths && `"${ofPaths[0]}" is a liveness property.`
}

/** Searches with the attempt's reductions. If one is refused, records why, to explain an `unknown` verdict. */
export async function searchReduced(attempt: Attempt): Promise<CheckReport> {
  const { observations, options, checker } = attempt
  try {
    return await checker.search(attempt)
  } catch (error) {
    if (error instanceof ReductionRefused) observations.obstacles.note(error.reduction, error.why)
    if (restartFor(error, 'savesTooLittle')) observations.obstacles.note('partialOrder', 'it saves too little')
    if (error instanceof TimedOut && typeof options.reductions === 'object')
      observations.obstacles.note(options.reductions.symmetry ? 'symmetry' : 'partialOrder', error.message)
    throw error
  }
}

/** The message for an error that says why a reduction cannot be used; `undefined` for any other error. */
export function refusalText(error: unknown): string | undefined {
  if (error instanceof TimedOut) return `A search with reductions was dropped: ${error.message}.`
  return error instanceof ReductionRefused || restartFor(error, 'savesTooLittle') ? (error as Error).message : undefined
}
