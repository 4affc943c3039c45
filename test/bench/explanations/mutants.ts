/** Counterexamples with a known mistake: those of the mutants that `doubt` makes of right protocols. */
import { check, type Protocol } from '../../../server/api.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import type { Mutant } from '../../../server/features/doubt/mutants/mutant.js'
import { Mutator } from '../../../server/features/doubt/mutants/mutator.js'
import { realBugs } from '../../models/bugs/bugs.js'
import { timeoutBugs } from '../../models/timeoutBugs/timeoutBugs.js'
import { subjects } from '../../notebooks/gallery/doubts/subjects.js'
import { lessonOf } from '../../notebooks/gallery/lessons/lesson.js'
import type { Mistake } from './score.js'

/** The mutants of a protocol that are tried, evenly spaced, and the states of each. Most named rules are about crashes. */
const efforts = { usual: { mutants: 12, states: 2000 }, withCrashes: { mutants: 30, states: 10_000 } }

export interface Subject {
  readonly name: string
  readonly isHeldOut: boolean
  load(): Protocol | Promise<Protocol>
}

const all = [
  ...Object.entries(subjects).flatMap(([name, [[, code]]]) =>
    name === 'parts' ? [] : { name, load: () => lessonOf(name).run<Protocol>(code.replaceAll('kit.', '')) },
  ),
  ...realBugs.map(({ name, fixed }) => ({ name, load: () => fixed })),
  ...timeoutBugs.map(({ name, model }) => ({ name, load: () => model('fixed') })),
]

export const protocols: readonly Subject[] = all.map((each, index) => ({ ...each, isHeldOut: index % 3 === 2 }))

export async function* killedMutantsOf(protocol: Protocol): AsyncGenerator<[Mistake, Trace]> {
  const { mutants, states } = protocol.faults.crash?.max ? efforts.withCrashes : efforts.usual
  const options = { states, threads: 1, reductions: 'none' } as const
  const { properties } = await check(protocol, options)
  const only = Object.keys(properties).filter(
    (name) => !properties[name].trace && properties[name].kind !== 'reachable',
  )
  const mutator = new Mutator(protocol)
  const rolesOf = ({ role }: Mutant) =>
    Object.keys(protocol.nodes).filter((each) => protocol.nodes[each].machine === protocol.nodes[role].machine)
  const stride = Math.max(1, mutator.mutants.length / mutants)
  for (let index = 0; index < mutator.mutants.length && only.length > 0; index += stride) {
    const mutant = mutator.mutants[Math.floor(index)]
    const mutated = mutator.mutated(protocol, mutant, undefined)
    // The checker refuses some mutants.
    const report = await check(mutated, { ...options, only }).catch(() => undefined)
    const trace = Object.values(report?.properties ?? {}).find(({ verdict }) => verdict === 'violated')?.trace
    // The schedule of a handler has its own explanation.
    if (trace?.purpose === 'violation' && trace.steps.length > 0 && !trace.services)
      yield [{ ...mutant, roles: rolesOf(mutant) }, trace]
  }
}
