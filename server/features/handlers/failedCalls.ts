/**
 * Code that handles a failed call is tested only if a call fails. So where the user has left `failures` open, a `holds`
 * has to survive a second check, in which one call of such a handler fails.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport } from '../../common/report/report.js'
import type { Untested } from '../../common/report/untested.js'
import { type Attempt, withOnlyProperties } from '../../engine/checker/attempts/attempt.js'
import { checkVariant } from '../../engine/checker/attempts/extraSearches.js'
import { namesDecidedWithoutTrace, noteUntested } from '../../engine/checker/attempts/merge.js'
import type { Audit } from '../../engine/checker/audit.js'
import { codeReachedBy } from '../../engine/confinement/outside/realClients.js'
import { baselineOf, type KnownProperty, propertyOf } from '../../engine/properties/index.js'
import { unprepared } from '../../engine/search/index.js'
import { functionsReachedBy, membersReadBy } from '../../engine/semantics/index.js'
import { catchesRejections } from './ran/errorHandling.js'

/** One failure in each node multiplies the states. */
const growth = 20
const minStates = 250_000

/**
 * @param rejected the roles of which a call has been rejected, by its method or by a broken connection
 * @param coverage learns which code the failures of a role make run
 */
export async function judgeFailedCalls(
  attempt: Attempt,
  report: CheckReport,
  rejected: ReadonlySet<string>,
  coverage: (role: string) => Audit,
): Promise<CheckReport> {
  const protocol = unprepared(attempt.protocol)
  const holding = namesDecidedWithoutTrace(report).filter((name) => report.properties[name].verdict === 'holds')
  const states = Math.max(minStates, growth * report.statistics.distinct)
  const found: [string, Untested[]][] = []
  for (const role of Object.keys(protocol.nodes)) {
    const names = atStake(protocol, role, holding, rejected.has(role))
    if (names.length === 0) continue
    // What happens in another protocol must not count for this one.
    const audits = [...attempt.audits.map(({ read }) => ({ read })), coverage(role)]
    const variant = withOnlyProperties(withFailure(protocol, role), names)
    const { properties = {} } = (await checkVariant({ ...attempt, audits }, variant, states)) ?? {}
    for (const name of names)
      if (properties[name]?.verdict !== 'holds') found.push([name, [{ kind: 'reliableCalls', role }]])
  }
  return noteUntested(report, found)
}

/**
 * The properties that may rest on how a handler deals with errors. One that notices any failure counts only if
 * the handler's own `catch` has had nothing to catch. `asIfSerial` is defined without faults.
 */
function atStake(protocol: Protocol, role: string, names: readonly string[], wasRejected: boolean): string[] {
  const traits = asyncTraitsOf(protocol.nodes[role].machine)
  if (!traits?.leavesFailuresOpen || names.length === 0) return []
  const { functions, services } = traits.handler!
  if (Object.keys(services).length === 0 || !codeReachedBy(functions).some(catchesRejections)) return []
  const isUntested = !wasRejected && functionsReachedBy(functions).some(catchesRejections)
  return names.filter((name) => {
    const property = propertyOf(protocol, name)
    if (!property || baselineOf([property])) return false
    return isUntested || !noticesAnyFailure(property)
  })
}

/** Does it demand that work gets done, or read how a run has ended? */
function noticesAnyFailure(property: KnownProperty): boolean {
  const { decidedBy } = traitsOf(property.kind)
  const members = membersReadBy([property])
  return decidedBy === 'path' || decidedBy === 'deadlock' || members.has('result') || members.has('error')
}

function withFailure(protocol: Protocol, role: string): Protocol {
  const declared = protocol.nodes[role]
  const machine = asyncTraitsOf(declared.machine)!.withFaults!(() => 1)!
  const { durable, handler } = asyncTraitsOf(machine)!
  // The rollback after a failed statement must not overtake it.
  const hasSessions = Object.values(handler!.services).some(({ endsSession }) => endsSession)
  return {
    ...protocol,
    nodes: { ...protocol.nodes, [role]: { ...declared, machine, durable: [...(declared.durable ?? []), ...durable] } },
    network: hasSessions ? { ...protocol.network, order: 'fifo' } : protocol.network,
  }
}
