/** Who gets the next turn, decided from plain data. No search runs here. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Progress, Race } from '../../../server/engine/checker/attempts/scheduler/strategy.js'
import type { Survey } from '../../../server/engine/checker/attempts/scheduler/survey.js'
import { thresholds } from '../../../server/engine/checker/attempts/scheduler/thresholds.js'
import { unknownRises } from '../../../server/engine/search/index.js'
import { sharesOf } from '../../../server/strategies/shares.js'

/** Heartbeats, no bound, and a search that has run for a moment. */
const heartbeats: Survey = {
  ...unknownRises,
  network: 'piling',
  hasDeadLetters: false,
  differsMostlyInMessages: false,
  states: 6000,
  levels: 8,
  growth: 3,
  keepsWidening: true,
  work: 60_000,
  isLate: false,
  isBounded: false,
  hasTimers: true,
  isDistributed: true,
  hasLies: false,
  discipline: 'multiset',
  seeksPaths: false,
}
const bounded: Survey = { ...heartbeats, network: 'bounded', isBounded: true, growth: 1.1, values: 'bounded' }

const fresh: Progress = {
  mayBegin: true,
  work: 0,
  since: undefined,
  coversAll: true,
  mayFinish: true,
  stage: undefined,
}

type Changes = Record<string, Partial<Progress>>

function raceOf(survey: Survey, strategies: Changes, rest: Partial<Race> = {}): Race {
  const all = Object.entries({ hunt: {}, mishaps: {}, ...strategies }).map(([name, own]) => [
    name,
    { ...fresh, ...own },
  ])
  const quiet = { surveyed: 0, isEndNear: false, isOfFix: false, surveyNeeded: undefined, options: {} }
  return { strategies: Object.fromEntries(all), effort: survey.work, thresholds, ...quiet, ...rest }
}

/** As the scheduler reads the shares. */
function nextOf(survey: Survey, strategies: Changes, rest?: Partial<Race>): string {
  const race = raceOf(survey, strategies, rest)
  const workOf = (name: string) => (name === 'survey' ? (race.surveyed ?? 0) : (race.strategies[name]?.work ?? 0))
  const behind = Object.entries(sharesOf(survey, race).work).find(([name, share]) => workOf(name) < share)
  return behind?.[0] ?? 'the full search'
}

const plenty = { work: 1e12 }

test('a check that ends at once takes no random run and no survey', () => {
  assert.equal(nextOf({ ...bounded, states: 2000, work: 20_000 }, {}), 'the full search')
})

test('any other check takes random runs first, then the survey, then mishaps, and then tries for `holds`', () => {
  const sets = { messageSets: {}, mishaps: { stage: 'goodWeather' } } as const
  const paths = { ...heartbeats, seeksPaths: true }
  assert.equal(nextOf(paths, sets), 'hunt')
  assert.equal(nextOf(paths, { ...sets, hunt: plenty }), 'survey')
  assert.equal(nextOf(paths, { ...sets, hunt: plenty }, { surveyed: undefined }), 'mishaps')
  assert.equal(nextOf(paths, { ...sets, hunt: plenty, mishaps: { work: 1e9 } }, { surveyed: undefined }), 'messageSets')
})

test('the searches for bugs get most of the work while values rise, and little once a search nears its end', () => {
  const shareOfHunt = (survey: Survey, rest?: Partial<Race>) => {
    const large = { ...survey, states: 500_000, work: 1e8 }
    return sharesOf(large, raceOf(large, {}, rest)).work.hunt / large.work
  }
  assert.ok(shareOfHunt({ ...heartbeats, values: 'endless' }) > 10)
  assert.ok(shareOfHunt({ ...heartbeats, values: 'endless', levels: 5000 }) < 0.1)
  assert.ok(shareOfHunt(bounded) > 0.2 && shareOfHunt(bounded) < 0.3)
  assert.ok(shareOfHunt(bounded, { isEndNear: true }) < 0.02)
})

test('with timers, the hunt keeps ahead of the search for mishaps', () => {
  const sets = { messageSets: {} }
  assert.equal(nextOf(heartbeats, { ...sets, hunt: { work: 1e6 }, mishaps: { work: 1e6 } }), 'hunt')
})

test('after a fix, the sample and the ladder keep up with the hunt; otherwise the ladder lets it go first', () => {
  const [rising, hunt] = [{ ...heartbeats, values: 'endless' as const }, { work: 100_000 }]
  assert.equal(nextOf(rising, { hunt, ladder: {} }), 'hunt')
  assert.equal(nextOf(rising, { hunt, sample: {}, ladder: { stage: 'belowBug' } }, { isOfFix: true }), 'sample')
  assert.equal(nextOf(rising, { hunt, sample: hunt, ladder: { stage: 'belowBug' } }, { isOfFix: true }), 'ladder')
})

test('a run that is being confirmed waits for nobody', () => {
  assert.equal(nextOf(bounded, { hunt: { ...plenty, stage: 'concluding' } }), 'hunt')
})

test('in a narrow search, the survey and relative counters come before the hunt', () => {
  const narrow = { ...heartbeats, network: 'bounded' as const, growth: 1.2, seeksPaths: true }
  const [rising, rest] = [{ ...narrow, values: 'endless' as const }, { surveyed: undefined }]
  assert.equal(nextOf(narrow, { rising: {} }), 'survey')
  assert.equal(nextOf(rising, { rising: { stage: 'searching' } }, rest), 'rising')
  assert.equal(nextOf(rising, { rising: { stage: 'searching', since: 1, work: 1e6 } }, rest), 'hunt')
  assert.equal(nextOf({ ...rising, growth: 3 }, { rising: { stage: 'searching' } }, rest), 'hunt')
})

test('message sets lead while messages pile up, and macro steps then stand back', () => {
  const survey = { ...heartbeats, values: 'bounded' as const }
  const { leader, hopeful, work } = sharesOf(survey, raceOf(survey, { messageSets: { since: 1 }, macroSteps: {} }))
  assert.deepEqual([leader, hopeful, work.macroSteps], ['messageSets', ['messageSets'], 0])
})

test('a strategy gets nothing before it may begin', () => {
  assert.equal(sharesOf(heartbeats, raceOf(heartbeats, { hunt: { mayBegin: false } })).work.hunt, 0)
})
