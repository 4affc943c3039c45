/** The one table of caveats: what a verdict assumes, and what it has not tested. A kind may be both, and has one row. */

import type { Assumption } from '../report/assumptions.js'
import type { Note, Untested } from '../report/untested.js'
import { handlerCaveats } from './caveats/handlers.js'
import { machineCaveats } from './caveats/machines.js'
import { modelCaveats } from './caveats/model.js'
import { propertyCaveats } from './caveats/properties.js'
import { type Assumed, type CaveatTable, l10n, type Noted } from './caveats/row.js'

const { nodes, from, bounds, childBound, ...restOfModel } = modelCaveats

/** Assumptions are in the order of a report: the nodes, then the most surprising. */
export const caveats: CaveatTable = {
  nodes,
  from,
  bounds,
  childBound,
  ...machineCaveats,
  ...handlerCaveats,
  ...propertyCaveats,
  ...restOfModel,
}

/** A retired kind has no traits. Nothing words it, because its report has the text. */
const rowAt = <Row>(kind: string): Row => (caveats[kind as keyof CaveatTable] ?? {}) as Row

export const rowOf = ({ kind }: Assumption): Assumed<Assumption> => rowAt(kind)

const notedAs = ({ kind }: Untested): Noted<Untested> => rowAt(kind)

export const outcomeOfCaveat = (untested: Untested) => notedAs(untested).outcome

/** @param property its name in quotes */
export const warningOf = (untested: Untested, property: string): string | undefined =>
  notedAs(untested).warning?.(untested, property)

/** The fields in which a verdict has its reasons. It carries their phrases, so that a view needs no table of them. */
export function untestedFields(untested: readonly Untested[]): {
  untested: readonly Untested[]
  notes: Note[]
  mayBeVacuous?: true
} {
  const notes = untested.flatMap((each) => [
    notedAs(each).note(each),
    ...('meant' in each && each.meant ? [l10n.t('did you mean “{0}”?', each.meant)] : []),
  ])
  return {
    untested,
    notes,
    ...(untested.some((each) => outcomeOfCaveat(each) === 'vacuous') && { mayBeVacuous: true }),
  }
}
