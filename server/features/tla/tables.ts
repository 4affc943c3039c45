/** The tables of the module: local states, messages, and the steps of each node in each of its local states. */
import { fullEventText, nodeText, valueText } from '../../common/wording/values.js'
import { indexIn, nodeStateOf } from '../../engine/semantics/index.js'
import { type LocalSteps, type NodeStep, StepsFrom } from './localSteps.js'
import { type AnswerIndices, defined, setOf, stringText, tuple } from './syntax.js'

export class Tables implements AnswerIndices {
  /** The local states of each node. The module numbers them from 1. */
  readonly #locals: number[][]
  readonly #indices = new Map<number, number>()
  readonly #messages: number[] = []
  readonly #messageIndices = new Map<number, number>()

  constructor(readonly found: LocalSteps) {
    const { model, steps, initial } = found
    this.#locals = model.nodes.map(() => [])
    for (const { locals, sent } of initial) this.#note(locals, sent)
    for (const [local, from] of steps) {
      const all = [
        ...from.onMessage.values(),
        ...from.onTimer.values(),
        ...from.onInput.values(),
        from.onRestart,
      ].flat()
      this.#note([local, ...from.onCrash.values()], [...from.onMessage.keys()])
      for (const step of all) this.#note([step.next], step.sent)
    }
  }

  /** Index of a local state among those of its node, from 1. */
  localIndex(local: number): number {
    return this.#indices.get(local) as number
  }

  indexOf(node: number, answer: number): number {
    return node < this.#locals.length ? this.localIndex(answer) : answer + 1
  }

  countOf(node: number): number {
    return node < this.#locals.length ? this.#locals[node].length : this.found.maxMessages + 1
  }

  nodeOf(node: number): number {
    return node < this.#locals.length ? node + 1 : 0
  }

  /** The links that carry messages, as TLA+ pairs of 1-based node numbers. */
  get links(): readonly string[] {
    const { all } = this.found.model.envelopes
    return [...new Set(this.#messages.map((message) => tuple([all[message].from + 1, all[message].to + 1])))]
  }

  /** The messages that a step sends, as a TLA+ sequence, set or bag, depending on the kind of network. */
  sentText(sent: readonly number[]): string {
    const messages = sent.map((message) => this.#messageIndices.get(message) as number)
    const { discipline } = this.found.model.mailboxes
    if (discipline === 'fifo') return tuple(messages)
    if (discipline === 'set') return setOf(messages)
    // A set holds equal messages only once, so each further copy goes into another set.
    const bags: number[][] = []
    for (const message of messages) {
      const bag = bags.find((each) => !each.includes(message))
      if (bag) bag.push(message)
      else bags.push([message])
    }
    return bags.length === 0 ? 'EmptyBag' : bags.map((bag) => `SetToBag(${setOf(bag)})`).join(' (+) ')
  }

  text(): string[] {
    const { all } = this.found.model.envelopes
    const ids = this.found.model.nodes.map(({ id }) => id)
    const messageText = ({ from, to, sent }: (typeof all)[number]) =>
      `${ids[from]} to ${ids[to]}: ${fullEventText(sent)}`
    const step = (before: readonly number[], { next, sent }: NodeStep) =>
      tuple([...before, this.localIndex(next), this.sentText(sent)])
    const waiting = (message: number) => tuple([message, 0, this.sentText([])])
    const byLocal = (textOf: (local: number) => string) => nested(this.#locals.map((locals) => locals.map(textOf)))
    const table = (name: string, comment: string, rows: (from: StepsFrom) => readonly (string | number)[]) => {
      const formula = byLocal((local) => setOf(rows(this.found.steps.get(local) ?? new StepsFrom())))
      return [defined(name, formula, comment), '']
    }
    const states = byLocal((local) => stringText(this.#localText(local)))
    const isUp = byLocal((local) => (this.found.model.localStates.all[local].isReachable ? 'TRUE' : 'FALSE'))
    return [
      defined('Nodes', `1..${ids.length}`),
      defined('NodeNames', tuple(ids.map(stringText))),
      '',
      defined('States', states, 'By node: its local states.'),
      '',
      defined('Messages', `\n  ${lines(this.#messages.map((message) => stringText(messageText(all[message]))))}`),
      defined('From', tuple(this.#messages.map((message) => all[message].from + 1))),
      defined('To', tuple(this.#messages.map((message) => all[message].to + 1))),
      '',
      ...table('OnMessage', 'Message, next local state (0: the message waits), and messages sent.', ({ onMessage }) =>
        [...onMessage].flatMap(([message, outcomes]) => {
          const index = this.#messageIndices.get(message) as number
          return outcomes.length > 0 ? outcomes.map((next) => step([index], next)) : [waiting(index)]
        }),
      ),
      ...table('OnTimer', 'Next local state, and messages sent.', ({ onTimer }) =>
        [...onTimer.values()].map((next) => step([], next)),
      ),
      ...table('OnInput', 'Input, next local state, and messages sent.', ({ onInput }) =>
        [...onInput].map(([operand, next]) => step([indexIn(operand) + 1], next)),
      ),
      ...table('OnCrash', 'Next local states.', ({ onCrash }) =>
        [...onCrash.values()].map((local) => this.localIndex(local)),
      ),
      ...table('OnRestart', 'Next local state, and messages sent.', ({ onRestart }) =>
        onRestart.map((next) => step([], next)),
      ),
      defined('IsUp', isUp),
      '',
    ]
  }

  #localText(local: number): string {
    const state = nodeStateOf(this.found.model.localStates.all[local])
    const timers = state.timers.length > 0 ? `, timers ${state.timers.join(', ')}` : ''
    return `${nodeText(state)} ${valueText(state.context)}${timers}`
  }

  #note(locals: readonly number[], messages: readonly number[]): void {
    for (const local of locals) {
      if (this.#indices.has(local)) continue
      this.#indices.set(local, this.#locals[this.found.model.localStates.all[local].node].push(local))
    }
    for (const message of messages) {
      if (!this.#messageIndices.has(message)) this.#messageIndices.set(message, this.#messages.push(message))
    }
  }
}

/** A tuple for each node, with a line for each item. */
const nested = (nodes: readonly (readonly (string | number)[])[]): string =>
  `<<\n${nodes.map((items) => `  ${lines(items)}`).join(',\n')}\n>>`

const lines = (items: readonly (string | number)[]): string => `<<${items.join(',\n    ')}>>`
