/** `protocol-notebook node FILE`: runs the machine of one node as a program. */

import { holdingPatches } from '../../../engine/confinement/index.js'
import { fault } from '../../../frontends/terminal/ending/fault.js'
import { loadProtocol } from '../../../runtime/execution/loadedProtocol.js'
import type { NodeCommand } from '../arguments.js'
import { LoopbackServer, Peer } from './loopback.js'
import { MachineProgram } from './machineProgram.js'
import { lineOf, readMessages, type WireMessage } from './messages.js'
import { type CommandOptions, commandEnd, type EndCode, separateStreams } from './terminal.js'

/** Connects the program with its driver or its peers. */
interface Wire {
  send(message: WireMessage): void
  close(): void
}

/** @returns the exit code */
export async function runNode(command: NodeCommand, { signal }: CommandOptions): Promise<EndCode> {
  const { write, say } = separateStreams()
  const end = commandEnd(signal)
  let program: MachineProgram | undefined
  let wire: Wire | undefined
  const fail = (error: unknown) => {
    say(fault(error))
    end.with(2)
  }
  try {
    const { file, id, peers, role, data = process.env.DATA_FOLDER } = command
    if ((id === undefined) !== (peers === undefined))
      throw new Error('--id and --peers must be used together, as in --id server1 --peers server1=7001,server2=7002.')
    const ports = peers === undefined ? undefined : portsIn(peers)
    if (ports && id && !ports.has(id)) throw new Error(`--peers has no port for ${id}: add ${id}=PORT.`)
    const loaded = await Promise.race([loadProtocol(file, command.protocol), end.reached])
    if (typeof loaded === 'number') return loaded
    const { protocol } = loaded
    const roles = Object.keys(protocol.nodes)
    if (role !== undefined && !roles.includes(role))
      throw new Error(`"${protocol.name}" has no role "${role}"; it has ${roles.join(', ')}.`)
    const send = (message: WireMessage) => wire?.send(message)
    const running = new MachineProgram(protocol, {
      role,
      driverId: process.env.DRIVER_ID,
      folder: data,
      send,
      say,
      fail,
    })
    program = running
    if (ports && id) {
      wire = await byPort(id, ports, protocol.network.loss === 'unbounded', { running, say })
      const body = { type: 'init', node_id: id, node_ids: [...ports.keys()] }
      running.receive({ src: '', dest: id, body })
    } else {
      wire = { send: (message) => write(lineOf(message)), close: () => process.stdin.destroy() }
      readMessages(process.stdin, (message) => running.receive(message), say)
      process.stdin.on('end', () => end.with(0))
    }
  } catch (error) {
    fail(error)
  }
  const code = await holdingPatches(() => end.reached)
  program?.end()
  wire?.close()
  return code
}

/** @throws Error if the text is not a list such as `server1=7001,server2=7002` */
function portsIn(text: string): ReadonlyMap<string, number> {
  const ports = new Map<string, number>()
  for (const part of text.split(',')) {
    const [, id, digits] = /^\s*([^=\s]+)=(\d+)\s*$/.exec(part) ?? []
    const port = Number(digits)
    if (id === undefined || !(port >= 1 && port <= 65_535))
      throw new Error(`--peers takes names and ports of this computer, as in server1=7001,server2=7002, not "${part}".`)
    if (ports.has(id) || [...ports.values()].includes(port))
      throw new Error(`--peers has ${ports.has(id) ? id : `port ${port}`} twice.`)
    ports.set(id, port)
  }
  return ports
}

async function byPort(
  id: string,
  ports: ReadonlyMap<string, number>,
  mayLose: boolean,
  { running, say }: { readonly running: MachineProgram; readonly say: (text: string) => void },
): Promise<Wire> {
  const listener = new LoopbackServer((message) => running.receive(message), say)
  const peers = new Map([...ports].map(([peer, port]) => [peer, new Peer(peer, port, mayLose, say)]))
  await listener.open(ports.get(id) as number)
  return {
    send: (message) => {
      const { dest } = message
      if (dest === id) setImmediate(() => running.receive(message))
      else if (peers.has(dest)) peers.get(dest)?.send(message)
      else if (dest && !listener.send(message)) say(`${dest} is not reachable. A message to it is lost.`)
    },
    close: () => {
      listener.close()
      for (const peer of peers.values()) peer.close()
    },
  }
}
