/** Shortens the user's UUIDs in a schedule, as far as those of its trace stay distinct. */

import type { Trace } from '../../../report/trace/trace.js'
import { getOrMake } from '../../../util/collections.js'
import { shownDigits, uuids, withShortIds } from '../../ids.js'

const known = new WeakMap<Trace, ReadonlyMap<string, string>>()

const forms = [(uuid: string) => `${uuid.slice(0, shownDigits)}…`, (uuid: string) => `…${uuid.slice(-shownDigits)}`]

function shortFormsIn(trace: Trace): Map<string, string> {
  const all = new Set(JSON.stringify([trace.initial, trace.steps]).match(uuids))
  const distinct = forms.flatMap((form) =>
    [...Map.groupBy([...all], form)].flatMap(([short, own]) => (own.length === 1 ? [[own[0], short] as const] : [])),
  )
  // Of two entries for one UUID, the later one counts.
  return new Map(distinct.reverse())
}

export const withShortUuids = (trace: Trace, text: string): string =>
  withShortIds(text).replace(uuids, (uuid) => getOrMake(known, trace, () => shortFormsIn(trace)).get(uuid) ?? uuid)
