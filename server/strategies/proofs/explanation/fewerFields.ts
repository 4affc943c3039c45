import type { Situation } from '../../../common/wire/proof.js'
import type { Work } from '../work.js'
import { isLong, type Vocabulary } from './vocabulary.js'

/**
 * The situation without those fields of its long messages that do not matter for a fact.
 * @param isTrueOf is the fact still true of a situation with more messages?
 */
export function* withFewerFields(
  words: Vocabulary,
  exact: Situation,
  isTrueOf: (wider: Situation) => Work<boolean>,
): Work<Situation> {
  let situation = exact
  const seen = new Set([...words.values.values()].flatMap(Object.keys))
  for (const [at, entry] of exact.sent.entries()) {
    const [message] = words.named(entry.message)
    if (!isLong(message)) continue
    let { fields } = message
    // If either of two fields will do, keep the one that the property reads, or else the earlier one.
    const isSeen = (key: string) => Number(seen.has(`context.${key}`))
    for (const key of Object.keys(fields)
      .reverse()
      .sort((one, other) => isSeen(one) - isSeen(other))) {
      const { [key]: _, ...fewer } = fields
      const name = words.nameOf(message.type, fewer)
      const wider = { ...situation, sent: situation.sent.with(at, { ...entry, message: name }) }
      const addsMessages = words.named(name).length > words.named(situation.sent[at].message).length
      if (!addsMessages || (yield* isTrueOf(wider))) [situation, fields] = [wider, fewer]
    }
  }
  return situation
}
