/**
 * Chooses the steps whose rules a counterexample names. It follows what the property reads back through writes,
 * conditions and messages, and prefers the steps on that way which act on something late, lost or outdated. No
 * experiment can tell which rule the author would change, so this is a ranking. What it says of a step is exact.
 */
import { actsOn, messagesOf } from '../../../common/wire/trace/actions.js'
import { keyOfChange, placesOf } from '../../../common/wire/trace/changes.js'
import { evidenceOf, keyOfPath, peersOf } from '../../../common/wire/trace/notes/evidence.js'
import { isSetBack } from '../../../common/wire/trace/notes/writes.js'
import { reasonOf } from '../../../common/wire/trace/reason.js'
import type { Change, NodeId, Trace, TraceMessage } from '../../../common/wire/trace/trace.js'
import type { Tested } from './examiner.js'
import { decidingIn, type ExaminedSteps, isIdle, refusalIn } from './stepRules.js'

export interface SuspectRule {
  readonly step: number
  /** `waits`: after the step, an eventless transition stays disabled for ever. */
  readonly kind: 'acts' | 'refuses' | 'waits'
  readonly conditions: readonly Tested[]
  /** The other steps that follow the same rule, and write what the property reads. */
  readonly alike: readonly number[]
  readonly score: number
}

const maxRules = 3
/** A rule is named only if its score is at least this share of the best one. */
const leastShare = 0.4
/** What each link between a step and the verdict takes from its score. */
const costOfLink = 0.2

const weights = {
  /** In a run that is stuck: the step turns down a kind of message that is never accepted again. */
  refusesForEver: 7,
  /** In a run that is stuck: a node that the property reads waits for this condition. */
  waitsForEver: 4,
  /** The step acts on a message that is blamed as late, or on a duplicate. */
  takesLate: 4,
  /** The step acts on a retry: a blamed timeout has repeated a request that has arrived already. */
  takesRetry: 4,
  /** The step reads a value that a crash has erased. */
  readsErased: 4,
  /** The step lowers a deciding number, or takes items out of a deciding collection. */
  setsBack: 3,
  /** The step goes on without a message that is blamed as late, which it sends or would have received. */
  goesOnWithout: 2.5,
  /** The step's message carries a value that the sender has changed since. */
  takesOutdated: 2,
  /** The step's timer is blamed. */
  isEarly: 1,
  /** The step is the last to write something that the property reads. */
  writesJudged: 2,
  /** In a run that is stuck: the step is the last to write or send a value that a node waits for. */
  supplies: 1.5,
  /** The step's node has followed the same rule before, for another sender. */
  repeats: 2,
  /** A guard reads nothing. */
  isConstant: 3,
  /** In a run that is stuck: the step is among the steps that repeat. */
  recurs: 1.5,
  /** A condition reads the context. */
  compares: 1.5,
  /** The step computes a deciding value. */
  computes: 1,
}

type Signs = { readonly [sign in keyof typeof weights]?: boolean | undefined }

/** The most suspect one first. @param isStuck does the run end in a loop, or at rest? */
export function suspectRules(trace: Trace, examined: ExaminedSteps, isStuck: boolean): SuspectRule[] {
  const ranking = new Ranking(trace, examined, isStuck)
  const ranked = ranking.all().sort((one, other) => other.score - one.score || other.step - one.step)
  const best = [...Map.groupBy(ranked, (each) => ranking.ruleOf(each)).values()].map(([first, ...others]) => ({
    ...first,
    alike: others
      .map(({ step }) => step)
      .filter((step) => ranking.judgedWrites.has(step))
      .sort((a, b) => a - b),
  }))
  return best.filter(({ score }, rank) => rank < maxRules && score >= leastShare * best[0].score)
}

/** The last step before another one that changes a key of a node, or its state. */
export const lastChange = ({ steps }: Trace, node: NodeId, key: string | undefined, before: number): number =>
  steps.findLastIndex(
    ({ changes }, index) =>
      index + 1 < before &&
      changes[node]?.some((change) => (key ? keyOfChange(change) === key : change.path === 'value')),
  ) + 1

/** The crash that has erased what a step reads at a path; 0 if none has. */
export function erasingCrash(trace: Trace, step: number, path: string): number {
  const last = lastChange(trace, actsOn(trace.steps[step - 1].action)!, keyOfPath(path), step)
  return trace.steps[last - 1]?.action.type === 'crash' ? last : 0
}

export const messageIn = (trace: Trace, step: number): TraceMessage | undefined => {
  const { action } = trace.steps[step - 1]
  return 'handled' in action ? messagesOf(trace).get(action.message) : undefined
}

const isLowered = (change: Change): boolean =>
  (typeof change.after === 'number' && change.after < Number(change.before)) ||
  (change.taken?.length ?? 0) > (change.put?.length ?? 0) ||
  (change.before !== undefined && change.after === undefined) ||
  isSetBack({ name: change.path, ...change })

class Ranking {
  /** By the number of a step: the links between it and the verdict. */
  readonly #distances = new Map<number, number>()
  /** The last steps to write what the property reads. */
  readonly judgedWrites: ReadonlySet<number>
  readonly #suppliers: ReadonlySet<number>
  readonly #waits: readonly SuspectRule[]

  constructor(
    readonly trace: Trace,
    readonly examined: ExaminedSteps,
    readonly isStuck: boolean,
  ) {
    const { steps, judged = {}, cone, operations = [], loop = steps.length } = trace
    const end = steps.length + 1
    const ofNode = (node: NodeId) =>
      (judged[node] ?? [undefined]).map((path) => lastChange(trace, node, path && keyOfPath(path), end))
    const answers = operations.flatMap(({ conflicting, responded }) => (conflicting && responded) || [])
    this.judgedWrites = new Set([
      ...(cone?.nodes ?? []).flatMap(ofNode),
      ...answers,
      ...(isStuck ? [] : [steps.length]),
    ])
    this.#waits = isStuck ? (cone?.nodes ?? []).flatMap((node) => this.#waitAt(node)) : []
    const lasting = isStuck ? [...examined.keys()].filter((step) => step > loop || this.#isRefusedForEver(step)) : []
    this.#follow([...this.judgedWrites, ...lasting], 0)
    const writers = this.#waits
      .flatMap(({ step, conditions }) => this.#writersOf(step, conditions, step + 1))
      .filter(Boolean)
    this.#suppliers = new Set(writers.flatMap((step) => [step, this.#senderOf(step)]))
    this.#follow(writers, 1)
  }

  all(): SuspectRule[] {
    const acting = [...this.#distances].flatMap(([step, distance]): SuspectRule[] => {
      const examined = this.examined.get(step)
      if (!examined) return []
      const refusing = refusalIn(this.trace.steps[step - 1], examined)
      const conditions = refusing ? [refusing] : decidingIn(examined, this.trace.steps[step - 1])
      const signs = this.#signsOf(step, conditions)
      const isTimer =
        this.trace.steps[step - 1].action.type === 'timer' && !signs.recurs && !signs.isEarly && !signs.setsBack
      const weight = Object.entries(signs).reduce(
        (sum, [sign, isThere]) => sum + (isThere ? weights[sign as keyof typeof weights] : 0),
        0,
      )
      const isWorthSaying = conditions.length > 0 || (weight > weights.writesJudged && !isTimer)
      const kind = refusing ? 'refuses' : 'acts'
      return isWorthSaying ? [{ step, kind, conditions, alike: [], score: weight - costOfLink * distance }] : []
    })
    return [...acting, ...this.#waits]
  }

  /** Equal for the steps that follow the same rule. */
  ruleOf({ step, kind, conditions }: Pick<SuspectRule, 'step' | 'kind' | 'conditions'>): string {
    const { action, transitions } = this.trace.steps[step - 1]
    const [peer] = peersOf(this.trace, actsOn(action)!)
    const outcomes = conditions.filter(({ of }) => !of).map(({ value }) => value)
    return JSON.stringify([
      peer,
      kind,
      ...(kind === 'waits' ? [] : [transitions, messageIn(this.trace, step)?.type, outcomes]),
    ])
  }

  #follow(first: readonly number[], distance: number): void {
    for (let steps = first, far = distance; steps.length > 0; far++) {
      const fresh = [...new Set(steps)].filter((step) => step > 0 && far < (this.#distances.get(step) ?? Infinity))
      for (const step of fresh) this.#distances.set(step, far)
      steps = fresh.flatMap((step) => this.#causesOf(step))
    }
  }

  /** The steps that have sent its message, entered its state, and written what it reads. */
  #causesOf(step: number): number[] {
    const { trace } = this
    const [node, examined] = [actsOn(trace.steps[step - 1].action), this.examined.get(step)]
    if (!node) return []
    const writers = examined
      ? this.#writersOf(step, [...decidingIn(examined, trace.steps[step - 1]), { statements: examined.writes }], step)
      : []
    return [this.#senderOf(step), lastChange(trace, node, undefined, step), ...writers]
  }

  #senderOf(step: number): number {
    return evidenceOf(this.trace).sentIn.get(messageIn(this.trace, step)?.id ?? '') ?? 0
  }

  /** A step that writes a key without changing it counts, too: it may be the one that should have changed it. */
  #writersOf(step: number, readers: readonly Pick<Tested, 'statements'>[], before: number): number[] {
    const node = actsOn(this.trace.steps[step - 1].action)!
    const keys = new Set(readers.flatMap(({ statements }) => statements.flatMap(({ paths }) => paths.map(keyOfPath))))
    const writes = (key: string) => (other: number) =>
      other < before &&
      actsOn(this.trace.steps[other - 1].action) === node &&
      this.examined.get(other)!.writes.some(({ name }) => name === key)
    return [...keys].flatMap((key) => [
      lastChange(this.trace, node, key, before),
      [...this.examined.keys()].findLast(writes(key)) ?? 0,
    ])
  }

  /** The eventless transition that a node has tried in vain in its last step. */
  #waitAt(node: NodeId): SuspectRule[] {
    const { steps, loop = steps.length } = this.trace
    const step = [...this.examined.keys()].findLast((each) => actsOn(steps[each - 1].action) === node)
    const moves = lastChange(this.trace, node, undefined, steps.length + 1) > loop
    if (!step || moves || !evidenceOf(this.trace).states.at(-1)![node].up) return []
    const tried = this.examined.get(step)!.conditions
    const last = tried.slice(tried.findLastIndex(({ of, value }) => of !== 'always' || value) + 1)
    // The reason names the states that the property misses.
    const isMissed = ({ key }: { key: string }) => reasonOf(this.trace).includes(`${key}\``)
    const waiting = last.find(
      ({ transition, statements }) => statements.length > 0 && transition!.target?.some(isMissed),
    )
    return waiting ? [{ step, kind: 'waits', conditions: [waiting], alike: [], score: weights.waitsForEver }] : []
  }

  /** A kind of message that its receivers also accept from then on is not held back by a refusal. */
  #isRefusedForEver(step: number): boolean {
    const { trace } = this
    const { steps, loop = steps.length } = trace
    const type = messageIn(trace, step)?.type
    if (!this.isStuck || !type || (step <= loop && loop < steps.length)) return false
    return steps.every(
      (_, index) =>
        index < Math.min(step - 1, loop) || messageIn(trace, index + 1)?.type !== type || this.#isTurnedDown(index + 1),
    )
  }

  #isTurnedDown(step: number): boolean {
    const own = this.trace.steps[step - 1]
    const last = this.examined.get(step)?.conditions.findLast(({ of }) => !of)
    return isIdle(own) || (own.sent.length === 0 && last !== undefined && (last.endsEarly || !last.value))
  }

  #signsOf(step: number, conditions: readonly Tested[]): Signs {
    const { trace } = this
    const own = trace.steps[step - 1]
    const message = messageIn(trace, step)
    const statements = conditions.flatMap((each) => each.statements)
    const compares = statements.some(({ paths }) => paths.length > 0)
    const recurs = step > (trace.loop ?? Infinity)
    if (this.#isRefusedForEver(step)) return { refusesForEver: statements.length > 0, compares, recurs }
    if (isIdle(own)) return { compares, recurs }
    const { writes } = this.examined.get(step)!
    const changes = Object.values(own.changes)
      .flat()
      .filter(({ decides }) => decides)
    const written = writes.filter(({ name, kind }) =>
      kind === 'field'
        ? own.sent.some(({ deciding }) => deciding?.includes(name))
        : changes.some(({ path }) => path.split(/\W/).includes(name)),
    )
    const earlier = [...this.#distances.keys()].filter((other) => other < step)
    const isRepeated = (other: number) =>
      actsOn(trace.steps[other - 1].action) === message!.to &&
      messageIn(trace, other)?.type === message!.type &&
      messageIn(trace, other)!.from !== message!.from
    return {
      takesLate:
        message !== undefined &&
        (message.lateFor !== undefined ||
          trace.steps.slice(0, step - 1).some(({ action }) => Object(action).message === message.id)),
      takesRetry: message !== undefined && message.lateFor === undefined && this.#isRetry(message, step),
      readsErased: [...statements, ...written].some(({ paths }) =>
        paths.some((path) => erasingCrash(trace, step, path)),
      ),
      setsBack: changes.some((change) => change.traced && isLowered(change)),
      goesOnWithout:
        (evidenceOf(trace).early.has(step) && own.action.type !== 'timer' && !message?.lateFor) ||
        (own.sent.some(({ lateFor }) => lateFor) &&
          own.sent.some(({ lateFor, type }) => !lateFor && type !== own.sent.find((each) => each.lateFor)!.type)),
      isEarly: own.action.type === 'timer' && own.sent.length === 0 && trace.blame?.steps.includes(step),
      takesOutdated: message !== undefined && this.#isOutdated(message, step),
      supplies: this.#suppliers.has(step) && compares,
      writesJudged: this.judgedWrites.has(step),
      repeats: message !== undefined && own.sent.some(({ to }) => to === message.from) && earlier.some(isRepeated),
      isConstant: conditions.some(({ value, statements }) => value && statements.some(({ isConstant }) => isConstant)),
      recurs,
      compares,
      computes: written.some(({ text }) => /[^\w.`]/.test(text)),
    }
  }

  #isRetry({ from, type }: TraceMessage, step: number): boolean {
    const { steps, blame } = this.trace
    const sending = this.#senderOf(step)
    if (!blame?.steps.includes(sending) || steps[sending - 1].action.type !== 'timer') return false
    const arrived = steps.slice(0, step - 1).map((_, index) => messageIn(this.trace, index + 1))
    return arrived.some((each) => each?.from === from && each.type === type)
  }

  #isOutdated({ id, from, event, deciding = [] }: TraceMessage, step: number): boolean {
    const { states, sentIn } = evidenceOf(this.trace)
    const [then, now] = [sentIn.get(id)!, step - 1].map((at) => placesOf(states[at][from].context))
    return deciding.some((field) => {
      const value = placesOf(event).get(field)
      return typeof value === 'number' && then.get(field) === value && now.get(field) !== value
    })
  }
}
