/**
 * Refuses state that is kept in a client. A program shares one client among its runs, but each replay makes a new one.
 * These behave alike only if the client never changes.
 */

import type { Handler } from '../../../../protocols/model/roles/asyncRuntime.js'
import { pointingTo } from '../../../engine/code/graph/summary.js'
import { type Depth, OutsideState } from '../../../engine/confinement/outside/outsideState.js'
import { ImpureError } from '../../../engine/confinement/values/purity.js'
import { originalOf } from './knownMembers.js'

export class ClientState {
  /** By service. Reading closures is slow, so it is repeated only if those of the first client have held something. */
  readonly #depths = new Map<string, Depth>()

  constructor(
    readonly handler: Handler,
    readonly outside: OutsideState,
  ) {}

  /** Begins to watch a new client. @returns a function that throws if it has changed */
  watch(service: string, client: unknown, stubs: object): () => void {
    const { handler, outside } = this
    const make = handler.services[service].client
    const ours = new Set<unknown>(Object.values(stubs))
    const select = (value: object) => (ours.has(value) || outside.reached.has(value) ? undefined : originalOf(value))
    const watchAs = (depth: Depth): OutsideState =>
      new OutsideState({ depth, select, ignore: handler.ignore }).add([client, stubs], {
        variable: service,
        user: make ?? handler.run,
      })
    // The client of a ready-made store is meant to be the session of one run.
    const depth = make && handler.functions.includes(make) ? this.#depths.get(service) : 'surface'
    const state = watchAs(depth ?? 'closures')
    if (!depth) {
      const needsClosures = state.watchesVariables || state.reached.size > watchAs('properties').reached.size
      this.#depths.set(service, needsClosures ? 'closures' : 'properties')
    }
    for (const name of state.unwatched) outside.unwatched.add(name)
    return () => {
      const [origin] = state.changes()
      if (origin) throw pointingTo(origin, statefulClient(service, `changes "${origin.variable}"`, origin.variable))
    }
  }
}

/** @param ignorable the name with which `ignore` allows it */
export const statefulClient = (service: string, does: string, ignorable: string): Error =>
  new ImpureError(
    `the client of ${service} keeps state: it ${does}. Each run gets a new client, so a check would miss what runs ` +
      'share through it. Keep that state in an object outside of `client`, which the runs of a node share. If no run depends on what another leaves there, give ' +
      `fromAsync() the option ignore: ['${ignorable}'].`,
    { kind: 'ignoreVariable', variable: ignorable },
  )
