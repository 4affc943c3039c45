import {
  ActionKind,
  type CodedAction,
  indexIn,
  isAboutMessage,
  type Model,
  type VectorPair,
} from '../../semantics/index.js'
import { envelopesIn } from '../vectorPairs.js'

/** Translates the actions of a run for another one that has left some of them out. */
export class Counterparts {
  /** By the content of a message: what the same step has sent in its place. */
  readonly #messages = new Map<number, number>()

  constructor(readonly model: Model) {}

  /** Takes note of what a step has sent in each of the runs. */
  pair(sent: readonly number[] = [], instead: readonly number[] = []): void {
    const { all } = this.model.envelopes
    const left = [...instead]
    for (const content of sent) {
      const { to, event } = all[content]
      const at = left.findIndex((other) => all[other].to === to && all[other].event.type === event.type)
      if (at >= 0) this.#messages.set(content, left.splice(at, 1)[0])
    }
  }

  /** The action that is to the state `now` what the given one is to the state `then`. */
  of(action: CodedAction, then: VectorPair, now: VectorPair): CodedAction {
    const { kind, a, b } = action
    const { envelopes, localStates } = this.model
    if (isAboutMessage(kind)) {
      const { content, to } = envelopes.all[a]
      const wanted = this.#messages.get(content) ?? content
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
