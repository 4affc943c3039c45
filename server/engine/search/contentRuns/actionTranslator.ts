import {
  ActionKind,
  type CodedAction,
  indexIn,
  isAboutMessage,
  type Model,
  type VectorPair,
} from '../../semantics/index.js'
import { envelopesIn } from '../vectorPairs.js'

/** Maps the actions of a run to the corresponding actions of a shortened run, whose messages may differ. */
export class ActionTranslator {
  /** Maps each message of the original run to the message that the same step sent in the shortened run. */
  readonly #counterpartIds = new Map<number, number>()

  constructor(readonly model: Model) {}

  /** Matches the messages that a step sent in the original run with those it sent in the shortened run. */
  matchSent(sent: readonly number[] = [], instead: readonly number[] = []): void {
    const { all } = this.model.envelopes
    const left = [...instead]
    for (const content of sent) {
      const { to, event } = all[content]
      const at = left.findIndex((other) => all[other].to === to && all[other].event.type === event.type)
      if (at >= 0) this.#counterpartIds.set(content, left.splice(at, 1)[0])
    }
  }

  /** The action in state `now` that corresponds to `action` in the original state `then`. */
  of(action: CodedAction, then: VectorPair, now: VectorPair): CodedAction {
    const { kind, a, b } = action
    const { envelopes, localStates } = this.model
    if (isAboutMessage(kind)) {
      const { content, to } = envelopes.all[a]
      const wanted = this.#counterpartIds.get(content) ?? content
      const envelope = envelopesIn(this.model, now.network[to]).find((each) => envelopes.all[each].content === wanted)
      return { kind, a: envelope ?? a, b }
    }
    if (kind !== ActionKind.timer) return action
    const { name } = localStates.all[then.configuration[a]].timers[indexIn(b)]
    const { timers } = localStates.all[now.configuration[a]]
    const place = timers[indexIn(b)]?.name === name ? -1 : timers.findIndex((timer) => timer.name === name)
    return place < 0 ? action : { kind, a, b: b - indexIn(b) + place }
  }
}
