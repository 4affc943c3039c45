/** The searches of a check take turns, and each reports its own progress. A reader gets one line for all of them. */
import type { CheckProgress, SearchKind } from '../../../common/wire/report.js'
import { isLoosened } from '../../semantics/index.js'
import type { Attempt } from './attempt.js'

/** The strongest first. */
const searchKinds: readonly SearchKind[] = [
  'proofs',
  'messageSets',
  'macroSteps',
  'growing',
  'looserModel',
  'finerTick',
  'partialOrder',
  'symmetry',
  'hunt',
  'walks',
  'allStates',
]

export class JointProgress {
  /** The searches that are running or waiting for their turn, each with its latest report. */
  readonly #open = new Map<Attempt, CheckProgress | undefined>()

  /** @returns what the search reports to, if it reports at all */
  begin(attempt: Attempt): ((now: CheckProgress) => void) | undefined {
    const { progress } = attempt.options
    this.#open.set(attempt, undefined)
    if (!progress) return undefined
    return (now) => {
      this.#open.set(attempt, now)
      // The numbers of the running search would jump back and forth with the turns.
      const { stage: _, ...largest } = [...this.#open.values()].reduce<CheckProgress>(
        (most, each) => (each && each.distinct > most.distinct ? each : most),
        now,
      )
      const kinds = [...this.#open.keys()].map(kindOf)
      const searches = searchKinds.filter((kind) => kinds.includes(kind))
      const isPlain = kinds.every((kind) => kind === 'allStates')
      progress({ ...largest, ...(now.stage && { stage: now.stage }), ...(!isPlain && { searches }) })
    }
  }

  end(attempt: Attempt): void {
    this.#open.delete(attempt)
  }
}

function kindOf({ purpose, protocol, declared, options: { order, reductions } }: Attempt): SearchKind {
  if (purpose === 'proofs' || purpose === 'messageSets' || purpose === 'macroSteps') return purpose
  if (order === 'hunt') return 'hunt'
  if (order === 'random' || order === 'priority') return 'walks'
  if (protocol.growing !== declared.growing) return 'growing'
  if (purpose === 'finerTick' || purpose === 'lessRounding') return 'finerTick'
  if (purpose === 'withoutBound' || isLoosened(protocol)) return 'looserModel'
  const { partialOrder, symmetry } = typeof reductions === 'object' ? reductions : {}
  return partialOrder ? 'partialOrder' : symmetry ? 'symmetry' : 'allStates'
}
