/** The objects through which data leaves this thread. */
import { ChildProcess } from 'node:child_process'
import { Socket as DatagramSocket } from 'node:dgram'
import { Socket } from 'node:net'
import { BroadcastChannel, MessagePort, Worker } from 'node:worker_threads'

const channels: readonly (readonly [made: abstract new (...args: never) => object, kind: string])[] = [
  [Socket, 'a socket'],
  [DatagramSocket, 'a socket'],
  [Worker, 'a worker'],
  [MessagePort, 'a message port'],
  [BroadcastChannel, 'a message port'],
  [ChildProcess, 'a child process'],
]

/** Names an object through which data leaves this thread, such as "a socket". The standard output is none. */
export function channelKindOf(value: object): string | undefined {
  if (Object.hasOwn(value, 'constructor')) return undefined
  // Reading the global `WebSocket` would load it.
  if (Object.getOwnPropertyDescriptor(Object(Object.getPrototypeOf(value)), Symbol.toStringTag)?.value === 'WebSocket')
    return 'a socket'
  const kind = channels.find(([made]) => Object.prototype.isPrototypeOf.call(made.prototype, value))?.[1]
  return kind && !isOutput.call(value) ? kind : undefined
}

export function isOutput(this: unknown): boolean {
  const { fd } = this as { fd?: number }
  return fd === 1 || fd === 2
}
