/**
 * The time of a playback, and its frame. Messages and timers move between two events without a new frame, so the source
 * is only asked once the time has passed the next event, and never about the future.
 */
import type { Frame } from '../../../server/common/report/simulation/frame.js'
import { messageSeconds } from './cues.js'
import type { Source } from './sources.js'

/** The least difference between two times. */
const microsecond = 0.001
/** In real seconds: a typical timer, the longest wait for any timer, and a wait in which no timer is shown. */
const quietSeconds = { timer: 2.5, most: 4, unexplained: 0.4 }
/** The longest real time in which only delayed messages are under way, and the share of the speed under the pointer. */
const flight = { mostSeconds: 3, whilePointing: 0.1 }
/** Real seconds by which the time may be ahead of its frame. A slow kernel then slows the playback down. */
const maxLeadSeconds = 0.25

export class Playhead {
  time: number
  playing = false
  /** Multiple of the base pace. */
  speed = 1
  /** Is the pointer on the way of a message? */
  isPointing = false
  /** The latest time that it has been at. */
  furthest: number
  #asking: Promise<void> | undefined
  /** Has the frame come from another source, or from other interventions? */
  #isOutdated = false
  #stopsAtViolation = false
  /** Counts the frames that {@link show} has given, so that a late answer replaces none of them. */
  #given = 0

  constructor(
    public source: Source,
    public frame: Frame,
    time: number,
    readonly onChange: () => void,
  ) {
    this.time = this.furthest = time
  }

  /** Virtual milliseconds for each real second, while a message travels. */
  get pace(): number {
    return this.source.pace.latency / messageSeconds
  }

  /** A time at which the frame is true. */
  get shownTime(): number {
    const { since, next = Number.POSITIVE_INFINITY } = this.frame
    return Math.max(since, Math.min(this.time, next - microsecond))
  }

  /** Does nothing more happen by itself? */
  get isAtEnd(): boolean {
    return this.frame.next === undefined && this.#hasFrame
  }

  get isBehind(): boolean {
    return !this.#hasFrame
  }

  get #hasFrame(): boolean {
    const { since, next = Number.POSITIVE_INFINITY } = this.frame
    return !this.#isOutdated && since <= this.time && this.time < next
  }

  change(to: Partial<Pick<Playhead, 'playing' | 'speed'>>): void {
    Object.assign(this, to)
    this.onChange()
  }

  /** Goes on with another source of the same run, or of that run with other interventions. */
  use(source: Source): Promise<void> {
    this.source = source
    this.#given++
    this.#isOutdated = true
    return this.seek(this.time)
  }

  /** Shows a frame that an intervention has led to. What was to come after it is gone. */
  show(frame: Frame, time: number): void {
    this.#given++
    this.time = this.furthest = time
    this.#take(frame)
  }

  seek(time: number, stopsAtViolation = false): Promise<void> {
    this.time = Math.max(this.source.from, Math.min(this.source.to, time))
    this.#stopsAtViolation = stopsAtViolation
    this.furthest = Math.max(this.furthest, this.time)
    this.onChange()
    if (!this.#hasFrame) this.#asking ??= this.#catchUp().finally(() => (this.#asking = undefined))
    return this.#asking ?? Promise.resolve()
  }

  /** Lets some real time pass. Time in which no message travels passes faster. */
  pass(seconds: number): void {
    const { time, speed, frame } = this
    const { since, next = time, messages } = frame
    const { timer } = this.source.pace
    const share = this.isPointing ? flight.whilePointing : 1
    const usual = this.pace * speed * share
    const flying = messages.flatMap(({ sent, due = 0 }) => (due > time ? due - sent : []))
    if (time >= next || flying.length > 0) {
      const shortest = time < next ? Math.min(...flying) : 0
      const hurried = Math.min(next, time + (shortest / flight.mostSeconds) * speed * share * seconds)
      const ahead = Math.min(time + usual * seconds, next + usual * maxLeadSeconds)
      return void this.seek(Math.max(time, ahead, hurried), true)
    }
    const wait = next - since
    const quiet = timer
      ? Math.max(timer / quietSeconds.timer, wait / quietSeconds.most)
      : wait / quietSeconds.unexplained
    const ahead = time + Math.max(usual, quiet * speed) * seconds
    void this.seek(Math.min(ahead, next + usual * seconds), true)
  }

  /** Goes to the next or the previous step or fault. */
  async step(by: 1 | -1): Promise<void> {
    await this.#asking
    const { acted } = this.frame
    if (by < 0) {
      if (this.time <= acted) await this.seek(acted - microsecond)
      // Only cancelled timers lie between the two.
      this.frame = { ...this.frame, since: this.frame.acted }
      return this.seek(this.frame.acted)
    }
    for (let last: Frame | undefined; this.frame !== last && this.frame.acted === acted && this.frame.next;) {
      last = this.frame
      await this.seek(this.frame.next, true)
    }
  }

  async #catchUp(): Promise<void> {
    do {
      const [given, known] = [this.#given, this.frame.violations?.length ?? 0]
      const frame = await this.source.frameAt(this.time, this.#stopsAtViolation ? known : undefined)
      if (given !== this.#given) continue
      if (!frame) return
      if (this.#stopsAtViolation && (frame.violations?.length ?? 0) > known) this.time = this.furthest = frame.since
      this.#take(frame)
    } while (!this.#hasFrame)
  }

  #take(frame: Frame): void {
    if ((frame.violations?.length ?? 0) > (this.frame.violations?.length ?? 0)) this.playing = false
    this.frame = frame
    this.#isOutdated = false
    this.onChange()
  }
}
