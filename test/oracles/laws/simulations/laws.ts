/** The laws of simulations: a figure is true, or it is not shown. */
import * as fc from 'fast-check'
import { seedOr } from '../../../seeded.js'
import { type Case, cases, closedLoad, openLoad } from './cases.js'
import { declaredTakesEffect } from './effects.js'
import {
  idleTimeDilutesNothing,
  littlesLaw,
  lostIsLikeFailed,
  nothingVanishes,
  oneWindow,
  onlySuccessAnswers,
} from './figures.js'
import { goalOnlyEnds, jobs, openIsDecided, overtimeOnlyDecides } from './obligations.js'
import type * as trial from './trial.js'

/** Clients that are always either waiting or thinking. */
const closedLoops = cases({
  style: fc.constant('serial'),
  onTimeout: fc.constantFrom('fail', 'give up'),
  clientTime: fc.constant(undefined),
  loads: closedLoad.map((load) => [{ ...load, from: undefined, until: undefined, patience: undefined }]),
}).map((drawn): Case => ({ ...drawn, timeline: drawn.timeline.filter(({ who }) => who === 'server1') }))

/** Declares a test for each law. */
export function testLaws(test: (title: string, body: () => unknown) => void, tryLaw: typeof trial.tryLaw): void {
  test('nothing vanishes', () =>
    tryLaw(seedOr(1), cases(), nothingVanishes, {
      compared: 40,
      'requests refused': 10,
      'requests without a receiver': 10,
      'operations failed': 10,
      'operations abandoned': 10,
      'operations pending': 10,
    }))

  test('only a success is an answer', () =>
    tryLaw(seedOr(2), cases(), onlySuccessAnswers, { compared: 40, mixed: 10, queued: 10, anonymous: 8, available: 4 }))

  test("a closed load obeys Little's law", () =>
    tryLaw(seedOr(3), closedLoops, littlesLaw, { answered: 20, failed: 8, abandoned: 8 }))

  test('what is declared takes effect, or is named', () =>
    tryLaw(seedOr(4), cases(), declaredTakesEffect, {
      compared: 40,
      idle: 10,
      every: 4,
      when: 4,
      chaos: 4,
      place: 4,
      overlapping: 2,
      'left out': 10,
      'shared client': 5,
    }))

  test('all figures have one window, and each name has one meaning', () =>
    tryLaw(seedOr(5), cases({ runs: fc.integer({ min: 1, max: 3 }) }), oneWindow, { pooled: 10, warmedUp: 10 }))

  test('idle time after all workloads dilutes no rate', () => {
    const ending = fc.oneof(openLoad, closedLoad).map((load) => ({ ...load, until: 1200 }))
    const drawn = cases({ loads: fc.array(ending, { minLength: 1, maxLength: 2 }) })
    return tryLaw(seedOr(7), drawn, idleTimeDilutesNothing, { idle: 10, utilised: 4 })
  })

  test('a run goes on only to decide the deadlines that are open at its end', () =>
    tryLaw(seedOr(8), fc.tuple(cases(), fc.constantFrom(100, 700, 2500)), overtimeOnlyDecides, {
      'missed late': 4,
      'met late': 4,
    }))

  test('a goal only ends a run', () =>
    tryLaw(seedOr(10), fc.tuple(cases(), fc.constantFrom(100.25, 700.25)), goalOnlyEnds, {
      reached: 20,
      'missed late': 4,
    }))

  test('an open obligation is decided if it has a deadline', () =>
    tryLaw(seedOr(6), jobs, openIsDecided, {
      violated: 10,
      'not violated': 10,
      'not judged': 15,
      'inputs in a row': 6,
    }))

  test('availability is the same whether requests fail or are silently lost', () => {
    const loads = fc.array(openLoad, { minLength: 1, maxLength: 2 })
    const drawn = cases({ style: fc.constant('named'), rejects: fc.constantFrom(0.3, 0.3, 1), loads })
    return tryLaw(seedOr(9), drawn, lostIsLikeFailed, { compared: 20, mixed: 8 })
  })
}
