/**
 * Any call may fail, whether the code catches that or stops halfway. So where the user has left `failures` open, a `holds`
 * has to survive a second check, in which one call of such a handler fails.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport } from '../../common/report/report.js'
import type { Untested } from '../../common/report/untested.js'
import { unlessThrown } from '../../common/util/errors.js'
import { type Attempt, withOnlyProperties } from '../../engine/checker/attempts/attempt.js'
import { checkVariant } from '../../engine/checker/attempts/extraSearches.js'
import { namesDecidedWithoutTrace, noteUntested } from '../../engine/checker/attempts/reports.js'
import type { Audit } from '../../engine/checker/audit.js'
import { pure } from '../../engine/confinement/index.js'
import { baselineOf, type KnownProperty, propertyOf, StatePredicate } from '../../engine/properties/index.js'
import { unprepared } from '../../engine/search/index.js'
import { functionsReachedBy, type Model, membersReadBy, Views } from '../../engine/semantics/index.js'
import { catchesRejections } from './ran/errorHandling.js'

/** One failure in each node multiplies the states. */
const growth = 20
const minStates = 250_000

/**
 * @param model of one of the check's searches
 * @param rejected the roles of which a call has been rejected, by its method or by a broken connection
 * @param coverage learns which code the failures of a role make run
 */
export async function judgeFailedCalls(
  attempt: Attempt,
  report: CheckReport,
  model: Model | undefined,
  rejected: ReadonlySet<string>,
  coverage: (role: string) => Audit,
): Promise<CheckReport> {
  const protocol = unprepared(attempt.protocol)
  const holding = namesDecidedWithoutTrace(report).filter((name) => report.properties[name].verdict === 'holds')
  const states = Math.max(minStates, growth * report.statistics.distinct)
  const found: [string, Untested[]][] = []
  for (const role of Object.keys(protocol.nodes)) {
    const names = atStake(protocol, model, role, holding, rejected.has(role))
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
 * The properties that may rest on the success of a handler's calls. One that notices any failure counts only if
 * the handler's own `catch` has had nothing to catch. `asIfSerial` is defined without faults.
 */
function atStake(
  protocol: Protocol,
  model: Model | undefined,
  role: string,
  names: readonly string[],
  wasRejected: boolean,
): string[] {
  const traits = asyncTraitsOf(protocol.nodes[role].machine)
  if (!traits?.leavesFailuresOpen || names.length === 0) return []
  const { functions, services } = traits.handler!
  if (Object.keys(services).length === 0) return []
  const isUntested = !wasRejected && functionsReachedBy(functions).some(catchesRejections)
  return names.filter((name) => {
    const property = propertyOf(protocol, name)
    if (!property || baselineOf([property])) return false
    return isUntested || !noticesAnyFailure(name, property, model)
  })
}

/** Does it demand that work gets done, or read how a run has ended? */
function noticesAnyFailure(name: string, property: KnownProperty, model: Model | undefined): boolean {
  const { decidedBy } = traitsOf(property.kind)
  const members = membersReadBy([property])
  if (decidedBy === 'path' || members.has('result') || members.has('error')) return true
  // What is true before any work is done demands none: for example, that a transfer keeps the sum of all balances.
  if (property.kind === 'quiescent' && model) return !isTrueAtStart(name, property.predicate, model)
  return decidedBy === 'deadlock'
}

function isTrueAtStart(name: string, predicate: (state: never) => boolean, model: Model): boolean {
  const { nodes, localStates, environment, width } = model
  const judge = (): boolean => {
    const locals = new Int32Array(width).fill(environment.initial)
    for (const node of nodes.keys()) locals[node] = localStates.initial(node).next
    return new StatePredicate(name, new Views(model), predicate).computedAt(locals, new Int32Array(nodes.length))
  }
  // The predicate may read what only the work creates.
  return unlessThrown(() => pure(judge)) ?? false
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
