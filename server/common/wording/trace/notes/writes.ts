/** The changes of a context as a reader would write them in code: `log = [a]`, `files[0] = {to: 4}`, `delete wal[2]`. */

import { changesBetween, keyOfChange, partsOf } from '../../../report/trace/changes.js'
import type { Change, NodeState } from '../../../report/trace/trace.js'
import { shortened } from '../../../util/amounts.js'
import type { JsonValue } from '../../../util/json.js'
import { l10n } from '../../../util/l10n.js'
import { withShortIds } from '../../ids.js'
import { itemText, memberText, movedText, pathText } from '../../values.js'

/** A part of a context, before and after a step. */
interface Part {
  /** As code, such as `files[0]`. */
  readonly name: string
  readonly before?: JsonValue | undefined
  readonly after?: JsonValue | undefined
}

export interface Write extends Part {
  /** The key of the context that it is in. */
  readonly key: string
  /** The changes that it sums up. */
  readonly changes: readonly Change[]
  readonly decides: boolean
}

/** A list or a Set of at most this many characters is shown whole when a part of it changes. */
export const shortValueChars = 24
/** A value of more characters is noted only if it must be. */
const longValueChars = 44
/** A value of more characters is cut. */
const maxValueChars = 64

/** Sums up the changes of a node's context in one step, and those of its child actors that decide. */
export function writesOf(changes: readonly Change[], before: NodeState, after: NodeState): Write[] {
  const context = { name: '', before: before.context, after: after.context }
  const own = changes.filter(({ path }) => /^context\b/.test(path))
  const parts = own.map((change) => ({ change, part: shownPart(partsAlong(context, change.path), change) }))
  const written = (part: Part, key: string, all: readonly Change[]): Write => ({
    ...part,
    key,
    changes: all,
    decides: all.some(({ decides }) => decides),
  })
  return [
    ...[...Map.groupBy(parts, ({ part }) => part.name).values()].map((group) => {
      const all = group.map(({ change }) => change)
      return written(group[0].part, keyOfChange(all[0]) ?? 'context', all)
    }),
    ...changes.flatMap((change) => {
      const [, child, path] = /^actor (.*?): (context.*)$/s.exec(change.path) ?? []
      const name = change.decides && child && `${child}: ${pathText(path)}`
      return name ? [written({ name, before: change.before, after: change.after }, name, [change])] : []
    }),
  ]
}

/** The parts that contain a change, from its key inwards. A path is ambiguous without the values: keys may have dots. */
function partsAlong(context: Part, path: string): Part[] {
  const parts: Part[] = []
  for (let rest = path.slice('context'.length), outer = context; rest; outer = parts[parts.length - 1]) {
    const [was, is] = [outer.before, outer.after].map((value) => partsOf(value)?.byPlace)
    const [member] = [...(was?.keys() ?? []), ...(is?.keys() ?? [])]
      .filter((each) => rest.startsWith(each) && /^($|[.[])/.test(rest.slice(each.length)))
      .sort((a, b) => b.length - a.length)
    if (member === undefined) return []
    const name = outer.name + withShortIds(outer.name ? memberText(member) : member.replace(/^\./, ''))
    parts.push({ name, before: was?.get(member), after: is?.get(member) })
    rest = rest.slice(member.length)
  }
  return parts
}

/** Is a collection emptied, or is the end of a list cut off or replaced by other records? */
export function isSetBack({ before, after }: Part): boolean {
  const [was, is] = [before, after].map(partsOf)
  if (!was || !is) return false
  if (is.items.length + is.byPlace.size === 0) return true
  const last = was.items.at(-1)
  if (is.kind !== 'list' || last === undefined || is.items.map(itemText).includes(itemText(last))) return false
  if (is.items.length < was.items.length) return true
  // A record that keeps half of its fields, or changes only within nested values, is merely updated.
  const kept = Math.max(1, Object.keys(Object(last)).length / 2)
  const scalars = Object.entries(Object(last)).filter(([, value]) => typeof value !== 'object')
  const isOther = (item: JsonValue) =>
    changesBetween(last, item).length > kept && scalars.some(([key, value]) => value !== Object(item)[key])
  return is.items.slice(was.items.length - 1).every(isOther)
}

/** The outermost part that says a change better than the change itself: one set back, a short list, an all-new object. */
function shownPart(parts: readonly Part[], { path, before, after }: Change): Part {
  const isBetter = (part: Part) => {
    const [was, is] = [part.before, part.after].map(partsOf)
    if (!was || !is) return false
    if (isSetBack(part)) return true
    const { length } = itemText(part.after)
    if (is.kind === 'list') return length <= shortValueChars
    const isNew = ([member, value]: [string, JsonValue]) => itemText(value) !== itemText(was.byPlace.get(member))
    return length <= longValueChars && is.byPlace.size > 1 && [...is.byPlace].every(isNew)
  }
  return parts.find(isBetter) ?? parts.at(-1) ?? { name: pathText(path), before, after }
}

const briefText = (value: JsonValue | undefined): string => shortened(itemText(value), maxValueChars)

export const isLong = (write: Write): boolean =>
  !isSetBack(write) && writeText(write).length > `${write.name} = `.length + longValueChars

/** `log = […, c], was […, b]`. */
function setBackText({ name, before, after }: Part): string {
  const [was, is] = [before, after].map((value) => partsOf(value)!.items.map(itemText))
  const shared = itemText(before).length > shortValueChars ? was.findIndex((item, at) => item !== is[at]) : 0
  const end = (items: string[]) => shortened(`[${['…', ...items.slice(shared)].join(', ')}]`, maxValueChars)
  return l10n.t('{0} = {1}, was {2}', name, ...(shared > 0 ? [is, was].map(end) : [after, before].map(briefText)))
}

/** Leaves out the old value, which is further up the lane, unless the write takes it back. */
export function writeText(write: Write): string {
  if (isSetBack(write)) return setBackText(write)
  const { name, after } = write
  const [change] = write.changes
  if (after === undefined) return `delete ${name}`
  const { taken = [], put = [] } = change
  if (taken.length + put.length === 0 || itemText(after).length <= shortValueChars)
    return `${name} = ${briefText(after)}`
  if (Array.isArray(after)) return `${name}: ${movedText(change, briefText)}`
  const calls = (method: string, items: readonly JsonValue[]) =>
    items.map((item) => `${name}.${method}(${briefText(item)})`)
  return [...calls('delete', taken), ...calls('add', put)].join(', ')
}

/** What a crash has erased: `votedFor: server1`. */
export const lossText = ({ name, before }: Write): string => `${name}: ${briefText(before)}`
