/** One report about the hunts of several threads. */
import { foundAssumptions, withAssumptions } from '../../wire/assumptions.js'
import { coveredText, type HuntMember, type HuntReport } from '../../wire/hunt.js'
import type { CheckReport, ExercisedRole, PropertyReport, VacuityReport } from '../../wire/report.js'
import { mergeVerdicts } from '../attempts/merge.js'

/**
 * @param shown the report that decides: of the thread that found the first violation, or of the first thread
 * @param all reports of all threads
 */
export function joined(shown: CheckReport, all: readonly CheckReport[]): CheckReport {
  const hunts = all.flatMap(({ statistics }) => statistics.hunt ?? [])
  if (hunts.length < 2) return shown
  const hunt = joinedHunt(shown.statistics.hunt!, hunts)
  const most = (key: 'distinct' | 'depth' | 'localSteps' | 'configurations' | 'seconds') =>
    Math.max(...all.map(({ statistics }) => statistics[key]))
  const sum = (key: 'generated' | 'memoryBytes' | 'outside') =>
    all.reduce((total, { statistics }) => total + statistics[key], 0)
  const distinct = most('distinct')
  const properties = Object.fromEntries(
    // The implicit property "no unhandled error" is only in the reports of threads that have met an error.
    Object.entries<PropertyReport>(Object.assign({}, ...[...all, shown].map(({ properties }) => properties))).map(
      ([name, own]) => {
        const decided = [own, ...all.flatMap(({ properties }) => properties[name] ?? [])].find(
          ({ verdict }) => verdict !== 'unknown',
        )
        return [name, decided ?? { ...own, text: coveredText(own.kind === 'reachable', hunt, distinct) }]
      },
    ),
  )
  const exercised = joinedRoles(all.flatMap(({ exercised }) => (exercised ? [exercised] : [])))
  return {
    ...mergeVerdicts(withAssumptions(shown, all.flatMap(foundAssumptions)), properties),
    statistics: {
      ...shown.statistics,
      ...{ distinct, depth: most('depth'), seconds: most('seconds'), localSteps: most('localSteps') },
      ...{ configurations: most('configurations'), generated: sum('generated'), outside: sum('outside') },
      memoryBytes: sum('memoryBytes'),
      hunt,
    },
    vacuity: neverInAny(all.map(({ vacuity }) => vacuity)),
    ...(exercised && { exercised }),
  }
}

function joinedHunt(shown: HuntReport, all: readonly HuntReport[]): HuntReport {
  const sum = (of: (hunt: HuntReport) => number) => all.reduce((total, hunt) => total + of(hunt), 0)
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
