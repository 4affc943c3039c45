/** `reductions: 'auto'`: uses reductions if a protocol has many states. */
import type { Protocol } from '../../../protocols/model/index.js'
import { propertiesOf } from '../../properties/index.js'
import type { CheckReport } from '../../wire/report.js'
import { number } from '../../wire/text/amounts.js'
import type { CheckOptions, Reductions } from '../options.js'
import { ReductionRefused, SparesLittle } from './refusal.js'
import { secondsLeft } from './secondsLeft.js'
import { severalOf } from './severalOf.js'

/**
 * Numbers of states. Up to `full`, no reduction is used: the search is fast, and its counterexamples are the shortest.
 * Above, a partial-order reduction is used if it leaves no more than `ordered`. `probe` is enough to find out if the nodes
 * of a role are interchangeable.
 */
const most = { full: 100_000, ordered: 10_000, probe: 500 }

/**
 * Number of renamings from which symmetry alone saves time. It takes some ten times as long for a state as the search of
 * all states, and that one has threads.
 */
const worthRenamings = 24

/** Runs a check with other options. `reductions` is never `auto` there. */
type Run = (options: CheckOptions) => Promise<CheckReport>

type Limits = Pick<CheckOptions, 'states' | 'storage'>

/** Checks a protocol without reductions. If it has many states, checks it again with the reductions that help. */
export async function chosen(protocol: Protocol, options: CheckOptions, run: Run): Promise<CheckReport> {
  const left = secondsLeft(options)
  const runWith = (reductions: Reductions | undefined, limits: Limits = {}) =>
    run({ ...options, ...limits, ...left(), reductions })
  const why = whyNone(protocol, options)
  if (why) return noted(await runWith(undefined), [`No reduction is used: ${why}`])
  const { states = Number.POSITIVE_INFINITY } = options
  const first = await runWith(undefined, { states: Math.min(states, most.full) })
  if (!isCut(first, states, most.full)) return first
  const refused = new Set<string>()
  const reduced = await new Attempts(protocol, states, refused, runWith).best()
  const report = reduced ? withTraces(reduced, first) : await runWith(undefined)
  return noted(report, [...refused], report.statistics.reductions && most.full)
}

/** Did a limit of its own cut the search, and not the limit of the author? */
const isCut = ({ limits }: CheckReport, states: number, own: number): boolean =>
  states > own && limits.some(({ limit }) => limit === 'states')

class Attempts {
  /** Is partial-order reduction refused or useless, also without symmetry? */
  #needsAllOrders = false
  /** Number of renamings of the roles that were accepted last. */
  #renamings = 1

  constructor(
    readonly protocol: Protocol,
    /** Limit of the author. */
    readonly states: number,
    /** Reasons why reductions are not used. */
    readonly refused: Set<string>,
    readonly run: (reductions: Reductions | undefined, limits?: Limits) => Promise<CheckReport>,
  ) {}

  /** Report with both reductions if possible, otherwise with one of them or none; `undefined` if there is none yet. */
  async best(): Promise<CheckReport | undefined> {
    const symmetry = await this.#symmetricRoles()
    let ordered = symmetry && (await this.#attempt({ symmetry, partialOrder: true }, most.ordered))
    if (!this.#needsAllOrders) ordered ??= await this.#attempt({ partialOrder: true }, most.ordered)
    if (ordered && !isCut(ordered, this.states, most.ordered)) return ordered
    if (ordered) this.refused.add(`The reduction \`partialOrder\` leaves more than ${number(most.ordered)} states.`)
    return symmetry && ((await this.#soonerInFull()) ?? this.#attempt({ symmetry }))
  }

  /** Report on all states, if symmetry would only save room, and there is enough of it. */
  async #soonerInFull(): Promise<CheckReport | undefined> {
    if (this.#renamings >= worthRenamings) return undefined
    const report = await this.run(undefined, { storage: 'exact' })
    if (report.limits.some(({ limit }) => limit === 'memory' || limit === 'states')) return undefined
    this.refused.add(
      `The reduction \`symmetry\` is not used: with only ${this.#renamings} renamings, it is faster to visit all states.`,
    )
    return report
  }

  /** Roles whose nodes seem interchangeable: all, or those that are accepted one by one. */
  async #symmetricRoles(): Promise<true | readonly string[] | undefined> {
    const isAccepted = async (symmetry: true | readonly string[]) => {
      const report = await this.#attempt({ symmetry }, most.probe)
      this.#renamings = report?.statistics.reductions?.symmetry?.renamings ?? this.#renamings
      return report !== undefined
    }
    if (await isAccepted(true)) return true
    const found: string[] = []
    const several = severalOf(this.protocol)
    for (const role of several.length > 1 ? several : []) if (await isAccepted([...found, role])) found.push(role)
    return found.length > 0 ? found : undefined
  }

  async #attempt(wanted: Reductions, most = Number.POSITIVE_INFINITY): Promise<CheckReport | undefined> {
    try {
      return await this.run(wanted, most < this.states ? { states: most } : undefined)
    } catch (error) {
      if (!(error instanceof ReductionRefused || error instanceof SparesLittle)) throw error
      this.refused.add(error.message)
      this.#needsAllOrders ||= error instanceof SparesLittle || error.reduction === 'partialOrder'
      return undefined
    }
  }
}

/** Reason why no reduction can be used, whatever the machines do. */
function whyNone(protocol: Protocol, { order, storage, checkpoint }: CheckOptions): string | undefined {
  if (order !== undefined && order !== 'breadth-first') return `the order is ${order}.`
  if (storage === 'fingerprints') return 'states are stored as fingerprints.'
  if (checkpoint !== undefined) return 'a checkpoint needs all states.'
  const ofPaths = propertiesOf(protocol).find(([, { decidedBy }]) => decidedBy === 'path')
  return ofPaths && `"${ofPaths[0]}" is about fair paths.`
}

function noted(report: CheckReport, refused: readonly string[], fullAbove?: number): CheckReport {
  const reductions = { ...report.statistics.reductions, ...(fullAbove && { fullAbove }), refused }
  return { ...report, statistics: { ...report.statistics, reductions } }
}

/** The report, with the counterexamples that an earlier check has found. They are shorter. */
function withTraces(report: CheckReport, { properties: earlier }: CheckReport): CheckReport {
  const isBetter = (name: string) => earlier[name].trace !== undefined
  const properties = Object.fromEntries(
    Object.entries(report.properties).map(([name, property]) => [name, isBetter(name) ? earlier[name] : property]),
  )
  const all = Object.values(properties)
  const worst = (['violated', 'unknown'] as const).find((each) => all.some(({ verdict }) => verdict === each))
  const asExpected = all.length > 0 ? all.every((property) => property.asExpected) : report.asExpected
  return { ...report, properties, verdict: all.length > 0 ? (worst ?? 'holds') : report.verdict, asExpected }
}
