/** Describes two mutually exclusive situations, as in "a server sends `vote(term 1)` to at most one node". */
import type { ProofFact, Situation } from '../../../../common/report/proof.js'
import { hasBit } from '../tables/pairs.js'
import type { Resumable } from '../work.js'
import { type FactDraft, immediate, keyOf, shapeKeyOf } from './draft.js'
import { type Vocabulary, withFewerFields } from './vocabulary.js'

/** Each situation names its node, and has either one message or states. A situation with a message comes first. */
export function draftExclusion(words: Vocabulary, first: Situation, second: Situation): FactDraft {
  const isOneNode = first.node === second.node
  const { pairs } = words.goal.tables.recording

  function atomsOf(situation: Situation, node: number): number[] {
    if (!situation.states) return words.messagesOf(situation, node)[0].map(({ atom }) => atom)
    const matches = words.matchingEnds(situation, node)
    return words.goal.ends[node].flatMap((end, index) => (matches[index] ? words.atomsOf(end) : []))
  }

  function areExclusive(one: Situation, other: Situation): boolean {
    return words.nodesOf(one).every((node) => {
      const compatible = pairs.unionOf(atomsOf(one, node))
      const partners = words.nodesOf(other).filter((partner) => (partner === node) === isOneNode)
      return !partners.some((partner) => atomsOf(other, partner).some((atom) => hasBit(compatible, atom)))
    })
  }

  const hasOneReceiver = (situation: Situation): boolean =>
    situation.sent[0].to === undefined &&
    words.nodesOf(situation).every((node) => {
      const atoms = atomsOf(situation, node)
      return atoms.every((one) => atoms.every((other) => one === other || !pairs.has(one, other)))
    })

  function* finish(): Resumable<ProofFact | undefined> {
    if (first.states?.length === 0 || second.states?.length === 0) return undefined
    const general = [words.generalise(first), words.generalise(second)]
    if (isOneNode && keyOf(first) === keyOf(second) && hasOneReceiver(general[0]))
      return { kind: 'oneReceiver', of: general[0] }
    for (const [of, other] of [general, [first, second]]) {
      yield
      if (!areExclusive(of, other)) continue
      const one = yield* withFewerFields(words, of, (wider) => immediate(areExclusive(wider, other)))
      const two = yield* withFewerFields(words, other, (wider) => immediate(areExclusive(one, wider)))
      return isOneNode
        ? { kind: 'never', of: { ...two, sent: [...one.sent, ...two.sent] } }
        : { kind: 'never', of: one, other: two }
    }
    return undefined
  }

  return {
    key: `${isOneNode} ${[first, second].map(keyOf).sort()}`,
    form: `${isOneNode} ${[first, second].map(shapeKeyOf).sort()}`,
    topic: !isOneNode ? 'twoNodes' : second.states ? 'ownState' : 'ownMessages',
    finish,
  }
}
