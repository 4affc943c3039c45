/** Nodes that stop and start: crashes and restarts, and nodes that leave and join. */

import type { Fault } from '../../../../protocols/model/index.js'
import { refuseUnnoticedCrash } from '../../../../protocols/model/roles/asyncRoles.js'
import { ActionKind, type Model } from '../../../engine/semantics/index.js'
import type { Judging } from '../judging/judging.js'
import { Counter } from '../metrics/counters.js'
import { OptionError, type Setting } from '../setting.js'
import type { ConnectedWorld, Traffic } from './traffic.js'
import type { World } from './world.js'

/** The part of `Run` that `Presence` uses. */
interface PresenceWorld extends World, Pick<ConnectedWorld, 'choices' | 'log' | 'meter' | 'isAbsent' | 'apply'> {
  readonly ended: string | undefined
  readonly traffic: Traffic
  readonly judging: Judging
  readonly faults: { moved(node: number): void }
  /** Removes the timers of a node, and puts the node into a state in which it is down. */
  takeDown(node: number, local: number): void
}

export class Presence {
  constructor(readonly run: PresenceWorld) {}

  /**
   * Lets a node crash.
   *
   * @returns index of the state that the crash has left
   */
  crash(
    node: number,
    { survives, afterSends, losesSent = afterSends === undefined }: Extract<Fault, { fault: 'crash' }>,
  ): number {
    const { run } = this
    const local = run.steps.interned(node)
    const { model } = run.memory
    refuseUnnoticedCrash(model.protocol, model.nodes[node].id)
    const after = model.localStates.crashes(local)
    const which = Math.min(survives ?? newestSurvivor(model, local, after), after.length - 1)
    run.traffic.crashed(node)
    run.log.note(ActionKind.crash, run.now, node, which)
    run.log.recorded?.push({ at: run.now, type: 'crash', node, survives: which })
    run.takeDown(node, after[which])
    run.traffic.sockets?.afterCrash(node)
    run.meter?.present(node, false)
    run.meter?.count(Counter.crashes)
    run.judging.judge(ActionKind.crash, node, which)
    if (losesSent && !run.ended) run.traffic.loseSentBy(node)
    return which
  }

  restart(node: number): void {
    this.#start(node, 'restart')
    this.run.traffic.release(node)
  }

  /** An absent node joins. */
  join(node: number): void {
    this.#start(node, 'join')
    this.changed(node)
  }

  /** Removes a node, even a crashed one. This does not count as a crash. */
  leave(node: number): void {
    const { run } = this
    if (run.traffic.sockets)
      throw new OptionError('With `network.connections`, no node can leave or join. Let it crash and restart instead.')
    run.log.note(ActionKind.leave, run.now, node, 0)
    run.log.recorded?.push({ at: run.now, type: 'leave', node })
    run.takeDown(node, run.memory.model.localStates.left(run.steps.interned(node)))
    this.changed(node)
    run.judging.judge(ActionKind.leave, node, 0)
  }

  /** Lets a node carry out an order to start or to leave. @param deliver gives the order to the node */
  obey(node: number, deliver: () => void): void {
    const { run } = this
    const { up, isAbsent } = run.memory.model.localStates.all[run.state[node]]
    deliver()
    if (up !== run.isUp(node) || isAbsent !== run.isAbsent(node)) this.changed(node)
  }

  /** Bookkeeping after a node has joined or left. */
  changed(node: number): void {
    const { run } = this
    run.meter?.present(node, run.isUp(node))
    run.faults.moved(node)
    if (run.isAbsent(node)) run.traffic.crashed(node)
    run.traffic.release(node)
  }

  #start(node: number, type: 'restart' | 'join'): void {
    const kind = ActionKind[type]
    const { run } = this
    run.meter?.present(node, true)
    const step = run.choices.drawn(node, run.memory.model.localStates.restart(run.state[node]))
    run.log.note(kind, run.now, node, 0)
    run.log.recorded?.push({ at: run.now, type, node })
    run.apply(node, step, kind, node, 0)
  }
}

/**
 * Index in `after` of the state in which no durable data is lost; 0 if there is none.
 *
 * @param local state before the crash
 * @param after states that the crash can leave
 */
function newestSurvivor({ localStates, values, nodes }: Model, local: number, after: readonly number[]): number {
  if (after.length === 1) return 0
  const { durable } = nodes[localStates.all[local].node]
  const durableOf = (of: number) =>
    values.of(durable.map((key) => (localStates.all[of].context as Record<string, unknown>)[key])).key
  return Math.max(
    0,
    after.findIndex((each) => durableOf(each) === durableOf(local)),
  )
}

/**
 * Indices of the nodes that start absent: the protocol declares them so, or their first entry in the timeline is a
 * join, or a leave at time 0.
 */
export function absentNodes({ entries, recorded, names, protocol }: Setting): ReadonlySet<number> {
  const moves = [
    ...entries.flatMap(({ moment, command }) => {
      if (command.kind !== 'join' && command.kind !== 'leave') return []
      const time = moment.kind === 'at' ? moment.time : Number.POSITIVE_INFINITY
      return [{ joins: command.kind === 'join', who: command.who as unknown, time }]
    }),
    ...recorded.flatMap((fault) =>
      fault.fault === 'join' || fault.fault === 'leave'
        ? [{ joins: fault.fault === 'join', who: fault.node as unknown, time: fault.at }]
        : [],
    ),
  ].sort((a, b) => (a.time === b.time ? 0 : a.time - b.time))
  return new Set(
    names.flatMap((own, node) => {
      if (protocol.membership?.absent?.some((name) => own.includes(name))) return [node]
      const first = moves.find(({ who }) => own.includes(who as string))
      return first && (first.joins || first.time === 0) ? [node] : []
    }),
  )
}
