/**
 * The budget `prematureTimeouts`. It generalises Spin's `timeout`, which is true only when nothing else can happen.
 *
 * A state is *at rest* if no message can be delivered, or lost to a fault that keeps it out. A timer's *round* fires it
 * and then delivers messages until rest. A timeout is *timely* if
 *
 * 1. the state is at rest,
 * 2. no round of a strictly shorter timely timer cancels or resets it, as a heartbeat resets an election timeout, and
 * 3. its own round adds no message to a link on which one already waits.
 *
 * Any other timeout is premature, and spends the budget. That depends on the state alone, and on no id of a table, so
 * all models of a protocol agree on it. A timer that the spent budget holds back still counts as enabled for fairness.
 * Thus the budget only removes runs, and never causes a counterexample.
 */
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { unlessThrown } from '../../../common/util/errors.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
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

/** A round that has not come to rest ends after this many steps. */
const longestRound = 200

/** Numbers count by their size, so the order stays the same if all terms shift. */
const byText = new Intl.Collator('en', { numeric: true }).compare

/** What the rule reads of a model. */
interface Tables {
  readonly protocol: Protocol
  readonly nodes: readonly unknown[]
  readonly values: CanonicalValues
  readonly localStates: LocalStates
  readonly envelopes: Envelopes
  readonly mailboxes: Mailboxes
  readonly environment: EnvironmentStates
  readonly partitions: readonly Partition[]
  readonly losses: Losses
  readonly connections: Connections | undefined
}

export class PrematureTimeouts {
  readonly #moves: Moves
  /** The states at rest, without their budgets and observers. */
  readonly #resting = new SequenceTable()
  /** By the number of such a state, its timely timers. */
  readonly #timely: (readonly number[])[] = []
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
    return this.#resting.bytes + 64 * this.#timely.length
  }

  /** @returns a test of the timers of a state. It stays valid if the vectors change. */
  in(state: Vectors): (node: number, place: number, timer: NamedTimer) => boolean {
    const timely = this.#isAtRest(state) ? this.#timelyIn(state) : none
    return (node, place, timer) => isTimeout(timer) && !timely.includes(this.#codeOf(node, place))
  }

  /** The timers that only this budget keeps from firing in a state. */
  heldBack(state: Vectors): readonly Overdrawn[] {
    const { nodes, localStates, environment } = this.model
    if (environment.at(state.configuration[nodes.length], this.slot) !== 0) return none
    const isPremature = this.in(state)
    return nodes.flatMap((_, node) => {
      const { timers, isSending } = localStates.all[state.configuration[node]]
      return isSending ? [] : timers.flatMap((timer, place) => (isPremature(node, place, timer) ? { node, timer } : []))
    })
  }

  #codeOf(node: number, place: number): number {
    return place * this.model.nodes.length + node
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

  #timelyIn(state: Vectors): readonly number[] {
    const { configuration, network } = state
    const count = network.length
    for (let node = 0; node < count; node++) {
      this.#key[node] = configuration[node]
      this.#key[count + node] = network[node]
    }
    this.#key[2 * count] = this.model.environment.at(configuration[count], slot.partition)
    return (this.#timely[this.#resting.intern(this.#key, this.#key.length)] ??= this.#findTimely(state))
  }

  #findTimely(state: Vectors): readonly number[] {
    const { nodes, localStates, protocol } = this.model
    const timeouts = nodes.flatMap((_, node) =>
      localStates.all[state.configuration[node]].timers.flatMap((timer, place) =>
        isTimeout(timer) ? { node, place, ...durationsOf(protocol, timer.delay) } : [],
      ),
    )
    const rounds: { node: number; place: number; max: number; kept: number[][] }[] = []
    for (const { node, place, min, max } of timeouts.sort((one, other) => one.max - other.max)) {
      if (rounds.some((shorter) => shorter.max < min && !shorter.kept[node].includes(place))) continue
      const kept = nodes.map((_, each) => [...localStates.all[state.configuration[each]].timers.keys()])
      // If the user's code fails in the round, the timer has to fire, so that the search hits that failure itself.
      const pilesUp = unlessThrown(() => this.#pilesUp(state, this.#round(state, node, place, kept)), ProtocolError)
      if (!pilesUp) rounds.push({ node, place, max, kept })
    }
    return rounds.map(({ node, place }) => this.#codeOf(node, place))
  }

  /**
   * @param kept by node, the places of its timers. Those that the round ends are taken out.
   * @returns the state after the round
   */
  #round(from: Vectors, first: number, place: number, kept: number[][]): Vectors {
    const { localStates, connections } = this.model
    const [configuration, network] = [from.configuration.slice(), from.network.slice()]
    const ahead = { configuration, network }
    const links = linkQueuesOf(this.model, ahead)
    const take = (node: number, fork: Step): void => {
      const step = fork.outcomes?.all()[0] ?? fork
      configuration[node] = step.next
      changeTimers(kept[node], step.timers, () => -1)
      for (const envelope of step.sent) {
        links.put(envelope)
        connections?.afterSending(links, envelope)
      }
      const { isSending, timerList } = localStates.all[step.next]
      if (isSending) take(node, localStates.onTimer(step.next, timerList.nextHeld))
    }
    take(first, localStates.onTimer(configuration[first], place))
    for (
      let steps = 0, node = 0, idle = 0;
      idle < network.length && steps < longestRound;
      node = (node + 1) % network.length
    ) {
      const move = this.#next(ahead, node)
      idle = move ? 0 : idle + 1
      if (!move) continue
      steps++
      const arrives = this.#arrives(configuration[network.length], node, move)
      network[node] = arrives ? move.after : move.without
      if (arrives)
        take(node, localStates.onMessage(configuration[node], this.model.envelopes.all[move.envelope].content))
    }
    return ahead
  }

  /** The pending message that a round takes first. Positions in a mailbox depend on the order of a search. */
  #next(state: Vectors, node: number): Move | undefined {
    const { values, envelopes, mailboxes } = this.model
    const moves = this.#moves.of(state.configuration[node], state.network[node])
    const pending = moves.filter((move) => this.#isPending(state, node, move))
    if (pending.length < 2) return pending[0]
    const textOf = ({ envelope }: Move) => values.of(envelopes.all[envelope].event).sortedKey
    const isOrdered = mailboxes.discipline === 'fifo'
    return isOrdered
      ? pending[0]
      : pending.reduce((one, other) => (byText(textOf(other), textOf(one)) < 0 ? other : one))
  }

  #pilesUp(before: Vectors, after: Vectors): boolean {
    const { mailboxes } = this.model
    const waiting = (mailbox: number, from: number) =>
      mailboxes.positionsFrom(mailbox, from).filter((position) => !mailboxes.isOptional(mailbox, position)).length
    return before.network.some(
      (mailbox, to) =>
        mailbox !== emptyMailbox &&
        before.network.some(
          (_, from) => waiting(mailbox, from) > 0 && waiting(after.network[to], from) > waiting(mailbox, from),
        ),
    )
  }
}

const none: readonly never[] = []
