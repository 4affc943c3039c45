/** Decides which changed protocols to check, in which order, and what their results mean. */
import { type Protocol, ProtocolError, type RunStep } from '../../../protocols/model/index.js'
import type { MutantReport, VariationReport } from '../../common/report/doubt.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import { number, plural } from '../../common/util/amounts.js'
import { getOrMake } from '../../common/util/collections.js'
import type { Examiner, Result, Task } from './examiner.js'
import type { Mutant } from './mutants/mutant.js'
import type { DoubtOptions, Plan } from './options.js'
import type { Examine, Job, Team } from './threads.js'
import { declaresFaults } from './variations.js'

type Fate = Pick<MutantReport, 'outcome' | 'text' | 'property' | 'raise'>

/** Number of the latest killing runs that are tried on a mutant before it is searched. */
const maxRuns = 12
/** Walks may find new states ever more rarely, so a limit on states alone might not end a random search. */
const randomSearchSeconds = 30
/** Share of the limit on states for a random search, whose states cost more than those of a search. */
const randomSearchShare = 1 / 6
/** Share of the limit on states for a first round, in which most mutants that can be killed are. */
const quickShare = 1 / 50
/** With fewer states, a search costs little more than its start, so that round saves nothing. */
const leastQuickStates = 1000

export class Inquiry {
  readonly options: Task['options']
  /** By the index of the mutant, and of the variation. */
  readonly fates = new Map<number, Fate>()
  readonly varied = new Map<number, VariationReport>()
  /** Killing runs and results of probes, by variation; `undefined` stands for the declared environment. */
  readonly #runs = new Map<number | undefined, (readonly RunStep[])[]>()
  readonly #probes = new Map<number | undefined, Result>()
  /** The mutants that survive any number of messages. */
  readonly #withAnyMessages = new Set<number>()
  readonly #mutants: readonly Mutant[]
  /** Options for variations, where a goal that was reached stays reachable. */
  readonly #withoutGoals: Task['options']

  constructor(
    readonly protocol: Protocol,
    readonly examiner: Examiner,
    holding: readonly string[],
    readonly plan: Plan,
  ) {
    this.options = { only: holding, states: plan.states }
    this.#mutants = examiner.mutator.mutants
    const only = holding.filter((name) => !traitsOf(protocol.properties[name].kind).isGoal)
    this.#withoutGoals = { only, states: plan.shareOf(examiner.variations.length) }
  }

  /** What is most likely to find something comes first, because the time may run out. */
  async run(team: Team, { faults = true, wider = true }: DoubtOptions): Promise<void> {
    const { variations } = this.examiner
    const ofKind = (kind: string, isWanted: boolean) =>
      isWanted && this.#withoutGoals.only.length > 0
        ? [...variations.keys()].filter((i) => variations[i].kind === kind)
        : []
    const all = [...this.#mutants.keys()]
    const [added, bounds] = [ofKind('fault', faults), ofKind('bound', wider)]
    const tries = (...kinds: Mutant['kind'][]): Job[] =>
      all
        .filter((index) => kinds.includes(this.#mutants[index].kind))
        .map((index) => (examine) => this.#try(examine, index))
    const varies = (indices: number[]): Job[] => indices.map((index) => (examine) => this.#vary(examine, index))
    const widens = (areIdle: boolean): Job[] =>
      all
        .filter((index) => this.#isIdle(index) === areIdle)
        .map((index, _, group) => async (examine) => {
          // One job tries all bounds, so that threads do not race to name one.
          const states = this.plan.shareOf(group.length * bounds.length)
          for (const bound of bounds) await this.#widen(examine, index, bound, states)
        })
    await team.run([(examine) => this.#probe(examine)])
    if (quickShare * this.plan.states >= leastQuickStates)
      await team.run(all.map((index) => (examine) => this.#try(examine, index, quickShare)))
    await team.run([
      ...tries('guard', 'sync', 'durable', 'isolation', 'call'),
      ...varies(added),
      ...tries('comparison'),
    ])
    const deeper: Job[] = added.map((index) => (examine) => this.#searchAtRandom(examine, index))
    await team.run([...deeper, ...varies(bounds)])
    // An idle mutant gets its fate without a search, and only a mutant with a fate is tried with a wider bound.
    await team.run(all.filter((index) => this.#isIdle(index)).map((index) => (examine) => this.#try(examine, index)))
    await team.run([...widens(true), ...tries('action')])
    await team.run(widens(false))
  }

  async #probe(examine: Examine): Promise<void> {
    const probed = await examine({ machines: 'probed', options: this.options })
    const differs = ({ allStates }: Result) =>
      allStates !== undefined && allStates !== (this.plan.allStates ?? allStates)
    if (!fails(probed) && !differs(probed)) {
      if (probed.outcome === 'holds') this.#probes.set(undefined, probed)
      return
    }
    // If even an unchanged copy fails, every mutant would count as killed. If it has other states, it is another protocol.
    const copied = await examine({ machines: 'copied', options: this.options })
    if (fails(copied) || differs(copied))
      throw new ProtocolError(
        `"${this.protocol.name}" cannot be doubted, because a copy of its machines behaves differently. A copy ignores \`runs\`, gives each function its own \`let\` variables (keep shared ones in an object), and takes at most 1,000 microsteps at once unless the machine sets \`options.maxIterations\`. ${fails(copied) ? copied.text : `It has ${plural(copied.allStates!, 'state')} instead of ${number(this.plan.allStates!)}.`}`,
      )
  }

  /** Has the mutant computed the same values as the original, in all steps that were searched? */
  #isIdle(index: number, variation?: number): boolean {
    return this.#probes.get(variation)?.infected?.has(index) === false
  }

  async #try(examine: Examine, index: number, share = 1): Promise<void> {
    if (this.fates.has(index)) return
    const mutant = this.#mutants[index]
    if (this.#isIdle(index)) {
      this.fates.set(index, { outcome: 'survived', text: idleText(mutant, this.#probes.get(undefined)!) })
      return
    }
    const result = await this.#search(examine, index, Math.ceil(share * this.plan.states))
    if (result.holdsWithAnyMessages) this.#withAnyMessages.add(index)
    const fate = fateOf(result)
    if (share === 1 || fate.outcome !== 'undecided') this.fates.set(index, fate)
  }

  async #search(examine: Examine, machines: number, states: number, variation?: number): Promise<Result> {
    const runs = getOrMake(this.#runs, variation, () => [])
    const options = { ...(variation === undefined ? this.options : this.#withoutGoals), states }
    const result = await examine({ machines, variation, runs: runs.slice(0, maxRuns), options })
    if (result.run && !result.needsMessages) runs.unshift(result.run)
    return result
  }

  async #vary(examine: Examine, variation: number): Promise<void> {
    const { kind } = this.examiner.variations[variation]
    const task = { variation, options: this.#withoutGoals }
    let result = kind === 'bound' ? await examine({ ...task, machines: 'probed' }) : undefined
    if (result && !fails(result)) this.#probes.set(variation, result)
    // A trace must show the author's machines, without probes.
    else result = await examine(task)
    this.#record(variation, result)
  }

  /** Looks deeper into a fault with too many states: without the declared faults, and then by a random search. */
  async #searchAtRandom(examine: Examine, variation: number): Promise<void> {
    if (this.varied.get(variation)?.outcome !== 'undecided') return
    const options = this.#withoutGoals
    const task = { variation, isAlone: true, options }
    let result = declaresFaults(this.protocol) ? await examine(task) : undefined
    if (!result || (result.outcome === 'undecided' && (result.distinct ?? 0) >= options.states!))
      result = await examine({
        ...task,
        options: {
          ...options,
          order: 'hunt',
          states: Math.ceil(options.states! * randomSearchShare),
          seconds: randomSearchSeconds,
        },
      })
    if (result.trace && result.trace.loop === undefined) this.#record(variation, result)
  }

  #record(variation: number, result: Result): void {
    const name = result.bound ?? this.examiner.variations[variation].name
    const { text, property, trace } = result
    const outcome = result.outcome === 'violated' ? 'breaks' : result.outcome === 'holds' ? 'holds' : 'undecided'
    this.varied.set(variation, {
      name,
      outcome,
      text,
      ...(property !== undefined && { property }),
      ...(trace && { trace }),
    })
  }

  async #widen(examine: Examine, index: number, bound: number, states: number): Promise<void> {
    const original = this.#probes.get(bound)
    if (!original || this.fates.get(index)?.outcome !== 'survived') return
    if (this.#withAnyMessages.has(index) && /^(\w+\.)?messages\.length </.test(this.examiner.variations[bound].name))
      return
    if (this.#isIdle(index, bound)) return
    const result = await this.#search(examine, index, states, bound)
    // Only a finite run can be tried on an original whose own search was cut.
    const isOwnFault = original.outcome === 'holds' || result.run || result.distinct === undefined
    if (kills(result) && isOwnFault) this.fates.set(index, narrow(result, result.bound ?? this.varied.get(bound)!.name))
  }
}

const kills = ({ outcome }: Result): boolean => outcome === 'violated' || outcome === 'throws'

const fails = (result: Result): boolean => kills(result) || result.outcome === 'refused'

const narrow = ({ text, property }: Result, raise: string): Fate => ({
  outcome: 'narrow',
  text: `With ${raise}, ${property === undefined ? 'it fails: ' : ''}${text}`,
  raise,
  ...(property !== undefined && { property }),
})

function fateOf(result: Result): Fate {
  const { outcome, text, property } = result
  if (result.needsMessages) return narrow(result, 'more messages than `within` allows')
  if (kills(result)) return { outcome: 'killed', text, ...(property !== undefined && { property }) }
  return { outcome: outcome === 'holds' ? 'survived' : 'undecided', text }
}

function idleText(mutant: Mutant, probed: Result): string {
  // A check of goals alone ends at its last witness.
  if (!probed.isComplete) return probed.text
  if (mutant.kind === 'guard') return `It is never ${!mutant.forced} here.`
  return mutant.kind === 'comparison' ? 'The result never differs.' : 'It never runs.'
}
