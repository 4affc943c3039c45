import { type Machines, nodesOf, type Protocol, ProtocolError, type View } from '../../protocols/model/index.js'
import { validateOptions } from '../../protocols/model/validation/validation.js'
import {
  type CheckOptions,
  CopiesMatter,
  checkFields,
  chosen,
  DatesMatter,
  type Ended,
  isOutOfMemory,
  Liveness,
  type Pause,
  planOf,
  SearchDriver,
  type SearchOptions,
  secondsOf,
  verified,
  withReductions,
} from '../search/index.js'
import {
  clockOf,
  ForgottenOrders,
  Model,
  now,
  OrderMatters,
  type OrderRead,
  placed,
  pure,
  refuseUnknownOrder,
} from '../semantics/index.js'
import { placeOf } from '../traces/index.js'
import { type Assumption, withAssumptions } from '../wire/assumptions.js'
import type { CheckReport, LimitReport } from '../wire/report.js'
import { withErrorsBeyondGoals } from './actors/beyondGoals.js'
import { withIncidents } from './actors/withIncidents.js'
import { AnyMessages } from './anyMessages/anyMessages.js'
import { checkOnCluster } from './cluster/clusterCheck.js'
import type { Cluster } from './cluster/tasks.js'
import { withAnySendOrder } from './faults/anySendOrder.js'
import { growingWithPlace, largeWithPlaces } from './growthPlaces.js'
import { type HunterPool, huntTogether } from './hunting/together.js'
import { reportOf, withVerdicts, withWarnings } from './report.js'
import { shownRuns } from './runs/shownRuns.js'
import { probedText } from './sentences.js'
import { forCheck, ignoredByCheck } from './sharedOptions.js'
import { withSymmetry } from './symmetryGain.js'
import type { Decide } from './ticks/laterSearches.js'
import { exhaustive, Premises } from './ticks/premises.js'
import { TickRefinement } from './ticks/refinement.js'
import { withLessRounding } from './ticks/rounding.js'
import { withoutBound } from './withoutBound.js'

export type { CheckOptions }

const ordersKept = (read: OrderRead | undefined): Assumption => ({
  kind: 'ordersKept',
  place: placeOf(read?.stack)?.text,
  tooMany: read?.areTooMany,
})

/** Assumption of a check that merges states which differ only in absolute time or in the size of growing numbers. */
const probed = ({ growing }: Protocol, horizon: number | undefined): Assumption =>
  growing ? { kind: 'probedGrowth', keys: growing.keys, apart: growing.apart } : { kind: 'probedDate', horizon }

/**
 * Checks a protocol.
 *
 * @throws ProtocolError when the protocol, a machine or a property is at fault; the stack leads to the place
 */
export async function check<R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  options: CheckOptions<NoInfer<P>, View<NoInfer<R>>> = {},
): Promise<CheckReport<P>> {
  return checkWith({}, protocol, options as CheckOptions<P>)
}

/** Threads and machines that help with a check. */
interface Helpers {
  /** Receives a sentence for each piece of housekeeping that fails in any search of the check. */
  readonly warnings: Set<string>
  /** Other threads, which take part if the check is a hunt. */
  readonly hunters?: HunterPool
  /** See {@link SearchOptions.untilViolation}. */
  readonly untilViolation?: boolean
  /** Connects to other machines, if the option `cluster` asks for them. @returns `undefined` if there can be none */
  readonly machines?: () => Promise<Cluster | undefined>
}

/** Limits that the next check may get past with the same checkpoint. */
const resumable: readonly LimitReport['limit'][] = ['seconds', 'cancelled', 'memory']

async function noMachines(): Promise<undefined> {
  console.warn('Only notebooks can share a check with other machines, so this machine checks alone.')
}

/** Does the same as {@link check}, with helpers. */
export async function checkWith<R extends Machines, P extends string>(
  helpers: Partial<Helpers>,
  protocol: Protocol<R, P>,
  given: CheckOptions<NoInfer<P>>,
): Promise<CheckReport<P>> {
  const options = forCheck(given)
  validateOptions<CheckOptions>(
    `The check of "${protocol.name}"`,
    options,
    checkFields(protocol as unknown as Protocol),
  )
  if (options.milestones && options.order !== 'hunt')
    throw new ProtocolError(
      `The check of "${protocol.name}": only a hunt follows \`milestones\`. Set \`order: 'hunt'\`.`,
    )
  const callers = new Error().stack ?? ''
  // A check that restarts reuses its connection to the cluster.
  let cluster: Cluster | undefined
  const machines = async () => (cluster ??= await (helpers.machines ?? noMachines)())
  const { warnings = new Set<string>(), untilViolation } = helpers
  for (const warning of ignoredByCheck(given)) warnings.add(warning)
  const { reductions } = options
  const decide: Decide = (variant, wanted, premises) =>
    inRealTime(
      { ...helpers, machines, warnings },
      variant,
      {
        ...wanted,
        ...(untilViolation && { untilViolation }),
        ...(typeof reductions === 'object' && { askedFor: reductions }),
      },
      premises,
    )
  let checked: CheckReport
  try {
    const declared = protocol as unknown as Protocol
    const report = await withIncidents(declared, options.only, async (asked) => {
      refuseUnknownOrder(asked)
      const premises = new Premises()
      const first = await decide(asked, options, premises)
      const refined = premises.isRounded ? await withLessRounding(asked, options, decide, first, premises) : first
      if (!refined.limits.some(({ limit }) => resumable.includes(limit))) await premises.checkpoint?.remove()
      for (const warning of premises.checkpoint?.warnings ?? []) warnings.add(warning)
      return refined
    })
    checked = await withErrorsBeyondGoals(declared, report, options, check)
  } catch (error) {
    throw error instanceof ProtocolError ? placed(error, protocol.declaredAt, callers) : error
  } finally {
    await cluster?.close().catch(({ message }) => warnings.add(`The queue could not be cleaned up: ${message}`))
  }
  return withWarnings(checked, warnings) as CheckReport<P>
}

/** Checks a protocol, then again with finer ticks if the protocol's tick may hide a run. */
async function inRealTime(
  helpers: Helpers,
  protocol: Protocol,
  options: CheckOptions,
  premises: Premises,
): Promise<CheckReport> {
  const decide: Decide = (variant, wanted, own) => {
    const { warnings } = helpers
    const sets = new AnyMessages(variant, wanted, (lifted, limits, pause) =>
      searched(lifted, limits, own, { warnings, pause }),
    )
    own.borders = sets.borders
    return sets.completing(() => decided(helpers, variant, wanted, own, sets))
  }
  const first = await decide(protocol, options, premises)
  const report = premises.isRelative ? withProbedPremise(protocol, first) : first
  const tick = clockOf(protocol)?.tick
  return tick ? new TickRefinement(protocol, options, decide, report, tick, premises).refined() : report
}

/** Checks a protocol with its own tick, in the way that the options ask for. */
async function decided(
  { hunters, machines, warnings }: Helpers,
  protocol: Protocol,
  options: CheckOptions,
  premises: Premises,
  sets: AnyMessages,
): Promise<CheckReport> {
  if (options.cluster) {
    pure(() => planOf(new Model(protocol), options))
    return searched(protocol, { ...options, reductions: undefined }, premises, {
      warnings,
      cluster: await machines?.(),
    })
  }
  const { reductions } = options
  const run = async (wanted: CheckOptions, other?: Pause) => {
    // Reductions that the check tries by itself run within a pause of the main search.
    const pause = wanted.reductions && typeof reductions !== 'object' ? other : sets.pauses(other)
    const report = await (wanted.order === 'hunt' && hunters
      ? huntTogether(hunters, wanted, (own) => searched(protocol, own, premises, { warnings }))
      : searched(protocol, wanted, premises, { warnings, pause }))
    return wanted.reductions
      ? report
      : await withoutBound(protocol, report, wanted, (other, own) => searched(other, own, premises, { warnings }))
  }
  if (reductions === 'verify') {
    if (options.checkpoint !== undefined)
      throw new ProtocolError(
        "`reductions: 'verify'` makes several searches, which cannot share a file. Remove `checkpoint`.",
      )
    return verified(protocol, (wanted) =>
      searched(protocol, { ...options, reductions: wanted, complete: true }, premises, { warnings }),
    )
  }
  if (reductions === 'none') return run({ ...options, reductions: undefined })
  return reductions === 'auto' || reductions === undefined
    ? chosen(protocol, options, run)
    : withAnySendOrder(protocol, reductions, options, (variant, wanted, own) =>
        withReductions(
          wanted,
          own,
          variant === protocol ? run : (each) => searched(variant, each, premises, { warnings }),
        ),
      )
}

/** Adds a caveat to each verdict that assumes that absolute time, or the size of growing numbers, is irrelevant. */
function withProbedPremise(protocol: Protocol, report: CheckReport): CheckReport {
  const premised = exhaustive(report).map((name) => {
    const { verdict, text } = report.properties[name]
    return [name, { verdict, text: `${text} ${probedText(protocol)}` }]
  })
  return withVerdicts(report, Object.fromEntries(premised))
}

/** What a search works with, besides its options. */
interface Setting extends Pick<Helpers, 'warnings'> {
  readonly cluster?: Cluster
  readonly pause?: Pause
  /** Why the search keeps orders. */
  readonly orderRead?: OrderRead
}

/** Searches while ignoring the order of Sets, Maps and keys. Restarts and tracks an order that turns out to matter. */
async function searched(
  protocol: Protocol,
  options: CheckOptions,
  premises: Premises,
  setting: Setting,
): Promise<CheckReport> {
  const { cluster, warnings } = setting
  const started = now()
  let forgotten: ForgottenOrders | undefined = new ForgottenOrders(nodesOf(protocol).map(({ id }) => id))
  let orderRead: OrderRead | undefined
  let datesMatter = false
  for (;;) {
    try {
      if (!cluster)
        return await searchedWith(forgotten, datesMatter, protocol, options, premises, started, {
          ...setting,
          orderRead,
        })
      const report = await checkOnCluster(cluster, protocol, options, forgotten, started, premises, warnings)
      return forgotten ? report : withAssumptions(report, [ordersKept(orderRead)])
    } catch (error) {
      if (error instanceof CopiesMatter) continue
      if (error instanceof DatesMatter) {
        datesMatter = true
        continue
      }
      if (!(error instanceof OrderMatters)) throw error
      if (error.moved) forgotten?.learn(error.moved)
      else forgotten = undefined
      orderRead = error.read
    }
  }
}

async function searchedWith(
  forgotten: ForgottenOrders | undefined,
  datesMatter: boolean,
  protocol: Protocol,
  options: SearchOptions,
  premises: Premises,
  started: number,
  { pause, warnings, orderRead }: Setting,
): Promise<CheckReport> {
  const driver = await SearchDriver.begin(protocol, options, forgotten, datesMatter, started)
  try {
    const { checkpoint, progress } = driver
    if (checkpoint) checkpoint.orderRead = orderRead
    const ended = await driver.run(pause)
    const isInterrupted = ended === 'cancelled'
    const { search } = driver
    const isBrief = options.untilViolation || driver.isSuperseded
    const growing = isBrief ? undefined : growingWithPlace(search, progress.growingAtEnd(search))
    const parts = isBrief ? undefined : largeWithPlaces(search, progress.largeParts(search, growing))
    const large = await withSymmetry(parts, search, options, driver.seconds)
    const liveness = new Liveness(search)
    // Save first: the liveness check and finer ticks take as long as the search, which an interruption must not lose.
    const hasPaths = liveness.isNeeded && search.store.isIndexed
    const hasTicks = search.model.clock !== undefined
    if (!ended && search.done && (hasPaths || hasTicks)) await driver.save()
    const cut = isInterrupted ? ended : await judgePaths(driver, liveness)
    const { seconds } = driver
    const runs = options.untilViolation ? new Map() : await shownRuns(driver)
    const early = { search: ended, paths: cut, growing, large, isDiskFull: search.store.files.folder.isFull }
    const report = reportOf(search, liveness, runs, options, early, seconds)
    await premises.learn(driver, report)
    if (!ended && !(cut && hasPaths)) {
      if (hasTicks && search.done) premises.checkpoint ??= checkpoint
      else await checkpoint?.remove()
    }
    return withAssumptions(report, [
      ...(forgotten ? [] : [ordersKept(orderRead)]),
      ...(datesMatter ? [{ kind: 'datesKept' } as const] : []),
      ...(search.isRelative ? [probed(protocol, search.model.clock?.timing.horizon)] : []),
    ])
  } finally {
    for (const warning of driver.close()) warnings.add(warning)
  }
}

/** Judges the liveness properties, in slices, until that is done or a limit is met. */
async function judgePaths(driver: SearchDriver, liveness: Liveness): Promise<Ended | undefined> {
  // A search drops its state index when memory is full, and the liveness check needs that index to build its graph.
  if (!driver.search.store.isIndexed) return liveness.isNeeded ? 'memory' : undefined
  const most = secondsOf(driver.search, driver.options)
  // The liveness check takes about as long as the search, so the time limit is doubled.
  const isOver = () => most !== undefined && driver.ownSeconds >= 2 * most
  try {
    return await driver.complete(liveness.run(), () => ({ doing: 'paths' }), isOver)
  } catch (error) {
    if (isOutOfMemory(error)) return 'memory'
    throw error
  }
}
