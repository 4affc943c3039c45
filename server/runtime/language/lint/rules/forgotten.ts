import ts from 'typescript'
import type { MachineIndex } from '../../machines/machineIndex.js'
import type { DeclaredCrash, DeclaredProtocol, DeclaredRole } from '../../machines/reading/declaredProtocol.js'
import { type Code, encloses, type Place } from '../../machines/reading/place.js'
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
        const { machine, durable } = role
        // With `durable: []` the user says that a crash may lose everything.
        if (role.durableAt && isEmpty(role.durableAt)) continue
        if (!crashes.some((crash) => mayHit(crash, role, roles))) continue
        const durableKeys = new Set(durable.map(({ name }) => name))
        const promised = answersOf(machine).flatMap(({ effects }) => {
          const sent = effects
            .filter((effect) => effect.kind === 'send-message' && effect.how !== 'raise' && effect.how !== 'emit')
            .flatMap(({ node }) => [...readsOf(functions, node)])
          return writesOf(functions, machine, effects).flatMap(({ key }) => (sent.includes(key) ? key : []))
        })
        for (const key of new Set(promised)) {
          if (durableKeys.has(key)) continue
          const message = `${role.name.name}: "${key}" is changed by a message and sent to other nodes in the same step, but a crash loses it. Add it to \`durable\` if the other nodes rely on it.`
          yield { ...placeOf(protocol, role), message, ...fixOf(role, key) }
        }
      }
    }
  },
}

/** Source range to underline. It is the `crash` fault if a variant adds this fault to a role of its base protocol. */
function placeOf(protocol: DeclaredProtocol, { durableAt, name, body }: DeclaredRole): Place {
  const crash = protocol.faults.find((fault) => fault.name.name === 'crash')?.name
  return crash && encloses(protocol, crash) && !encloses(protocol, body) ? crash : (durableAt ?? name)
}

const isEmpty = ({ node }: Code): boolean => ts.isArrayLiteralExpression(node) && node.elements.length === 0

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

/** Adds the key to `durable`, or `durable` to the role. */
function fixOf({ durableAt, durable, body }: DeclaredRole, key: string): { fix?: Fix } {
  const title = `Make "${key}" durable`
  const text = `'${key}'`
  const last = durable.at(-1)
  if (last && durableAt && last.source === durableAt.source) {
    // The edit starts after the closing quote of the last key.
    const end = last.form === 'string' ? last.end + 1 : last.end
    return { fix: { title, edits: [{ source: last.source, start: end, end, text: `, ${text}` }] } }
  }
  if (durableAt) return {}
  const start = body.start + 1
  return { fix: { title, edits: [{ source: body.source, start, end: start, text: ` durable: [${text}],` }] } }
}
