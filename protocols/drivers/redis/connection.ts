/** A connection of a stand-in. It sends the commands of each run in their order, on any network. */
import type { Stubs } from '../../library/async/service.js'
import { isInRun, perProcess, perRun, refuse } from '../driver.js'
import { Connections, type Phase, type Request } from '../pools.js'
import { type Command, planOf } from './commands.js'
import { shaOf } from './scripts.js'
import type { Envelope, methods } from './server.js'
import { type Reply, textOf } from './values.js'

/** The client of the service in one run. */
export interface Link extends Pick<Stubs<typeof methods>, 'command' | 'transaction'> {
  readonly run: number
}

export const commandOf = ([name, ...args]: readonly (string | Buffer)[]): Command => [
  String(name).toUpperCase(),
  ...args.map((each) => textOf(Buffer.from(each))),
]

/** The scripts that applications have sent with SCRIPT LOAD while they loaded, by their SHA-1. */
const preloaded = new Map<string, string>()

type Call = (link: Link, commands: Command[], envelope: Envelope) => Promise<Reply>

let sharedConnections = 0
const ownConnections = perRun(() => ({ count: 0 }))

export class Connection {
  /** Was it made while the application loaded? Then all runs of a node use it. */
  readonly isShared = !isInRun()
  readonly #number = this.isShared ? ++sharedConnections : ++ownConnections().count
  /** Queue of the requests of the running handler. */
  readonly #queue = (this.isShared ? perRun : perProcess)(
    (): { run?: number; isUsed?: true; last?: Promise<void> } => ({}),
  )
  readonly #link: () => Link
  /** Each command that is under way has one. */
  readonly #slots: Connections
  readonly #request: Request

  /** @param failure the error of a command on a closed client */
  constructor(
    link: () => Link,
    readonly address: string,
    phase: Phase,
    failure: Request['failure'],
  ) {
    this.#link = link
    this.#slots = new Connections('a Redis client', Number.POSITIVE_INFINITY, phase)
    this.#request = { failure }
  }

  /** The phase is `paused` while the client connects. */
  get phase(): Phase {
    return this.#slots.phase
  }

  /**
   * Opens the connection of a client that connects at its first command.
   * @returns whether its listeners should be notified
   */
  openLazily(): boolean {
    if (!this.isShared) return this.#slots.move({ unconnected: 'open' }) === 'unconnected'
    this.#slots.ensure({ unconnected: 'open' })
    return false
  }

  /** @returns `undefined` if it is open already. Outside of a run, it may be, since a cell may run twice. */
  open(): Promise<void> | undefined {
    const isSlow = this.isShared && isInRun()
    const next = isSlow ? 'paused' : 'open'
    const was = this.#slots.move({ unconnected: next, draining: next, ended: next })
    if ((was === 'open' || was === 'paused') && isInRun()) return undefined
    if (!isSlow) return Promise.resolve()
    // Other runs may come in between, and the server forgets what the last connection has watched.
    const $internal: Envelope = { connection: `${this.#number}`, address: this.address, isNew: true }
    const connected = (): void => this.#slots.ensure({ paused: 'open' })
    return this.#link().command('PING', { $internal }).then(connected, connected)
  }

  /** Resolves when all commands have been answered. */
  close(): Promise<void> {
    this.#slots.ensure({ unconnected: 'ended', paused: 'draining', open: 'draining' })
    delete this.#queue().isUsed
    return this.#slots.drained()
  }

  /** Closes it, and fails the commands that are under way. */
  destroy(): void {
    this.#slots.ensure({ paused: 'ended', open: 'ended', draining: 'ended' })
    delete this.#queue().isUsed
    this.#slots.cut()
  }

  send(command: Command): Promise<Reply> {
    const early = isInRun() ? undefined : replyAtLoad(command)
    if (early) return Promise.resolve(early)
    return this.#take([command], (link, [words], $internal) => link.command(...words, { $internal }))
  }

  /** Sends the commands between MULTI and EXEC. @returns the reply to EXEC */
  transact(commands: readonly Command[]): Promise<Reply> {
    return this.#take(commands, (link, all, $internal) => link.transaction(...all, { $internal }))
  }

  #take(commands: readonly Command[], call: Call): Promise<Reply> {
    const link = this.#link()
    // The server does this, too, but only here is the application's line on the stack.
    for (const command of commands) planOf(command)
    return this.#slots.take(this.#request, (slot) =>
      this.#enqueue(link, commands, call).finally(() => {
        if (slot.isCut()) throw this.#request.failure('cut')
        slot.release()
      }),
    )
  }

  #enqueue(link: Link, commands: readonly Command[], call: Call): Promise<Reply> {
    const queue = this.#queue()
    const scripts: Record<string, string> = {}
    const short = commands.map((command) => withoutScript(command, scripts))
    const envelope: Envelope = {
      connection: this.isShared ? `${this.#number}` : `${(queue.run ??= link.run)}.${this.#number}`,
      address: this.address,
      ...(!this.isShared && !queue.isUsed && { isNew: true }),
      ...(Object.keys(scripts).length > 0 && { scripts }),
    }
    const reply = queue.last ? queue.last.then(() => call(link, short, envelope)) : call(link, short, envelope)
    const release = (): void => {
      if (queue.last === last) delete queue.last
    }
    const last = reply.then(release, release)
    Object.assign(queue, { isUsed: true, last })
    return reply
  }
}

/** What an application may ask while it loads. These change no data. */
function replyAtLoad([name, action, script]: Command): Reply | undefined {
  if (name === 'PING') return action ?? 'PONG'
  if (name !== 'SCRIPT' || !/^load$/i.test(action)) return undefined
  preloaded.set(shaOf(script), script)
  return shaOf(script)
}

/** Moves the script of a command to `scripts`. */
function withoutScript(command: Command, scripts: Record<string, string>): Command {
  const [name, first, ...args] = command
  const script = name === 'EVAL' ? first : name === 'EVALSHA' && preloaded.get(first)
  if (!script) return command
  const short = `script ${shaOf(script).slice(0, 8)}`
  scripts[short] = script
  return ['EVAL', short, ...args]
}

/** Tells the listeners that the code adds next that the client is connected. */
export function announce(client: { emit(event: string): unknown }): Promise<void> {
  return Promise.resolve().then(() => {
    for (const event of ['connect', 'ready']) client.emit(event)
  })
}

/** A shared client drops the listeners of runs, which would outlive them. */
export function dropListenersOfRuns(prototype: object, isShared: (client: never) => boolean): void {
  for (const name of ['on', 'addListener', 'prependListener']) {
    const add = Reflect.get(prototype, name)
    Reflect.set(prototype, name, function (this: never, ...args: unknown[]) {
      return isInRun() && isShared(this) ? this : add.apply(this, args)
    })
  }
}

/** A function that refuses to be called, also with `new`. */
export const unmodelled = (what: string, advice = 'Use a single client.'): (() => never) =>
  function refused() {
    return refuse(`redis() does not model ${what}. ${advice}`, { kind: 'replaceCommand' })
  }
