/** Marks what a property reads: parts of contexts, messages in flight, and the steps that last change them. */

import { mapMessages } from '../../../common/report/trace/actions.js'
import type { Trace, TraceMessage, TraceStep } from '../../../common/report/trace/trace.js'
import { apart } from './deciding.js'
import { type Fact, isSameIn, messagesIn, messageText } from './facts.js'
import type { Story } from './story.js'

/** @param facts the facts that decide the property */
export function withJudged(trace: Trace, story: Story, facts: readonly Fact[]): Trace {
  const judged = trace.nodes.map(({ id }) => [id, pathsRead(facts, id)] as const).filter(([, { length }]) => length > 0)
  const lastChanges = new Set(apart(() => facts.map((fact) => lastChangeOf(fact, story))))
  const steps = trace.steps.map((step, index): TraceStep => (lastChanges.has(index) ? { ...step, judged: true } : step))
  const marked = (sent: TraceMessage): TraceMessage => (isJudged(sent, story, facts) ? { ...sent, judged: true } : sent)
  return {
    ...mapMessages({ ...trace, steps }, marked),
    ...(judged.length > 0 && { judged: Object.fromEntries(judged) }),
  }
}

/** The index of a step; -1 if none changes the fact. A message has a mark of its own. */
function lastChangeOf(fact: Fact, { trace, states }: Story): number {
  const { node } = fact
  if (!node) return -1
  return trace.steps.findLastIndex(({ nodes }, at) => node.id in nodes && !isSameIn(fact, states[at], states[at + 1]))
}

function isJudged({ id, from, to, type }: TraceMessage, { trace, states }: Story, facts: readonly Fact[]): boolean {
  const isRead = ({ name }: Fact) =>
    messagesIn(states.at(-1)!).some(
      (each) => each.from === from && each.to === to && each.message.type === type && messageText(each) === name,
    )
  const isTaken = ({ action }: TraceStep) => 'message' in action && action.message === id
  return facts.some((fact) => fact.kind === 'message' && isRead(fact)) && !trace.steps.some(isTaken)
}

const pathsRead = (facts: readonly Fact[], id: string): string[] => [
  ...new Set(facts.flatMap(({ kind, node, name }) => (kind === 'context' && node!.id === id ? name : []))),
]
