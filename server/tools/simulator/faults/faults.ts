/**
 * Applies faults to a run. Each fault has the plain form in which a timeline records it, so that it can be repeated.
 */

import type { EventObject } from 'xstate'
import type { Fault, Link, TimedFault } from '../../../../protocols/model/index.js'
import type { FaultBand } from '../../../common/report/simulation/spans.js'
import type { EventLog } from '../record/eventLog.js'
import type { Film } from '../record/film.js'
import type { Timers } from '../run/clocks.js'
import type { Presence } from '../run/presence.js'
import { toMicros, toMillis } from '../run/time.js'
import type { Traffic } from '../run/traffic.js'
import type { OpenWorld } from '../run/world.js'
import { OptionError } from '../setting.js'

/** The part of `Run` that faults use. */
interface FaultTarget extends OpenWorld {
  readonly log: EventLog
  readonly film: Film | undefined
  readonly traffic: Traffic
  isAbsent(node: number): boolean
  readonly presence: Presence
  relink(): void
  fire(node: number, timer: number): void
  readonly timers: Timers
  lie(node: number, to: number, message: EventObject): void
}

type FaultOf<Kind extends Fault['fault']> = Extract<Fault, { readonly fault: Kind }>

export class Faults {
  /** All faults so far, in order. */
  readonly timeline: TimedFault[] = []
  readonly bands: FaultBand[] = []
  /** The nodes that have taken a step in which a crash could have come between two saves. */
  readonly haveSplitWrites = new Set<number>()
  readonly #numbers: ReadonlyMap<string, number>
  /** Time intervals of the faults that are still active, by the key that ends them. */
  readonly #open = new Map<string, FaultBand>()
  /** Crashes that wait for their nodes to send, by node. */
  readonly #armed = new Map<number, { sends: number; readonly strike: () => void }>()

  constructor(readonly run: FaultTarget) {
    this.#numbers = new Map(run.memory.model.nodes.map(({ id }, number) => [id, number]))
  }

  /** Applies a fault; see `FaultableWorld`. @throws OptionError if a node does not exist */
  inflict(fault: Fault, struck?: () => void): boolean {
    const before = this.timeline.length
    switch (fault.fault) {
      case 'crash':
        this.#crash(fault, struck)
        break
      case 'restart':
        this.#restart(fault)
        break
      case 'leave':
      case 'join':
        this.#joinOrLeave(fault)
        break
      case 'cut':
        this.#cut(fault)
        break
      case 'poison':
        this.#poison(fault)
        return fault.links.length > 0
      case 'mend':
      case 'cure':
        this.#restore(fault, [fault.id])
        break
      case 'heal': {
        const { ids } = this.run.traffic.links
        this.#restore(fault, ids)
        return ids.length > 0
      }
      case 'slow':
        this.#slow(fault)
        break
      case 'clockJump':
        this.#jump(fault)
        break
      case 'input':
        this.#note(fault)
        return this.run.give(this.#number(fault.node), fault.event, { onTaken: struck })
      case 'fire':
        this.#fire(fault)
        break
      case 'lose':
      case 'delay':
        this.#disturb(fault)
        break
      case 'lie':
        this.#addBand('lie', `${fault.node} lies to ${fault.to}`, [fault.node, fault.to])
        this.#note(fault)
        this.run.lie(this.#number(fault.node), this.#number(fault.to), fault.message)
    }
    return this.timeline.length > before
  }

  /** Called before a node sends a message. @returns false if the node has crashed instead */
  survivesSend(node: number): boolean {
    const armed = this.#armed.get(node)
    if (!armed || armed.sends-- > 0) return true
    armed.strike()
    return false
  }

  /** Called before a node completes a write in the middle of a step. @returns false if the node has crashed instead */
  survivesWrite(node: number): boolean {
    this.haveSplitWrites.add(node)
    return this.#armed.get(node)?.sends !== 0 || this.survivesSend(node)
  }

  #crash(fault: FaultOf<'crash'>, struck: (() => void) | undefined): void {
    const { run } = this
    const node = this.#number(fault.node)
    if (!run.isUp(node) || run.memory.model.nodes[node].byzantine) return
    const strike = (): number => {
      this.#armed.delete(node)
      const survives = run.presence.crash(node, fault)
      this.#begin(`crash ${fault.node}`, 'crash', `${fault.node} is down`, [fault.node])
      struck?.()
      return survives
    }
    if (fault.afterSends === undefined) {
      this.#note({ ...fault, survives: strike() })
      return
    }
    const { breaksOff, onlyAtSyncs } = run.memory.model.nodes[node]
    if (!breaksOff || (onlyAtSyncs && fault.afterSends > 0)) {
      throw new OptionError(
        `The timeline crashes ${fault.node} in the middle of a step (\`afterSends\`). Declare \`faults.crash\` with \`midStep: true\` for this node.`,
      )
    }
    this.#armed.set(node, { sends: fault.afterSends, strike })
    this.#note(fault)
  }

  #restart(fault: FaultOf<'restart'>): void {
    const node = this.#number(fault.node)
    if (this.run.isUp(node) || this.run.isAbsent(node)) return
    this.#note(fault)
    this.#finish(`crash ${fault.node}`)
    this.run.presence.restart(node)
  }

  #joinOrLeave(fault: FaultOf<'join' | 'leave'>): void {
    const node = this.#number(fault.node)
    if (this.run.isAbsent(node) !== (fault.fault === 'join')) return
    this.#note(fault)
    this.run.presence[fault.fault](node)
  }

  #cut(fault: FaultOf<'cut'>): void {
    const { id, links } = fault
    this.run.traffic.links.cut(id, this.#pairs(links), this.run.now)
    const alone = isolatedBy(links)
    this.#begin(id, 'cut', linksText(links), endsOf(links), alone ? [alone] : endsOf(links))
    this.#note(fault)
    this.run.relink()
  }

  #poison(fault: FaultOf<'poison'>): void {
    const { run } = this
    const { id, toxic, links } = fault
    run.traffic.links.poison(id, toxic, this.#pairs(links), run.now)
    if ((toxic.type === 'timeout' || toxic.type === 'reset') && (toxic.timeout ?? 0) > 0) {
      run.later(run.now + toMicros(toxic.timeout ?? 0), () => run.traffic.releaseAll())
    }
    const text = `${toxic.type} on ${linksText(links)}`
    this.#begin(id, 'poison', text, endsOf(links))
    if (links.length > 0) this.#recordChange(links[0][0], `${text}, from now on`)
    this.#note(fault)
  }

  /** Ends link cuts and toxics (faults on a link, as in Toxiproxy). @param ids their ids */
  #restore(fault: FaultOf<'mend' | 'cure' | 'heal'>, ids: readonly string[]): void {
    for (const id of ids) {
      this.run.traffic.links.restore(id)
      const band = this.#open.get(id)
      // The run itself records when cut links are healed.
      if (band?.fault === 'poison') this.#recordChange(band.nodes[0], `${band.text} is over`)
      this.#finish(id)
    }
    this.#note(fault)
    this.run.relink()
  }

  #slow(fault: FaultOf<'slow'>): void {
    const { node, factor, timers } = fault
    const number = this.#number(node)
    this.#finish(`slow ${node}`)
    this.run.traffic.stations[number].slowness = factor
    if (timers) this.run.timers.slow(number, factor)
    const text = `${node} is ${factor} times slower`
    if (factor !== 1) this.#begin(`slow ${node}`, 'slow', text, [node])
    this.#recordChange(node, factor === 1 ? `${node} is as fast as before` : `${text} from now on`)
    this.#note(fault)
  }

  #jump(fault: FaultOf<'clockJump'>): void {
    const { node, by } = fault
    const text = `${node}'s clock jumps ${Math.abs(by)} ms ${by < 0 ? 'back' : 'ahead'}`
    this.#addBand('clockJump', text, [node])
    this.#recordChange(node, text)
    this.#note(fault)
    this.run.timers.adjust(this.#number(node), (clocks) => clocks.jump(this.#number(node), toMicros(by)))
  }

  #fire(fault: FaultOf<'fire'>): void {
    const { run } = this
    const node = this.#number(fault.node)
    const { timers } = run.memory.model.localStates.all[run.state[node]]
    const spans = run.timers.spansOf(node)
    const dueOf = (place: number) => spans[place]?.[1] ?? Number.MAX_VALUE
    const named = [...timers.keys()].filter((place) => timers[place].name === fault.timer)
    if (named.length === 0) return
    this.#note(fault)
    run.fire(node, named.sort((one, other) => dueOf(one) - dueOf(other))[0])
  }

  #disturb(fault: FaultOf<'lose' | 'delay'>): void {
    const { traffic, memory } = this.run
    const [from, to] = [this.#number(fault.from), this.#number(fault.to)]
    const envelopeIn = (slot: number) => memory.model.envelopes.all[traffic.flights.envelope[slot]]
    const slot = traffic.oldestFirst
      .filter((each) => envelopeIn(each).from === from && envelopeIn(each).to === to)
      .filter((each) => envelopeIn(each).sent.type === fault.type)
      .at(fault.index ?? 0)
    if (slot === undefined || envelopeIn(slot).isNotice || traffic.queued.includes(slot)) return
    this.#note(fault)
    if (fault.fault === 'lose') traffic.intercept(slot)
    else traffic.delay(slot, toMicros(fault.by))
  }

  /** The faults that last, in words. */
  get inForce(): string[] {
    return [...this.#open.values()].map(({ text }) => text)
  }

  /** Updates a node's fault intervals when it becomes absent or present, for any reason. */
  moved(node: number): void {
    const { id } = this.run.memory.model.nodes[node]
    this.#finish(`crash ${id}`)
    if (this.run.isAbsent(node)) this.#begin(`leave ${id}`, 'leave', `${id} is absent`, [id])
    else this.#finish(`leave ${id}`)
  }

  /** Time intervals of all faults. Active ones end at the current time. */
  get current(): readonly FaultBand[] {
    const to = toMillis(this.run.now)
    return [...this.bands, ...[...this.#open.values()].map((band) => ({ ...band, to }))]
  }

  /** Closes the time intervals of all faults at the end of the run. */
  end(): void {
    for (const key of [...this.#open.keys()]) this.#finish(key)
  }

  #note(fault: Fault): void {
    this.timeline.push({ at: toMillis(this.run.now), ...fault })
  }

  /** Records a change of the environment that is not a step of a node. */
  #recordChange(node: string, text: string): void {
    this.run.log.recorded?.push({ at: this.run.now, type: 'world', node: this.#number(node), text })
  }

  #begin(key: string, fault: string, text: string, nodes: readonly string[], cutOff?: readonly string[]): void {
    this.#finish(key)
    const from = toMillis(this.run.now)
    this.#open.set(key, { fault, text, nodes, ...(cutOff && { cutOff }), from, to: from })
    this.run.film?.around('the first fault')
  }

  #addBand(fault: string, text: string, nodes: readonly string[]): void {
    const from = toMillis(this.run.now)
    if (!this.run.isInOvertime) this.bands.push({ fault, text, nodes, from, to: from })
    this.run.film?.around('the first fault')
  }

  #finish(key: string): void {
    const band = this.#open.get(key)
    if (!band) return
    this.#open.delete(key)
    if (!this.run.isInOvertime) this.bands.push({ ...band, to: toMillis(this.run.now) })
  }

  #number(id: string): number {
    const number = this.#numbers.get(id)
    if (number === undefined) {
      const known = [...this.#numbers.keys()].slice(0, 8).join(', ')
      throw new OptionError(`The timeline names the node "${id}", which the protocol does not have (it has ${known}).`)
    }
    return number
  }

  #pairs(links: readonly Link[]): (readonly [number, number])[] {
    return links.map(([from, to]) => [this.#number(from), this.#number(to)] as const)
  }
}

const endsOf = (links: readonly Link[]): string[] => [...new Set(links.flat())]

/** The node that more than two links have in common. */
const isolatedBy = (links: readonly Link[]): string | undefined =>
  links.length > 2 ? endsOf(links).find((end) => links.every((link) => link.includes(end))) : undefined

/** Describes up to two links one by one; more links by the node that they have in common, or by their ends. */
function linksText(links: readonly Link[]): string {
  if (links.length === 0) return 'no link'
  if (links.length <= 2) return links.map(([from, to]) => `${from} ↛ ${to}`).join(', ')
  const alone = isolatedBy(links)
  return alone ? `${alone} is cut off` : `links between ${endsOf(links).join(', ')}`
}
