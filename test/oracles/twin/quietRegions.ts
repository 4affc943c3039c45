/**
 * Random machines with parallel regions. Each region mostly moves alone, returns to its first state, and leaves the
 * context as it was. So the machine reaches equal states in which the regions were entered in different orders. The
 * order shows if several regions act on one event, because the last action wins.
 */
import type { Random } from '../../../server/engine/search/random.js'
import type { Case } from './case.js'
import { type Call, call } from './term.js'

/** Event of each region. */
const own = { s0: 'a', s1: 'b', s2: 'a.x' } as const
/** Event that all regions handle. */
const common = 'b.x.y'

type Region = keyof typeof own

export function quietRegions(chance: Random): Case {
  const is = (percent: number) => chance.below(100) < percent
  const one = <T>(list: readonly T[]): T => list[chance.below(list.length)]
  const regions: readonly Region[] = is(70) ? ['s0', 's1'] : ['s0', 's1', 's2']
  const events = [...regions.map((region) => own[region]), common]
  const count = call('add', one([1, -1]))
  const action = (region: Region): Call => (is(85) ? call('put', 'k', region) : count)

  /** @param turned guard of the transition without an event, which all regions take at the same moment */
  const state = (region: Region, target: string, turned: unknown): object => ({
    ...(is(5) && { [one(['entry', 'exit'])]: [action(region)] }),
    on: {
      ...(is(85) && { [own[region]]: { target, ...(is(10) && { actions: [action(region)] }) } }),
      ...(is(30) && { [common]: { ...(is(50) && { target }), actions: [action(region)] } }),
    },
    ...(is(60) && { always: { guard: turned, target, actions: [action(region)] } }),
  })

  const region = (name: Region): object => ({
    initial: 's0',
    states: { s0: state(name, 's1', 'odd'), s1: state(name, 's0', call('not', 'odd')) },
  })

  return {
    machine: {
      type: 'parallel',
      on: { [common]: { actions: [count] } },
      states: Object.fromEntries(regions.map((name) => [name, region(name)])),
    },
    input: undefined,
    script: Array.from({ length: 4 + chance.below(5) }, () => ({ event: { type: one(events) } })),
  }
}
