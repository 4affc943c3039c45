/**
 * Replays the actions of a simulated run in the checker's untimed semantics, to find out which can be taken in sequence
 * and whether they violate a property. This turns a run in virtual time into a run of the checker.
 */

import type { EventObject } from 'xstate'
import { asynchronous, nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { appendTo } from '../../../common/util/collections.js'
import { asSimulated } from '../../../engine/confinement/index.js'
import { TupleTree } from '../../../engine/interning/index.js'
import { codeOf, Judge } from '../../../engine/properties/index.js'
import {
  ActionKind,
  actionOf,
  actorOf,
  anyOf,
  type CodedAction,
  declaredLosses,
  follow,
  inputsOf,
  loadedVectors,
  Model,
  midStepOf,
  pickerOf,
  picksOf,
  type Step,
  Successors,
  withMidStep,
  withOutcome,
} from '../../../engine/semantics/index.js'
import { countSpent, type Happening, isLostToPartition } from '../record/eventLog.js'
import { type Start, startingWith } from '../run/start.js'
import type { Setting } from '../setting.js'
import { ByEvent, same } from './same.js'

/** The actions that could be taken, both as recorded and in the checker's encoding. */
export interface Taken {
  readonly actions: readonly Happening[]
  readonly coded: readonly CodedAction[]
  /** The monitor's own sentence about the violation in which the actions end. */
  readonly said?: string
}

/** An action in the checker's encoding, and the step that a machine takes in it. */
interface Applied {
  readonly coded: CodedAction
  readonly step?: Step
}

/**
 * The protocol without time, with one property, and with the limits that a run needs. Every run of a timed protocol is
 * also a run of this one.
 */
export function relaxed(protocol: Protocol, property: string, actions: readonly Happening[]): Protocol {
  const limits = limitsOfRun(protocol, property, actions, 'relaxed')
  const { partition: _, clockSkew: __, ...faults } = protocol.faults
  const crashes = countSpent(actions, 'crash')
  // It has no partitions, so its network loses what they have lost.
  const losses = countSpent(actions, 'lose') + actions.filter(isLostToPartition).length
  return {
    ...asSimulated(withMidStep(protocol, midStepOf(protocol))),
    ...limits,
    timing: asynchronous,
    network: { ...limits.network, loss: { max: losses } },
    faults: { ...faults, crash: { max: crashes, losesMessages: declaredLosses(protocol).byCrash } },
  }
}

/** The fields that restrict a protocol to one property, and to the inputs, network faults and membership of a run. */
export function limitsOfRun(
  protocol: Protocol,
  property: string,
  actions: readonly Happening[],
  inputLimits: 'kept' | 'relaxed',
): Partial<Protocol> & Pick<Protocol, 'network'> {
  const count = (type: Happening['type']) => countSpent(actions, type)
  const nodes = nodesOf(protocol)
  type Input = { event: EventObject; max: number | 'unbounded' }
  const inputs = new Map<string, Input[]>()
  const seen = new ByEvent<Input>()
  for (const action of actions) {
    if (action.type !== 'input') continue
    const { role } = nodes[action.node]
    const { event } = action
    let input = seen.get(role, event)
    if (!input) {
      input =
        inputLimits === 'relaxed'
          ? { event, max: 'unbounded' }
          : { event, max: 0, ...conditionOf(protocol, role, event) }
      seen.add(role, event, input)
      appendTo(inputs, role, input)
    }
    if (input.max !== 'unbounded') input.max++
  }
  const { loss: _, duplication, connections, ...network } = protocol.network
  return {
    within: undefined,
    timers: undefined,
    // A rejected message counts as lost, and the event that notified the machine counts as an input.
    capacity: undefined,
    inputs: Object.fromEntries(inputs),
    network: {
      ...network,
      connections: connections && { ...connections, breaks: { max: count('disconnect') } },
      ...(count('lose') > 0 && { loss: { max: count('lose') } }),
      ...((duplication || count('duplicate') > 0) && { duplication: { max: count('duplicate') } }),
    },
    ...(count('join') + count('leave') > 0 && {
      membership: { ...protocol.membership, join: { max: count('join') }, leave: { max: count('leave') } },
    }),
    properties: property in protocol.properties ? { [property]: protocol.properties[property] } : {},
  }
}

/** An event may be declared several times, and can then come whenever one declaration allows it. */
function conditionOf(protocol: Protocol, role: string, event: EventObject): { when?: ReturnType<typeof anyOf> } {
  const declared = inputsOf(protocol).filter((each) => each.role === role && same(each.event, event))
  const isFree = declared.length === 0 || declared.some(({ when }) => !when)
  return isFree ? {} : { when: anyOf(declared.map(({ when }) => when!)) }
}

/** The schedule for some actions of a run. */
export function scheduleOf(
  { setting, start }: { readonly setting: Setting; readonly start: Start },
  property: string,
  actions: readonly Happening[],
): Schedule {
  const { protocol, memory } = setting
  // Use the simulation's delays, so that named delays are encoded by the same numbers.
  const simulated = { ...startingWith(protocol, start.inputs), delays: memory.protocol.delays }
  return new Schedule(relaxed(simulated, property, actions), property, setting, start.steps.map(picksOf))
}

export class Schedule {
  readonly model: Model
  readonly #judge: Judge
  readonly configurations: TupleTree
  readonly successors: Successors
  /** Indices in `Model.inputs`. */
  readonly #inputs = new ByEvent<number>()

  /**
   * @param protocol result of {@link relaxed}
   * @param picksAtStart by node: indices of the options that it has chosen at its start
   */
  constructor(
    readonly protocol: Protocol,
    readonly property: string,
    readonly setting: Setting,
    picksAtStart: readonly (readonly number[])[] = [],
  ) {
    this.model = new Model(protocol)
    // A simulated step may have more outcomes than a check can try.
    this.model.localStates.isSampled = true
    this.model.starts.pickerOf = (node) => pickerOf(picksAtStart[node])
    this.#judge = new Judge(this.model)
    this.configurations = new TupleTree(this.model.width)
    this.successors = new Successors(this.model)
    for (const [index, { role, event }] of this.model.inputs.entries()) this.#inputs.add(role, event, index)
  }

  /** Takes the actions that can be taken, up to the violation. @returns `undefined` if there is no violation */
  *violating(wanted: readonly Happening[]): Generator<undefined, Taken | undefined> {
    const judge = this.#judge
    judge.restart()
    this.start()
    const actions: Happening[] = []
    const coded: CodedAction[] = []
    let before = loadedVectors(this)
    if (judge.initial(before).length + judge.state(before.configuration, before.locals, before.network).length > 0) {
      return { actions, coded }
    }
    for (const action of wanted) {
      const taken = this.take(action)?.coded
      if (!taken) continue
      actions.push(action)
      coded.push(taken)
      const after = loadedVectors(this)
      const code = judge.judgesSteps ? codeOf(this.model, taken) : undefined
      if (code !== undefined && !judge.knowsStep(before.configuration, code)) {
        const described = actionOf(this.model, taken, before.locals[taken.a])
        if (judge.step(before, after, code, described).length > 0) return { actions, coded }
      }
      if (judge.state(after.configuration, after.locals, after.network).length > 0)
        return { actions, coded, said: this.#saidIn(after.locals) }
      before = after
      yield
    }
    return undefined
  }

  #saidIn(locals: Int32Array): string | undefined {
    const found = this.model.observers.of(this.property, locals)
    return found?.observer.hasOwnText?.(found.state) ? found.observer.violation(found.state) : undefined
  }

  /** Returns to the initial state. @returns the first step of each node */
  start(): readonly Step[] {
    return this.successors.initialise()
  }

  /** Takes the actions that can be taken, and leaves out the others. */
  *taken(wanted: readonly Happening[]): Generator<undefined, Taken> {
    this.start()
    const actions: Happening[] = []
    const coded: CodedAction[] = []
    for (const action of wanted) {
      const taken = this.take(action)?.coded
      if (!taken) continue
      actions.push(action)
      coded.push(taken)
      yield
    }
    return { actions, coded }
  }

  /**
   * Takes an action if it is possible in the current state. Messages, timers and inputs are looked up directly, because
   * expanding their node would run its machine for all the others, too.
   */
  take(action: Happening): Applied | undefined {
    const { localStates } = this.model
    const { configuration } = this.successors
    switch (action.type) {
      case 'deliver':
      case 'duplicate':
      case 'lose':
        return this.#message(action)
      case 'timer': {
        const { node } = action
        const local = localStates.all[configuration[node]]
        const timer = local.up ? local.timers.findIndex(({ name }) => name === action.timer) : -1
        if (timer < 0 || (local.isSending && timer !== local.timerList.nextHeld)) return undefined
        return this.#own(ActionKind.timer, action, timer, localStates.onTimer(configuration[node], timer))
      }
      case 'input': {
        const { node } = action
        const input = this.#inputs.get(this.model.nodes[node].role, action.event)
        if (input === undefined) return undefined
        const step = localStates.onInput(configuration[node], input)
        return step && this.#own(ActionKind.input, action, input, step)
      }
      case 'crash': {
        const { node } = action
        if (!localStates.all[configuration[node]].up) return undefined
        const which = Math.min(action.survives, localStates.crashes(configuration[node]).length - 1)
        return this.#follow({ kind: ActionKind.crash, a: node, b: which })
      }
      case 'restart':
      case 'join': {
        const { type, node } = action
        const { up, isAbsent } = localStates.all[configuration[node]]
        if (up || isAbsent !== (type === 'join')) return undefined
        return this.#own(ActionKind[type], action, 0, localStates.restart(configuration[node]))
      }
      case 'lie': {
        const lie = this.model.lies.findIndex(
          ({ node, to, envelope }) =>
            node === action.node && to === action.to && same(this.model.envelopes.all[envelope].sent, action.message),
        )
        if (lie < 0) return undefined
        return this.#apply({ kind: ActionKind.byzantine, a: action.node, b: lie }, this.model.lies[lie].step)
      }
      case 'disconnect':
        return this.#follow({ kind: ActionKind.disconnect, a: action.node, b: action.peer })
      case 'world':
      case 'partition':
        // Without time, any message may be delayed forever, so a cut link or a slow node adds no behaviour.
        return undefined
      default:
        return this.#follow({ kind: ActionKind[action.type], a: action.node, b: 0 })
    }
  }

  #follow(coded: CodedAction): Applied | undefined {
    const [next] = follow(this.successors, this.successors, [coded])
    return next && { coded }
  }

  /** Takes a step that needs no message. @param index index among the node's timers, or in `Model.inputs` */
  #own(kind: number, action: Happening & { readonly node: number }, index: number, found: Step) {
    const { step, outcome } = outcomeFor(found, action.picks)
    if (kind === ActionKind.input && step.silent && !step.handled) return undefined
    return this.#apply({ kind, a: action.node, b: withOutcome(index, outcome) }, step)
  }

  /** Delivers, duplicates or loses the recorded message or, if it is not in flight, one of the same type and link. */
  #message({
    type,
    from,
    to,
    message,
    picks,
    cause,
    noticesAhead = 0,
  }: Happening & { readonly type: 'deliver' | 'duplicate' | 'lose' }) {
    const { mailboxes, envelopes, localStates, protocol } = this.model
    const { configuration, network } = this.successors
    const mailbox = network[to]
    let position = -1
    let notices = 0
    for (let at = 0; at < mailboxes.count(mailbox); at++) {
      if (!(type === 'lose' ? mailboxes.losable(mailbox, at) : mailboxes.deliverable(mailbox, at))) continue
      if (cause === 'sender' && mailboxes.isFollowed(mailbox, at)) continue
      const { from: sender, sent, isNotice } = envelopes.all[mailboxes.at(mailbox, at)]
      if (sender !== from) continue
      const isSameConnection = notices === noticesAhead
      if (isNotice) notices++
      if (sent.type !== message.type) continue
      if (position < 0) position = at
      if (isSameConnection && same(sent, message)) {
        position = at
        break
      }
    }
    if (position < 0) return undefined
    const envelope = mailboxes.at(mailbox, position)
    if (type === 'lose') {
      const crashed = cause === 'receiver' ? to : cause === 'sender' ? from : undefined
      if (crashed !== undefined && localStates.all[configuration[crashed]].isReachable) return undefined
      network[to] = mailboxes.without(mailbox, position)
      return { coded: { kind: ActionKind.lose, a: envelope, b: position } }
    }
    const { isReachable, isSending } = localStates.all[configuration[to]]
    if (isSending || (!isReachable && !envelopes.all[envelope].order)) return undefined
    const { step, outcome } = outcomeFor(
      localStates.onMessage(configuration[to], envelopes.all[envelope].content),
      picks,
    )
    if (step.silent && protocol.network.unhandled === 'keep') return undefined
    if (type === 'deliver') network[to] = mailboxes.afterDelivery(mailbox, position)
    return this.#apply({ kind: ActionKind[type], a: envelope, b: withOutcome(position, outcome) }, step)
  }

  #apply(coded: CodedAction, step: Step): Applied {
    this.successors.configuration[actorOf(this.model, coded.kind, coded.a)] = step.next
    this.successors.effects(step)
    return { coded, step }
  }
}

/** The outcome of a step that best matches the choices recorded in the run, and its index. */
function outcomeFor(step: Step, picks: Happening['picks']): { readonly step: Step; readonly outcome: number } {
  if (!step.outcomes) return { step, outcome: 0 }
  const outcome = step.outcomes.kept(pickerOf(picks))
  return { step: step.outcomes.steps[outcome], outcome }
}
