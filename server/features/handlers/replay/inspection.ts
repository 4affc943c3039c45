/** Replays that only look: for the lines of calls, and for the values in a node's memory. */
import type { Handler, NodeOfRuns, Recording } from '../../../../protocols/model/roles/asyncRuntime.js'
import { unlessThrown } from '../../../common/util/errors.js'
import type { JsonValue } from '../../../common/util/json.js'
import { toJson } from '../../../common/util/json.js'
import type { Origin } from '../../../engine/code/graph/summary.js'
import type { Differences } from '../../../engine/confinement/outside/outsideState.js'
import { Lines } from './lines.js'
import { idOf, type Log, logOfNode, logOfRun } from './logs.js'
import { Process } from './process.js'
import { shownValue } from './shownMemory.js'
import { latestWatcherOf } from './watchedCode.js'

interface Replayable {
  readonly handler: Handler
  readonly log: Log
  readonly node: string
  readonly state: NodeOfRuns | undefined
}

/** @param look sees the memory as the log leaves it */
function replay({ handler, log, node, state }: Replayable, lines?: Lines, look?: (changes: Differences) => void): void {
  const watched = latestWatcherOf(handler)
  const run = () =>
    new Process(handler, log, node, undefined, lines).run(
      () => state?.memory && watched?.memory.load(state.memory.saved),
    )
  if (!watched) return void run()
  const work = (changes: () => Differences): void => {
    run()
    look?.(changes())
  }
  watched.runWithMemory(work, () => unlessThrown(run))
}

/** The stack of each call and sleep, by its run, and then by its index in the history. */
export function stacksIn(replayable: Replayable): Lines['stacks'] {
  const lines = new Lines()
  replay(replayable, lines)
  return lines.stacks
}

/** The stack of each call and sleep of a run, by its index in the history. @param state has that run */
export function stacksOf(handler: Handler, run: Recording, node: string, state?: NodeOfRuns): Map<number, string> {
  const log = state?.memory ? logOfNode(state) : logOfRun(run)
  return stacksIn({ handler, log, node, state }).get(idOf(run)) ?? new Map()
}

type Variables = Record<string, JsonValue>

/** The variables that a node has changed, with their values now and at first. */
export function shownMemoryOf(
  handler: Handler,
  node: string,
  state: NodeOfRuns,
): { readonly now: Variables; readonly first: Variables } | undefined {
  const roots = latestWatcherOf(handler)?.state.roots
  let origins: Origin[] = []
  const read = (): Variables =>
    Object.fromEntries(origins.map((origin) => [origin.variable, toJson(shownValue(roots?.get(origin)?.()))]))
  let now: Variables = {}
  replay({ handler, log: logOfNode(state), node, state }, undefined, ({ cells }) => {
    origins = cells.map(({ origin }) => origin)
    now = read()
  })
  return origins.length > 0 ? { now, first: read() } : undefined
}
