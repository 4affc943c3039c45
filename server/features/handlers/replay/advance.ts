/**
 * One step of a handler. Runs are independent, and each is replayed alone, until one changes the node's memory. From
 * then on they are replayed together, in the order of their steps.
 */
import { inspect } from 'node:util'
import { isMarkedRefusal } from '../../../../protocols/model/refusal.js'
import type {
  Advanced,
  Handler,
  NodeMemory,
  NodeOfRuns,
  Recording,
  SavedMemory,
} from '../../../../protocols/model/roles/asyncRuntime.js'
import { appendTo, getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { perCheck } from '../../../engine/code/perCheck.js'
import type { Cell } from '../../../engine/confinement/outside/cells.js'
import type { Differences, OutsideState } from '../../../engine/confinement/outside/outsideState.js'
import { ImpureError } from '../../../engine/confinement/values/purity.js'
import { type Sources, sourcesOfNode } from '../../../engine/confinement/values/running.js'
import { ClientState } from './clientState.js'
import { stacksIn, stacksOf } from './inspection.js'
import { KnownReplays } from './knownReplays.js'
import { idOf, type Log, logOfNode, logOfRun, stepsOf, untouched, withStep } from './logs.js'
import { Process } from './process.js'
import { noteOfReach } from './reach.js'
import { describe, Stalled } from './replay.js'
import { SharedReplays } from './sharedReplays.js'
import { type WatchedCode, watching } from './watchedCode.js'

const clientStates = new WeakMap<OutsideState, ClientState>()
/** By node of a model, which keeps what the first replay has noted. */
const knownReplays = new WeakMap<Sources, Map<Handler, KnownReplays>>()
/** By handler, and then by all that a replay sees apart from its recording: the node, and the kind of time. */
const sharedReplays = perCheck(() => new WeakMap<Handler, Map<string, SharedReplays>>())
const printed = perCheck(() => new Set<string>())

export function advance(handler: Handler, run: Recording, node: string, time: string, state?: NodeOfRuns): Advanced {
  // A prefix makes the node store its counter of calls, and take every step through XState.
  sourcesOfNode()?.names.prefixes.add('$call')
  if (state?.memory) return new Step(handler, run, node, state).take().advanced
  const advanced = advanceAlone(handler, run, node, time)
  const others = state?.runs.filter((each) => idOf(each) !== idOf(run)) ?? []
  if (!advanced.memory || others.length === 0) return advanced
  // No earlier step has changed anything, so any order of them is as good as the real one.
  const steps = [...others, run].flatMap(stepsOf)
  return { ...advanced, memory: { ...untouched, steps, ended: isOver(advanced) ? [asEnded(run, advanced)] : [] } }
}

function advanceAlone(handler: Handler, run: Recording, node: string, time: string): Advanced {
  const sources = sourcesOfNode()
  const replay = () => new Step(handler, run, node).take()
  if (!sources || sources.substitutions.isShown) return replay().advanced
  const ofNode = getOrMake(knownReplays, sources, () => new Map<Handler, KnownReplays>())
  const ofHandler = getOrMake(sharedReplays(), handler, () => new Map<string, SharedReplays>())
  const watch = () => watching(handler, (watched) => watched?.run(() => {}))
  const shared = getOrMake(ofHandler, `${node} ${time}`, () => new SharedReplays(watch))
  return getOrMake(ofNode, handler, () => new KnownReplays()).get(run, replay, sources.substitutions, shared)
}

const isOver = ({ open, isBlocked }: Advanced): boolean => open.length === 0 && !isBlocked

const asEnded = ({ id, event }: Recording, { history }: Advanced): Recording => ({ id, event, history })

class Step {
  readonly #log: Log
  #process: Process | undefined

  /** @param state is set if the node's runs share memory */
  constructor(
    readonly handler: Handler,
    readonly run: Recording,
    readonly node: string,
    readonly state?: NodeOfRuns,
  ) {
    this.#log = state ? withStep(logOfNode(state), run) : logOfRun(run)
  }

  take(): { advanced: Advanced; hasPrinted: boolean } {
    const { handler, run, node, state } = this
    const substitutions = sourcesOfNode()?.substitutions
    if (!handler.mayFail) substitutions?.note({ kind: 'reliableCalls' })
    try {
      const advanced = watching(handler, (watched) => this.#replay(watched))
      if (advanced.isBlocked && !advanced.memory) throw this.#stalled()
      this.#refuseLoops(advanced)
      // A handler without services may stand for a system that always fails.
      if (Object.keys(handler.services).length > 0)
        substitutions?.record(noteOfReach(advanced, this.#process!.runs.get(idOf(run))!.thrown))
      return { advanced, hasPrinted: this.#process!.host.prints.length > 0 }
    } catch (error) {
      if (isMarkedRefusal(error) && this.#process?.execution.hasDrivers)
        place(error as Error, () => stacksIn({ handler, log: this.#log, node, state }))
      throw error
    } finally {
      this.#print()
    }
  }

  /** A check takes the same step in many states, and more than once in each. */
  #print(): void {
    const prints = this.#process?.host.prints ?? []
    if (prints.length === 0) return
    const text = inspect([this.node, this.run.history.length, ...prints.map(({ args }) => args)], { depth: 6 })
    if (sourcesOfNode() && printed().has(text)) return
    printed().add(text)
    for (const { print } of prints) print()
  }

  #replay(watched: WatchedCode | undefined): Advanced {
    const { handler, run, node, state } = this
    const outside = watched?.state
    const clientState = outside && getOrMake(clientStates, outside, () => new ClientState(handler, outside))
    const process = new Process(handler, this.#log, node, clientState)
    this.#process = process
    if (!watched) return process.run().get(idOf(run))!
    const load = () => state && watched.memory.load(state.memory!.saved)
    let changed: readonly Cell[] = []
    const work = (changes: () => Differences): Advanced => {
      const all = process.run(load)
      changed = changes().cells
      if (!state && changed.length === 0) return all.get(idOf(run))!
      const memory = this.#memoryAfter(all, () => watched.memory.save(changed))
      return { ...all.get(idOf(run))!, memory, ...(state && { together: together(process, all) }) }
    }
    const runAgain = () => unlessThrown(() => new Process(handler, process.longerLog, node).run(load))
    const advanced = watched.runWithMemory(work, runAgain)
    watched.memory.refuseOutsiders(changed, sourcesOfNode()?.options.protocol)
    return advanced
  }

  #memoryAfter(all: ReadonlyMap<number, Advanced>, save: () => SavedMemory | undefined): NodeMemory | undefined {
    const { runs, steps } = this.#log
    const over = runs.filter((each) => isOver(all.get(idOf(each))!)).sort((a, b) => idOf(a) - idOf(b))
    const saved = over.length === runs.length ? save() : undefined
    if (saved) return saved.cells.length > 0 ? { ...untouched, saved } : undefined
    // An idle tick is taken out of the history again.
    const isIdle = all.get(idOf(this.run))!.history.length < this.run.history.length
    return {
      saved: (this.state?.memory ?? untouched).saved,
      steps: isIdle ? steps.slice(0, -1) : steps,
      ended: over.map((each) => asEnded(each, all.get(idOf(each))!)),
    }
  }

  /** A promise does not say who waits for it, so the error points to the last `await` that has ended. */
  #stalled(): Error {
    const { handler, run, node } = this
    const [error, last] = [new Stalled(), run.history.at(-1)]
    if (last && 'settles' in last)
      error.stack = stacksOf(handler, { ...run, history: run.history.slice(0, -1) }, node).get(last.settles)
    return error
  }

  #refuseLoops({ memory }: Advanced): void {
    const { handler, node, state } = this
    const log = this.#process!.longerLog
    const long = log.runs.find(
      ({ history }) => history.filter((entry) => 'method' in entry || 'sleepMs' in entry).length > handler.maxAwaits,
    )
    if (long) throw endlessLoop(handler, long, stacksIn({ handler, log, node, state }).get(idOf(long))!)
    if (memory && memory.ended.length > maxEndedRuns) throw endlessLog()
  }
}

function together(process: Process, all: ReadonlyMap<number, Advanced>): Advanced['together'] {
  const ids = new Set([...process.ended.map(({ runId }) => runId), ...[...all.keys()].sort((a, b) => a - b)])
  return { runs: [...ids].map((id) => ({ ...all.get(id)!, id })), begun: process.begun }
}

/** A stand-in may refuse below an ORM, when the application's line is no longer on the stack. */
function place(refused: Error, replayWithLines: () => unknown): void {
  try {
    replayWithLines()
  } catch (error) {
    if (error instanceof Error && error.message === refused.message) refused.stack = error.stack
  }
}

/** The error points to the line that has made the most calls. */
function endlessLoop({ maxAwaits }: Handler, { history }: Recording, stacks: ReadonlyMap<number, string>): Error {
  const byStack = new Map<string, number[]>()
  for (const [at, stack] of stacks) appendTo(byStack, stack, at)
  const [[stack, [at]]] = [...byStack].sort(([, one], [, other]) => other.length - one.length)
  const error = new ImpureError(
    `one run of the handler has more than ${maxAwaits} calls and sleeps: a loop ${describe(history[at])} ` +
      'again and again, and each round is a new state. Limit its rounds, make one round the handler and set ' +
      '`repeatMs`, or let the service wait with this.waitUntil(...). If the loop does end, raise `maxAwaits`.',
  )
  return Object.assign(error, { stack })
}

/** Each step replays them all. */
const maxEndedRuns = 100

const endlessLog = (): Error =>
  new ImpureError(
    `more than ${maxEndedRuns} runs have shared the memory of this node, and each is part of its state. A check ` +
      'forgets them only when no run is under way, and the memory holds no new function, client or pending promise. ' +
      'Limit the runs, or make such objects while the module loads.',
  )
