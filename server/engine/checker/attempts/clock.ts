import { now, type SliceRunner, Slices, Speculation } from '../../confinement/index.js'
import { defaultMemory, graceAfter, type SearchOptions, secondsOf } from '../../search/index.js'

/** A short search that has no report. Its caller reads what it has found. */
export interface Probe {
  readonly bytes: number
  /** As for an attempt. If its code does not end, `TimedOut` is thrown. */
  readonly isSpeculative?: boolean
  run(): Iterable<unknown>
}

/** The time of one attempt. */
export class AttemptClock {
  readonly started = now()
  /** Time spent on verifying a checkpoint, which does not count towards the limit. */
  resumingSeconds = 0
  /** Has the main search used up the time for a model that seems infinite? Set while that search runs. */
  isEndless: (() => boolean) | undefined
  /** One for the whole check. */
  readonly #speculation: Speculation

  /** @param timeoutMs of speculative work, if no plain search comes first to show how long the steps take */
  constructor(
    readonly options: SearchOptions,
    readonly parent?: AttemptClock,
    readonly isMain = !parent,
    timeoutMs?: number,
  ) {
    this.#speculation = parent ? parent.#speculation : new Speculation(() => this.secondsLeft, timeoutMs)
  }

  get ownSeconds(): number {
    return (now() - this.started) / 1000
  }

  /** The time since the check began. */
  get checkSeconds(): number {
    return this.parent?.checkSeconds ?? this.ownSeconds
  }

  get spentSeconds(): number {
    return (this.options.spentSeconds ?? 0) + this.ownSeconds - this.resumingSeconds
  }

  get secondsLeft(): number | undefined {
    const seconds = secondsOf({ sampled: this.options.order === 'hunt' }, this.options)
    return seconds && Math.max(0, seconds - this.spentSeconds)
  }

  /** The time for an endless model ends the main search and all that takes turns with it, but not what follows it. */
  get isOverdue(): boolean {
    return this.isMain ? this.isEndless?.() === true : this.parent!.isOverdue
  }

  get hasTime(): boolean {
    return this.secondsLeft !== 0 && !this.isOverdue && !this.options.signal?.aborted
  }

  /** Other work has no limit, and shows how slow the protocol and the computer are. */
  runnerFor(isSpeculative = false): SliceRunner {
    return (work) => (isSpeculative ? this.#speculation.run(work) : this.#speculation.calibrate(work))
  }

  /** Runs a probe until it ends or meets a limit. @param hasGrace may it overrun `seconds` a little? */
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
