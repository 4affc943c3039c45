/** `play(protocol)`: begins a run that the reader watches and steers. */
import {
  type Machines,
  type Protocol,
  ProtocolError,
  type SimulationOptions,
} from '../../../../protocols/model/index.js'
import { traitsOf } from '../../../common/report/propertyKinds.js'
import type { Frame, Pace } from '../../../common/report/simulation/frame.js'
import { Packing } from '../../../common/report/simulation/parts.js'
import type { Intervention, Playback } from '../../../common/report/simulation/playback.js'
import type { SimulationReport } from '../../../common/report/simulation/simulation.js'
import { toJson } from '../../../common/util/json.js'
import { holdingPatches, inTask } from '../../../engine/confinement/index.js'
import { declaredNames } from '../../../engine/properties/index.js'
import { placed } from '../../../engine/semantics/index.js'
import { lanesOf, namedStatesOf } from '../../../engine/traces/index.js'
import { mergedOptions, type Options } from '../setting.js'
import { validateSimulation } from '../validation.js'
import { LiveRun } from './liveRun.js'

/** Options of `play`: those of `simulate` that describe the world of one run. */
export type PlayOptions<R extends Machines = Machines, P extends string = string> = Omit<
  SimulationOptions<R, P>,
  (typeof notForPlay)[number]
>

const notForPlay = [
  ...(['runs', 'threads', 'cluster', 'guided', 'failFast', 'until', 'stop', 'expect'] as const),
  ...(['shrink', 'shortest', 'sample', 'metrics', 'signal'] as const),
] as const

/** Limits of the recording. It also shows the typical times, and which values change. */
const maxRecorded = { frames: 80, parts: 10_000 }
const maxKeys = 3
const empty = /^(?:0|null|undefined|false|""|\[\]|\w*\{\})$/

/** Equal timers would run out in the same microsecond forever, which no real clocks do. */
const driftingClock = { clock: { drift: { min: -0.1, max: 0.1 } } }

/**
 * Plays one simulated run. In a notebook, the output of the cell is a live cluster: you can crash nodes, fire timers,
 * lose messages and split the network, while the properties are watched.
 *
 * Without a `workload`, only you give inputs. If the timing is asynchronous and the options have no `nodes`, the clocks
 * of a role's nodes differ in speed by up to a tenth, so that their timers do not run in step.
 *
 * @returns the beginning of the run
 * @throws ProtocolError if the protocol, a machine or an option is faulty
 * @example await play(raft)
 */
export const play = <R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  options: PlayOptions<NoInfer<R>, NoInfer<P>> = {},
): Promise<Playback> => playWith(() => '', protocol as unknown as Protocol, options as Options)

/** @param register returns the id by which the view asks for more of the run */
export async function playWith(
  register: (live: LiveRun) => string,
  protocol: Protocol,
  options: Options,
): Promise<Playback> {
  const callers = new Error().stack ?? ''
  try {
    const live = liveRunOf(protocol, options)
    return await holdingPatches(() => inTask(() => playbackOf(live, register(live))))
  } catch (error) {
    throw error instanceof ProtocolError ? placed(error, protocol.declaredAt, callers) : error
  }
}

/** @throws ProtocolError for an invalid option */
export function liveRunOf(protocol: Protocol, options: Options): LiveRun {
  const given = mergedOptions(protocol, options)
  validateSimulation(protocol, given, notForPlay)
  const several = Object.entries(protocol.nodes).filter(([, { count = 1 }]) => count > 1)
  const drifts = protocol.timing.kind === 'asynchronous' && !given.nodes && !given.delays && several.length > 0
  const added: Options = {
    ...(given.workload === undefined && { workload: [] }),
    ...(drifts && { nodes: Object.fromEntries(several.map(([role]) => [role, driftingClock])) }),
  }
  return new LiveRun(protocol, { ...given, ...added }, added)
}

/** The run that the report of a simulation shows. @param options result of `mergedOptions` */
export function shownRunOf(protocol: Protocol, options: Options, { run, asked }: SimulationReport): LiveRun {
  const added: Options = {
    ...(asked > 1 && { runs: 1, seed: run.seed }),
    ...(options.guided && { guided: false }),
    ...(run.chaos && { chaos: run.chaos as Options['chaos'] }),
  }
  return new LiveRun(protocol, { ...options, ...added, signal: undefined }, added)
}

export function playbackOf(live: LiveRun, session: string): Playback {
  const { protocol, options } = live
  const interventions = (options.interventions ?? []).map((each) => toJson(each) as Intervention)
  const packing = new Packing()
  const frames: Frame[] = []
  const packed: number[] = []
  for (let at: number | undefined = 0; at !== undefined && frames.length < maxRecorded.frames;) {
    const frame = live.show({ at, interventions })
    frames.push(frame)
    // Packing does not know `undefined`.
    packed.push(packing.add(JSON.parse(JSON.stringify(frame))))
    at = packing.parts.length < maxRecorded.parts ? frame.next : undefined
  }
  const nodes = live.frames.nodes.map((node, _, all) => {
    const places = [...all.keys()].filter((place) => all[place].role === node.role)
    return node.count ? node : { ...node, keys: tellingKeys(protocol, frames, places) }
  })
  const watched = declaredNames(protocol).filter((name) => {
    const { isGoal, decidedBy } = traitsOf(protocol.properties[name].kind)
    return !isGoal && decidedBy !== 'path'
  })
  return {
    type: 'playback',
    version: 1,
    protocol: protocol.name,
    session,
    cast: { nodes, stateOrder: lanesOf(protocol).stateOrder, namedStates: namedStatesOf(protocol), watched },
    pace: paceOf(protocol, frames),
    interventions,
    recording: { parts: packing.parts, frames: packed },
  }
}

/** The keys of a role's context that change come first, then those that a property mentions, and then those still empty. */
function tellingKeys({ properties }: Protocol, frames: readonly Frame[], places: readonly number[]): string[] {
  const functions = Object.values(properties).flatMap((each) => Object.values(each))
  const words = new Set(functions.flatMap((each) => (typeof each === 'function' ? String(each).split(/\W+/) : [])))
  const first = frames[0].nodes[places[0]].values
  const textsOf = (key: string, place: number) => new Set(frames.map(({ nodes }) => nodes[place].values[key]))
  const rankOf = (key: string) =>
    4 * Number(places.some((place) => textsOf(key, place).size > 1)) +
    2 * Number(words.has(key)) +
    Number(empty.test(first[key]))
  const keys = Object.keys(first).filter((key) => !['id', 'peers', 'nodes'].includes(key))
  const ranks = new Map(keys.map((key) => [key, rankOf(key)]))
  return keys
    .filter((key) => ranks.get(key))
    .sort((one, other) => ranks.get(other)! - ranks.get(one)!)
    .slice(0, maxKeys)
}

function paceOf({ timing }: Protocol, frames: readonly Frame[]): Pace {
  const median = (all: readonly number[]) => {
    const sorted = all.filter((each) => each > 0).sort((one, other) => one - other)
    return sorted.at(sorted.length >> 1)
  }
  const latencies = frames.flatMap(({ messages }) => messages.map(({ sent, due = sent }) => due - sent))
  const timers = frames.flatMap(({ nodes }) => nodes.flatMap((node) => node.timers))
  return {
    latency: median(latencies) ?? (timing.kind === 'asynchronous' ? 3 : timing.delta / 2),
    timer: median(timers.map(({ span }) => (span ? span[1] - span[0] : 0))),
  }
}
