/** Tracks which bounds include the bugs of an earlier version, that is, under which bounds that version still fails. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { TriedBound } from '../../common/report/hints.js'
import type { CheckReport } from '../../common/report/report.js'
import { unlessThrown } from '../../common/util/errors.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { pure } from '../../engine/confinement/index.js'
import type { BoundedVariant } from '../../engine/search/growth/valueBounds.js'

/** A faulty earlier version of the protocol, which violates at least one of the named properties. */
interface OldBug {
  readonly version: Protocol
  readonly names: readonly string[]
}

export class OldBugs {
  /** By property name, the narrowest bound under which the faulty version violates the property. */
  readonly #narrowestBounds = new Map<
    string,
    { readonly level: number; readonly facts: TriedBound; readonly isOtherRun?: true }
  >()

  readonly #lastReplayLevels = new Map<string, number>()

  constructor(readonly attempt: Attempt) {}

  /** The first bug of an earlier version that none of the bounds tried so far reproduces. */
  get nextUnreproducedBug(): OldBug | undefined {
    return this.#knownBugs.find(({ names }) => !names.some((name) => this.#narrowestBounds.has(name)))
  }

  /** Replays the old counterexamples under a bound, to save a search. @returns whether any is still possible */
  replay(level: number, { fields, facts }: BoundedVariant & { readonly facts: TriedBound }): boolean {
    const earlier = this.attempt.earlier!
    const fitting = this.#knownBugs.filter(({ version, names: [name] }) => {
      const [run] = earlier.runsOf(name)
      // A replay cannot confirm a trap or a loop with rising counters or dead letters, and may violate `within`.
      if (!run || run.trap || run.raised || run.deadLetters || 'within' in fields) return false
      if (this.#narrowestBounds.has(name) || this.#lastReplayLevels.get(name) === level) return false
      this.#lastReplayLevels.set(name, level)
      const followed = unlessThrown(() => pure(() => earlier.following.followInEdited(version.with(fields), run)))
      if (followed?.same !== run.steps.length) return false
      if (run.loop === undefined) return followed.isViolation
      return followed.after.steps.slice(run.loop).every(({ action }) => !('isPremature' in action))
    })
    for (const { names } of fitting) this.#narrowestBounds.set(names[0], { level, facts })
    return fitting.length > 0
  }

  /** Records the result of checking an earlier version under a bound. @returns whether a known bug showed up */
  recordReport({ properties }: CheckReport, level: number, { facts }: { readonly facts: TriedBound }): boolean {
    const violated = Object.keys(properties).filter(
      (name) => properties[name].trace && this.attempt.earlier!.bugs.has(name),
    )
    for (const name of violated)
      if (!this.#narrowestBounds.has(name)) this.#narrowestBounds.set(name, { level, facts, isOtherRun: true })
    return violated.length > 0
  }

  /** Whether the bound at `level` includes the old bugs. @returns `undefined` if no earlier version is comparable */
  factsAt(
    level: number,
    { facts }: { readonly facts: TriedBound },
  ): Pick<TriedBound, 'neededTimeouts' | 'isOtherRun' | 'includesBug'> | undefined {
    const shown = this.#knownBugs.map(({ names }) =>
      names.map((name) => this.#narrowestBounds.get(name)).find((each) => each && each.level <= level),
    )
    if (shown.length === 0) return undefined
    if (shown.includes(undefined)) return { includesBug: false }
    const boundsOnlyTimeouts = Object.keys(facts.limits).length === 0
    const neededTimeouts = Math.max(...shown.map((each) => each!.facts.prematureTimeouts ?? 0))
    return {
      includesBug: true,
      ...(boundsOnlyTimeouts && {
        neededTimeouts,
        ...(shown.some((each) => each!.isOtherRun) && { isOtherRun: true }),
      }),
    }
  }

  /** The known bugs. Until a run shows which properties the `fixes` version violates, they form a single group. */
  get #knownBugs(): OldBug[] {
    const { earlier } = this.attempt
    const names = [...(earlier?.bugs.keys() ?? [])].filter((name) => earlier!.versionOf(name))
    const known = names.filter((name) => !earlier!.isNamed || earlier!.runsOf(name).length > 0)
    const groups = known.length > 0 || names.length === 0 ? known.map((name) => [name]) : [names]
    return groups.map((names) => ({ names, version: earlier!.versionOf(names[0])! }))
  }
}
