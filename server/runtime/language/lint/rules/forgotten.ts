import { listed } from '../../../../common/util/amounts.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import type { DeclaredCrash, DeclaredProtocol, DeclaredRole } from '../../machines/reading/declaredProtocol.js'
import { encloses, type Place } from '../../machines/reading/place.js'
import { answersOf, readsOf, writesOf } from '../context.js'
import { knownRoles } from '../conversation.js'
import type { Fix, Rule } from '../rule.js'

/** A field of the context that a node sends to others and forgets in a crash. */
export const forgotten: Rule = {
  code: 'PN112',
  name: 'promise-not-durable',
  severity: 'warning',
  *find({ index, functions }) {
    for (const protocol of index.protocols) {
      const roles = knownRoles(protocol)
      const crashes = crashesOf(index, protocol).filter(forgets)
      if (!roles || crashes.length === 0) continue
      for (const role of roles) {
        const { machine, hasDurable } = role
        // With `durable`, the user has decided what a crash may lose. Raft, for one, needs no `nextIndex` on disk.
        if (hasDurable) continue
        if (!crashes.some((crash) => mayHit(crash, role, roles))) continue
        const promised = answersOf(machine).flatMap(({ effects }) => {
          const sent = effects
            .filter((effect) => effect.kind === 'send-message' && effect.how !== 'raise' && effect.how !== 'emit')
            .flatMap(({ node }) => [...readsOf(functions, node)])
          return writesOf(functions, machine, effects).flatMap(({ key }) => (sent.includes(key) ? key : []))
        })
        const keys = [...new Set(promised)]
        for (const key of keys) {
          const message = `${role.name.name}: "${key}" is changed by a message and sent to other nodes in the same step, but a crash loses it. Add it to \`durable\` if the other nodes rely on it.`
          yield { ...placeOf(protocol, role), message, fix: fixOf(role, keys) }
        }
      }
    }
  },
}

/** Source range to underline. It is the `crash` fault if a variant adds this fault to a role of its base protocol. */
function placeOf(protocol: DeclaredProtocol, { name, body }: DeclaredRole): Place {
  const crash = protocol.faults.find((fault) => fault.name.name === 'crash')?.name
  return crash && encloses(protocol, crash) && !encloses(protocol, body) ? crash : name
}

/** All crashes of a protocol: its own, and those of its experiments. */
function crashesOf({ experiments }: MachineIndex, protocol: DeclaredProtocol): DeclaredCrash[] {
  const tried = experiments.flatMap((each) => (each.protocol === protocol ? each.crashes : []))
  return protocol.crash ? [protocol.crash, ...tried] : tried
}

/** True if a crash can make a node forget: at least one crash may happen, and the node restarts. */
const forgets = ({ max = 1, restarts = true }: DeclaredCrash): boolean => max > 0 && restarts

/**
 * True if a crash may hit a node of a role. `nodes` lists roles or nodes. Any other name, such as a state in a
 * timeline, may mean any node.
 */
function mayHit({ nodes }: DeclaredCrash, role: DeclaredRole, roles: readonly DeclaredRole[]): boolean {
  if (!nodes) return true
  return nodes.some((node) => isOf(node, role) || !roles.some((each) => isOf(node, each)))
}

const isOf = (node: string, { name: { name } }: DeclaredRole): boolean =>
  node === name || (node.startsWith(name) && /^\d+$/.test(node.slice(name.length)))

/** Adds `durable` with all the keys, because the rule is silent afterwards. */
function fixOf({ body }: DeclaredRole, keys: readonly string[]): Fix {
  const title = `Make ${listed(keys.map((key) => `"${key}"`))} durable`
  const start = body.start + 1
  const text = ` durable: [${keys.map((key) => `'${key}'`).join(', ')}],`
  return { title, edits: [{ source: body.source, start, end: start, text }] }
}
