/** Shares tasks among this thread and others, each of which has its own copy of the protocol. */
import { availableParallelism } from 'node:os'
import type { Protocol } from '../../../protocols/model/index.js'
import type { Channel, Handler } from '../../common/threads/channel.js'
import type { Pool } from '../../common/threads/pool.js'
import { now, pause } from '../../engine/confinement/index.js'
import { defaultMemory, Stopwatch } from '../../engine/search/index.js'
import { Examiner, outOfTime, type Result, type Task, threadLost } from './examiner.js'
import type { DoubtOptions } from './options.js'

export type ExaminerPool = Pool<Task, Result>

/** Examines for another thread. */
export function serveExaminer(protocol: Protocol): Handler<Task, Result> {
  const examiner = new Examiner(protocol)
  return (task) => examiner.examine(task)
}

export type Examine = (task: Task) => Promise<Result>

export type Job = (examine: Examine) => Promise<void>

/** A doubt that ends sooner gains nothing from threads, which must load the protocol first. */
const worthThreadsSeconds = 2
/** Nor do they help with jobs that this thread would finish while they start. */
const threadStartSeconds = 1

interface Member {
  readonly examine: Examine
  /** Absent for this thread. */
  readonly thread?: Channel<Task, Result>
}

/** A thread that fails gets no more tasks, because its state is then unknown. */
function memberOf(thread: Channel<Task, Result>): Member {
  const giveUp = () => {
    thread.close()
    return threadLost
  }
  return { thread, examine: (task) => thread.ask(task).catch(giveUp) }
}

export class Team {
  readonly #members: Member[]
  readonly #stopwatch = new Stopwatch()
  readonly #size: number
  #hasHelpers = false
  readonly counts = { checks: 1, distinct: 0, replayed: 0, isCut: false }

  /** @param deadline a value of `now()` */
  constructor(
    own: Examiner,
    readonly pool: ExaminerPool | undefined,
    readonly options: DoubtOptions,
    readonly deadline: number,
  ) {
    this.#members = [own]
    this.#size = Math.min(options.threads ?? availableParallelism(), pool?.maxThreads ?? 1)
  }

  /** Runs the jobs in their order, one for each thread at a time. */
  async run(jobs: readonly Job[]): Promise<void> {
    const busy = new Map<object, Promise<unknown>>()
    for (const [index, job] of jobs.entries()) {
      await pause()
      const idle = () => this.#members.findLast((each) => !busy.has(each) && !each.thread?.isClosed)
      while (!idle()) await Promise.race(busy.values())
      const member = idle()!
      const examine: Examine = (task) => {
        this.#recruit(jobs.length - index - 1)
        return this.#examine(member, task)
      }
      const done = job(examine).then(() => busy.delete(member))
      // A failed job stays in `busy`, where the next wait finds it.
      done.catch(() => {})
      busy.set(member, done)
    }
    await Promise.all(busy.values())
  }

  get #secondsLeft(): number {
    return this.options.signal?.aborted ? 0 : (this.deadline - now()) / 1000
  }

  /** @param waiting number of jobs that no thread has taken yet */
  #recruit(waiting: number): void {
    if (this.#hasHelpers || this.#size === 1 || this.#secondsLeft <= 0) return
    // CPU time, because a busy host has no processor to spare.
    const spent = this.#stopwatch.countedFor({})
    if (spent < worthThreadsSeconds || (waiting * spent) / this.counts.checks < threadStartSeconds) return
    this.#hasHelpers = true
    // The others do the work of a thread that cannot start.
    for (const helper of this.pool!.start(this.#size - 1))
      helper.then(
        (ready) => this.#members.push(memberOf(ready)),
        () => {},
      )
  }

  async #examine(member: Member, task: Task): Promise<Result> {
    const { counts } = this
    const { memory = defaultMemory, threads, reductions } = this.options
    const left = this.#secondsLeft
    // No single search may use up the time of all others.
    const seconds = Math.min(left, task.options.seconds ?? left, (this.deadline - this.#stopwatch.startedAtMs) / 4000)
    const shares = { memory: memory / this.#size, threads: this.#size > 1 ? 1 : threads }
    const options = {
      ...task.options,
      ...shares,
      ...(!task.options.order && { reductions }),
      ...(Number.isFinite(seconds) && { seconds }),
    }
    const result = left > 0 ? await member.examine({ ...task, options }) : outOfTime
    // More time for the doubt would not help a task that has run into a limit of its own.
    const isShortOfTime = result.text === outOfTime.text && seconds !== task.options.seconds
    counts.isCut ||= isShortOfTime || this.options.signal?.aborted === true
    counts.distinct += result.distinct ?? 0
    if (result.distinct !== undefined) counts.checks++
    else if (result.outcome === 'violated') counts.replayed++
    return result
  }
}
