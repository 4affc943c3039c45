/** A step has aborted the check. The search may have been reduced or on other hosts, so a plain one finds the run to it. */

import { subjectOf } from '../../../../../protocols/model/errorSubject.js'
import { isMarkedBug } from '../../../../../protocols/model/refusal.js'
import { pure } from '../../../confinement/index.js'
import { FailureSearch, pathTo } from '../../../search/index.js'
import { MachineError, Model } from '../../../semantics/index.js'
import { loadTraceWriter, traceWriter } from '../../../traces/index.js'
import { type Attempt, catchProtocolError, type Proposals, type Rule } from '../attempt.js'

const maxStates = 200_000

export const showRunToError: Rule = (attempt) => ({
  *onError(error) {
    const isOfStep = error instanceof MachineError || isMarkedBug(error) || subjectOf(error).role !== undefined
    if (isOfStep) yield* catchProtocolError(seekRun(error as Error, attempt))
    throw error
  },
})

function* seekRun(error: Error, { protocol }: Attempt): Proposals<void> {
  const task = { names: [], isRelative: false, maxStates, error, onFailure() {} }
  const search = pure(() => new FailureSearch(new Model(protocol), task))
  yield { load: loadTraceWriter }
  yield { probe: search, hasGrace: true }
  const found = search.runToError
  if (found)
    traceWriter().attachRun(
      error,
      traceWriter().plainTraceOf(found.run, '', pathTo(found.run.states, found.finding.state), ''),
    )
}
