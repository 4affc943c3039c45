/** Chooses the roles for which a check tries symmetry reduction. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { multiNodeRoles } from '../reductions/refusal.js'

/** Limit on the size of the symmetry group. Beyond it, verifying one step or predicate could block the check. */
const maxRenamings = 5040

export const factorial = (n: number): number => (n < 2 ? 1 : n * factorial(n - 1))

export const renamingsOf = ({ nodes }: Protocol, roles: readonly string[]): number =>
  roles.reduce((product, role) => product * factorial(nodes[role].count ?? 1), 1)

/** The sets of roles whose nodes may be interchangeable, those with the most renamings first. */
export function symmetryCandidates(protocol: Protocol): (readonly string[])[] {
  const several = multiNodeRoles(protocol)
  return [several, ...(several.length > 1 ? several.map((role) => [role]) : [])]
    .filter((roles) => roles.length > 0 && renamingsOf(protocol, roles) <= maxRenamings)
    .sort((one, other) => renamingsOf(protocol, other) - renamingsOf(protocol, one))
}
