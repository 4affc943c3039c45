/** What the ranking of causes looks at, and what it returns. */
import type { Hint } from '../../report/hints.js'
import { traitsOf } from '../../report/propertyKinds.js'
import type { CheckReport, LimitReport, PropertyReport } from '../../report/report.js'
import type { SourceLink } from '../../report/sourcePosition.js'

/** Sentences, with code in backticks. */
export interface Diagnosis {
  readonly cause: string
  /** The change that is most likely to lead to a verdict. */
  readonly step: string
  /** The call of `with` that makes that change, if it has been tried. */
  readonly code?: string
  /** What came of trying that change. */
  readonly trial?: string
  /** The place in the source that `cause` names. */
  readonly link?: Partial<SourceLink>
}

/** A report, seen from one undecided property. */
export interface Situation {
  readonly report: CheckReport
  /** `undefined` if the protocol has no properties. */
  readonly name: string | undefined
  /** All properties that share its lines. */
  readonly names: readonly string[]
  readonly property: PropertyReport | undefined
  /** A bound leaves a liveness property unknown if it truncates a run with a pending goal, as most bounds do. */
  readonly isLiveness: boolean
  /** The first of these limits that was reached. */
  limit(...kinds: LimitReport['limit'][]): LimitReport | undefined
  hint<Kind extends Hint['kind']>(kind: Kind): Extract<Hint, { kind: Kind }> | undefined
}

/** @returns `undefined` if its cause is not present, or if its step would not help */
export type Rule = (situation: Situation) => Diagnosis | undefined

export function situationOf(report: CheckReport, name: string | undefined, names: readonly string[] = []): Situation {
  const property = name === undefined ? undefined : report.properties[name]
  const hints = [property, ...report.limits].flatMap((each) => each?.hints ?? [])
  return {
    report,
    name,
    names,
    property,
    isLiveness: traitsOf(property?.kind ?? '').decidedBy === 'path',
    limit: (...kinds) => report.limits.find(({ limit }) => kinds.includes(limit)),
    hint: (kind) => hints.find((hint) => hint.kind === kind) as never,
  }
}

/** Length of a line, in characters. Only long names in the protocol exceed it. */
export const maxLineChars = 100

/** A cause that ends with its place in the source, if there is room. @param clause has no full stop */
export function causeAt(clause: string, { place, at }: Partial<SourceLink>): Pick<Diagnosis, 'cause' | 'link'> {
  const cause = `${clause} (${place}).`
  return place && cause.length <= maxLineChars ? { cause, link: { place, at } } : { cause: `${clause}.` }
}
