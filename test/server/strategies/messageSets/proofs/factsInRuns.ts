/** Judges the facts of a proof on random runs of the semantics. It knows no tables, classes or lemmas. */
import assert from 'node:assert/strict'
import type { ProofFact, ProofReason, Situation, ValuePattern } from '../../../../../server/common/report/proof.js'
import { toJson } from '../../../../../server/common/util/json.js'
import { fullEventText, valueText } from '../../../../../server/common/wording/values.js'
import { Random } from '../../../../../server/engine/search/index.js'
import { ActionKind, type Model, type Step, Successors, Views } from '../../../../../server/engine/semantics/index.js'

const maxSteps = 40

type View = ReturnType<Views['node']>
type Message = { readonly text: string; readonly from: string; readonly to: string }

interface Node {
  readonly role: string
  now: View
  /** Set if the last step has changed the node. */
  before?: View | undefined
  readonly sent: Message[]
  readonly received: Message[]
  /** The kinds of its actions. */
  readonly actions: number[]
}

function read(view: View, key: string): string {
  const [, kind, name] = /^(\w+)\.(.*)$/.exec(key)!
  if (kind === 'context') return valueText(toJson(view.context?.[name]))
  if (kind === 'matches' || kind === 'hasTag') return String(view[kind](name as never))
  return String(name === 'up' || name === 'present' ? view[name] : name.endsWith(view.status))
}

const fits = (view: View, pattern: ValuePattern) =>
  Object.entries(pattern).every(([key, text]) => read(view, key) === text)

function isIn(node: Node, { role, node: id = node.now.id, sent, states = [{}], next }: Situation): boolean {
  const view = next ? node.before : node.now
  if (node.role !== role || node.now.id !== id || !view) return false
  return (
    sent.every(({ message, to }) =>
      node.sent.some((each) => isNamedBy(each.text, message) && each.to === (to ?? each.to)),
    ) &&
    states.some((pattern) => fits(view, pattern)) &&
    fits(node.now, next ?? {})
  )
}

const isNamedBy = (text: string, name: string): boolean =>
  name.endsWith('…)')
    ? name
        .split(/(?<=\()|, /)
        .slice(0, -1)
        .every((part) => text.includes(part))
    : text === name

function usesOf({ actions }: Node, budget: string): number {
  if (budget === 'a crash') return actions.filter((kind) => kind === ActionKind.crash).length
  return actions.filter((kind) =>
    budget.startsWith('the input') ? kind === ActionKind.input : kind !== ActionKind.deliver,
  ).length
}

/** @param node is in the fact's situation */
function isTrueOf(fact: ProofFact, node: Node, all: readonly Node[]): boolean {
  switch (fact.kind) {
    case 'needs': {
      const heard = node.received.filter(({ text }) => fact.messages.some((name) => isNamedBy(text, name)))
      const senders = new Set(heard.map(({ from }) => from))
      return senders.size >= fact.senders || fact.budgets.some(({ name, uses }) => usesOf(node, name) >= uses)
    }
    case 'never':
      return fact.other !== undefined && !all.some((other) => other !== node && isIn(other, fact.other!))
    case 'oneReceiver':
      return new Set(node.sent.filter(({ text }) => text === fact.of.sent[0].message).map(({ to }) => to)).size === 1
    case 'values':
      return fact.values?.includes(read(node.now, fact.key)) ?? true
    case 'changes': {
      const [was, is] = [node.before ?? node.now, node.now].map((view) => read(view, fact.key))
      return was === is || fact.changes.some(([from, to]) => from === was && to === is)
    }
    case 'keeps': {
      const [was, is] = [node.before ?? node.now, node.now].map((view) => read(view, fact.key))
      return was === is || !fact.values.includes(was)
    }
    case 'budget':
      // It only repeats the declaration.
      return true
  }
}

/** Yields the nodes in each state of a run inside the bound. */
function* walk(successors: Successors, views: Views, random: Random): Generator<readonly Node[]> {
  const { model, configuration, network, starts } = successors
  const messageOf = (envelope: number): Message => {
    const { sent, from, to } = model.envelopes.all[envelope]
    return { text: fullEventText(toJson(sent)), from: model.nodes[from].id, to: model.nodes[to].id }
  }
  const nodes = successors.initialise(starts[random.below(starts.length)]).map(
    ({ sent }, node): Node => ({
      role: model.nodes[node].role,
      now: views.node(configuration[node]),
      sent: sent.map(messageOf),
      received: [],
      actions: [],
    }),
  )
  for (let steps = 0; steps < maxSteps; steps++) {
    yield nodes
    const options: { kind: number; operand: number; step: Step | undefined; state: Int32Array[] }[] = []
    successors.expand({
      successor(kind, operand, _, step) {
        const isInside = model.protocol.within?.(views.of(configuration, network) as never) ?? true
        if (isInside && kind !== ActionKind.lose)
          options.push({ kind, operand, step, state: [configuration.slice(), network.slice()] })
        return true
      },
    })
    if (options.length === 0) return
    const { kind, operand, step, state } = options[random.below(options.length)]
    configuration.set(state[0])
    network.set(state[1])
    for (const [index, node] of nodes.entries()) {
      const now = views.node(configuration[index])
      Object.assign(node, { before: now === node.now ? undefined : node.now, now })
    }
    const acting = step ? nodes[model.localStates.all[step.next].node] : nodes.find(({ before }) => before)
    acting?.actions.push(kind)
    acting?.sent.push(...(step?.sent ?? []).map(messageOf))
    if (kind === ActionKind.deliver) acting?.received.push(messageOf(operand))
  }
}

export function assertTrueInRuns(model: Model, reasons: readonly ProofReason[], runs: number): void {
  const successors = new Successors(model)
  const views = new Views(model)
  const random = new Random(1)
  for (let run = 0; run < runs; run++) {
    for (const nodes of walk(successors, views, random)) {
      const wrong = reasons.find(({ fact }) =>
        nodes.some((node) => isIn(node, fact.of) && !isTrueOf(fact, node, nodes)),
      )
      if (wrong) assert.fail(`${model.protocol.name}: a run refutes "${wrong.text}"`)
    }
  }
}
