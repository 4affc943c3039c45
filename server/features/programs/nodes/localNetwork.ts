/** Runs all nodes of a protocol as processes on this computer, routes their messages, and keeps their timers. */

import { rmSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { type NodeOfRole, nodesOf, orderOf, type Protocol } from '../../../../protocols/model/index.js'
import type { JsonValue } from '../../../common/util/json.js'
import { mayHit, Topology } from '../../../engine/semantics/index.js'
import type { Keeper } from '../processes/keeper.js'
import type { Command } from '../processes/launch.js'
import type { Body } from '../processes/lines.js'
import { Program } from '../processes/program.js'
import type { Span } from './alarms.js'
import { maxWaiting } from './loopback.js'

export interface LocalNetworkOptions {
  readonly commandOf: (node: NodeOfRole) => Command
  readonly keeper: Keeper
  /** Parent folder of the data folders, one for each node. */
  readonly folder: string
  /** A node has sent a message to an external client. */
  answer(from: string, to: string, body: Body): void
  /** A program has printed a line on its stderr. */
  said(id: string, line: string): void
  /** A program has failed, and its node is down. @param reason sentence that begins with the node */
  failed(id: string, reason: string): void
}

export type Presence = 'up' | 'down' | 'absent'

interface Member extends NodeOfRole {
  readonly program: Program
  presence: Presence
  /** Messages that wait for the node while it is down. */
  held: { readonly from: string; readonly body: Body }[]
  readonly timers: Map<string, NodeJS.Timeout>
}

export class LocalNetwork {
  readonly #members: readonly Member[]
  readonly #links: Topology
  #isOver = false
  /** Messages between nodes are held until all nodes have started. */
  readonly #begun = Promise.withResolvers<void>()

  constructor(
    readonly protocol: Protocol,
    readonly options: LocalNetworkOptions,
  ) {
    const nodes = nodesOf(protocol)
    const ids = nodes.map(({ id }) => id)
    const { membership } = protocol
    this.#links = new Topology(protocol)
    this.#members = nodes.map((node) => {
      const { id } = node
      const place = { id, ids, command: options.commandOf(node), folder: join(options.folder, id) }
      const program = new Program(place, options.keeper, {
        catchUp() {},
        finished() {},
        message: (to, body) => void this.#begun.promise.then(() => this.#pass(id, to, body)),
        timer: (name, after: number | Span, request) =>
          void this.#begun.promise.then(() => this.#setTimer(member, name, after, request)),
        said: (line) => options.said(id, line),
        failed: (reason) => {
          this.kill(id)
          options.failed(id, reason)
        },
      })
      const presence = mayHit(membership?.absent ?? [], node) ? 'absent' : 'down'
      const member: Member = { ...node, program, presence, held: [], timers: new Map() }
      return member
    })
  }

  /** Starts all nodes that are not initially absent. */
  async start(): Promise<void> {
    const first = this.#members.filter(({ presence }) => presence !== 'absent')
    // Starting too many processes at once would make them time out.
    const startNext = async (): Promise<void> => {
      while (first.length > 0 && !this.#isOver) await this.#start(first.shift()!)
    }
    await Promise.all(Array.from({ length: 2 * availableParallelism() }, startNext))
    this.#begun.resolve()
  }

  get nodes(): readonly (NodeOfRole & { readonly presence: Presence })[] {
    return this.#members
  }

  /** Starts a node that is down or absent, with its existing data folder. */
  async restart(id: string): Promise<void> {
    const member = this.#find(id)
    if (member.presence !== 'up') await this.#start(member)
  }

  /** Kills the program of a node. */
  kill(id: string): void {
    const member = this.#find(id)
    if (member.presence === 'up') this.#stop(member, 'down')
  }

  /** Sends a message to a node. @param from name of an external client */
  send(from: string, to: string, body: Body): void {
    this.#arrive(this.#find(to), from, body)
  }

  /** Kills all programs, and waits until they have ended. */
  async end(): Promise<void> {
    this.#isOver = true
    for (const { timers } of this.#members) for (const timer of timers.values()) clearTimeout(timer)
    await Promise.all(this.#members.map(({ program }) => program.end()))
  }

  #find(id: string): Member {
    return this.#members.find((member) => member.id === id) as Member
  }

  async #start(member: Member): Promise<void> {
    member.presence = 'up'
    const ready = member.program.start()
    const { held } = member
    member.held = []
    for (const { from, body } of held) member.program.send(from, body)
    await ready
  }

  #stop(member: Member, presence: Presence): void {
    member.presence = presence
    for (const timer of member.timers.values()) clearTimeout(timer)
    member.timers.clear()
    member.program.stop()
  }

  #pass(from: string, to: string, body: Body): void {
    // A role's only node can also be addressed by the role's name.
    const isCalled = ({ id, role }: Member) =>
      id === to || (role === to && this.protocol.nodes[role].count === undefined)
    const receiver = this.#members.findIndex(isCalled)
    const sender = this.#members.findIndex(({ id }) => id === from)
    if (receiver < 0) this.options.answer(from, to, body)
    else if (this.#links.has(sender, receiver)) this.#arrive(this.#members[receiver], from, body)
  }

  #arrive(member: Member, from: string, body: Body): void {
    const order = orderOf(body)
    if (order) this.#obey(member, order)
    else if (member.presence === 'up') member.program.send(from, body)
    else if (member.presence === 'down' && this.protocol.network.loss !== 'unbounded') {
      member.held.push({ from, body })
      if (member.held.length > maxWaiting) member.held.shift()
    }
  }

  /** Machines may start and stop other nodes: see `boot` and `retire` in the library. */
  #obey(member: Member, order: 'boot' | 'retire'): void {
    if (order === 'boot') void this.restart(member.id)
    else {
      this.#stop(member, 'absent')
      if (this.protocol.membership?.storage === 'new')
        rmSync(join(this.options.folder, member.id), { recursive: true, force: true })
    }
  }

  /** @param after milliseconds, or the shortest and the longest time */
  #setTimer({ program, timers }: Member, name: string, after: number | Span, request: JsonValue | undefined): void {
    clearTimeout(timers.get(name))
    const [least, most] = typeof after === 'number' ? [after, after] : after
    const fire = () => {
      timers.delete(name)
      program.fire(request)
    }
    timers.set(name, setTimeout(fire, Math.ceil(least + (most - least) * Math.random())))
  }
}
