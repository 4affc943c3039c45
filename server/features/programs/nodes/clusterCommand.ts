/** `protocol-notebook cluster FILE`: starts all nodes of a protocol as programs, with a prompt to talk to them. */

import { resolve } from 'node:path'
import { isProgramOnly, type NodeOfRole, nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { listed } from '../../../common/util/amounts.js'
import { fault } from '../../../frontends/terminal/ending/fault.js'
import { loadProtocol } from '../../../runtime/execution/loadedProtocol.js'
import type { ClusterCommand } from '../arguments.js'
import { NetworkShell } from './networkShell.js'
import { type CommandOptions, commandEnd, type EndCode, Prompt, separateStreams } from './terminal.js'

/** @returns the exit code */
export async function runCluster(
  { file, protocol: wanted, replace, port }: ClusterCommand,
  { signal }: CommandOptions,
): Promise<EndCode> {
  const { write, say, release } = separateStreams()
  const end = commandEnd(signal)
  try {
    const loaded = await Promise.race([loadProtocol(file, wanted), end.reached])
    if (typeof loaded === 'number') return loaded
    const { protocol, label } = loaded
    release()
    const replaced = replacedIn(replace, protocol)
    const own = ['node', process.argv[1], 'node', resolve(file), '--protocol', label, '--role']
    const commandOf = ({ id, role }: NodeOfRole) => replaced.get(id) ?? [...own, role]
    const missing = nodesOf(protocol).find(
      ({ id, role }) => !replaced.has(id) && isProgramOnly(protocol.nodes[role].machine),
    )
    if (missing)
      throw new Error(`${missing.role} has no machine. Name its program with --replace ${missing.role}='COMMAND'.`)
    const session = new NetworkShell(protocol, commandOf, replaced, new Prompt(write))
    void session.run(port, end.with).catch((error) => {
      say(fault(error))
      end.with(2)
    })
    const code = await end.reached
    await session.end()
    return code
  } catch (error) {
    say(`protocol-notebook: ${fault(error)}`)
    return 2
  }
}

/** Shell commands of the nodes that other programs replace. */
function replacedIn(texts: readonly string[], protocol: Protocol): ReadonlyMap<string, string> {
  const nodes = nodesOf(protocol)
  return new Map(
    texts.flatMap((text) => {
      const [, name, command] = /^([^=\s]+)=(.*\S.*)$/s.exec(text) ?? []
      if (command === undefined)
        throw new Error(
          `--replace takes a node and a command, as in --replace server2='node server.mjs', not "${text}".`,
        )
      const found = nodes.filter(({ id, role }) => id === name || role === name)
      if (found.length === 0)
        throw new Error(`--replace: there is no node "${name}". There are ${listed(nodes.map(({ id }) => id))}.`)
      return found.map(({ id }) => [id, command] as const)
    }),
  )
}
