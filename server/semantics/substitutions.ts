/** Whatever replaces or skips a part of a node's code notes that here when it is used, and the report shows it. */
import type { Assumption } from '../wire/assumptions.js'

type WithoutRole<Each> = Each extends { role: string } ? Omit<Each, 'role'> : never

/** An assumption about a role. The node's role is added when the records are collected. */
type Substitution = WithoutRole<Assumption>

export class Substitutions {
  readonly #byKind = new Map<Substitution['kind'], Substitution>()

  /** Keeps one record of each kind, with the `names` of all. */
  note(used: Substitution): void {
    const known = this.#byKind.get(used.kind)
    if (!known) this.#byKind.set(used.kind, used)
    else if ('names' in known && 'names' in used && used.names.some((name) => !known.names.includes(name))) {
      this.#byKind.set(used.kind, { ...known, names: [...new Set([...known.names, ...used.names])].sort() })
    }
  }

  /** Sorted, so that the order of the search does not show. */
  get all(): Substitution[] {
    return [...this.#byKind.values()].sort((one, other) => (one.kind < other.kind ? -1 : 1))
  }
}

type Nodes = readonly { readonly role: string; readonly stepper: { readonly substitutions: Substitutions } }[]

/** The substitutions that the steps of these nodes have used so far, by role. */
export function substitutionsOf(nodes: Nodes): Assumption[] {
  const byRole = new Map(nodes.map(({ role }) => [role, new Substitutions()]))
  for (const { role, stepper } of nodes) for (const used of stepper.substitutions.all) byRole.get(role)!.note(used)
  return [...byRole].flatMap(([role, { all }]) => all.map((used) => ({ ...used, role })))
}
