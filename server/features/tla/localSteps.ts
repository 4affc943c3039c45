/**
 * Finds all steps of single nodes that a protocol can take. The global steps follow from them: any node may take any of
 * its steps, as far as the network and the budgets of faults and inputs allow it.
 */

import { nodesOf, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { refuseHandlers } from '../../../protocols/model/roles/asyncRoles.js'
import { number } from '../../common/util/amounts.js'
import { getOrMake } from '../../common/util/collections.js'
import { ForgottenOrders, pure, restartFor } from '../../engine/confinement/index.js'
import { pairOf, TableStore } from '../../engine/search/index.js'
import {
  ActionKind,
  isProgress,
  Model,
  outcomeIn,
  type Step,
  Successors,
  withIds,
} from '../../engine/semantics/index.js'
import { Decisions } from './decisions.js'

/** Step of one node. Nodes, local states and messages are identified by their numbers in the `Model`. */
export interface NodeStep {
  readonly next: number
  /** Messages that the step sends, in order. Those that vanish at once are left out. */
  readonly sent: readonly number[]
}

/** Steps of a node in one of its local states. */
export class StepsFrom {
  /** Delivery steps by message, one per outcome of `choose()`. An unhandled message that has to wait has no step. */
  readonly onMessage = new Map<number, NodeStep[]>()
  /** Timer steps, keyed by the action's operand, which encodes the timer's index and the outcome of `choose()`. */
  readonly onTimer = new Map<number, NodeStep>()
  /** Input steps, keyed by the action's operand, which encodes the input's index and the outcome of `choose()`. */
  readonly onInput = new Map<number, NodeStep>()
  /** The local states that a crash can leave, keyed by the crash action's operand. */
  readonly onCrash = new Map<number, number>()
  /** Restart steps, one per outcome of `choose()`. */
  readonly onRestart: NodeStep[] = []
}

export interface InitialState {
  readonly locals: readonly number[]
  readonly sent: readonly number[]
}

export interface LocalSteps {
  readonly model: Model
  /** The steps from each local state, in the order in which the local states were found. */
  readonly steps: ReadonlyMap<number, StepsFrom>
  readonly initial: readonly InitialState[]
  /** Values of predicates in all states that were found, by name. */
  readonly decisions: ReadonlyMap<string, Decisions>
  /** Number of distinct states. */
  readonly states: number
  /** Largest number of messages in flight, also in successors outside `within`. */
  readonly maxMessages: number
}

/** Predicate on states, as a user writes it. */
export type Predicate = (state: never) => unknown

/**
 * @param predicates by name. `within` limits the states.
 * @param maxStates largest number of states
 * @throws ProtocolError if there are more states
 */
export function localStepsOf(
  protocol: Protocol,
  predicates: ReadonlyMap<string, Predicate>,
  maxStates: number,
): LocalSteps {
  refuseHandlers(protocol, 'The export to TLA+')
  // As in a check, the order of Set items, Map entries and keys is ignored unless the protocol depends on it.
  let forgotten: ForgottenOrders | undefined = new ForgottenOrders(nodesOf(protocol).map(({ id }) => id))
  for (;;) {
    try {
      const model = pure(() => new Model(withIds(protocol, 'reused'), undefined, forgotten))
      return pure(() => visited(model, predicates, maxStates))
    } catch (error) {
      const order = restartFor(error, 'order')
      if (!order) throw error
      if (order.moved) forgotten?.learn(order.moved)
      else forgotten = undefined
    }
  }
}

/** Visits all states. */
function visited(model: Model, predicates: ReadonlyMap<string, Predicate>, maxStates: number): LocalSteps {
  const successors = new Successors(model)
  const states = new TableStore(successors)
  const steps = new Map<number, StepsFrom>()
  const decisions = new Map([...predicates].map(([name, predicate]) => [name, new Decisions(model, name, predicate)]))
  const within = decisions.get('within')
  let maxMessages = 0
  const add = () => {
    const { configuration, network } = successors
    maxMessages = Math.max(maxMessages, successors.inFlight())
    if (within?.at(configuration, network) === false) return
    if (!states.add(successors)) return
    for (const decision of decisions.values()) decision.at(configuration, network)
    if (states.size > maxStates) throw tooMany(model.protocol, maxStates)
  }
  const sentBy = ({ sent }: Step) => sent.filter((envelope) => model.envelopes.entering(envelope) >= 0)
  const stepOf = (step: Step): NodeStep => ({ next: step.next, sent: sentBy(step) })
  const initial = successors.starts.flatMap((start): InitialState[] => {
    const first = successors.initialise(start)
    const { size } = states
    add()
    return states.size === size ? [] : [{ locals: first.map(({ next }) => next), sent: first.flatMap(sentBy) }]
  })
  if (initial.length === 0) throw outside(model.protocol)
  for (let state = 0; state < states.size; state++) {
    const before = pairOf(states, state).configuration
    const from = (node: number) => getOrMake(steps, before[node], () => new StepsFrom())
    for (let node = 0; node < model.nodes.length; node++) noteWaiting(model, from(node), successors, node)
    successors.expand({
      successor: (kind, a, b, step) => {
        switch (kind) {
          case ActionKind.deliver:
          case ActionKind.duplicate: {
            const { to, content } = model.envelopes.all[a]
            getOrMake(from(to).onMessage, content, () => [])[outcomeIn(b)] = stepOf(step!)
            break
          }
          case ActionKind.timer:
            // Skip a timer step that makes no progress: this stuttering step would hide a deadlock from TLC.
            if (isProgress(step!, before[a])) from(a).onTimer.set(b, stepOf(step!))
            break
          case ActionKind.input:
            from(a).onInput.set(b, stepOf(step!))
            break
          case ActionKind.crash:
            from(a).onCrash.set(b, successors.configuration[a])
            break
          case ActionKind.restart:
            from(a).onRestart[outcomeIn(b)] = stepOf(step!)
            break
        }
        add()
        return true
      },
    })
  }
  return { model, steps, initial, decisions, states: states.size, maxMessages }
}

/** Records messages that have to wait for a node, because it is in the middle of a step or does not handle them. */
function noteWaiting(
  { protocol, mailboxes, envelopes, localStates }: Model,
  from: StepsFrom,
  state: Successors,
  node: number,
) {
  const [local, mailbox] = [state.configuration[node], state.network[node]]
  const { isReachable, isSending } = localStates.all[local]
  if (!isSending && (protocol.network.unhandled !== 'keep' || !isReachable)) return
  for (let position = 0; position < mailboxes.count(mailbox); position++) {
    const envelope = envelopes.all[mailboxes.at(mailbox, position)].content
    if (mailboxes.deliverable(mailbox, position) && (isSending || localStates.onMessage(local, envelope).silent))
      from.onMessage.set(envelope, [])
  }
}

const outside = ({ name }: Protocol) =>
  new ProtocolError(`"${name}": no initial state is inside of \`within\`. Change \`within\` so that it is true there.`)

const tooMany = ({ name }: Protocol, maxStates: number) =>
  new ProtocolError(
    `"${name}" has more than ${number(maxStates)} states. Give TLC a smaller one, with fewer nodes, inputs or faults.`,
  )
