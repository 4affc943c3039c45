import type { Growing } from '../../../common/report/estimate.js'
import type { LargePart, LargeParts, Size } from '../../../common/report/largeParts.js'
import { countIn, getOrMake } from '../../../common/util/collections.js'
import { envelopesIn, type Search } from '../../../engine/search/index.js'
import { faultBudgets, type Model, slot } from '../../../engine/semantics/index.js'
import { type Rest, Rests } from './rest.js'
import { type Factor, StateSample } from './stateSample.js'
import { type PartName, partNames, Readers, senderOf, valuesOf } from './unread.js'

/** Number of parts (context keys, timers, messages, budgets) that a report blames for a large state space. */
const maxParts = 3
/** A part is reported only if it multiplies the number of states by at least this factor. */
const worth = 1.5
/** Number of sampled states used to rank the parts. The top parts are then measured on the whole sample. */
const toRank = 40
/** After a short search, a seemingly unread part is measured only if it has at least this many values. */
const manyValues = 8
/** Largest number of local states, or of mailboxes, that are grouped. Above it, only budgets and bounds are measured. */
const maxGrouped = 200_000

/** A part of the state that may multiply the state count, and the grouping that results from ignoring it. */
interface Candidate {
  readonly part: Omit<LargePart, 'factor' | 'error'>
  rest(): Rest
  /** Name of the context key or message field, if it seems that nothing reads it. */
  readonly unread?: PartName
}

/**
 * @param growing value that grows without end. It is left out, because its factor only says how long the search was.
 * @param isQuick measure only what takes little time: budgets of faults and inputs, and parts that nothing reads?
 * @param isLate from then on, no further part is measured
 * @returns `undefined` if the states of the search cannot be read, or if no part stands out
 */
export function largePartsOf(
  search: Search,
  growing: Growing | undefined,
  isQuick = false,
  isLate = () => false,
): LargeParts | undefined {
  const { model } = search
  // Walks visit too few states, fingerprints allow no look-ups, and a relative state stands for several values.
  if (search.sampled || !search.store.isIndexed || model.relative || search.states.size < 2) return undefined
  const sample = new StateSample(search, isQuick ? 0 : undefined)
  const isLarge = ({ factor }: LargePart) => factor >= worth && factor < Number.POSITIVE_INFINITY
  const isGrowing = ({ kind, name, role }: Candidate['part']) =>
    kind === 'messages'
      ? growing?.unit === 'messages'
      : growing?.site?.role === role && growing?.site?.path.split(/[.[]/)[0] === name
  const byFactor = (a: LargePart, b: LargePart) => b.factor - a.factor
  const isSmall = !isLate() && model.localStates.all.length + model.mailboxes.size <= maxGrouped
  const readers = new Readers(search)
  const unnamed = isSmall ? partNames(model).filter((part) => !readers.isNamed(part)) : []
  const suspects = isQuick ? unnamed.filter((part) => valuesOf(model, part) >= manyValues) : unnamed
  const senders = isSmall ? sendersIn(model).filter(({ name }) => !readers.isNamed(senderOf(name))) : []
  const rests = isSmall && (!isQuick || suspects.length + senders.length > 0) ? new Rests(model) : undefined
  const candidates: Candidate[] = rests
    ? [
        ...suspects.map((part) => suspected(model, rests, part)),
        ...senders.map((part) => ({
          part,
          rest: () => rests.withoutField(part.name, 'from'),
          unread: senderOf(part.name),
        })),
        ...(isQuick ? [] : candidatesIn(model, rests)),
      ]
    : []
  const measured = candidates
    .filter(({ part }) => !isGrowing(part))
    .flatMap((candidate) => {
      const rest = isLate() ? undefined : candidate.rest()
      return rest ? { ...candidate, rest, ...sample.without(rest, toRank) } : []
    })
    .filter(({ factor }) => factor >= worth)
    .sort((a, b) => b.factor - a.factor)
    .filter(({ unread }) => !unread || !readers.reads(unread))
    .filter(({ part }, index, all) => all.findIndex((each) => isSame(each.part, part)) === index)
    .slice(0, maxParts + 1)
    .flatMap(({ part, rest, unread, factor, error }, rank): LargePart[] => {
      if (rank > 0 && !sample.isComplete && isLate()) return []
      const exact = sample.isComplete ? { factor, error } : sample.without(rest)
      return [{ ...part, ...(unread && part.kind !== 'sender' && { isUnread: true }), ...exact }]
    })
  const parts = [...measured, ...budgetsIn(sample)]
    .filter(isLarge)
    .sort(byFactor)
    .slice(0, maxParts)
    .map((part) => ({ ...part, ...(part.isUnread ? {} : waysOut(sample, rests, readers, part)) }))
  return parts.length > 0 ? { measured: sample.size, isSample: !sample.isComplete, parts } : undefined
}

/** The candidate for a context key or message field that no function mentions, and that may therefore be unread. */
function suspected(model: Model, rests: Rests, part: PartName): Candidate {
  const values = valuesOf(model, part)
  if ('key' in part) {
    const { role, key } = part
    return { part: { kind: 'context', name: key, role, values }, rest: () => rests.withoutKey(role, key), unread: part }
  }
  const { type, field } = part
  return {
    part: { kind: 'field', name: `${type}.${field}`, values },
    rest: () => rests.withoutField(type, field),
    unread: part,
  }
}

/** The types of messages that several nodes of one role send. A FIFO network itself reads the sender. */
function sendersIn({ envelopes, nodes, mailboxes }: Model): Candidate['part'][] {
  if (mailboxes.discipline === 'fifo') return []
  return [...Map.groupBy(envelopes.all, ({ sent }) => sent.type)].flatMap(([name, all]) => {
    const senders = [...new Set(all.map(({ from }) => from))]
    const [role, ...others] = new Set(senders.map((node) => nodes[node].role))
    return senders.length > 1 && others.length === 0 ? { kind: 'sender', name, role, values: senders.length } : []
  })
}

const isSame = (one: Candidate['part'], other: Candidate['part']): boolean =>
  one.kind === other.kind && one.name === other.name && one.role === other.role

function* candidatesIn(model: Model, rests: Rests): Iterable<Candidate> {
  for (const [role, { keys, timers }] of contentsOf(model)) {
    for (const [name, { size: values }] of keys)
      if (values > 1) yield { part: { kind: 'context', name, role, values }, rest: () => rests.withoutKey(role, name) }
    for (const name of timers)
      yield { part: { kind: 'timer', name, role, values: 1 }, rest: () => rests.withoutTimer(role, name) }
  }
  for (const [name, values] of maxInFlight(model))
    yield { part: { kind: 'messages', name, values }, rest: () => rests.withoutMessages(name) }
}

/** Different values of each key of a role's contexts, and the names of its timers. */
interface Contents {
  readonly keys: Map<string, Set<unknown>>
  readonly timers: Set<string>
}

function contentsOf({ localStates, nodes, values }: Model): Map<string, Contents> {
  const roles = new Map<string, Contents>()
  for (const { node, context, timers } of localStates.all) {
    const { role } = nodes[node]
    const known = getOrMake(roles, role, () => ({ keys: new Map(), timers: new Set<string>() }))
    for (const { name } of timers) known.timers.add(name)
    for (const [key, value] of Object.entries(context)) {
      getOrMake(known.keys, key, () => new Set()).add(values.of(value))
    }
  }
  return roles
}

/** Largest number of messages of each type that wait for one node. */
function maxInFlight(model: Model): Map<string, number> {
  const most = new Map<string, number>()
  for (let mailbox = 0; mailbox < model.mailboxes.size; mailbox++) {
    const counts = new Map<string, number>()
    for (const envelope of envelopesIn(model, mailbox)) {
      const { type } = model.envelopes.all[envelope].sent
      most.set(type, Math.max(countIn(counts, type), most.get(type) ?? 0))
    }
  }
  return most
}

/** Budgets, with the factor that a budget smaller by one would save. */
function budgetsIn(sample: StateSample): LargePart[] {
  const { model } = sample
  const { environment } = model
  const measured = (part: Omit<LargePart, 'factor' | 'error' | 'values'>, component: number): LargePart[] => {
    const values = environment.at(environment.initial, component)
    // The only crash, election or write is what the question is about.
    if (values <= 1) return []
    const isLeft = (at: number) => environment.at(sample.local(at, model.nodes.length), component) > 0
    return [{ ...part, values, ...sample.ofThose(isLeft) }]
  }
  return [
    ...faultBudgets.flatMap((budget) => measured({ kind: 'fault', name: budget.option[1] }, budget.slot)),
    ...model.inputs.flatMap(({ role, event }, index) =>
      measured({ kind: 'input', name: event.type, role }, slot.inputs + index),
    ),
    ...[...model.timerBudgets.slots].flatMap(([name, component]) => measured({ kind: 'timer', name }, component)),
  ]
}

/** Ways to shrink a context key, with their gains: halving its bound, or using a Set instead of a list. */
function waysOut(
  sample: StateSample,
  rests: Rests | undefined,
  readers: Readers,
  part: LargePart,
): Pick<LargePart, 'bound' | 'asSet'> {
  const { kind, role, name } = part
  if (kind !== 'context' || role === undefined) return {}
  const { model } = sample
  const { all } = model.localStates
  const nodes = model.nodes.flatMap((node, number) => (node.role === role ? [number] : []))
  const valueAt = (at: number, node: number) => (all[sample.local(at, node)].context as Record<string, unknown>)[name]
  const sizeAt = (at: number) => Math.max(...nodes.map((node) => sizeOf(valueAt(at, node))))
  let largest = 0
  for (let at = 0; at < sample.size; at++) largest = Math.max(largest, sizeAt(at))
  // A bound must leave room for two elections or writes, or it would remove the conflict that is looked for.
  const least = all.reduce(
    (size, { node, up, context }) =>
      up && nodes.includes(node) ? Math.min(size, sizeOf((context as Record<string, unknown>)[name])) : size,
    largest,
  )
  const most = Math.floor(largest / 2)
  const bounded: Factor = sample.ofThose((at) => sizeAt(at) <= most)
  // A list of a fixed length is a table, however the code gets at its entries.
  const mayBeSet = Array.isArray(valueAt(0, nodes[0])) && least < largest && !readers.usesPositions(name)
  const asSet = mayBeSet && rests ? sample.without(rests.withoutOrder(role, name)).factor : 1
  return {
    ...(most > least + 1 && bounded.factor >= worth && bounded.factor < Number.POSITIVE_INFINITY
      ? { bound: { most, size: unitOf(valueAt(0, nodes[0])), factor: bounded.factor } }
      : {}),
    ...(asSet >= worth && { asSet }),
  }
}

/** Size of a number or a collection; 0 for other values. */
function sizeOf(value: unknown): number {
  if (typeof value === 'number') return Math.abs(value)
  if (Array.isArray(value)) return value.length
  return value instanceof Set || value instanceof Map ? value.size : 0
}

const unitOf = (value: unknown): Size =>
  typeof value === 'number' ? 'value' : Array.isArray(value) ? 'length' : 'size'
