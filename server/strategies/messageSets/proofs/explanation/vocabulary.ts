import type { Situation, ValuePattern } from '../../../../common/report/proof.js'
import { listed } from '../../../../common/util/amounts.js'
import { toJson } from '../../../../common/util/json.js'
import { fullEventText, valueText } from '../../../../common/wording/values.js'
import type { Search } from '../../../../engine/search/search.js'
import { faultBudgets, type Model, slot } from '../../../../engine/semantics/index.js'
import type { LocalClass, PathEnd, ProofGoal } from '../goals/classes.js'
import type { RecordedMessage } from '../tables/recorder.js'
import { isMessage } from '../tables/tables.js'
import type { Resumable } from '../work.js'

/** Maximum state patterns in one fact. A fact about fewer states is still true, and easier to read. */
const maxStatePatterns = 2

export interface NamedMessage extends RecordedMessage {
  readonly signal: number
  readonly type: string
  readonly fields: ValuePattern
  readonly text: string
}

/** A short message is easier to recognise with all its fields, even if some do not matter. */
const hasManyFields = ({ fields }: NamedMessage): boolean => Object.keys(fields).length > 3

/** Translates between a goal's numeric ids and the protocol's names, in both directions. */
export class Vocabulary {
  /** The messages, by signal index. The signals for budget tokens have higher indices, and no entry here. */
  readonly messages: readonly NamedMessage[]
  readonly model: Model
  /** The type and fields behind each abbreviated message name, such as `vote(term 1, …)`. */
  readonly #patternsByName = new Map<string, { readonly type: string; readonly fields: ValuePattern }>()

  constructor(
    readonly search: Search,
    readonly goal: ProofGoal,
    readonly values: ReadonlyMap<LocalClass, ValuePattern>,
  ) {
    const { model } = search
    this.model = model
    this.messages = goal.tables.signals.filter(isMessage).map((message, signal) => {
      const { sent } = model.envelopes.all[message.envelope]
      const { type, ...payload } = sent
      const fields = Object.fromEntries(Object.entries(payload).map(([key, value]) => [key, valueText(toJson(value))]))
      return { ...message, signal, type, fields, text: fullEventText(toJson(sent)) }
    })
  }

  situationOf(node: number, sends: readonly number[] = []): Situation {
    const { nodes } = this.model
    const sent = sends.map((signal) => ({
      message: this.messages[signal].text,
      to: nodes[this.messages[signal].to].id,
    }))
    return { role: nodes[node].role, node: nodes[node].id, sent }
  }

  /** Generalises a situation to any node of the role, and any receivers. */
  generalise({ node: _, ...situation }: Situation): Situation {
    const { nodes, envelopes } = this.model
    // The tables omit messages that cannot arrive, so they cannot show that such a message is never sent.
    if (!this.nodesOf(situation).every((from) => nodes.every((_, to) => envelopes.arrives(from, to)))) return situation
    const messages = new Set(situation.sent.map(({ message }) => message))
    return { ...situation, sent: [...messages].map((message) => ({ message })) }
  }

  /** State patterns, all with the same keys, that match some of the `wanted` final states and none of the `others`. */
  describeStates(wanted: readonly PathEnd[], others: readonly PathEnd[]): ValuePattern[] {
    const valuesOf = ({ state }: PathEnd) => this.values.get(state)!
    const patterns = distinguishingPatterns(wanted.map(valuesOf), others.map(valuesOf), maxStatePatterns)
    return patterns.filter((pattern) => `${Object.keys(pattern)}` === `${Object.keys(patterns[0])}`)
  }

  /** Returns short names that together match exactly the messages whose full text is in `texts`. */
  describeMessages(texts: ReadonlySet<string>): string[] {
    const distinct = new Map(this.messages.map((message) => [message.text, message]))
    return [...Map.groupBy(distinct.values(), ({ type }) => type)].flatMap(([type, all]) => {
      const wanted = all.filter(({ text }) => texts.has(text))
      const patterns = distinguishingPatterns(
        wanted.map(({ fields }) => fields),
        all.filter(({ text }) => !texts.has(text)).map(({ fields }) => fields),
      ).filter(
        (pattern) =>
          hasManyFields(wanted[0]) || wanted.filter(({ fields }) => matchesPattern(fields, pattern)).length > 1,
      )
      const rest = wanted.filter(({ fields }) => !patterns.some((pattern) => matchesPattern(fields, pattern)))
      return [...patterns.map((pattern) => this.nameOfPattern(type, pattern)), ...rest.map(({ text }) => text)]
    })
  }

  /** A name for all messages of a type that have these fields. */
  nameOfPattern(type: string, fields: ValuePattern): string {
    const fitting = this.messages.filter((each) => each.type === type && matchesPattern(each.fields, fields))
    if (fitting.every((each) => matchesPattern(fields, each.fields))) return fitting[0].text
    const name = `${type}(${[...Object.entries(fields).map((entry) => entry.join(' ')), '…'].join(', ')})`
    this.#patternsByName.set(name, { type, fields })
    return name
  }

  /** The messages that a name stands for. @param name the text of a message, or a result of {@link nameOfPattern} */
  messagesNamed(name: string): NamedMessage[] {
    const pattern = this.#patternsByName.get(name)
    return this.messages.filter(({ type, fields, text }) =>
      pattern ? type === pattern.type && matchesPattern(fields, pattern.fields) : text === name,
    )
  }

  /** Describes one use of a budget for faults, inputs or timeouts, such as "a crash". */
  describeBudgetUse(budget: number): string {
    const place = this.goal.tables.recording.budgets[budget].slot
    if (place === slot.crash) return 'a crash'
    const inputs = this.model.inputs.filter((input) => input.budget === place)
    const events = new Set(inputs.map(({ event }) => `\`${fullEventText(toJson(event))}\``))
    if (events.size > 0) return `the input ${listed([...events], 'or')}`
    const fault = faultBudgets.find((each) => each.slot === place)
    return fault ? `a step of \`${fault.option.join('.')}\`` : 'a limited timeout'
  }

  nodesOf({ role, node }: Situation): number[] {
    return this.model.nodes.flatMap((each, index) => (each.role === role && (node ?? each.id) === each.id ? index : []))
  }

  /** For each entry of the situation's `sent`: the matching messages that `node` can send. */
  messagesOf({ sent }: Situation, node: number): NamedMessage[][] {
    return sent.map(({ message, to: id }) =>
      this.messagesNamed(message).filter(({ from, to }) => from === node && (!id || this.model.nodes[to].id === id)),
    )
  }

  /** For each of the node's possible final states (`goal.ends`): whether it matches the situation. */
  matchingEnds({ states = [{}], next }: Situation, node: number): boolean[] {
    return this.goal.ends[node].map(
      (end) =>
        states.some((pattern) => matchesPattern(this.values.get(end.state)!, pattern)) &&
        (next ? end.next !== undefined && matchesPattern(this.values.get(end.next)!, next) : !end.next),
    )
  }

  atomsOf({ state: { node, locals } }: PathEnd): number[] {
    const { states } = this.goal.tables.recording.nodes[node]
    return locals.map((local) => states.get(local)!.atom)
  }
}

/**
 * Drops those fields of the situation's long messages that do not matter for a fact.
 * @param isTrueOf whether the fact still holds for a situation that matches more messages
 */
export function* withFewerFields(
  words: Vocabulary,
  exact: Situation,
  isTrueOf: (wider: Situation) => Resumable<boolean>,
): Resumable<Situation> {
  let situation = exact
  const seen = new Set([...words.values.values()].flatMap(Object.keys))
  for (const [at, entry] of exact.sent.entries()) {
    const [message] = words.messagesNamed(entry.message)
    if (!hasManyFields(message)) continue
    let { fields } = message
    // If either of two fields will do, keep the one that the property reads, or else the earlier one.
    const isSeen = (key: string) => Number(seen.has(`context.${key}`))
    for (const key of Object.keys(fields)
      .reverse()
      .sort((one, other) => isSeen(one) - isSeen(other))) {
      const { [key]: _, ...fewer } = fields
      const name = words.nameOfPattern(message.type, fewer)
      const wider = { ...situation, sent: situation.sent.with(at, { ...entry, message: name }) }
      const addsMessages = words.messagesNamed(name).length > words.messagesNamed(situation.sent[at].message).length
      if (!addsMessages || (yield* isTrueOf(wider))) [situation, fields] = [wider, fewer]
    }
  }
  return situation
}

// A pattern describes a set of states or messages by a few of their values.

export const matchesPattern = (values: ValuePattern, pattern: ValuePattern): boolean =>
  Object.keys(pattern).every((key) => values[key] === pattern[key])

/**
 * Short patterns that match the wanted items and none of the others. Later keys are dropped first. An item is omitted
 * if its values do not distinguish it from the others, or if it would take too many patterns.
 */
function distinguishingPatterns(
  wanted: readonly ValuePattern[],
  others: readonly ValuePattern[],
  maxPatterns = wanted.length,
): ValuePattern[] {
  const isExact = (pattern: ValuePattern) => !others.some((other) => matchesPattern(other, pattern))
  let patterns: ValuePattern[] = []
  for (const item of wanted) {
    if (patterns.length === maxPatterns) break
    if (patterns.some((pattern) => matchesPattern(item, pattern)) || !isExact(item)) continue
    let pattern = item
    for (const key of Object.keys(item).reverse()) {
      const { [key]: _, ...shorter } = pattern
      if (isExact(shorter)) pattern = shorter
    }
    const addsItems = (earlier: ValuePattern) =>
      wanted.some((each) => matchesPattern(each, earlier) && !matchesPattern(each, pattern))
    patterns = [...patterns.filter(addsItems), pattern]
  }
  return patterns
}
