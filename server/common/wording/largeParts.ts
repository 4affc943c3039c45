/** The parts of a protocol that multiply its states, in words. */
import { type LargePart, type LargeParts, nameOf } from '../report/largeParts.js'
import { number, plural, rounded } from '../util/amounts.js'

/** Says how the parts were measured: `measured in 300 of 1,234,567 states`. */
export const measuredText = ({ measured, isSample }: LargeParts, states: number): string =>
  isSample
    ? `estimated from ${number(measured)} of ${number(states)} states`
    : `measured in all ${number(measured)} states`

/** Number by which a part multiplies the states: `4.6×`, or `about 4.6×` if it comes from a sample. */
export const factorText = ({ factor, error }: LargePart): string => `${error > 0 ? 'about ' : ''}${rounded(factor, 2)}×`

/** Describes a part: `` `count` of `server`, 21 values (raft.protocol.md:44) ``. */
export function partText(part: LargePart): string {
  const { kind, name, values, place } = part
  if (kind === 'sender') return nameOf(part)
  if (kind === 'symmetry') return `nodes of \`${name}\` that can be exchanged`
  const most = `at most ${number(values)}${values > 1 ? `, compared with ${number(values - 1)}` : ''}`
  const amounts = {
    context: plural(values, 'value'),
    timer: values > 1 ? most : undefined,
    symmetry: undefined,
    field: plural(values, 'value'),
    messages: `up to ${number(values)} in flight at one node`,
    fault: most,
    input: most,
  }
  return `${[nameOf(part), amounts[kind]].filter(Boolean).join(', ')}${place ? ` (${place})` : ''}`
}

/** Says how to get rid of a part without changing a verdict, or why it counts. Empty for most parts. */
export function remedyText({ kind, name, isUnread, tried }: LargePart): string {
  if (isUnread) return kind === 'field' ? unreadText('message') : unreadText('context')
  if (kind === 'symmetry')
    return `Add ${symmetryText({ name })} to the options of the check: no verdict changes. It was tried on the first ${number(tried ?? 0)} states.`
  return kind === 'sender' ? 'Equal messages from different nodes count as different.' : ''
}

/** Names the part that matters most, for a line of progress: `` mostly because of `count` of `server` ``. */
export const mainPartText = ({ parts: [part] }: LargeParts): string => `mostly because of ${nameOf(part)}`

/** The option that merges the nodes of a part of the kind `symmetry`. */
export function symmetryText({ name }: Pick<LargePart, 'name'>): string {
  const roles = name.split(', ').map((each) => `'${each}'`)
  return `\`reductions: { symmetry: [${roles.join(', ')}] }\``
}

/** What to do about a part that nothing reads. */
export const unreadText = (whole: 'context' | 'message'): string =>
  `Nothing reads it: remove it, or keep it out of the ${whole}. No verdict changes.`
