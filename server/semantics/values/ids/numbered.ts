/** Release 0.2.0 generated the ids `id1`, `id2`, or `n2id1` on several nodes. Its traces are followed with such ids. */
import type { Protocol, RunStep } from '../../../../protocols/model/index.js'
import { textsIn } from '../../actors/names.js'

export const withNumberedIds = <P extends Protocol>(protocol: P): P => ({ ...protocol, hasNumberedIds: true })

export const hasNumberedIds = (protocol: Protocol): boolean => 'hasNumberedIds' in protocol

/** Does a step name a numbered id? One with a context, as in a stored trace, may also hold the hash of one. */
export const mayHoldNumberedIds = (step: RunStep): boolean =>
  step.context !== undefined || textsIn(step).some((text) => /id\d/i.test(text))

/** @param node index of the node @param nodes total number of nodes */
export const idPrefixOf = (node: number, nodes: number): string => (nodes === 1 ? 'id' : `n${node + 1}id`)
