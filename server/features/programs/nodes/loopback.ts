/** Connects programs on this computer with each other, and with their clients. Nothing outside it can connect. */
import { connect, createServer, type Server, type Socket } from 'node:net'
import { lineOf, readMessages, type WireMessage } from './messages.js'

const host = '127.0.0.1'
/** Time between two attempts to reach a peer, in milliseconds. */
const reconnectDelayMs = 200
/** Maximum number of messages that wait for a peer. */
export const maxWaiting = 10_000

/** Waits for connections, and answers each sender on the connection by which its last message came. */
export class LoopbackServer {
  readonly #server: Server
  readonly #sockets = new Set<Socket>()
  readonly #senders = new Map<string, Socket>()

  constructor(receive: (message: WireMessage) => void, say: (text: string) => void) {
    this.#server = createServer((socket) => {
      this.#sockets.add(socket)
      // Ignore socket errors: the `close` event that follows does the cleanup.
      socket.on('error', () => {})
      socket.on('close', () => {
        this.#sockets.delete(socket)
        for (const [sender, known] of this.#senders) if (known === socket) this.#senders.delete(sender)
      })
      const take = (message: WireMessage) => {
        this.#senders.set(message.src, socket)
        receive(message)
      }
      readMessages(socket, take, say)
    })
  }

  /** @throws Error if another program uses the port */
  async open(port: number): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#server.once('error', ({ code, message }: NodeJS.ErrnoException) =>
        reject(new Error(code === 'EADDRINUSE' ? `Port ${port} is already in use. Choose another one.` : message)),
      )
      this.#server.listen(port, host, resolve)
    })
  }

  /** @returns false if the receiver has sent nothing, or has gone */
  send(message: WireMessage): boolean {
    return this.#senders.get(message.dest)?.write(lineOf(message)) !== undefined
  }

  close(): void {
    this.#server.close()
    for (const socket of this.#sockets) socket.destroy()
  }
}

/**
 * Connection to another node. Messages are queued until it is reachable, unless the protocol's network may lose them.
 */
export class Peer {
  /** Set while connected or connecting. */
  #socket: Socket | undefined
  #isConnected = false
  /** Has the user been told that the node is unreachable? */
  #isMissed = false
  #waiting: string[] = []
  #retry: NodeJS.Timeout | undefined

  constructor(
    readonly id: string,
    readonly port: number,
    readonly mayLose: boolean,
    readonly say: (text: string) => void,
  ) {}

  send(message: WireMessage): void {
    const line = lineOf(message)
    if (this.#isConnected) {
      this.#socket?.write(line)
      return
    }
    this.#waiting.push(line)
    if (this.#waiting.length > maxWaiting) this.#waiting.shift()
    if (!this.#socket && !this.#retry) this.#connect()
  }

  close(): void {
    clearTimeout(this.#retry)
    this.#socket?.removeAllListeners('close').destroy()
  }

  #connect(): void {
    this.#retry = undefined
    const socket = connect(this.port, host)
    this.#socket = socket
    socket.on('connect', () => {
      this.#isConnected = true
      if (this.#isMissed) this.say(`${this.id} is there.`)
      this.#isMissed = false
      for (const line of this.#waiting) socket.write(line)
      this.#waiting = []
    })
    // Ignore socket errors: the `close` event that follows handles the failure.
    socket.on('error', () => {})
    socket.on('close', () => {
      this.#isConnected = false
      this.#socket = undefined
      this.#miss()
    })
    // Discard incoming data: a peer replies over its own connection.
    socket.resume()
  }

  #miss(): void {
    const { id, port, mayLose, say } = this
    if (!this.#isMissed) {
      say(`${id} is not reachable (port ${port}). Messages to it ${mayLose ? 'are lost' : 'wait'} until it is.`)
    }
    this.#isMissed = true
    if (mayLose) this.#waiting = []
    if (this.#waiting.length > 0) this.#retry = setTimeout(() => this.#connect(), reconnectDelayMs)
  }
}
