import { type SliceRunner, Slices, Speculation } from '../../confinement/index.js'
import { defaultMemory, graceAfter, type SearchOptions, Stopwatch, secondsOf } from '../../search/index.js'

/** A short auxiliary search that produces no report. The caller reads its results directly. */
export interface Probe {
  readonly bytes: number
  /** See `Attempt.isSpeculative`. `TimedOut` is thrown if user code hangs. */
  readonly isSpeculative?: boolean
  run(): Iterable<unknown>
}

/** Tracks the elapsed time and the time limit of one `Attempt`, that is, of the check of one protocol variant. */
export class AttemptClock {
  readonly stopwatch = new Stopwatch()
  /** Time spent verifying a checkpoint, which does not count towards the time limit. */
  resumingSeconds = 0
  /** Tests whether the time limit for seemingly infinite models has expired. Set while the main search runs. */
  isEndless: (() => boolean) | undefined
  /** Detects user code that hangs in possibly unreachable states. The whole check shares one detector. */
  readonly #hangDetector: Speculation

  /** @param timeoutMs the timeout of speculative work, if no ordinary search runs first to calibrate it */
  constructor(
    readonly options: SearchOptions,
    readonly parent?: AttemptClock,
    readonly isMain = !parent,
    timeoutMs?: number,
  ) {
    this.#hangDetector = parent ? parent.#hangDetector : new Speculation(() => this.secondsLeft, timeoutMs)
  }

  get ownSeconds(): number {
    return this.stopwatch.seconds
  }

  /** The time that has counted towards the limit since the check began. */
  get checkSeconds(): number {
    return this.parent?.checkSeconds ?? this.stopwatch.countedFor(this.options)
  }

  get spentSeconds(): number {
    return (this.options.spentSeconds ?? 0) + this.stopwatch.countedFor(this.options) - this.resumingSeconds
  }

  get secondsLeft(): number | undefined {
    const seconds = secondsOf({ sampled: this.options.order === 'hunt' }, this.options)
    return seconds && Math.max(0, seconds - this.spentSeconds)
  }

  /** True once the time limit for infinite models has expired. Post-processing searches ignore that limit. */
  get isOverdue(): boolean {
    return this.isMain ? this.isEndless?.() === true : this.parent!.isOverdue
  }

  get hasTime(): boolean {
    return this.secondsLeft !== 0 && !this.isOverdue && !this.options.signal?.aborted
  }

  /** Returns a runner for time slices. Speculative slices get a timeout, which ordinary slices calibrate. */
  runnerFor(isSpeculative = false): SliceRunner {
    return (work) => (isSpeculative ? this.#hangDetector.run(work) : this.#hangDetector.calibrate(work))
  }

  /** Runs a probe until it finishes or hits a limit. @param hasGrace true if it may overrun `seconds` slightly */
  async runProbe(probe: Probe, hasGrace = false): Promise<void> {
    const { signal, memory = defaultMemory, seconds = Number.POSITIVE_INFINITY } = this.options
    const maxSeconds = seconds + (hasGrace ? graceAfter(seconds) : 0)
    let isOver = false
    const untilOver = function* () {
      for (const _ of probe.run()) {
        if (isOver) return
        yield
      }
    }
    await new Slices(() => {
      isOver = signal?.aborted || this.isOverdue || this.spentSeconds >= maxSeconds || probe.bytes > memory
    }, this.runnerFor(probe.isSpeculative)).run(untilOver())
  }
}
