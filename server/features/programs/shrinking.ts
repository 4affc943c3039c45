/**
 * Shrinks the violations of programs: drives them again with fewer steps, as long as they still fail. So every shrunk
 * run has really happened.
 */
import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import type { Cause } from '../../common/report/simulation/campaign.js'
import { messagesOf } from '../../common/report/trace/actions.js'
import type { Trace, TraceStep } from '../../common/report/trace/trace.js'
import { PacedRuns, type Run, shorterLists } from '../../tools/simulator/index.js'
import { drivenRun, type Place } from './drivenRun.js'
import { Repeating } from './pace/repeating.js'
import { causeOf } from './trace.js'
import type { Visible } from './visible.js'

/** Traces this short are not shrunk. */
const shortEnoughSteps = 8
/** Default limit on the shrinking attempts per violation, in virtual time. */
const defaultRuns = 60
/** The first attempt replays only this many steps from the end of the run. */
const firstAttemptSteps = 16

/** Only steps of nodes are replayed. The others are not needed: an undelivered message simply stays in flight. */
const isRepeated = ({ action }: TraceStep): boolean =>
  'node' in action && action.type !== 'lose' && action.type !== 'event'

export class Shrinker {
  /** Properties whose first violation has been shrunk. */
  readonly #known = new Set<string>()

  /** @param judge adds to a run the violations that are found after its end */
  constructor(
    readonly visible: Visible,
    readonly place: Omit<Place, 'pace' | 'progress'>,
    readonly judge: (run: Run) => Promise<void>,
  ) {}

  /**
   * The cause of a violation with a smaller run, if there is one. Later violations of the same property stay as they
   * are.
   *
   * @param isRepeatable do the programs run in virtual time? Otherwise each attempt takes real time
   */
  async shrunk(property: string, cause: Cause, isRepeatable: boolean): Promise<Cause> {
    const { trace } = cause
    if (this.#known.has(property)) return cause
    this.#known.add(property)
    const { shrink = isRepeatable ? defaultRuns : 0 } = this.visible.options
    if (!trace || trace.steps.filter(isRepeated).length <= shortEnoughSteps || shrink === 0) return cause
    // Turn off faults, workloads and network options, so that an attempt takes only the replayed steps.
    const nothing = { chaos: undefined, timeline: undefined, workload: undefined, network: undefined }
    const paced = new PacedRuns(this.visible.protocol, { ...this.visible.options, ...nothing })
    const attempts = new Attempts(trace, shrink, this.visible, async (repeating) => {
      const folder = mkdtempSync(join(this.place.folder, 'again'))
      const place = { ...this.place, folder, pace: repeating, progress: () => {} }
      const { run } = await drivenRun(paced, this.visible, cause.seed, place)
      await this.judge(run)
      const violation = run.violations.find((each) => each.property === property)
      return violation && causeOf(run, violation, this.visible).trace
    })
    await attempts
      .all(() => this.place.signal?.aborted ?? false)
      .catch((error) => {
        // A failure while shrinking, such as a full disk, must not lose the violation.
        if (!error?.syscall) throw error
        this.place.keeper.warnings.add(
          `The counterexample for "${property}" could not be shrunk further: ${error.message}.`,
        )
      })
    return { ...cause, trace: attempts.smallest }
  }
}

class Attempts {
  #runs = 0
  /** The replayable steps of the original run. */
  readonly #steps: readonly TraceStep[]
  /** Steps that led to the smallest run; `undefined` if the programs have not failed again yet. */
  #needed: readonly TraceStep[] | undefined
  readonly #messages
  /** Lists of steps that were tried. */
  readonly #tried = new Set<string>()

  /**
   * @param smallest the smallest run so far
   * @param maxRuns number of runs that may be tried
   * @param again drives the programs again, and returns the trace up to the violation; `undefined` if there is none
   */
  constructor(
    public smallest: Trace,
    readonly maxRuns: number,
    readonly visible: Visible,
    readonly again: (repeating: Repeating) => Promise<Trace | undefined>,
  ) {
    this.#messages = messagesOf(smallest)
    this.#steps = smallest.steps.filter(isRepeated)
  }

  async all(isStopped: () => boolean): Promise<void> {
    const isOver = () => isStopped() || this.#runs >= this.maxRuns
    // Try ever longer suffixes, because a violation usually depends only on what happened shortly before it.
    for (let count = firstAttemptSteps; !this.#needed && !isOver(); count *= 4) {
      await this.#try(this.#steps.slice(-count))
      if (count >= this.#steps.length) break
    }
    for (const kind of new Set(this.#needed?.map(kindOf))) {
      if (!isOver()) await this.#try((this.#needed ?? []).filter((step) => kindOf(step) !== kind))
    }
    for (const rest of shorterLists(() => this.#needed ?? [], 'thorough')) {
      if (isOver()) break
      await this.#try(rest)
    }
  }

  /** Drives the programs with some of the needed steps. If they fail again, that is the smallest run. */
  async #try(some: readonly TraceStep[]): Promise<void> {
    const steps = this.#possible(some)
    const name = steps.map((step) => this.#steps.indexOf(step)).join()
    if (steps.length === 0 || this.#tried.has(name)) return
    this.#tried.add(name)
    this.#runs++
    const repeating = new Repeating(this.visible, steps, this.#messages)
    const found = await this.again(repeating)
    if (!found || lastSent(found) !== lastSent(this.smallest) || found.steps.length > this.smallest.steps.length) return
    this.smallest = found
    // Steps after the violation are not needed.
    this.#needed = repeating.taken.slice(0, found.steps.filter(isRepeated).length)
  }

  /** The steps that can still happen; empty if the last step, which causes the violation, cannot. */
  #possible(some: readonly TraceStep[]): readonly TraceStep[] {
    const needed = this.#needed
    if (!needed) return some
    const left = new Set(some)
    const possible = possibleSteps(this.smallest, (step) => left.has(needed[step]))
    return possible.at(-1) === needed.length - 1 ? possible.map((step) => needed[step]) : []
  }
}

/** Type of the last message of a run. If it differs, the programs have failed in a different way. */
const lastSent = ({ steps }: Trace): string | undefined => steps.at(-1)?.sent.at(-1)?.type

/** Groups steps that may be removable together, such as all heartbeats of a node. */
const kindOf = ({ action, text }: TraceStep): string => `${action.type} ${text.replace(/\(.*\)/, '')}`

/**
 * Predicts which steps of a run remain possible when others are removed, to skip hopeless shrinking attempts.
 * Only the steps that are replayed can be removed. The rest are their consequences.
 * @param left whether the replayed step with this index is kept
 * @returns the indices of the steps that are still possible
 */
function possibleSteps({ initial, steps }: Trace, left: (step: number) => boolean): readonly number[] {
  const repeated = steps.filter(isRepeated)
  /** For each message: index in `repeated` of the step that sends it; -1 if it is sent at the start. */
  const senders = new Map(initial.sent.map(({ id }) => [id, -1]))
  const lastAt = new Map<string, number>()
  let count = 0
  for (const step of steps) {
    const node = 'node' in step.action ? step.action.node : ''
    if (isRepeated(step)) lastAt.set(node, count++)
    // Attribute messages to the node's last replayed step, because a program may answer after a delay.
    for (const { id } of step.sent) senders.set(id, lastAt.get(node) ?? -1)
  }

  const possible = new Set([-1])
  const down = new Set<string>()
  for (const [number, { action }] of repeated.entries()) {
    if (!left(number)) continue
    const node = 'node' in action ? action.node : ''
    const isSent = !('message' in action) || possible.has(senders.get(action.message) ?? -1)
    if (!isSent || down.has(node) !== (action.type === 'restart')) continue
    possible.add(number)
    if (action.type === 'crash') down.add(node)
    if (action.type === 'restart') down.delete(node)
  }
  return [...possible].slice(1)
}
