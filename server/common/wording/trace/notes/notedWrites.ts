/**
 * Chooses the few changes that a diagram notes. Many decide something; those that tell this run from a good one come
 * first: what a fault or an old message undoes, and what the property reads. The others share what is left of a budget.
 */

import { messagesOf } from '../../../report/trace/actions.js'
import type { Change, NodeId, Trace, TraceStep } from '../../../report/trace/trace.js'
import { appendTo, getOrMake, sumOf } from '../../../util/collections.js'
import { eventText, isStateless, itemText, pathText } from '../../values.js'
import { evidenceOf, isMonitored, keyOfPath, overlaps, peersOf } from './evidence.js'
import { certainFields } from './payloads.js'
import { isLong, isSetBack, lossText, shortValueChars, type Write, writesOf, writeText } from './writes.js'

/** A write with its place in the trace. */
interface Candidate extends Write {
  readonly node: NodeId
  /** Number of the step, from 1. */
  readonly number: number
  readonly step: TraceStep
}

/** Why a write is noted, the best reason first. */
const reasons = ['undone', 'judged', 'besideJudged', 'deciding', 'guessed'] as const
type Reason = (typeof reasons)[number]

const maxPerStep = 2
/** Only this many final steps get notes. Ranking every step of a very long run would delay its report by seconds. */
const maxNotedSteps = 10_000
/** The budget of a diagram, in characters of notes. */
const budgetChars = { base: 40, perStep: 11 }

const chosen = new WeakMap<Trace, ReadonlyMap<string, readonly Write[]>>()

/** The writes that are noted at a node, the most telling first. For a crash, what it erases. @param number from 1 */
export const notedWrites = (trace: Trace, number: number, node: NodeId): readonly Write[] =>
  getOrMake(chosen, trace, () => Map.groupBy(choose(trace), placeOf)).get(placeOf({ number, node })) ?? []

const placeOf = ({ number, node }: Pick<Candidate, 'number' | 'node'>): string => `${number} ${node}`

function choose(trace: Trace): Candidate[] {
  const ranking = new Ranking(trace)
  const ranked = [...Map.groupBy(ranking.candidates, placeOf).values()].flatMap((writes) => ranking.best(writes))
  // A step outside the cone is folded, and what nothing is known of cannot be ranked.
  const counted = ranked.filter(({ step }) => step.inCone !== false)
  const isOptional = (write: Candidate) =>
    ranking.reasonOf(write) === 'deciding' && !isLoss(write) && !write.step.awaited
  const steps = trace.steps.filter(({ action, inCone }) => inCone !== false && action.type !== 'tick')
  let left =
    budgetChars.base + budgetChars.perStep * steps.length - charsOf(counted.filter((each) => !isOptional(each)))
  // A reader follows a key through the trace and compares it among peers, so its notes come or go together.
  const keys = Map.groupBy(counted.filter(isOptional), (write) => roleKeyOf(trace, write))
  const dropped = new Set<Candidate>()
  for (const writes of [...keys.values()].sort((a, b) => charsOf(a) / a.length - charsOf(b) / b.length)) {
    if (charsOf(writes) <= left) left -= charsOf(writes)
    else for (const write of writes) dropped.add(write)
  }
  return ranked.filter((write) => !dropped.has(write))
}

const roleKeyOf = (trace: Trace, { node, key }: Candidate): string => `${peersOf(trace, node)[0]} ${key}`

const isLoss = ({ step: { action }, node }: Candidate): boolean => action.type === 'crash' && action.node === node

/** Does a step empty a list by sending its items? Then the arrows show it, and nothing is lost. */
const isFlush = ({ before, after, step }: Candidate): boolean =>
  Array.isArray(before) &&
  itemText(after) === '[]' &&
  before.every((item) => step.sent.some(({ event }) => itemText(event) === itemText(item)))

const charsOf = (writes: readonly Candidate[]): number =>
  sumOf(writes, (write) => (isLoss(write) ? lossText(write) : writeText(write)).length)

class Ranking {
  readonly candidates: readonly Candidate[]
  /** By node and key: the writes, in their order. */
  readonly #histories = new Map<string, Candidate[]>()
  /** The histories in which a crash erases a value that decides, or a message takes it back. */
  readonly #undone = new Set<readonly Candidate[]>()
  readonly #clutter = new Map<string, boolean>()
  readonly #reasons = new Map<Candidate, Reason | undefined>()
  /** False for logs, walks and the traces of early releases. */
  readonly #marksChanges: boolean

  constructor(readonly trace: Trace) {
    const { states } = evidenceOf(trace)
    this.candidates = trace.steps.flatMap((step, index) =>
      Object.entries(index < trace.steps.length - maxNotedSteps ? {} : step.changes).flatMap(([node, changes]) => {
        const [before, after] = [states[index][node], states[index + 1][node]]
        // The context of a handler only repeats what it has returned or thrown.
        if (!before || step.awaited?.node === node) return []
        return writesOf(changes, before, after).map((write) => ({ ...write, node, number: index + 1, step }))
      }),
    )
    this.#marksChanges = this.candidates.some(({ decides }) => decides)
    for (const write of this.candidates) appendTo(this.#histories, `${write.node} ${write.key}`, write)
    for (const write of this.candidates) {
      const goesBack = typeof write.after === 'number' && write.after < Number(write.before) && this.#isEcho(write)
      if (this.#mattersAt(write.node, write) && (isLoss(write) || goesBack)) this.#undone.add(this.#historyOf(write))
    }
  }

  /** The best of the writes of one node in one step. */
  best(writes: readonly Candidate[]): Candidate[] {
    const rank = (write: Candidate) => reasons.indexOf(this.reasonOf(write)!)
    const ranked = writes
      .filter((write) => this.reasonOf(write))
      .sort((a, b) => rank(a) - rank(b) || Number(isCount(a)) - Number(isCount(b)) || charsOf([a]) - charsOf([b]))
    const [best] = ranked
    const entersState = best?.step.changes[best.node].some(({ path }) => path === 'value') && !isLoss(best)
    const isNeedless = (write: Candidate) => {
      const isOutranked = rank(write) > rank(best)
      if (this.reasonOf(write) === 'guessed') return isOutranked
      // A step that says something else already can do without the inner parts of a context.
      if (this.reasonOf(write) === 'deciding' && isNested(write) && (entersState || isOutranked)) return true
      return write !== best && isCount(write) && this.reasonOf(write) !== 'judged'
    }
    return ranked.filter((write) => !isNeedless(write)).slice(0, maxPerStep)
  }

  /** `undefined` if the write explains nothing. */
  reasonOf(write: Candidate): Reason | undefined {
    return getOrMake(this.#reasons, write, () => this.#judge(write))
  }

  #judge(write: Candidate): Reason | undefined {
    const { node, key, name, step } = write
    const history = this.#historyOf(write)
    const decides = this.#marksChanges
      ? write.decides
      : peersOf(this.trace, node).some((id) => this.#mattersAt(id, write))
    if (isLoss(write)) {
      if (write.before === undefined) return undefined
      return decides ? 'undone' : 'guessed'
    }
    if (isFlush(write)) return undefined
    const matters = (decides && this.#mattersAt(node, write)) || evidenceOf(this.trace).centralKeys.has(name)
    if (matters && isSetBack(write) && !this.#isBookkeeping(write)) return 'undone'
    if (!decides) return this.#isGuessed(write) && !this.#isEcho(write) ? 'guessed' : undefined
    if (this.#undone.has(history)) return 'undone'
    const judged = (this.trace.judged?.[node] ?? []).filter((path) => keyOfPath(path) === key)
    const isJudged = judged.some((path) => overlaps(pathText(path), name))
    // The value that the property sees is worth saying twice, if that is quickly done.
    const isBrief = itemText(write.after).length <= shortValueChars
    // So are the earlier values, if no message explains the last one, as with a sum.
    const last = history.findLast((other) => other.name === name)!
    if (isJudged && isBrief && (write === last || !this.#isEcho(last))) return 'judged'
    if (step.action.type === 'restart') return undefined
    // A label does not say where in a context its value ends up.
    const isTraced = write.changes.some(({ traced }) => traced) && !isLong(write)
    if (isTraced && (name !== key || !this.#isEcho(write))) return 'judged'
    if (this.#isEcho(write)) return undefined
    if (judged.length > 0 || this.#endsChain(write)) return isJudged ? 'judged' : 'besideJudged'
    if (this.#isClutter(write)) return undefined
    return this.#mattersAt(node, write) || key.includes(': ') || this.#isMissed(write) ? 'deciding' : undefined
  }

  /**
   * A monitor reads no context, so nothing is judged. In its place comes what a message changes, if no arrow leads on
   * from there. Without the write, that message would seem to have no part in the run.
   */
  #endsChain(write: Candidate): boolean {
    const { node, step } = write
    return (
      isMonitored(this.trace) &&
      'message' in step.action &&
      this.#mattersAt(node, write) &&
      !step.sent.some(({ id }) => evidenceOf(this.trace).takenIn.has(id))
    )
  }

  /** Without knowledge of the causes, any change may be one. A call of a service also says what it has done. */
  #isGuessed({ node, step }: Candidate): boolean {
    const { matters, reason, initial } = this.trace
    if (!matters && reason === undefined) return true
    return isStateless(initial.nodes[node]) && (step.awaited !== undefined || !this.#marksChanges)
  }

  /** Does the label of the step's message or input say the same? */
  #isEcho({ name, key, after, step: { action }, node, number }: Candidate): boolean {
    const whole = Object(evidenceOf(this.trace).states[number][node].context)[key]
    const said = [`${name.replace(/.*\./, '')} ${itemText(after)}`, `${key} ${itemText(whole)}`]
    if (action.type === 'input')
      return said.some((text) => [',', ')'].some((end) => eventText(action.event).includes(text + end)))
    const message = 'message' in action && messagesOf(this.trace).get(action.message)
    return Boolean(
      message && certainFields(this.trace, message).some(({ name, value }) => said.includes(`${name} ${value}`)),
    )
  }

  /** A key is judged by all its writes at all peers, because to note only some of them would mislead. */
  #isClutter(write: Candidate): boolean {
    return getOrMake(this.#clutter, roleKeyOf(this.trace, write), () => {
      const writes = peersOf(this.trace, write.node)
        .flatMap((node) => this.#historyOf({ node, key: write.key }))
        .filter((each) => !isLoss(each) && each.step.inCone !== false)
      return writes.some(isLong) || writes.every((each) => this.#isBookkeeping(each))
    })
  }

  /** Does a write only keep a roster of nodes, such as those that have voted, which the step's arrows or state show? */
  #isBookkeeping(write: Candidate): boolean {
    const { node, step } = write
    const sender = 'message' in step.action && messagesOf(this.trace).get(step.action.message)?.from
    const others = [sender, ...step.sent.map(({ to }) => to)].filter(Boolean)
    const isShown = others.length > 0 || step.changes[node].some(({ path }) => path === 'value')
    const ids = this.trace.nodes.map(({ id }) => id)
    const isAmong = (nodes: readonly unknown[], value: unknown) =>
      [value ?? []].flat().every((item) => nodes.includes(item))
    const isRoster = ({ before, after, taken, put }: Change) =>
      isAmong(ids, taken ?? before) && isAmong([node, ...others], put ?? after)
    return isShown && isNested(write) && write.changes.every(isRoster)
  }

  /** Does the key matter at a peer that never gets this value? In a history, any replica may explain a stale read. */
  #isMissed(write: Candidate): boolean {
    const gets = (node: NodeId) =>
      this.#historyOf({ node, key: write.key }).some((other) => writeText(other) === writeText(write))
    const isMissing = (node: NodeId) => this.trace.operations !== undefined || !gets(node)
    return peersOf(this.trace, write.node).some((id) => this.#mattersAt(id, write) && isMissing(id))
  }

  #mattersAt(node: NodeId, { key }: Candidate): boolean {
    return this.trace.matters?.[node]?.includes(key) ?? false
  }

  #historyOf({ node, key }: Pick<Candidate, 'node' | 'key'>): readonly Candidate[] {
    return this.#histories.get(`${node} ${key}`) ?? []
  }
}

const isNested = ({ name, key, after }: Write): boolean => name !== key || (typeof after === 'object' && after !== null)

/** A version inside an object goes up with each change of it, and says less than the change. */
const isCount = ({ name, key, before, after }: Write): boolean =>
  name !== key && typeof before === 'number' && after === before + 1
