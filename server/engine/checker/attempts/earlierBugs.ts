/** What a check knows about a version of its protocol that was violated. It measures the evidence for the fix. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/wire/collections.js'
import { unlessThrown } from '../../../common/wire/errors.js'
import { traitsOf } from '../../../common/wire/propertyKinds.js'
import type { CheckReport, Fix } from '../../../common/wire/report.js'
import { partingOf } from '../../../common/wire/trace/parting.js'
import type { Trace } from '../../../common/wire/trace/trace.js'
import { briefTimeoutMs, pure, withTimeout } from '../../confinement/index.js'
import type { EditedRun, followInEdited } from '../../following/index.js'
import { declaredNames } from '../../properties/index.js'
import type { SearchOptions } from '../../search/index.js'

/** A version that violates a property. A variant that the author has named has no trace until the check finds one. */
export interface EarlierBug {
  readonly protocol: Protocol
  readonly trace?: Trace
}

/** A longer run would delay the search. */
const maxSteps = 1000

/**
 * A variant that the author has named counts more than an edit.
 *
 * @param edited the bugs of the same call before an edit
 */
export async function earlierBugsOf(
  { declared, protocol, options }: { declared: Protocol; protocol: Protocol; options: SearchOptions },
  edited: ReadonlyMap<string, EarlierBug> | undefined,
  warnings: Set<string>,
): Promise<EarlierBugs | undefined> {
  const named = options.fixes as Protocol | undefined
  const names = declaredNames(protocol).filter((name) => !traitsOf(protocol.properties[name].kind).isGoal)
  const isChecked = ([name]: [string, EarlierBug]) =>
    name in protocol.properties || !(name in edited!.get(name)!.protocol.properties)
  const bugs = new Map(named ? names.map((name) => [name, { protocol: named }]) : [...(edited ?? [])].filter(isChecked))
  if (bugs.size === 0) return undefined
  const earlier = new EarlierBugs(
    declared,
    bugs,
    named !== undefined,
    (await import('../../following/index.js')).followInEdited,
  )
  if (named && !names.some((name) => earlier.versionOf(name))) {
    const part = differenceBetween(named, declared, names[0])
    warnings.add(`The check ignores \`fixes\`: “${named.name}” differs in \`${part}\`, so its runs are no measure.`)
  }
  return earlier
}

export class EarlierBugs {
  /** The runs in which the edited protocol may still violate their properties. The hunt takes them first. */
  readonly suspects: Trace[] = []
  readonly #runs = new Map<string, EditedRun & { readonly before: Trace }>()
  readonly #fixes: Fix[] = []
  readonly #areAlike = new Map<string, boolean>()

  /**
   * @param bugs by the names of their properties
   * @param isNamed has the author named the faulty version, in place of editing it?
   */
  constructor(
    readonly declared: Protocol,
    readonly bugs: ReadonlyMap<string, EarlierBug>,
    readonly isNamed: boolean,
    readonly follow: typeof followInEdited,
  ) {}

  /** @returns `undefined` unless the two versions differ only in their code, so that their runs can be compared */
  versionOf(name: string): Protocol | undefined {
    const protocol = this.bugs.get(name)?.protocol
    const isAlike = protocol && getOrMake(this.#areAlike, name, () => !differenceBetween(protocol, this.declared, name))
    return isAlike ? protocol : undefined
  }

  /** The counterexample, and its steps in the edited protocol. Empty until one is known that can be compared. */
  runsOf(name: string): Trace[] {
    const run = this.#runs.get(name)
    return run && this.versionOf(name) ? [run.before, run.after] : []
  }

  /** The edited code may fail in the old run, or never end. The check need not get there, so that is no error. */
  replay(before: Trace): void {
    const { property, steps, part, loop, trap } = before
    if (steps.length > maxSteps || part) return
    const run = unlessThrown(() =>
      withTimeout(3 * briefTimeoutMs, () => pure(() => this.follow(this.declared, before))),
    )
    if (!run) return
    this.#runs.set(property, { ...run, before })
    const { after, same, isViolation } = run
    const kind = this.declared.properties[property]?.kind
    const isOfPaths = loop !== undefined || trap || traitsOf(kind).decidedBy === 'path'
    if (isViolation || isOfPaths) this.suspects.push(after)
    const parting = isViolation ? undefined : partingOf(before, after, same)
    const of = this.isNamed && { of: this.bugs.get(property)!.protocol.name }
    if (parting) this.#fixes.push({ property, ...parting, before, after, ...(!isOfPaths && { isGone: true }), ...of })
  }

  /** The report, with what has become of the old counterexamples. */
  addTo(report: CheckReport): CheckReport {
    const fixes = this.#fixes.flatMap((fix): Fix | Fix[] => {
      const verdict = report.properties[fix.property]?.verdict
      if (verdict === 'holds') return report.properties[fix.property].bounds ? fix : { ...fix, isGone: true }
      return verdict === 'unknown' || (verdict && fix.isGone) ? fix : []
    })
    return fixes.length > 0 ? { ...report, fixes } : report
  }
}

const settings = ['network', 'timing', 'faults', 'membership', 'capacity', 'inputs', 'timers', 'within'] as const

/** @returns the name of a part that keeps the runs of two versions from being compared */
function differenceBetween(one: Protocol, other: Protocol, name: string): string | undefined {
  const partsOf = (protocol: Protocol) => ({
    nodes: Object.entries(protocol.nodes).map(([role, { count = 1 }]) => [role, count]),
    ...Object.fromEntries(settings.map((setting) => [setting, protocol[setting]])),
    fairness: protocol.fairness,
    properties: { ...protocol.properties[name], declaredAt: undefined },
  })
  const [ofOne, ofOther] = [one, other].map((protocol) => Object.entries(partsOf(protocol)))
  return ofOne.find(([, part], index) => textOf(part) !== textOf(ofOther[index][1]))?.[0]
}

/** Functions count by their source text, because a cell that runs again makes new ones. */
const textOf = (value: unknown): string | undefined =>
  unlessThrown(() =>
    JSON.stringify(value, (_, part) =>
      typeof part === 'function' ? Function.prototype.toString.call(part) : typeof part === 'bigint' ? `${part}` : part,
    ),
  )
