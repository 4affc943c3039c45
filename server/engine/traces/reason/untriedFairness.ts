/** Advice on fairness that too many states have kept from being tried to the end. A check then tries it by a search. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { getOrMake } from '../../../common/util/collections.js'

export interface UntriedFairness {
  /** The sentences of the trace that give the advice, and what they say without it. */
  readonly text: string
  readonly plainText: string
  apply(protocol: Protocol): Protocol
}

/** By the nodes of a trace, which keep their identity while its steps and texts are revised. */
const byNodes = new WeakMap<Trace['nodes'], UntriedFairness[]>()

export function noteUntriedFairness({ nodes }: Trace, advice: UntriedFairness): void {
  getOrMake(byNodes, nodes, () => []).push(advice)
}

export const untriedFairnessIn = ({ nodes, reason = '', text }: Trace): UntriedFairness | undefined =>
  byNodes.get(nodes)?.find((advice) => reason.includes(advice.text) || text.includes(advice.text))
