/** The transitions between configurations. Each transition is computed once, with at most one message in flight. */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { TupleTree } from '../../../engine/interning/index.js'
import {
  ActionKind,
  type CodedAction,
  emptyMailbox,
  type Model,
  nowhere,
  type Step,
  type SuccessorSink,
  Successors,
  Views,
} from '../../../engine/semantics/index.js'

export interface LinkMove extends CodedAction {
  /** The message that the move delivers or loses, or {@link noMessage}. */
  readonly message: number
  readonly step: Step | undefined
  /** The messages that enter the network. */
  readonly sent: readonly number[]
  readonly target: LinkConfiguration
}

export interface LinkConfiguration {
  readonly id: number
  readonly vector: Int32Array
  /** Whether the configuration satisfies `within`; `undefined` until that is checked. */
  isInside?: boolean
  /** Whether an action other than a fault is enabled without a message. Set when such moves are first computed. */
  hasProgress?: boolean
  /** Cached moves, by the message that they need, or by {@link noMessage}. */
  readonly moves: Map<number, readonly LinkMove[]>
  readonly losses: Map<number, readonly LinkMove[]>
}

export const noMessage = -1

export class ConfigurationGraph {
  readonly all: LinkConfiguration[] = []
  readonly vectors: TupleTree
  readonly successors: Successors
  moveCount = 0
  readonly #views: Views

  constructor(readonly model: Model) {
    this.vectors = new TupleTree(model.width)
    this.#views = new Views(model)
    this.successors = new Successors(model, this.#views)
  }

  configurationOf(vector: Int32Array): LinkConfiguration {
    const id = this.vectors.intern(vector)
    this.all[id] ??= { id, vector: vector.slice(), moves: new Map(), losses: new Map() }
    return this.all[id]
  }

  /** Puts a configuration into the vectors of {@link successors}, with one message in flight or none. */
  load({ vector }: LinkConfiguration, message: number): void {
    const { configuration, network } = this.successors
    const { envelopes, mailboxes } = this.model
    configuration.set(vector)
    network.fill(emptyMailbox)
    if (message !== noMessage) network[envelopes.all[message].to] = mailboxes.with(emptyMailbox, message)
  }

  /** The moves that deliver `message`; for {@link noMessage}, the moves that need no message. */
  movesOf(from: LinkConfiguration, message: number): readonly LinkMove[] {
    return from.moves.get(message) ?? this.#computeMoves(from, message, false)
  }

  /** The move that loses a message. Runs no machine: the message may be undeliverable in this configuration. */
  lossOf(from: LinkConfiguration, message: number): LinkMove | undefined {
    return (from.losses.get(message) ?? this.#computeMoves(from, message, true))[0]
  }

  /** Whether the message could be delivered if it were at the head of its link. */
  accepts(from: LinkConfiguration, message: number): boolean {
    return this.movesOf(from, message).some(({ kind }) => kind === ActionKind.deliver)
  }

  #computeMoves(from: LinkConfiguration, message: number, isLoss: boolean): LinkMove[] {
    const { successors } = this
    const { envelopes } = this.model
    const moves: LinkMove[] = []
    const sink: SuccessorSink = {
      wants: message === noMessage ? undefined : (kind) => (kind === ActionKind.lose) === isLoss,
      successor: (kind, a, b, step) => {
        const target = this.configurationOf(successors.configuration)
        const sent = step?.sent.filter((each) => envelopes.entering(each) !== nowhere) ?? []
        return moves.push({ kind, a, b, message, step, sent, target }) > 0
      },
    }
    this.load(from, message)
    if (message === noMessage) {
      successors.expand(sink)
      from.hasProgress = successors.progress
    } else successors.expandMessage(envelopes.all[message].to, 0, sink)
    if (this.#views.networkRead) throw new ProtocolError('The condition of an input reads `messages`.')
    this.moveCount += moves.length
    from[isLoss ? 'losses' : 'moves'].set(message, moves)
    return moves
  }
}
