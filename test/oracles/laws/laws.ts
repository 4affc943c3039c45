/** The laws of verdicts, and their trial on the random protocols of a seed. */

import * as fc from 'fast-check'
import { maxTries } from '../../../server/strategies/rising/shiftInvariance.js'
import { Counts, type Minimums } from '../../seeded.js'
import { literal } from '../fuzz/source.js'
import { shrinksFailures } from '../shrinking.js'
import { bounds } from './bounds.js'
import { counterexamples } from './counterexamples.js'
import { declaredFaults } from './declaredFaults.js'
import { deviationScope } from './deviationScope.js'
import { doubts } from './doubts.js'
import { drawnStarts } from './drawnStarts.js'
import { eachStrategy } from './eachStrategy.js'
import { explanations } from './explanations.js'
import { fairness } from './fairness.js'
import { goodWeather } from './faultFreeSchedule.js'
import { fixes } from './fixes.js'
import { from } from './from.js'
import { idleTime } from './idleTime.js'
import { lessBehaviour } from './lessBehaviour.js'
import { lostMessages } from './lostMessages.js'
import { macroSteps } from './macroSteps.js'
import { messageSets, onlyProofs } from './messageSets.js'
import { moreBehaviour } from './moreBehaviour.js'
import { neutralOptions, timeLimited } from './neutralOptions.js'
import { prematureTimeouts } from './prematureTimeouts.js'
import { handlerSpec, storeSpec, variedBy, withHandlers, withSyncs } from './random/drawProtocols.js'
import { silentWays } from './random/writes.js'
import { randomRuns } from './randomRuns.js'
import { regressionCells } from './regressionCells.js'
import { remembered } from './remembered.js'
import { retries } from './retries.js'
import { runsAreRuns } from './runsAreRuns.js'
import { scheduler } from './scheduler.js'
import { type Law, outcomeOf, type Trial } from './support/law.js'
import { tableRows } from './tableRows.js'

export const usualTries = { ...maxTries }
// Random machines only add and compare times and terms. Probing a thousand other dates would take most of the time.
Object.assign(maxTries, { steps: 0, functions: 0 })

/** With the number of protocols that a seed draws for each. */
export const laws = {
  moreBehaviour: { law: moreBehaviour, perSeed: 25 },
  neutralOptions: { law: neutralOptions, perSeed: 20 },
  runsAreRuns: { law: runsAreRuns, perSeed: 12 },
  counterexamples: { law: counterexamples, perSeed: 18 },
  fairness: { law: fairness, perSeed: 15 },
  declaredFaults: { law: declaredFaults, perSeed: 8 },
  remembered: { law: remembered, perSeed: 2 },
  messageSets: { law: messageSets, perSeed: 10 },
  doubts: { law: doubts, perSeed: 2 },
  bounds: { law: bounds, perSeed: 10 },
  lessBehaviour: { law: lessBehaviour, perSeed: 12 },
  macroSteps: { law: macroSteps, perSeed: 15 },
  from: { law: from, perSeed: 12 },
  scheduler: { law: scheduler, perSeed: 20 },
  idleTime: { law: idleTime, perSeed: 15 },
  goodWeather: { law: goodWeather, perSeed: 8 },
  deviationScope: { law: deviationScope, perSeed: 20 },
  drawnStarts: { law: drawnStarts, perSeed: 4 },
  retries: { law: retries, perSeed: 15 },
  regressionCells: { law: regressionCells, perSeed: 20 },
  randomRuns: { law: randomRuns, perSeed: 25 },
  fixes: { law: fixes, perSeed: 8 },
  tableRows: { law: tableRows, perSeed: 8 },
  lostMessages: { law: lostMessages, perSeed: 15 },
  prematureTimeouts: { law: prematureTimeouts, perSeed: 20 },
  eachStrategy: { law: eachStrategy, perSeed: 6 },
  explanations: { law: explanations, perSeed: 8 },
} satisfies Record<string, { law: Law; perSeed: number }>

export type LawName = keyof typeof laws

const shrinkingMs = 20_000

export interface Outcome {
  readonly protocols: number
  /** Number of protocols by what the law could compare, or by why it could not. */
  readonly outcomes: Record<string, number>
  /** How the law is broken, with the source of a test for the smallest protocol found. */
  readonly broken?: string
}

/** This seed, and every fifth after it, has handlers and services in place of random machines. */
export const seedOfHandlers = 4
/** Of those, this one and every third after it has ready-made stores. This one has connections, too. */
export const seedOfStores = 54
/** This seed, and every tenth after it, has machines that use browser storage. */
export const seedOfBrowsers = 7
/** This seed, and every tenth after it, has machines that use an outside actor and a counter of ids. */
export const seedOfApplications = 8

/** This seed, and every tenth after it, has machines that change their contexts in place and see no error. */
export const seedOfWrites = 3

/** This seed, and every tenth after it, has machines that sync several times in a step. */
export const seedOfSyncs = 1

/** This seed, and every twentieth after it, has the properties that are about all states of the machines. */
export const seedOfDeadEnds = 10

/** This seed, and every twentieth after it, has a budget of premature timeouts. */
export const seedOfTimeouts = 16

const withDeadEnds = ({ properties }: Trial['spec']): Trial['spec']['properties'] => [
  ...properties,
  ...properties.slice(0, 1).flatMap((like) => [
    { ...like, kind: 'noDeadEnd' as const, isForEach: false },
    { ...like, kind: 'noUnreachableState' as const, isForEach: false },
  ]),
]

export const withEnvironment = (seed: number, spec: Trial['spec']): Trial['spec'] => ({
  ...(seed % 10 === seedOfSyncs ? withSyncs(spec) : spec),
  ...(seed % 20 === seedOfDeadEnds && { properties: withDeadEnds(spec) }),
  ...(seed % 20 === seedOfTimeouts && { prematureTimeouts: JSON.stringify(spec.roles).length % 3 }),
  ...(seed % 10 === seedOfBrowsers && { usesStorage: true }),
  ...(seed % 10 === seedOfApplications && { usesApplication: true }),
  ...(seed % 10 === seedOfWrites && { writes: silentWays[JSON.stringify(spec.roles).length % silentWays.length] }),
})

/** Outcomes that do not count as `compared`. */
const inconclusive = ['refused', 'skipped', timeLimited, onlyProofs]

/** @param minimums of the protocols that are `drawn`, of those that are `compared`, or of any outcome of the law */
export async function tryLaw(name: LawName, seed: number, minimums?: Minimums): Promise<Outcome> {
  const { law, perSeed } = laws[name]
  const counts = new Counts(minimums ?? { drawn: perSeed })
  let protocols = 0
  const outcomes: Record<string, number> = {}
  let broken: { trial: Trial; error: unknown; since: number } | undefined
  const drawn =
    seed % 5 === seedOfHandlers
      ? fc
          .tuple(law.protocols, seed % 15 === seedOfStores % 15 ? storeSpec : handlerSpec)
          .map((both) => withHandlers(...both))
      : law.protocols
  // Message sets need an unordered network, which excludes connections.
  const specs = drawn.map((spec) => variedBy(seed, withEnvironment(seed, spec), name !== 'messageSets'))
  const trials = fc.record({ spec: specs, choice: fc.noShrink(fc.nat(2 ** 20)) })
  const property = fc.property(trials, async (trial) => {
    if (broken && Date.now() - broken.since > shrinkingMs) return
    try {
      const what = await outcomeOf(() => law.verify(trial, (part) => counts.add(part)))
      if (broken) return
      protocols++
      outcomes[what] = (outcomes[what] ?? 0) + 1
      counts.add('drawn')
      counts.add(what)
      if (!inconclusive.includes(what)) counts.add('compared')
    } catch (error) {
      broken = { trial, error, since: broken?.since ?? Date.now() }
      throw error
    }
  })
  // Each law gets other protocols for a seed. A fixed factor keeps them when a law is added.
  const own = seed * 10 + Object.keys(laws).indexOf(name)
  await counts
    .draw(property, { seed: own, plugins: [fc.unbiased()], endOnFailure: !shrinksFailures })
    .catch((error) => {
      if (!broken) throw error
    })
  return { protocols, outcomes, ...(broken && { broken: reportOf(name, seed, broken) }) }
}

const reportOf = (name: LawName, seed: number, { trial, error }: { trial: Trial; error: unknown }): string =>
  `${error instanceof Error ? error.stack : error}

test('found with seed ${seed}', async () => {
  await laws.${name}.law.verify(${literal(trial, '  ')} as never)
})`
