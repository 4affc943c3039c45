/**
 * A machine of a protocol as a program: it reads the messages that `drive` and Maelstrom send, and answers with what the
 * machine sends.
 */

import { idsByRole, type NodeId, nodesOf, orderOf, type Protocol } from '../../../../protocols/model/index.js'
import { drawUnseeded } from '../../../../protocols/model/simulation/sampling.js'
import { listed } from '../../../common/util/amounts.js'
import { toJson } from '../../../common/util/json.js'
import { eventText, stateText } from '../../../common/wording/values.js'
import { now, pure } from '../../../engine/confinement/index.js'
import {
  type Alarm,
  type Arrival,
  Model,
  type Reaction,
  RunningNode,
  Successors,
} from '../../../engine/semantics/index.js'
import { plainBody } from '../bodies.js'
import type { Body } from '../processes/lines.js'
import { type Alarms, DriverAlarms, OwnAlarms, type Span } from './alarms.js'
import { DiskFile } from './diskFile.js'
import { outside, snapshotAnswer, snapshotRequest, type WireMessage } from './messages.js'

export interface MachineProgramOptions {
  /** Role whose machine runs. Default: the role of the node, or the only role. */
  readonly role: string | undefined
  /** The name under which the driver sends `init`. Default: `driver`. */
  readonly driverId?: string | undefined
  /** Folder for the durable keys; `undefined` if they are lost with the process. */
  readonly folder: string | undefined
  send(message: WireMessage): void
  /** Prints a human-readable line. */
  say(text: string): void
  /** The machine cannot go on. */
  fail(error: unknown): void
}

/** Address of the driver. If it has sent `init`, it also keeps the program's timers. */
const driver = 'driver'
/** Maximum jitter of a timer as a fraction of its delay, if the protocol is asynchronous. */
const maxJitter = 0.5
/** Shortest time between two lines that name the state of the machine, in milliseconds. */
const stateLogIntervalMs = 20

export class MachineProgram {
  #node: RunningNode | undefined
  #alarms: Alarms | undefined
  #disk: DiskFile | undefined
  /** Does the driver control time? The system clock would keep running while virtual time is paused. */
  #isLed = false
  #saidState = ''
  #saying: NodeJS.Timeout | undefined

  constructor(
    readonly protocol: Protocol,
    readonly options: MachineProgramOptions,
  ) {}

  /** Handles a message. Never throws: errors of the machine go to `options.fail`. */
  receive(message: WireMessage): void {
    try {
      this.#receive(message)
      if (this.#isLed) this.#finish(message.dest)
    } catch (error) {
      this.options.fail(error)
    }
  }

  /** Stops the timers, so that the process can end. */
  end(): void {
    this.#alarms?.keep([], () => [0, 0])
    clearTimeout(this.#saying)
  }

  /** Reports "done", so that the driver can advance virtual time. */
  #finish(id: string): void {
    clearTimeout(this.#saying)
    this.#sayState()
    this.options.send({ src: id, dest: driver, body: { type: 'done' } })
  }

  #receive({ src, dest, body }: WireMessage): void {
    const { say } = this.options
    const node = this.#node
    if (body.type === 'init') {
      this.#start(src, dest, body)
      return
    }
    if (!node) {
      say(`${eventText(body)} from ${src} came before "init", and is lost.`)
      return
    }
    const { id } = node.own
    if (dest !== id) say(`${eventText(body)} is for ${dest}, but this is ${id}. It is lost.`)
    else if (src === driver && body.type === 'timer_ok') this.#alarms?.fired(body.in_reply_to)
    else if (body.type === snapshotRequest) this.#tellState(src, body)
    else if (orderOf(body)) {
      say(`${src} tries to ${orderOf(body)} ${id}. Only a person or a driver can start and end a program.`)
    } else {
      const { from: _, ...content } = body as Arrival
      this.#react(node.receive(src === outside ? content : { ...content, from: src }))
    }
  }

  #start(src: string, dest: string, { node_id, node_ids, msg_id }: Body): void {
    const { folder, say, send } = this.options
    if (this.#node) throw new Error(`${this.#node.own.id} gets a second "init".`)
    if (typeof node_id !== 'string' || !Array.isArray(node_ids) || !node_ids.every((id) => typeof id === 'string'))
      throw new Error('"init" needs the name of this node in "node_id", and a list of all programs in "node_ids".')
    const role = this.#roleOf(node_id)
    const nodes = this.#nodesWith(role, node_id, node_ids as string[])
    const own = { id: node_id, peers: nodes[role].filter((peer) => peer !== node_id), nodes }
    const { timing } = this.protocol
    const isDriven = src === (this.options.driverId ?? driver)
    this.#isLed = isDriven && (timing.kind === 'asynchronous' || timing.skew === undefined)
    const { timeOrigin } = performance
    const clock = this.#isLed ? undefined : () => timeOrigin + now()
    const node = new RunningNode(this.protocol, role, own, clock)
    const { durable = [] } = this.protocol.nodes[role]
    if (folder !== undefined) this.#disk = new DiskFile(folder, node_id, durable)
    else if (durable.length > 0)
      say(`${listed(durable)} will be lost with this process. To keep them, name a folder with --data.`)
    const ring = (alarm: Alarm) => {
      try {
        this.#react(node.fire(alarm))
      } catch (error) {
        this.options.fail(error)
      }
    }
    const ask = (question: Body) => send({ src: node_id, dest: driver, body: question })
    this.#alarms = isDriven ? new DriverAlarms(ask, ring) : new OwnAlarms(ring)
    const first = node.start(this.#disk?.read(), firstInput(this.protocol, node_id))
    this.#node = node
    const answer = { type: 'init_ok', ...(this.#isLed && { time: driver }) }
    send({ src: dest, dest: src, body: { ...answer, ...(msg_id !== undefined && { in_reply_to: msg_id }) } })
    this.#react([first])
  }

  #roleOf(id: string): string {
    const { role } = this.options
    const roles = Object.keys(this.protocol.nodes)
    const found =
      role ?? nodesOf(this.protocol).find((node) => node.id === id)?.role ?? (roles.length === 1 && roles[0])
    if (found) return found
    throw new Error(`Use --role to choose which machine ${id} runs: ${listed(roles, 'or')}.`)
  }

  /**
   * Node ids by role. These are the protocol's own, unless some program has an id that the protocol does not declare.
   * Then the programs are the nodes, and each name gives its role, as in `server4`; other names get `role`.
   */
  #nodesWith(role: string, id: string, programs: readonly string[]): { readonly [role: string]: readonly NodeId[] } {
    const nodes = idsByRole(this.protocol)
    const known = Object.values(nodes).flat()
    const all = programs.includes(id) ? programs : [...programs, id]
    if (all.every((program) => known.includes(program))) return nodes
    const roles = Object.keys(nodes)
    const roleIn = (program: string) => roles.find((each) => each === program.replace(/\d+$/, '')) ?? role
    return Object.fromEntries(roles.map((each) => [each, all.filter((program) => roleIn(program) === each)]))
  }

  #react(reactions: readonly Reaction[]): void {
    const node = this.#node as RunningNode
    const { id } = node.own
    for (const { disk, sent, event } of reactions) {
      if (disk) this.#disk?.write(disk)
      const { from, msg_id } = { ...event, msg_id: (event as Body | undefined)?.msg_id } as Arrival & Body
      // Fill in `in_reply_to`, so that the machine need not know about message ids.
      let isOpen = msg_id !== undefined
      for (const { to, event: message } of sent) {
        const body = plainBody(message)
        const isAnswer = isOpen && to === from && body.in_reply_to === undefined
        if (isAnswer) isOpen = false
        this.options.send({ src: id, dest: to, body: isAnswer ? { ...body, in_reply_to: msg_id } : body })
      }
    }
    this.#alarms?.keep(node.alarms, (alarm) => this.#spanOf(alarm))
    this.#saying ??= setTimeout(() => this.#sayState(), stateLogIntervalMs)
  }

  /**
   * In an asynchronous protocol, timers get up to 50% of random jitter. Otherwise identical nodes would act in
   * lockstep.
   */
  #spanOf({ delay }: Alarm): Span {
    if (typeof delay === 'object') {
      if (delay.kind === 'uniform') return [delay.min, delay.max]
      const drawn = drawUnseeded(delay)
      return [drawn, drawn]
    }
    return [delay, this.protocol.timing.kind === 'asynchronous' ? delay * (1 + maxJitter) : delay]
  }

  #sayState(): void {
    this.#saying = undefined
    const { status, value } = (this.#node as RunningNode).snapshot ?? {}
    const state = stateText(value) || (status === 'done' ? 'done' : '')
    if (state !== this.#saidState) this.options.say(state)
    this.#saidState = state
  }

  #tellState(client: string, { msg_id }: Body): void {
    const { own, snapshot, alarms } = this.#node as RunningNode
    const body = {
      type: snapshotAnswer,
      value: toJson(snapshot?.value),
      context: toJson(snapshot?.context),
      timers: alarms.map(({ name }) => name),
      ...(msg_id !== undefined && { in_reply_to: msg_id }),
    }
    this.options.send({ src: own.id, dest: client, body })
  }
}

/** Index of the input with which the node starts. If the protocol has several initial states, all nodes take the first. */
function firstInput(protocol: Protocol, id: NodeId): number {
  const node = nodesOf(protocol).findIndex((each) => each.id === id)
  if (!protocol.initially || node < 0) return 0
  return pure(() => {
    const model = new Model({ ...protocol, properties: {} })
    const [first] = new Successors(model).starts
    return model.starts.inputs(first)[node] % model.localStates.nodes[node].inputs.length
  })
}
