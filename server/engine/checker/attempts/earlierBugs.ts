/** Compares a fixed protocol with an earlier, faulty version, to measure the evidence that the fix works. */

import { mapValues } from 'es-toolkit'
import type { Protocol } from '../../../../protocols/model/index.js'
import { traitsOf } from '../../../common/report/propertyKinds.js'
import type { CheckReport, Fix, PropertyReport } from '../../../common/report/report.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { partingOf } from '../../../common/wording/trace/parting.js'
import { hasEvidence } from '../../../common/wording/unknown/evidence.js'
import { situationOf } from '../../../common/wording/unknown/situation.js'
import { briefTimeoutMs, pure, withTimeout } from '../../confinement/index.js'
import type { EditedRun, followInEdited, nearestViolation } from '../../following/index.js'
import { declaredNames } from '../../properties/index.js'
import type { SearchOptions } from '../../search/index.js'
import { differenceBetween } from './versions.js'

/** An earlier protocol version that violates a property. A version given as `fixes` has no trace at first. */
export interface EarlierBug {
  /** The faulty version. Missing if only its stored output remains, because the kernel has restarted since. */
  readonly protocol?: Protocol
  readonly trace?: Trace | undefined
}

/** Longer counterexamples are not replayed, because that would delay the search. */
const maxReplayedSteps = 1000

/**
 * Collects the faulty versions to compare with. The `fixes` option takes precedence over the edit history.
 *
 * @param edited the violations that the same call found before its code was edited
 */
export async function earlierBugsOf(
  { declared, protocol, options }: { declared: Protocol; protocol: Protocol; options: SearchOptions },
  edited: ReadonlyMap<string, EarlierBug> | undefined,
  warnings: Set<string>,
): Promise<EarlierBugs | undefined> {
  const named = options.fixes as Protocol | undefined
  const names = declaredNames(protocol).filter((name) => !traitsOf(protocol.properties[name].kind).isGoal)
  const isChecked = ([name, { protocol: version }]: [string, EarlierBug]) =>
    name in protocol.properties || (version !== undefined && !(name in version.properties))
  const bugs = new Map(named ? names.map((name) => [name, { protocol: named }]) : [...(edited ?? [])].filter(isChecked))
  if (bugs.size === 0) return undefined
  const earlier = new EarlierBugs(declared, bugs, named !== undefined, await import('../../following/index.js'))
  const other = named && names.find((name) => !earlier.versionOf(name))
  if (other) {
    const part = differenceBetween(named, declared, other)
    const subject = names.some((name) => earlier.versionOf(name)) ? ` for “${other}”` : ''
    warnings.add(
      `The check ignores \`fixes\`${subject}: “${named.name}” differs in \`${part}\`, so its runs are no measure.`,
    )
  }
  return earlier
}

export class EarlierBugs {
  /** Runs in which the edited protocol may still violate a property. The random search tries them first. */
  readonly suspectRuns: Trace[] = []
  readonly #replaysByProperty = new Map<string, EditedRun & { readonly before: Trace }>()
  readonly #fixes: Fix[] = []
  readonly #isComparableByProperty = new Map<string, boolean>()

  /**
   * @param bugs keyed by property name
   * @param isNamed true if the faulty version comes from `fixes` rather than from an edit
   */
  constructor(
    readonly declared: Protocol,
    readonly bugs: ReadonlyMap<string, EarlierBug>,
    readonly isNamed: boolean,
    readonly following: { followInEdited: typeof followInEdited; nearestViolation: typeof nearestViolation },
  ) {}

  /** The faulty version for a property, provided that it differs only in code, so that runs are comparable. */
  versionOf(name: string): Protocol | undefined {
    const protocol = this.bugs.get(name)?.protocol
    const isAlike =
      protocol && getOrMake(this.#isComparableByProperty, name, () => !differenceBetween(protocol, this.declared, name))
    return isAlike ? protocol : undefined
  }

  /** A property's old counterexample and its replay in the edited protocol. Empty if the two are not comparable. */
  runsOf(name: string): Trace[] {
    const run = this.#replaysByProperty.get(name)
    return run && this.versionOf(name) ? [run.before, run.after] : []
  }

  /** Replays an old counterexample on the edited code. Errors and hangs in the replay are ignored. */
  replay(before: Trace): void {
    const { property, steps, part, loop, trap } = before
    if (steps.length > maxReplayedSteps || part) return
    // Remove the `prematureTimeouts` budget, because hiding the bug behind a bound does not count as a fix.
    const edited = { ...this.declared, prematureTimeouts: undefined }
    const tried = <T>(follow: (edited: Protocol, before: Trace) => T) =>
      unlessThrown(() => withTimeout(3 * briefTimeoutMs, () => pure(() => follow(edited, before))))
    const run = tried(this.following.followInEdited)
    if (!run) return
    this.#replaysByProperty.set(property, { ...run, before })
    const { after, same, isViolation } = run
    const kind = this.declared.properties[property]?.kind
    const isOfPaths = loop !== undefined || trap || traitsOf(kind).decidedBy === 'path'
    if (isViolation || isOfPaths) this.suspectRuns.push(after)
    const nearest = isViolation || isOfPaths ? undefined : tried(this.following.nearestViolation)
    if (nearest) this.suspectRuns.push(nearest)
    const parting = isViolation || nearest ? undefined : partingOf(before, after, same)
    // If the environment changed too, the same bug may still be reachable by other steps.
    const isGone = !isOfPaths && this.versionOf(property) !== undefined
    const of = this.isNamed && { of: this.bugs.get(property)!.protocol!.name }
    if (parting) this.#fixes.push({ property, ...parting, before, after, ...(isGone && { isGone }), ...of })
  }

  /** Adds to the report what became of each old counterexample. */
  addTo(report: CheckReport): CheckReport {
    const fixes = this.#fixes.flatMap((fix): Fix | Fix[] => {
      const verdict = report.properties[fix.property]?.verdict
      if (verdict === 'holds') return report.properties[fix.property].bounds ? fix : { ...fix, isGone: true }
      return verdict === 'unknown' || (verdict && fix.isGone) ? fix : []
    })
    const judged = this.isNamed ? this.#requireFixEvidence(report) : report
    return fixes.length > 0 ? { ...judged, fixes } : judged
  }

  /** Marks each `unknown` verdict as unexpected, unless the same check would have exposed the faulty version. */
  #requireFixEvidence(report: CheckReport): CheckReport {
    const properties = mapValues(report.properties, (property, name): PropertyReport => {
      const { expected, hints = [], ...rest } = property
      if (property.verdict !== 'unknown' || !this.bugs.has(name)) return property
      const isComparable = this.versionOf(name) !== undefined
      if (isComparable && hasEvidence(situationOf(report, name))) return property
      const kept = expected && expected !== 'unknown' && { expected }
      return { ...rest, ...kept, asExpected: false, hints: [...hints, { kind: 'noEvidence', isComparable }] }
    })
    const asExpected = report.asExpected && Object.values(properties).every((each) => each.asExpected)
    return { ...report, properties, asExpected }
  }
}
