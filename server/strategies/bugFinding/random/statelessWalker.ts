/** The walker that takes fast, stateless random runs. The search replays any run that seems a violation or witness. */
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
import { unstoredStepWork, type Walker, type WalkerContext } from './walker.js'

/**
 * The search also replays some runs that found nothing, to count the states in which premises hold and to add recovery
 * phases. Replays start after `after` random steps, and take one step per `stepsPerStep` random steps.
 */
const replaySampling = { after: 20_000, stepsPerStep: 400, maxMoves: 200 }

/** If a stuck run is not confirmed, it is retried with this many moves of its recovery phase, doubling each time. */
const initialRecoveryMoveCount = 100

/** Creates the random runs for a seed. @param sampling how to draw initial states, if they are too many to list */
export function createRunGenerator(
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
  /** Whether the walker is shrinking or confirming a run. */
  isConcluding: boolean
  readonly #runGenerator: RunGenerator
  readonly #firstRuns: (Trace | ProposedRun)[]
  readonly #replayer: ScriptReplayer
  /** By property name, how many runs seemed to be a violation or a witness of the property. */
  readonly #findingCounts = new Map<string | undefined, number>()
  #currentRun: Generator<void, void> | undefined
  #isRunOver = false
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
    this.#runGenerator = createRunGenerator(model.protocol, seed, { ...limits, milestones }, model.starts.sampling)
    this.#firstRuns = [...firstRuns]
    this.isConcluding = firstRuns.length > 0
    this.#replayer = new ScriptReplayer(stuck.stepper)
  }

  /** Counts of the steps, crashes and timeouts in the runs. */
  get events(): RunGenerator['world']['events'] {
    return this.#runGenerator.world.events
  }

  /** The number of runs, and by property the apparent findings. A count is only used if none was confirmed. */
  get sample(): NonNullable<Established['sample']> {
    const claims = [...this.#findingCounts].filter(([name]) => name !== undefined)
    return { runs: this.#completedRuns, unconfirmed: Object.fromEntries(claims) }
  }

  get bytes(): number {
    return this.#runGenerator.model.bytes
  }

  begin(): number {
    this.#currentRun = this.#firstRuns.length > 0 ? this.#replayNextGivenRun() : this.#takeRandomRun()
    return 0
  }

  expand(): void {
    this.#isRunOver = this.#currentRun!.next().done === true
    const { work } = this.#runGenerator.world
    this.context.chargeWork((stepWork * (work - this.#chargedWork)) / unstoredStepWork)
    this.#chargedWork = work
  }

  next(): number {
    return this.#isRunOver ? -1 : 0
  }

  *#takeRandomRun(): Generator<void, void> {
    const runs = this.#runGenerator
    const { findings, livenessViolations, model } = this.context.expander.search
    runs.watch.ignored = [...findings.map(({ property }) => property), ...livenessViolations]
    const found = yield* runs.next()
    assertPrepared(runs.model)
    this.#completedRuns++
    // The search replays few of these runs, so copy their coverage; otherwise it would report observations as missing.
    model.coverage.observedIn(runs.model.coverage)
    if (found.claim === 'nothing') return yield* this.#replaySampleIfDue(found)
    // A finding that fails to replay tends to recur, so back off: replay only its 1st, 4th, 16th ... occurrence.
    const isDue =
      found.claim === 'milestone' || Number.isInteger(Math.log2(countIn(this.#findingCounts, found.property)) / 2)
    if (!isDue) return
    this.isConcluding = true
    yield* this.#confirmWithRecovery(yield* runs.shrink(found))
    this.isConcluding = false
    // The replay failed, perhaps because a property compares objects by identity, so intern all values from here on.
    if (found.claim === 'decides' && !findings.some(({ property }) => property === found.property))
      runs.world.nodes.mayOwn = false
  }

  *#replayNextGivenRun(): Generator<void, void> {
    const run = this.#firstRuns.shift()!
    yield* 'claim' in run
      ? this.#confirmWithRecovery(run)
      : this.#checkRunEnd(yield* followTrace(this.stuck, run), true)
    this.isConcluding = this.#firstRuns.length > 0
  }

  *#replaySampleIfDue(run: ProposedRun): Generator<void, void> {
    const { world } = this.#runGenerator
    if (
      world.work < replaySampling.after + replaySampling.stepsPerStep * this.#replayedSteps ||
      run.moves.length > replaySampling.maxMoves
    )
      return
    const { search } = this.context.expander
    const { generated } = search
    yield* this.#confirmByReplay(run)
    this.#replayedSteps += 1 + search.generated - generated
  }

  /** Replays a run with ever more of its recovery phase, since with random choices failure may become certain late. */
  *#confirmWithRecovery(proposal: ProposedRun): Generator<void, void> {
    const { recovery = [] } = proposal
    yield* this.#confirmByReplay(proposal)
    const { violations, inDoubt } = this.stuck
    const isSettled = () => violations.has(proposal.property!) || inDoubt.has(proposal.property!)
    for (let count = initialRecoveryMoveCount; count < 2 * recovery.length && !isSettled(); count *= 2)
      yield* this.#confirmByReplay({ ...proposal, moves: [...proposal.moves, ...recovery.slice(0, count)] })
  }

  *#confirmByReplay(proposal: ProposedRun): Generator<void, void> {
    const { point } = yield* this.#replayer.follow(proposal)
    yield* this.#checkRunEnd(point, proposal.claim === 'stuck' || proposal.claim === 'nothing', proposal.setting.luck)
  }

  /** Checks the end of a run for deadlock and liveness. The search has already checked the states on the way. */
  *#checkRunEnd(end: RunState | undefined, mayBeStuck: boolean, luck?: Luck): Generator<void, void> {
    const { stuck } = this
    if (!end || this.context.expander.search.stopped) return
    stuck.stepper.load(end)
    stuck.judgeDeadlock(end)
    if (mayBeStuck) yield* stuck.checkRecoveryFrom(withoutDelays(end), luck)
  }
}
