/**
 * The option `from` of a check: all runs begin with given steps, the *prefix*. The states in which it ends take the
 * place of the initial ones. They are real states, so budgets, clocks and observers are as the prefix has left them.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import type { VectorPair } from './displacement/movedParts.js'

/** One way in which a model can take the prefix. */
export interface PrefixRun {
  /** The combination of the nodes' inputs in which it begins; see `Starts`. */
  readonly start: number
  /** Each is a `CodedAction`, whose module needs the model. */
  readonly actions: readonly { readonly kind: number; readonly a: number; readonly b: number }[]
  /** The state before each action, and the last state. */
  readonly states: readonly VectorPair[]
  /**
   * Does it end before the predicate that an `eventually` or a `leadsTo` asks for has come true?
   *
   * @param instance index of an instance of `forEach`. Default: any
   */
  awaits(property: string, instance?: number): boolean
}

/** @typeParam Model each has numbers of its own, so it follows the steps itself */
export interface Prefix<Model = never> {
  readonly steps: number
  /** The same for equal steps, in every process. */
  readonly digest: string
  /** Was it found with a finer tick than the protocol's? Then every trace has to name its tick. */
  readonly hasOwnTick: boolean
  /** @throws ProtocolError if the model cannot take the steps */
  follow(model: Model): readonly PrefixRun[]
}

export interface Prefixed<Model = never> extends Protocol {
  readonly prefix?: Prefix<Model> | undefined
}

export const prefixOf = ({ prefix }: Prefixed): Prefix | undefined => prefix
