/** What a service needs from the network if it keeps a session over several calls, as a `rowStore` keeps a transaction. */
import type { Role } from '../definition.js'
import type { Faults, Network } from '../environment.js'
import { ProtocolError } from '../refusal.js'
import type { Fail } from '../validation/shape.js'
import { asyncTraitsOf } from './asyncRoles.js'
import { nodesOf } from './nodes.js'

interface Aimed {
  readonly max?: unknown
  readonly nodes?: readonly string[]
}

interface Declared {
  readonly nodes: { readonly [role: string]: Role }
  readonly network?: Network
  readonly faults?: Pick<Faults<string, unknown, number | 'unbounded'>, 'crash'>
  readonly membership?: { readonly leave?: Aimed }
}

const isNamed = ({ id, role }: { id: string; role: string }, name: string): boolean => name === id || name === role

function* sessionsOf({ nodes, network }: Declared) {
  const all = nodesOf({ nodes })
  for (const client of all) {
    const { services = {}, mayFail } = asyncTraitsOf(nodes[client.role].machine)?.handler ?? {}
    for (const [name, { endsSession }] of Object.entries(services)) {
      const store = endsSession && all.find((node) => isNamed(node, name))
      if (!store) continue
      const joins = (a: string, b: string) => isNamed(client, a) && isNamed(store, b)
      const isConnected =
        network?.connections?.between?.some(([a, b]) => joins(a, b) || joins(b, a)) ?? Boolean(network?.connections)
      yield { client, store: store.id, mayFail, isConnected }
    }
  }
}

const unnoticedCrash = (client: string, store: string): string =>
  `${store} would not notice a crash of ${client}, and would keep its transactions open. Connect them: ` +
  "network: { order: 'fifo', connections: {} }."

export function validateSessions(declared: Declared, fail: Fail): void {
  const { network, faults, membership } = declared
  for (const { client, store, mayFail, isConnected } of sessionsOf(declared)) {
    const hits = (fault?: Aimed) => fault?.max && (fault.nodes?.some((name) => isNamed(client, name)) ?? true)
    if (hits(faults?.crash) && !isConnected) fail(unnoticedCrash(client.id, store), 'faults.crash')
    if (hits(membership?.leave))
      fail(`${store} would not notice that ${client.id} leaves. Let it crash instead.`, 'membership.leave')
    if (network?.duplication && Object(network.duplication).max !== 0)
      fail(
        `${store} is a database, which gets no statement twice. Remove network.duplication, and let the handler retry.`,
        'network.duplication',
      )
    if (mayFail && network?.order !== 'fifo')
      fail(
        `after a failed call of ${client.id}, its rollback must not overtake its statement. Add network: { order: 'fifo' }.`,
      )
  }
}

/** A simulation may inject a crash that the protocol does not declare. */
export function refuseUnnoticedCrash(declared: Declared, node: string): void {
  if (!Object.values(declared.nodes).some(({ machine }) => asyncTraitsOf(machine)?.service?.endsSession)) return
  for (const { client, store, isConnected } of sessionsOf(declared))
    if (client.id === node && !isConnected) throw new ProtocolError(unnoticedCrash(node, store))
}
