/** The arguments and the help of `cluster` and `node`. */
import { protocol } from '../../frontends/terminal/arguments/options.js'
import { type ArgumentsOf, row } from '../../frontends/terminal/arguments/row.js'
import type { Reader } from '../../frontends/terminal/arguments/values.js'

const portOf: Reader<number> = (text, flag) => {
  const port = Number(text)
  if (Number.isInteger(port) && port >= 1 && port <= 65_535) return port
  throw new Error(`${flag} takes the number of a port, from 1 to 65535, not "${text}".`)
}

export const cluster = row({
  summary: 'start all nodes as programs, and talk to them',
  operands: ['FILE'],
  misuse: 'Name one file',
  options: {
    protocol,
    replace: { value: 'NODE=COMMAND', multiple: true, help: 'run this command in place of a node or a role' },
    port: { value: 'N', read: portOf, help: 'local port for clients' },
  },
  parse: (values, [file]) => ({ file, ...values }),
})

export type ClusterCommand = ArgumentsOf<typeof cluster>

export const node = row({
  summary: 'run one node as a program',
  operands: ['FILE'],
  misuse: 'Name one file',
  options: {
    protocol,
    role: {
      value: 'NAME',
      help: 'role whose machine runs',
      otherwise: "the role that the node's name begins with, or the only role",
    },
    data: {
      value: 'FOLDER',
      help: 'keep durable keys in this folder',
      otherwise: 'the environment variable DATA_FOLDER',
    },
    id: { value: 'NODE', help: 'name of this node, if it is connected by --peers' },
    peers: {
      value: 'NODE=PORT,...',
      help: 'ports of all nodes on this computer, this one included',
      otherwise: 'read messages from stdin',
    },
  },
  parse: (values, [file]) => ({ file, ...values }),
})

export type NodeCommand = ArgumentsOf<typeof node>
