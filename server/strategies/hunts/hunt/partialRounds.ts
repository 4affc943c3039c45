import { mixPair } from '../../../engine/interning/index.js'
import { kindsWith } from '../../../engine/semantics/index.js'
import { GroupWalk, majorityOf } from './groupWalk.js'
import { changesState, type Enabled, type HuntContext, isNeedless, type Member, type Next } from './member.js'

const probabilities = {
  /** A round stops after a step that enters another state, which is where most phases of a protocol end. */
  stopAtNewState: 0.15,
  stopElsewhere: 0.03,
  /** A fault hits the node at which a round has stopped. */
  faultAtStop: 0.7,
  /** A fault may begin any other round. Otherwise its budget would be spent before the first stop. */
  faultElsewhere: 0.1,
  /** A complete round is followed by an action that it has enabled, such as a request to the new leader. */
  followUp: 0.9,
  sameGroup: 0.2,
  /** A group has any number of a role's nodes, and not a bare majority. */
  anySize: 0.15,
  /** A group delivers only what was sent last on each link. So the rest of a stopped round stays in flight. */
  onlyLatest: 0.8,
}
/** Number of groups in a row in which nothing can happen, after which a run ends. */
const maxIdleGroups = 8
const minTimeouts = 3

const isFault = kindsWith((traits) => traits.isFault)
const keyOf = ({ kind, node, b }: Enabled): number => mixPair(mixPair(kind, node), b) >> 2

/**
 * Walks in rounds that may stop halfway, in groups that may be smaller than a majority. For example, a proposer
 * prepares with one quorum and goes on with another, or a follower crashes between two writes.
 */
export class PartialRounds implements Member {
  readonly name = 'rounds that stop halfway'
  readonly weight = 3
  readonly #walk: GroupWalk
  /** The role that has only one node in each group of this run. Proposers and clients need no quorum of their own. */
  #loners: readonly number[] | undefined
  /** The node after whose step the round stops; `undefined` if it goes on. */
  #stoppedAt: number | undefined
  /** Keys of the actions that were enabled before the round. */
  #enabledBefore = new Set<number>()
  /** By link: the envelopes of the last step that has sent something on it. */
  readonly #latest = new Map<number, readonly number[]>()
  #takesOnlyLatest = false

  constructor(readonly hunt: HuntContext) {
    this.#walk = new GroupWalk(hunt)
  }

  begin(): number {
    const { roles } = this.#walk
    this.#loners = roles.length > 1 ? roles[this.hunt.random.below(roles.length)] : undefined
    this.#stoppedAt = undefined
    this.#enabledBefore.clear()
    this.#latest.clear()
    this.#regroup()
    return this.#walk.begin(minTimeouts)
  }

  expand(state: number): void {
    this.#walk.load(state)
    if (this.#stoppedAt === undefined ? this.#goOn() : this.#injectFault()) return
    for (let groups = 0; groups < maxIdleGroups; groups++) {
      this.#regroup()
      const beginsFirst = this.hunt.random.below(2) === 0
      if (beginsFirst ? this.#beginAnyRound() || this.#deliver() : this.#deliver() || this.#beginAnyRound()) return
    }
  }

  next(found: readonly Next[]): number {
    const [taken] = found
    this.#stoppedAt = undefined
    if (taken?.step && !taken.step.silent) {
      for (const envelope of taken.step.sent) this.#latest.set(this.#linkOf(envelope), taken.step.sent)
      if (this.#draw(changesState(this.hunt, taken) ? 'stopAtNewState' : 'stopElsewhere')) this.#stoppedAt = taken.node
    }
    return this.#walk.next(found)
  }

  /** Takes the next step of the same group. Like the methods below, it returns `false` if it has taken none. */
  #goOn(): boolean {
    if (this.#deliver()) return true
    const isNew = (action: Enabled) => !isFault(action.kind) && !this.#enabledBefore.has(keyOf(action))
    if (this.#draw('followUp') && this.#beginRound(isNew)) return true
    return this.#draw('sameGroup') && this.#beginAnyRound()
  }

  #injectFault(): boolean {
    return this.#draw('faultAtStop') && this.#beginRound(({ kind, node }) => isFault(kind) && node === this.#stoppedAt)
  }

  #beginAnyRound(): boolean {
    const mayBeFault = this.#draw('faultElsewhere')
    return this.#beginRound(({ kind }) => mayBeFault || !isFault(kind))
  }

  #beginRound(admits: (action: Enabled) => boolean): boolean {
    if (!this.#walk.beginRound(admits)) return false
    this.#enabledBefore = new Set(this.#walk.enabled.map(keyOf))
    return true
  }

  /** A message that its receiver would ignore now stays in flight, because it may do harm later. */
  #deliver(): boolean {
    return this.#walk.deliver(({ kind, a, step }) => !isNeedless(this.hunt.model, kind, step) && !this.#isHeld(a))
  }

  #isHeld(envelope: number): boolean {
    const { content } = this.hunt.model.envelopes.all[envelope]
    return this.#takesOnlyLatest && this.#latest.get(this.#linkOf(envelope))?.includes(content) === false
  }

  #linkOf(envelope: number): number {
    const { envelopes, nodes } = this.hunt.model
    const { from, to } = envelopes.all[envelope]
    return from * nodes.length + to
  }

  #regroup(): void {
    const { model, random } = this.hunt
    this.#takesOnlyLatest = model.mailboxes.discipline !== 'fifo' && this.#draw('onlyLatest')
    this.#walk.regroup((nodes) => {
      if (nodes === this.#loners) return 1
      return this.#draw('anySize') ? 1 + random.below(nodes.length) : majorityOf(nodes)
    })
  }

  #draw(event: keyof typeof probabilities): boolean {
    return this.hunt.random.unit() < probabilities[event]
  }
}
