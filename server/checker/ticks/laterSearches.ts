/** The searches that follow the first one of a check. They share its time, and run on this machine without a checkpoint. */
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { type CheckOptions, optionsFor, secondsLeft } from '../../search/index.js'
import type { CheckReport } from '../../wire/report.js'
import { only } from '../only.js'
import type { Premises } from './premises.js'

/** Checks a protocol, and notes what the verdicts rest on. */
export type Decide = (protocol: Protocol, options: CheckOptions, premises: Premises) => Promise<CheckReport>

/** Default state limit of a later search: `factor` times the states of the first search, but no less than `least`. */
const mostStates = { least: 100_000, factor: 64 }

export class LaterSearches {
  /** Wall time of all searches so far, the first included. */
  seconds: number
  readonly #secondsLeft: ReturnType<typeof secondsLeft>
  readonly #mostStates: number

  /** @param first report of the first search, which `premises` has learnt from */
  constructor(
    readonly options: CheckOptions,
    readonly decide: Decide,
    first: CheckReport,
    { resumedAt }: Premises,
  ) {
    const { distinct, seconds } = first.statistics
    this.seconds = seconds
    this.#secondsLeft = secondsLeft({
      seconds: options.seconds && options.seconds - Math.min(seconds - resumedAt, options.seconds),
    })
    this.#mostStates = options.states ?? Math.max(mostStates.least, mostStates.factor * distinct)
  }

  /**
   * @param names the properties to judge
   * @param most a lower limit on the states than usual
   * @returns the error of a machine or a property, if one fails
   */
  async run(
    protocol: Protocol,
    names: readonly string[],
    premises: Premises,
    most = this.#mostStates,
  ): Promise<CheckReport | ProtocolError> {
    const { reductions } = this.options
    const states = Math.min(most, this.#mostStates)
    const options = { ...optionsFor('finerTick', this.options), states, ...this.#secondsLeft() }
    try {
      const kept = reductions === 'verify' ? undefined : reductions
      const report = await this.decide(only(protocol, names), { ...options, reductions: kept }, premises)
      this.seconds += report.statistics.seconds
      return report
    } catch (error) {
      if (error instanceof ProtocolError) return error
      throw error
    }
  }
}
