/**
 * The budget `prematureTimeouts`. It generalises Spin's `timeout`, which is true only when nothing else can happen.
 *
 * A state is *at rest* if no message can be delivered, or lost to a fault that keeps it out. A timer's *round* fires it
 * and then delivers messages until rest, in every order and with every outcome. A timeout is *timely* if
 *
 * 1. the state is at rest,
 * 2. no strictly shorter timely timer *prevents* it, as a heartbeat prevents an election timeout: however that timer's
 *    round goes, it cancels or resets the timeout, and
 * 3. its own round can end without adding a message to a link on which one already waits.
 *
 * Losses *excuse* a timeout that only messages would prevent, if the run has lost one message for each round that fits
 * into the timeout's delay. States do not record which messages were lost, so any loss counts. A node is excused once
 * after each loss, so that a bounded number of losses allows a bounded number of such timeouts.
 *
 * Any other timeout is premature, and spends the budget. That depends on the state alone, and on no id of a table, so
 * all models of a protocol agree on it. A timer that the spent budget holds back still counts as enabled for fairness.
 * Thus the budget only removes runs, and never causes a counterexample.
 */
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { SequenceTable } from '../../interning/sequenceTable.js'
import type { Connections } from '../environment/connections.js'
import { type EnvironmentStates, slot } from '../environment/environmentStates.js'
import { linkQueuesOf, type Vectors } from '../environment/linkQueues.js'
import { isKeptOut, type Losses } from '../environment/losses.js'
import { type Move, Moves } from '../environment/moves.js'
import { type Envelopes, emptyMailbox, type Mailboxes } from '../environment/network.js'
import type { Partition } from '../environment/topology.js'
import type { LocalStates } from '../locals/localStates.js'
import type { Step } from '../locals/steps.js'
import { durationsOf } from './clock.js'
import type { Overdrawn } from './timerBudgets.js'
import { changeTimers, isTimeout, type NamedTimer } from './timers.js'

/** A round with more states than this neither prevents a timeout nor piles up messages. */
const maxStatesOfRound = 2000

/** What the rule reads of a model. */
interface Tables {
  readonly protocol: Protocol
  readonly nodes: readonly unknown[]
  readonly localStates: LocalStates
  readonly envelopes: Envelopes
  readonly mailboxes: Mailboxes
  readonly environment: EnvironmentStates
  readonly partitions: readonly Partition[]
  readonly losses: Losses
  readonly connections: Connections | undefined
}

/** A timer, by its index in the list of its node. */
interface TimerPlace {
  readonly node: number
  readonly place: number
}

/** A pending timeout, with the range of its delay. */
interface Timeout extends TimerPlace {
  readonly min: number
  readonly max: number
}

/** A timeout that is not premature once the run has had this many losses. */
interface Allowed extends TimerPlace {
  readonly losses: number
}

/** A state of a round. */
interface RoundState extends Vectors {
  /** The longer timeouts that the round has not cancelled or reset so far, each with its present index. */
  readonly kept: readonly { readonly timeout: Timeout; readonly place: number }[]
}

interface Round {
  /** The timeouts that the round always cancels or resets, each with the number of losses that excuse it. */
  readonly prevented: ReadonlyMap<Timeout, number>
  readonly pilesUp: boolean
}

interface Link {
  readonly from: number
  readonly to: number
}

const harmless: Round = { prevented: new Map(), pilesUp: false }

export class PrematureTimeouts {
  readonly #moves: Moves
  /** The states at rest, without their budgets and observers. */
  readonly #resting = new SequenceTable()
  /** By the number of such a state, its timeouts that are timely or may be excused. */
  readonly #allowed: (readonly Allowed[])[] = []
  readonly #key: Int32Array

  /** @param slot index of the budget in the environment state */
  constructor(
    readonly model: Tables,
    readonly slot: number,
  ) {
    this.#moves = new Moves(model.localStates, model.mailboxes, model.envelopes)
    this.#key = new Int32Array(2 * model.nodes.length + 1)
  }

  get bytes(): number {
    return this.#resting.bytes + 128 * this.#allowed.length
  }

  /**
   * @returns for each timer of a state, the slot that it spends: {@link slot} if it is premature, its node's excuse, or
   * `undefined` if it is timely. The function stays valid if the vectors change.
   */
  costsIn(state: Vectors): (node: number, place: number, timer: NamedTimer) => number | undefined {
    const { environment, nodes } = this.model
    const now = state.configuration[nodes.length]
    const allowed = this.#isAtRest(state) ? this.#allowedIn(state) : none
    return (node, place, timer) => {
      if (!isTimeout(timer)) return undefined
      const losses = allowed.find((each) => each.node === node && each.place === place)?.losses
      if (losses === 0) return undefined
      const isExcused = losses !== undefined && environment.excuses(now, node, losses)
      return isExcused ? environment.excuseSlots[node] : this.slot
    }
  }

  /** The timers that only this budget keeps from firing in a state. */
  heldBack(state: Vectors): readonly (Overdrawn & TimerPlace)[] {
    const { nodes, localStates, environment } = this.model
    if (environment.at(state.configuration[nodes.length], this.slot) !== 0) return none
    const costOf = this.costsIn(state)
    return nodes.flatMap((_, node) => {
      const { timers, isSending } = localStates.all[state.configuration[node]]
      if (isSending) return []
      return timers.flatMap((timer, place) => (costOf(node, place, timer) === this.slot ? { node, place, timer } : []))
    })
  }

  #isAtRest(state: Vectors): boolean {
    const { configuration, network } = state
    for (let node = 0; node < network.length; node++) {
      if (this.model.localStates.all[configuration[node]].isSending) return false
      if (network[node] === emptyMailbox) continue
      for (const move of this.#moves.of(configuration[node], network[node]))
        if (this.#isPending(state, node, move)) return false
    }
    return true
  }

  #isPending({ configuration }: Vectors, node: number, move: Move): boolean {
    const { losses, envelopes, nodes } = this.model
    const now = configuration[nodes.length]
    if (move.isOptional) return false
    return this.#arrives(now, node, move) || isKeptOut(losses.causeOf(envelopes.all[move.envelope], now, true))
  }

  #arrives(now: number, node: number, { step, from }: Move): boolean {
    const { protocol, partitions, environment } = this.model
    if (!step || (step.silent && protocol.network.unhandled === 'keep')) return false
    const inForce = environment.at(now, slot.partition)
    return inForce === 0 || !partitions[inForce - 1].blocks(from, node)
  }

  #allowedIn(state: Vectors): readonly Allowed[] {
    const { configuration, network } = state
    const count = network.length
    for (let node = 0; node < count; node++) {
      this.#key[node] = configuration[node]
      this.#key[count + node] = network[node]
    }
    this.#key[2 * count] = this.model.environment.at(configuration[count], slot.partition)
    return (this.#allowed[this.#resting.intern(this.#key, this.#key.length)] ??= this.#findAllowed(state))
  }

  #findAllowed(state: Vectors): readonly Allowed[] {
    const { nodes, localStates, protocol } = this.model
    const timeouts = nodes.flatMap((_, node) =>
      localStates.all[state.configuration[node]].timers.flatMap((timer, place) =>
        isTimeout(timer) ? { node, place, ...durationsOf(protocol, timer.delay) } : [],
      ),
    )
    const timelyRounds: Round[] = []
    return timeouts
      .sort((one, other) => one.max - other.max)
      .flatMap((timeout) => {
        const losses = Math.max(0, ...timelyRounds.map(({ prevented }) => prevented.get(timeout) ?? 0))
        if (losses === Number.POSITIVE_INFINITY) return []
        const longer = losses === 0 ? timeouts.filter(({ min }) => timeout.max < min) : []
        // If the user's code fails in the round, the timer has to fire, so that the search hits that failure itself.
        const round = unlessThrown(() => this.#round(state, timeout, longer), ProtocolError) ?? harmless
        if (round.pilesUp) return []
        timelyRounds.push(round)
        return { node: timeout.node, place: timeout.place, losses }
      })
  }

  /** Searches the round of a timer, as far as it can tell something about a backlog or a `longer` timeout. */
  #round(from: Vectors, { node, place, max }: Timeout, longer: readonly Timeout[]): Round {
    const { configuration, network } = from
    const backlogs = this.#backlogsIn(from)
    if (backlogs.length === 0 && longer.length === 0) return harmless
    const start = { configuration, network, kept: longer.map((timeout) => ({ timeout, place: timeout.place })) }
    const fired = this.#after(start, node, this.model.localStates.onTimer(configuration[node], place))
    const [ended, surviving, seen] = [new Set<Timeout>(), new Set<Timeout>(), new Set<string>()]
    let pilesUp: boolean | undefined
    for (const stack = [...fired]; stack.length > 0;) {
      const state = stack.pop()!
      const kept = state.kept.map(({ timeout, place }) => `${longer.indexOf(timeout)}@${place}`)
      const key = `${state.configuration} ${state.network} ${kept}`
      if (seen.has(key)) continue
      if (seen.add(key).size > maxStatesOfRound) return harmless
      for (const timeout of longer) if (!keeps(state, timeout)) ended.add(timeout)
      if (backlogs.length === 0 && kept.length === 0) continue
      const next = this.#deliveriesIn(state)
      stack.push(...next)
      if (next.length > 0) continue
      for (const { timeout } of state.kept) surviving.add(timeout)
      pilesUp = pilesUp !== false && backlogs.some((link) => this.#waiting(state, link) > this.#waiting(from, link))
      if (!pilesUp && surviving.size === longer.length) return harmless
    }
    const prevented = [...ended.difference(surviving)].map((timeout) => {
      const rounds = Math.ceil(timeout.min / Math.max(max, Number.EPSILON)) - 1
      // No loss helps against a timer that ends the timeout in its own step.
      return [timeout, fired.some((state) => keeps(state, timeout)) ? rounds : Number.POSITIVE_INFINITY] as const
    })
    return { prevented: new Map(prevented), pilesUp: pilesUp === true }
  }

  /** The states after each pending message has arrived, or has been lost to the fault that keeps it out. */
  #deliveriesIn(state: RoundState): RoundState[] {
    const { nodes, localStates, envelopes } = this.model
    const { configuration, network } = state
    return nodes.flatMap((_, node) =>
      this.#moves.of(configuration[node], network[node]).flatMap((move) => {
        if (!move.isLast || !this.#isPending(state, node, move)) return []
        if (!this.#arrives(configuration[nodes.length], node, move))
          return { ...state, network: network.with(node, move.without) }
        const step = localStates.onMessage(configuration[node], envelopes.all[move.envelope].content)
        return this.#after({ ...state, network: network.with(node, move.after) }, node, step)
      }),
    )
  }

  /** The states after each outcome of a step, once the node has sent all messages of that step. */
  #after(before: RoundState, node: number, fork: Step): RoundState[] {
    const { localStates, connections } = this.model
    return (fork.outcomes?.all() ?? [fork]).flatMap((step) => {
      const places = [...localStates.all[before.configuration[node]].timers.keys()]
      changeTimers(places, step.timers, () => -1)
      const kept = before.kept
        .map((each) => (each.timeout.node === node ? { ...each, place: places.indexOf(each.place) } : each))
        .filter(({ place }) => place >= 0)
      const state = { configuration: before.configuration.with(node, step.next), network: before.network.slice(), kept }
      const links = linkQueuesOf(this.model, state)
      for (const envelope of step.sent) {
        links.put(envelope)
        connections?.afterSending(links, envelope)
      }
      const { isSending, timerList } = localStates.all[step.next]
      return isSending ? this.#after(state, node, localStates.onTimer(step.next, timerList.nextHeld)) : state
    })
  }

  /** The links on which messages wait. */
  #backlogsIn(state: Vectors): Link[] {
    const { nodes } = this.model
    return nodes.flatMap((_, to) =>
      state.network[to] === emptyMailbox
        ? []
        : nodes.map((_, from) => ({ from, to })).filter((link) => this.#waiting(state, link) > 0),
    )
  }

  #waiting({ network }: Vectors, { from, to }: Link): number {
    const { mailboxes } = this.model
    return mailboxes.positionsFrom(network[to], from).filter((at) => !mailboxes.isOptional(network[to], at)).length
  }
}

const keeps = ({ kept }: RoundState, timeout: Timeout): boolean => kept.some((each) => each.timeout === timeout)

const none: readonly never[] = []
