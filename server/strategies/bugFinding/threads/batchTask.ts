/** The data that a check exchanges with a thread that runs a batch of its random search. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Established } from '../../../common/report/established.js'
import type { RandomSearchReport } from '../../../common/report/randomSearch.js'
import type { CheckReport } from '../../../common/report/report.js'
import type { Attempt } from '../../../engine/checker/attempts/attempt.js'
import type { Thresholds } from '../../../engine/checker/attempts/thresholds.js'
import type { Incident } from '../../../engine/confinement/index.js'
import { baselineOf } from '../../../engine/properties/index.js'
import { incidentsOf, unprepared } from '../../../engine/search/index.js'
import type { BatchPlan } from '../batch.js'
import { inheritedOptions } from '../shared.js'

/** A `BatchPlan` as plain data, with everything that the batch inherits from the check. */
export interface BatchTask extends Pick<BatchPlan, 'names' | 'suspected' | 'seed'> {
  /** The names of all properties that the check covers, except those that the checker adds implicitly. */
  readonly checked: readonly string[]
  readonly incidents: readonly Incident[]
  readonly options: Attempt['options']
  readonly thresholds: Thresholds
}

/** The state of a batch after one of its turns. */
export interface BatchState {
  readonly work: number
  readonly established: Established | undefined
  readonly covered: RandomSearchReport | undefined
  readonly isConcluding: boolean
  /** The properties that the batch would report as violated, or as possibly violated, if it were stopped now. */
  readonly violated: readonly string[]
  readonly suspected: readonly string[]
}

/** The state of a batch after its last turn. */
export interface BatchEnd extends BatchState {
  readonly report: CheckReport
  readonly hasUsedBudget: boolean
  readonly isRounded: boolean
}

/** Serialises a batch's plan. @returns `undefined` if a worker cannot rebuild its protocol from the declared one */
export function taskOf({ declared, options, thresholds }: Attempt, plan: BatchPlan): BatchTask | undefined {
  const plain = unprepared(plan.protocol)
  const checked = Object.keys(plain.properties)
  const fields = Object.keys({ ...declared, ...plain }) as (keyof Protocol)[]
  const isDeclared =
    fields.every((field) => field === 'properties' || plain[field] === declared[field]) &&
    checked.every((name) => plain.properties[name] === declared.properties[name])
  if (!isDeclared || plan.firstRuns || baselineOf(declared.properties)) return undefined
  const inherited = ([...inheritedOptions, 'memory', 'order'] as const).filter(
    (name) => name !== 'signal' && name !== 'milestones',
  )
  return {
    names: plan.names,
    suspected: plan.suspected,
    seed: plan.seed,
    checked,
    incidents: incidentsOf(plan.protocol),
    options: Object.fromEntries(inherited.map((name) => [name, options[name]])),
    thresholds,
  }
}
