/** The walker that takes fast, stateless random runs, and has the search confirm any that seem to decide a property. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Established } from '../../../common/report/established.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { countIn } from '../../../common/util/collections.js'
import { assertPrepared } from '../../../engine/search/incidents.js'
import type { Luck } from '../../../engine/search/luck.js'
import type { CheckOptions } from '../../../engine/search/options.js'
import { Random } from '../../../engine/search/random.js'
import { type ProposedRun, RunGenerator, type RunOptions, stepWork } from '../../../engine/search/runs/runs.js'
import { doubleRunSteps } from '../../../engine/search/schedules/slices.js'
import { Model } from '../../../engine/semantics/index.js'
import { type RunState, withoutDelays } from '../deviations/runStepper.js'
import type { StuckRuns } from '../deviations/stuckRuns.js'
import { followTrace, ScriptReplayer } from './scriptReplayer.js'
import { peekWork, type Walker, type WalkerContext } from './walker.js'

/**
 * The search also replays some uneventful runs: their states count towards premises, and it adds the recovery phases
 * that they lack. This starts after `after` steps, and replays one step per `stepsPerStep` random ones.
 */
const replaySampling = { after: 20_000, stepsPerStep: 400, maxMoves: 200 }

/** An unconfirmed stuck run is retried with this many moves of its recovery phase, then twice as many, and so on. */
const firstRecoveryMoves = 100

/** Creates the random runs for a seed. @param sampling how to draw initial states, if they are too many to list */
export function runsWith(
  protocol: Protocol,
  seed: number,
  { depth, inFlight, milestones }: RunOptions,
  sampling?: Model['starts']['sampling'],
): RunGenerator {
  const model = new Model(protocol)
  model.localStates.runs.twice = doubleRunSteps
  model.starts.sampling = sampling && { ...sampling, random: new Random(seed, 'starts') }
  return new RunGenerator(model, new Random(seed, 'runs'), { depth, inFlight, milestones })
}

export class StatelessWalker implements Walker {
  readonly name = 'random runs'
  /** Whether it is shrinking or confirming a run. */
  isConcluding: boolean
  readonly #runs: RunGenerator
  /** See `SearchOptions.firstRuns`. */
  readonly #firstRuns: (Trace | ProposedRun)[]
  readonly #replayer: ScriptReplayer
  /** By property: how many runs have claimed to decide it. */
  readonly #claims = new Map<string | undefined, number>()
  #run: Generator<void, void> | undefined
  #isOver = false
  #completedRuns = 0
  #chargedWork = 0
  #replayedSteps = 0

  constructor(
    readonly context: WalkerContext,
    readonly stuck: StuckRuns,
    seed: number,
    milestones: CheckOptions['milestones'],
    firstRuns: readonly (Trace | ProposedRun)[],
  ) {
    const { model, limits } = context.expander.search
    this.#runs = runsWith(model.protocol, seed, { ...limits, milestones }, model.starts.sampling)
    this.#firstRuns = [...firstRuns]
    this.isConcluding = firstRuns.length > 0
    this.#replayer = new ScriptReplayer(stuck.stepper)
  }

  /** Counts of the steps, crashes and timeouts in the runs. */
  get events(): RunGenerator['world']['events'] {
    return this.#runs.world.events
  }

  /** The number of runs and of claims. A confirmed claim decides its property, so only unconfirmed ones matter. */
  get sample(): NonNullable<Established['sample']> {
    const claims = [...this.#claims].filter(([name]) => name !== undefined)
    return { runs: this.#completedRuns, unconfirmed: Object.fromEntries(claims) }
  }

  get bytes(): number {
    return this.#runs.model.bytes
  }

  begin(): number {
    this.#run = this.#firstRuns.length > 0 ? this.#takeFirst() : this.#take()
    return 0
  }

  expand(): void {
    this.#isOver = this.#run!.next().done === true
    const { work } = this.#runs.world
    this.context.chargeWork((stepWork * (work - this.#chargedWork)) / peekWork)
    this.#chargedWork = work
  }

  next(): number {
    return this.#isOver ? -1 : 0
  }

  *#take(): Generator<void, void> {
    const runs = this.#runs
    const { findings, violatedOnPaths, model } = this.context.expander.search
    runs.watch.ignored = [...findings.map(({ property }) => property), ...violatedOnPaths]
    const found = yield* runs.next()
    assertPrepared(runs.model)
    this.#completedRuns++
    // The search replays few of these runs, so copy their coverage, or it would report observations as never made.
    model.coverage.observedIn(runs.model.coverage)
    if (found.claim === 'nothing') return yield* this.#sampleIfDue(found)
    // An unconfirmed claim tends to recur, so back off: confirm only the 1st, 4th, 16th ... occurrence.
    const isDue = found.claim === 'milestone' || Number.isInteger(Math.log2(countIn(this.#claims, found.property)) / 2)
    if (!isDue) return
    this.isConcluding = true
    yield* this.#confirmWithRecovery(yield* runs.shrink(found))
    this.isConcluding = false
    // A property may compare parts of contexts by identity, which only interned values get right.
    if (found.claim === 'decides' && !findings.some(({ property }) => property === found.property))
      runs.world.nodes.mayOwn = false
  }

  *#takeFirst(): Generator<void, void> {
    const run = this.#firstRuns.shift()!
    yield* 'claim' in run ? this.#confirmWithRecovery(run) : this.#judge(yield* followTrace(this.stuck, run), true)
    this.isConcluding = this.#firstRuns.length > 0
  }

  *#sampleIfDue(run: ProposedRun): Generator<void, void> {
    const { world } = this.#runs
    if (
      world.work < replaySampling.after + replaySampling.stepsPerStep * this.#replayedSteps ||
      run.moves.length > replaySampling.maxMoves
    )
      return
    const { search } = this.context.expander
    const { generated } = search
    yield* this.#confirm(run)
    this.#replayedSteps += 1 + search.generated - generated
  }

  /** Confirms a run, adding ever more of its recovery phase: with chance, failure may only become certain late. */
  *#confirmWithRecovery(proposal: ProposedRun): Generator<void, void> {
    const { recovery = [] } = proposal
    yield* this.#confirm(proposal)
    const { violations, inDoubt } = this.stuck
    const isSettled = () => violations.has(proposal.property!) || inDoubt.has(proposal.property!)
    for (let count = firstRecoveryMoves; count < 2 * recovery.length && !isSettled(); count *= 2)
      yield* this.#confirm({ ...proposal, moves: [...proposal.moves, ...recovery.slice(0, count)] })
  }

  *#confirm(proposal: ProposedRun): Generator<void, void> {
    const { point } = yield* this.#replayer.follow(proposal)
    yield* this.#judge(point, proposal.claim === 'stuck' || proposal.claim === 'nothing', proposal.setting.luck)
  }

  /** Checks the end of a run for deadlock and liveness. The search has already checked the states on the way. */
  *#judge(end: RunState | undefined, mayBeStuck: boolean, luck?: Luck): Generator<void, void> {
    const { stuck } = this
    if (!end || this.context.expander.search.stopped) return
    stuck.stepper.load(end)
    stuck.judgeDeadlock(end)
    if (mayBeStuck) yield* stuck.checkRecoveryFrom(withoutDelays(end), luck)
  }
}
