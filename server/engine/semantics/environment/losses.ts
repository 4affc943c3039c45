/**
 * What a crash or a partition may do to a message. Checks, random runs and simulations all ask {@link Losses}.
 *
 * A message cannot arrive while its receiver is down or its link is cut. It may be lost then, and also while its sender
 * is down. Such a loss spends no budget, because the fault has spent one.
 *
 * A node that is down sends nothing, so whatever it has in flight was in flight when it crashed. On a FIFO link only the
 * last message may be lost for that reason, and repeating this loses any suffix.
 */
import type { Property, Protocol } from '../../../../protocols/model/index.js'
import { traitsOf } from '../../../common/report/propertyKinds.js'
import { prefixOf } from '../prefix.js'
import { type EnvironmentStates, slot } from './environmentStates.js'
import type { Envelope, Envelopes } from './network.js'
import type { Partition } from './topology.js'

/** The end that is down, or the partition. */
export type LossCause = 'receiver' | 'sender' | 'partition'

/** Does the fault also prevent the delivery? After a crash of its sender, a message can still arrive. */
export const isKeptOut = (cause: LossCause | undefined): boolean => cause === 'receiver' || cause === 'partition'

/** The faults in force. A check has them in an environment state, and a simulation in its run. */
export interface FaultsInForce {
  isDown(node: number): boolean
  isCut(from: number, to: number): boolean
}

export interface LossRules {
  readonly byCrash: boolean
  readonly byPartition: boolean
  /** May a message to a node that is down permanently be lost? It never arrives either way. */
  readonly ofDeadLetters: boolean
}

export interface Lossy extends Protocol {
  /** True in a search that begins again as soon as a function reads `messages`. */
  readonly hidesMessages?: boolean
}

export function declaredLosses({ faults: { crash, partition } }: Protocol): LossRules {
  const byCrash = Boolean(crash?.max) && crash?.losesMessages !== false
  const byPartition = Boolean(partition?.max) && partition?.losesMessages !== false
  return { byCrash, byPartition, ofDeadLetters: byCrash || byPartition }
}

/**
 * The declared losses, without those that no property can tell from a delay. In an unordered, asynchronous network a
 * message in flight holds nothing up, so a run that loses it has the same steps of nodes as one that never delivers it.
 *
 * @param awaitsDeliveries is a property about deadlocks or fair paths?
 */
export function modelledLosses(protocol: Lossy, awaitsDeliveries: boolean): LossRules {
  const declared = declaredLosses(protocol)
  const { network, timing, capacity, faults, membership, growing, properties } = protocol
  const seesSteps = Object.values<Property<never>>(properties).some(({ kind }) => traitsOf(kind).judges === 'steps')
  // The steps of a prefix may include a loss.
  if (!protocol.hidesMessages || seesSteps || prefixOf(protocol)) return declared
  // A message that waits makes timeouts premature.
  if (protocol.prematureTimeouts !== undefined) return declared
  // The numbers in a late message count towards this bound.
  if (growing?.apart !== undefined) return declared
  if (!awaitsDeliveries && network.order !== 'fifo' && timing.kind === 'asynchronous' && !capacity)
    return { byCrash: false, byPartition: false, ofDeadLetters: false }
  return faults.crash?.restart === false && !membership ? { ...declared, ofDeadLetters: false } : declared
}

export class Losses implements LossRules {
  readonly byCrash: boolean
  readonly byPartition: boolean
  readonly ofDeadLetters: boolean
  readonly areAny: boolean
  /** Are declared losses left out, on the assumption that nothing reads `messages`? */
  readonly areOmitted: boolean
  /** Does the loss of a message depend on whether another one follows it on its link? */
  readonly needSuffix: boolean
  /** By the id of an environment state. */
  readonly #inForce: FaultsInForce[] = []

  constructor(
    protocol: Protocol,
    rules: LossRules,
    readonly envelopes: Envelopes,
    readonly environment: EnvironmentStates,
    readonly partitions: () => readonly Partition[],
  ) {
    this.byCrash = rules.byCrash
    this.byPartition = rules.byPartition
    this.ofDeadLetters = rules.ofDeadLetters
    this.areAny = rules.byCrash || rules.byPartition
    this.areOmitted = declaredLosses(protocol).ofDeadLetters && !rules.ofDeadLetters
    this.needSuffix = rules.byCrash && protocol.network.order === 'fifo'
  }

  /** Is a fault in force that loses messages? @param now id of the environment state */
  arePossibleIn(now: number): boolean {
    const { environment } = this
    if (this.byPartition && environment.at(now, slot.partition) !== 0) return true
    return this.byCrash && environment.nodeSlots.some((own) => environment.at(now, own) === 1)
  }

  /** Does the partition in force keep a message from its receiver? A node notices a broken connection by itself. */
  isCutOff({ from, to, isNotice }: Envelope, now: number): boolean {
    return !isNotice && this.#faultsIn(now).isCut(from, to)
  }

  /** {@link causeUnder} the faults of an environment state. */
  causeOf(envelope: Envelope, now: number, isFollowed: boolean): LossCause | undefined {
    return this.areAny ? this.causeUnder(envelope, this.#faultsIn(now), isFollowed) : undefined
  }

  /**
   * Why a message in flight may be lost without spending a budget; `undefined` if it may not.
   *
   * @param isFollowed is a later message on the same link?
   */
  causeUnder({ from, to, order }: Envelope, faults: FaultsInForce, isFollowed: boolean): LossCause | undefined {
    // Connections have rules of their own.
    if (!this.areAny || this.envelopes.peers[from].has(to)) return undefined
    // An order to start or to leave reaches a crashed node.
    if (this.byCrash && faults.isDown(to) && !order) return this.ofDeadLetters ? 'receiver' : undefined
    if (this.byPartition && faults.isCut(from, to)) return 'partition'
    return this.byCrash && faults.isDown(from) && !(isFollowed && this.needSuffix) ? 'sender' : undefined
  }

  /** The messages that a sender's crash loses together with one of them, in the order of losing. @param link oldest first */
  lostWith<Message>(message: Message, link: readonly Message[]): Message[] {
    return this.needSuffix ? link.slice(link.indexOf(message)).reverse() : [message]
  }

  #faultsIn(now: number): FaultsInForce {
    return (this.#inForce[now] ??= this.#readFaults(now))
  }

  #readFaults(now: number): FaultsInForce {
    const { environment } = this
    const number = environment.at(now, slot.partition)
    const partition = number > 0 ? this.partitions()[number - 1] : undefined
    return {
      isDown: (node) => environment.isDown(now, node),
      isCut: (from, to) => partition?.blocks(from, to) ?? false,
    }
  }
}
