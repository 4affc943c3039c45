/** A hunt in several threads. Each thread hunts by itself with a seed of its own, until one of them finds a violation. */

import { setMaxListeners } from 'node:events'
import os from 'node:os'
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Channel, Handler } from '../../../common/threads/channel.js'
import type { Pool } from '../../../common/threads/pool.js'
import { foundAssumptions, withAssumptions } from '../../../common/wire/assumptions.js'
import { sumOf } from '../../../common/wire/collections.js'
import { coveredText, type HuntMember, type HuntReport, sumOfEvents } from '../../../common/wire/hunt.js'
import type { CheckReport, ExercisedRole, PropertyReport, VacuityReport } from '../../../common/wire/report.js'
import { mergeVerdicts } from '../../../engine/checker/attempts/merge.js'
import { check } from '../../../engine/checker/check.js'
import { type CheckOptions, defaultMemory } from '../../../engine/search/index.js'
import type { LegTask } from './legTask.js'

// While a machine runs, `setTimeout` is replaced by a function that throws. This is the original.
const later = setTimeout

/** Delay before more threads are started, in milliseconds. A shorter hunt would not repay their startup cost. */
const worthThreads = 300

export interface HuntTask {
  readonly seed: number
  /** Limit for the tables, in bytes. */
  readonly memory: number
}

export type HunterPool = Pool<HuntTask, CheckReport>

/** @param search hunts in this thread */
export async function huntTogether(
  pool: HunterPool,
  options: CheckOptions,
  search: (options: CheckOptions) => Promise<CheckReport>,
): Promise<CheckReport> {
  const { seed = 1, threads = os.availableParallelism(), memory = defaultMemory, signal } = options
  const count = Math.min(threads, pool.maxThreads)
  if (count <= 1) return search(options)
  const share = Math.floor(memory / count)
  const stop = new AbortController()
  // Each thread listens, and Node.js would warn of more than ten listeners.
  setMaxListeners(0, stop.signal)
  let first: CheckReport | undefined
  const end = () => stop.abort()
  const take = (report: CheckReport) => {
    if (first || !report.statistics.hunt?.foundBy) return report
    first = report
    if (!options.complete) end()
    return report
  }
  // A thread that fails does not take part.
  const ignore = () => undefined
  const hunts: Promise<CheckReport | undefined>[] = []
  const join = (hunter: Channel<HuntTask, CheckReport>, number: number) => {
    if (stop.signal.aborted) return
    hunts.push(hunter.ask({ seed: seed + number, memory: share }, { signal: stop.signal }).then(take, ignore))
  }
  const timer = later(() => {
    for (const [index, ready] of pool.start(count - 1).entries())
      ready.then((hunter) => join(hunter, index + 1), ignore)
  }, worthThreads)
  signal?.addEventListener('abort', end, { once: true })
  try {
    const own = await search({
      ...options,
      memory: share,
      signal: signal ? AbortSignal.any([signal, stop.signal]) : stop.signal,
    })
    take(own)
    // Stop the other threads now: they started later, so they would reach their limits later.
    end()
    const reports = (await Promise.all(hunts)).filter((report) => report !== undefined)
    return joined(first ?? own, [own, ...reports])
  } finally {
    clearTimeout(timer)
    signal?.removeEventListener('abort', end)
    pool.end()
  }
}

/**
 * One report about the hunts of several threads.
 * @param shown the report that decides: of the thread that found the first violation, or of the first thread
 * @param all reports of all threads
 */
function joined(shown: CheckReport, all: readonly CheckReport[]): CheckReport {
  const hunts = all.flatMap(({ statistics }) => statistics.hunt ?? [])
  if (hunts.length < 2) return shown
  const hunt = joinedHunt(shown.statistics.hunt!, hunts)
  const most = (key: 'distinct' | 'depth' | 'localSteps' | 'configurations' | 'seconds') =>
    Math.max(...all.map(({ statistics }) => statistics[key]))
  const sum = (key: 'generated' | 'memoryBytes' | 'outside') => sumOf(all, ({ statistics }) => statistics[key])
  const distinct = most('distinct')
  const properties = Object.fromEntries(
    // The implicit property "no unhandled error" is only in the reports of threads that have met an error.
    Object.entries<PropertyReport>(Object.assign({}, ...[...all, shown].map(({ properties }) => properties))).map(
      ([name, own]) => {
        const decided = [own, ...all.flatMap(({ properties }) => properties[name] ?? [])].find(
          ({ verdict }) => verdict !== 'unknown',
        )
        const isJudged = !own.hints?.some(({ kind }) => kind === 'partlyJudged')
        const text = isJudged ? coveredText(own.kind === 'reachable', hunt, distinct) : own.text
        return [name, decided ?? { ...own, text }]
      },
    ),
  )
  const exercised = joinedRoles(all.flatMap(({ exercised }) => (exercised ? [exercised] : [])))
  return {
    ...mergeVerdicts(withAssumptions(shown, all.flatMap(foundAssumptions)), properties),
    statistics: {
      ...shown.statistics,
      distinct,
      depth: most('depth'),
      seconds: most('seconds'),
      localSteps: most('localSteps'),
      configurations: most('configurations'),
      generated: sum('generated'),
      outside: sum('outside'),
      memoryBytes: sum('memoryBytes'),
      hunt,
    },
    ...(shown.established && {
      established: { ...shown.established, randomRuns: hunt.runs, inRandomRuns: hunt.inRuns! },
    }),
    vacuity: neverInAny(all.map(({ vacuity }) => vacuity)),
    ...(exercised && { exercised }),
  }
}

function joinedHunt(shown: HuntReport, all: readonly HuntReport[]): HuntReport {
  const sum = (of: (hunt: HuntReport) => number) => sumOf(all, of)
  const members = shown.members.map(({ name }, index): HuntMember => {
    const of = (key: 'runs' | 'steps' | 'found') => sum(({ members }) => members[index][key])
    return { name, runs: of('runs'), steps: of('steps'), found: of('found') }
  })
  const milestones = shown.milestones?.map(({ name }, index) => ({
    name,
    states: Math.max(...all.map((hunt) => hunt.milestones![index].states)),
  }))
  return {
    ...shown,
    ...(milestones && { milestones }),
    seed: Math.min(...all.map(({ seed }) => seed)),
    threads: all.length,
    inRuns: sumOfEvents(all.map(({ inRuns }) => inRuns!)),
    runs: sum(({ runs }) => runs),
    steps: sum(({ steps }) => steps),
    members,
    news: shown.news.map((_, tenth) => sum(({ news }) => news[tenth])),
  }
}

/** Parts of the protocol that no thread has used. */
function neverInAny([first, ...others]: readonly VacuityReport[]): VacuityReport {
  const inAll = (key: keyof VacuityReport) =>
    first[key]?.filter((name) => others.every((vacuity) => vacuity[key]?.includes(name)))
  return Object.fromEntries(
    (Object.keys(first) as (keyof VacuityReport)[]).map((key) => [key, inAll(key)]),
  ) as unknown as VacuityReport
}

/** Merges the threads' coverage counts by maximum, not by sum, because threads may have taken the same steps. */
function joinedRoles([first, ...others]: readonly (readonly ExercisedRole[])[]): readonly ExercisedRole[] | undefined {
  return first?.map((role, index) => {
    const same = others.map((roles) => roles[index])
    return {
      ...role,
      localStates: Math.max(role.localStates, ...same.map(({ localStates }) => localStates)),
      transitions: role.transitions.map((transition, at) => ({
        ...transition,
        steps: Math.max(transition.steps, ...same.map(({ transitions }) => transitions[at].steps)),
      })),
    }
  })
}

/** Hunts for another thread, or runs legs for its check. If that cancels the task, the report keeps what was found. */
export function serveHunter(protocol: Protocol, options: CheckOptions): Handler<HuntTask | LegTask, object> {
  // The first thread reports the progress, and samples the faulty version.
  const { progress: _, fixes: __, ...own } = options
  return async (task, controls) =>
    'names' in task
      ? (await import('./serveLegs.js')).serveLegs(protocol)(task, controls)
      : check(protocol, { ...own, ...task, threads: 1, signal: controls.signal })
}
