/**
 * Lets the events of a run happen in an order that the caller chooses. The queue of the run, which has a virtual time
 * for every message and timer, is not used.
 */
import type { EventObject } from 'xstate'
import { actionName } from '../../../common/report/trace/actions.js'
import type { NodeState, TraceStep } from '../../../common/report/trace/trace.js'
import { fromJson } from '../../../common/util/json.js'
import { keyOf } from '../../../engine/following/index.js'
import { narratorOf } from '../../../engine/traces/index.js'
import type { Choices } from '../chance/choices.js'
import type { Traffic } from './traffic.js'
import type { FaultableWorld, OpenWorld } from './world.js'

/** The part of `Run` that can be directed. */
export interface DirectedRun extends OpenWorld, Pick<FaultableWorld, 'inflict'> {
  now: number
  readonly ended: string | undefined
  readonly traffic: Traffic
  readonly choices: Choices
  fire(node: number, timer: number): void
  lie(node: number, to: number, message: EventObject): void
}

/** Fault id of the partition that a trace applies. */
const cut = 'partition of the trace'

/** A message in flight. */
export interface MessageInFlight {
  /** Its slot in `Flights`, which may be reused after the delivery. */
  readonly slot: number
  readonly from: number
  readonly to: number
  readonly message: EventObject
}

export class Directed {
  constructor(readonly run: DirectedRun) {}

  get messages(): readonly MessageInFlight[] {
    const { run } = this
    const { envelope } = run.traffic.flights
    return [...run.traffic.flights.slots()].flatMap((slot) => {
      // A negative envelope id marks a queued input, not a message.
      if (envelope[slot] < 0) return []
      const { from, to, sent } = run.memory.model.envelopes.all[envelope[slot]]
      return [{ slot, from, to, message: sent }]
    })
  }

  /**
   * Takes a step of a trace. The passing of time is left to the caller.
   *
   * @param slots of the trace's messages that are in flight, by their ids
   * @returns whether the step is possible
   */
  take({ action, nodes, sent, chosen }: TraceStep, slots: Map<string, number>): boolean {
    const { run } = this
    const { model } = run.memory
    run.choices.wanted = chosen
    const numberOf = (id: string) => model.nodes.findIndex((node) => node.id === id)
    switch (action.type) {
      case 'deliver':
      case 'duplicate': {
        const slot = slots.get(action.message)
        if (action.type === 'deliver') slots.delete(action.message)
        return slot !== undefined && this.deliver(slot, action.type === 'duplicate')
      }
      case 'lose': {
        const slot = slots.get(action.message)
        slots.delete(action.message)
        // If a program never sent the message, there is nothing to lose, and the step still succeeds.
        if (slot === undefined) return true
        if ('node' in action) this.#turnAway(slot)
        else run.traffic.intercept(slot)
        return true
      }
      case 'timer':
        return this.#fire(numberOf(action.node), action.timer, nodes[action.node])
      case 'input':
        return run.give(numberOf(action.node), fromJson(action.event) as EventObject)
      case 'crash': {
        const { node, leaves } = action
        const after = model.localStates.crashes(run.steps.interned(numberOf(node)))
        const survives = after.findIndex((local) => this.looksLike(local, nodes[node]))
        if (leaves) run.inflict({ fault: 'leave', node })
        // The later steps say which messages are lost.
        else run.inflict({ fault: 'crash', node, losesSent: false, ...(survives >= 0 && { survives }) })
        return true
      }
      case 'restart':
        run.inflict({ fault: actionName(action), node: action.node })
        return true
      case 'partition':
        run.inflict({ fault: 'cut', id: cut, links: action.blocked })
        return true
      case 'heal':
        run.inflict({ fault: 'mend', id: cut })
        return true
      case 'byzantine':
        for (const { event } of sent)
          run.lie(numberOf(action.node), numberOf(action.to), fromJson(event) as EventObject)
        return true
      case 'disconnect':
        run.traffic.sockets?.disconnect(numberOf(action.between[0]), numberOf(action.between[1]))
        return run.traffic.sockets !== undefined
      case 'tick':
      case 'stabilise':
      case 'event':
        return true
    }
  }

  /** Has a local state the value and the context that a trace shows? */
  looksLike(local: number, shown: NodeState | undefined): boolean {
    const { value, context } = narratorOf(this.run.memory.model).state(this.run.memory.model, local)
    return keyOf(value, context) === keyOf(shown?.value, shown?.context)
  }

  /**
   * Delivers a message.
   *
   * @param stays whether a copy of the message stays in flight, in the same slot
   * @returns whether the receiver takes the message
   */
  deliver(slot: number, stays: boolean): boolean {
    const { traffic, now } = this.run
    const { flights } = traffic
    let delivered = slot
    if (stays) {
      delivered = flights.add(flights.envelope[slot], flights.to[slot], now)
      this.run.setting.watchers.causalities?.copied(delivered, slot)
      flights.otherCopy[delivered] = slot
      flights.otherCopy[slot] = delivered
    }
    const version = flights.version[delivered]
    traffic.arrive(delivered)
    return flights.version[delivered] !== version
  }

  lose(slot: number): void {
    this.run.traffic.lose(slot)
  }

  #turnAway(slot: number): void {
    const { traffic, memory } = this.run
    const { from, to } = memory.model.envelopes.all[traffic.flights.envelope[slot]]
    const { refuse } = traffic.stations[to]
    traffic.lose(slot)
    if (refuse !== undefined) this.run.give(to, { type: refuse, from: memory.model.nodes[from].id } as EventObject)
  }

  /**
   * @param after tells timers of one name apart, such as the values with which a promise may resolve
   * @returns whether the node has the timer
   */
  #fire(node: number, name: string, after: NodeState | undefined): boolean {
    const { localStates } = this.run.memory.model
    const local = this.run.steps.interned(node)
    const named = localStates.all[local].timers.flatMap((timer, index) => (timer.name === name ? index : []))
    const leadsThere = (timer: number) => {
      const { next } = this.run.choices.drawn(node, localStates.onTimer(local, timer))
      return after ? this.looksLike(next, after) : next === local
    }
    const timer = (named.length > 1 ? named.find(leadsThere) : undefined) ?? named[0]
    if (timer !== undefined) this.run.fire(node, timer)
    return timer !== undefined
  }
}
