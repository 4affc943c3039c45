/** Checks simpler variants of a protocol. A property that holds alone, or with more runs, holds in the original too. */

import { subjectOf } from '../../../protocols/model/errorSubject.js'
import { ProtocolError } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../common/report/report.js'
import { type Attempt, withOnlyProperties } from '../../engine/checker/attempts/attempt.js'
import { variantOf } from '../../engine/checker/attempts/extraSearches.js'
import { unfinished } from '../../engine/checker/attempts/observations.js'
import { doMessagesGrow } from '../../engine/checker/attempts/portfolio/profile.js'
import {
  type CheckStatus,
  type KnownResults,
  type LastTurns,
  Strategy,
} from '../../engine/checker/attempts/portfolio/strategy.js'
import { isUnknownIn } from '../../engine/checker/attempts/reports.js'
import { Turns } from '../../engine/checker/attempts/turns.js'
import { type Evidence, proofsOf, runsOf } from '../../engine/checker/gate/evidence.js'
import { withoutText } from '../../engine/checker/sentences.js'
import { TimedOut } from '../../engine/confinement/index.js'
import { awaitedNames } from '../../engine/properties/index.js'
import {
  defaultMemory,
  doValuesRise,
  incidentsOf,
  obstacleInOptions,
  prepared,
  unprepared,
  workOf,
} from '../../engine/search/index.js'
import { type Model, ViewDiffers } from '../../engine/semantics/index.js'
import { loosened, mayHaveVariants, type ProtocolVariant, variantsOf } from './variants.js'

/** Up to this much work, in portions, the full search may well finish, so variants wait unless messages pile up. */
const shortSearchPortions = 100

interface StartedVariant extends ProtocolVariant {
  readonly turns: Turns
}

export class Variants extends Strategy {
  override readonly proves = true
  #plannedVariants: ProtocolVariant[] | undefined
  readonly #startedVariants: StartedVariant[] = []

  static override isRuledOut({ protocol, options, turns }: Attempt): boolean {
    const wantsThisSearch = obstacleInOptions(options) || options.untilViolation
    // No variants once ids are reused or fresh: the searches with and without reuse must confirm each other's verdicts.
    const isAboutIds = incidentsOf(protocol).some((incident) => incident === 'manyIds' || incident === 'freshIds')
    return Boolean(turns || wantsThisSearch || isAboutIds) || !mayHaveVariants(unprepared(protocol))
  }

  override get mayFinish(): boolean {
    return this.#runningVariants.length === 0 || this.#runningVariants.some(({ turns }) => turns.mayFinish)
  }

  /** A variant with other properties may have longer runs, and one with a bound on messages says less. */
  override get evidence(): Evidence[] {
    return this.#startedVariants.flatMap((variant) => {
      const { without, turns } = variant
      const proofs = proofsOf(turns, { without, rulesOutErrors: !hasError(variant) })
      const all = [
        ...(without.length > 0 ? [] : runsOf(turns)),
        ...proofs.filter(({ found }) => found.verdict !== 'unknown'),
      ]
      return all.map((each) => ({ ...each, isFallback: each.found.verdict !== 'holds' || isMessageBounded(each) }))
    })
  }

  appliesTo({ search, profile, awaits }: CheckStatus): boolean {
    const { few, portion } = this.attempt.thresholds
    const isLong = workOf(search.countsNow()) > shortSearchPortions * portion
    const isNeeded = isLong || (doMessagesGrow(profile) && !doValuesRise(profile))
    return profile.states > few && isNeeded && awaits(this.#checkablePropertiesOf(search.model))
  }

  /** Advances the variant that has done the least work, because some variants may be infinite while others are not. */
  async step({ isOpen }: KnownResults): Promise<void> {
    for (const { names, turns } of this.#runningVariants) if (!names.some(isOpen)) await turns.stop()
    const [least] = this.#runningVariants.sort((one, other) => one.turns.work - other.turns.work)
    await (this.#startNextVariant(isOpen) ?? least).turns.runTurn()
  }

  override lastTurns(report: CheckReport): LastTurns | undefined {
    const { observations, thresholds, protocol } = this.attempt
    const { model } = observations.borders
    // If a complete search has seen a violation just beyond the bound, no proof counts.
    const isInDoubt = (name: string) => report.statistics.complete && observations.borders.has('violated', name)
    const isAnswered = (name: string) =>
      this.evidence.some(({ property, guarantees }) => property === name && guarantees?.rulesOutErrors !== false)
    const isOpen = (name: string) => isUnknownIn(report, name) && !isInDoubt(name) && !isAnswered(name)
    const isOver = report.limits.some(({ limit }) => limit === 'seconds' || limit === 'cancelled')
    if (isOver || !model || !awaitedNames(protocol).some(isOpen)) return undefined
    const maxWork = 10 * thresholds.portion + 2 * workOf(report.statistics)
    return { maxWork, isOpen, isWanted: () => this.#checkablePropertiesOf(model).some(isOpen) }
  }

  override finish(): undefined {
    for (const variant of this.#startedVariants)
      for (const name of variant.turns.report ? variant.names : [])
        this.#noteObstacle(variant, whyVariantGaveNoVerdict(variant, name), [name])
  }

  get #runningVariants(): StartedVariant[] {
    return this.#startedVariants.filter(({ turns }) => !turns.hasEnded)
  }

  #checkablePropertiesOf(model: Model): string[] {
    this.#plannedVariants ??= variantsOf(model)
    return [...this.#plannedVariants, ...this.#runningVariants].flatMap(({ names }) => names)
  }

  #startNextVariant(isOpen: (name: string) => boolean): StartedVariant | undefined {
    const { attempt } = this
    const count = this.#plannedVariants!.length + this.#runningVariants.length
    const planned = this.#plannedVariants!.shift()
    if (!planned) return undefined
    const { without } = planned
    const names = planned.names.filter(isOpen)
    if (names.length === 0) return this.#startNextVariant(isOpen)
    const protocol = prepared(
      loosened(withOnlyProperties(unprepared(attempt.protocol), names), without),
      attempt.declared,
      [],
    )
    const { memory = defaultMemory } = attempt.options
    const options = { memory: memory / 2 / count, storage: 'exact' } as const
    const isHarmless = (error: unknown) => {
      // The variant may throw in a state that the real check never reaches, or does not need.
      if (error instanceof ProtocolError) this.#recoverFrom(error, { without, names })
      return error instanceof ProtocolError
    }
    const turns = new Turns(variantOf(attempt, protocol, { options }), isHarmless, attempt.checker.check)
    this.turns.push(turns)
    this.#startedVariants.push({ without, names, turns })
    return this.#startedVariants.at(-1)
  }

  /** Handles a variant's error. If one property caused it, the variant is checked again without that property. */
  #recoverFrom(error: ProtocolError, variant: ProtocolVariant): void {
    const { property } = subjectOf(error)
    const { without, names } = variant
    const others = names.filter((name) => name !== property)
    const affectsOneProperty = others.length < names.length
    const { cause } = error
    const reason =
      cause instanceof ViewDiffers
        ? `${affectsOneProperty ? 'it' : 'a condition'} reads \`${cause.part}\``
        : `${withoutText(without)}, ${error instanceof TimedOut ? '' : 'the check fails: '}${error.message.split('\n')[0]}`
    this.#noteObstacle(variant, reason, affectsOneProperty ? [property!] : names)
    if (affectsOneProperty) this.#plannedVariants!.push({ without, names: others })
  }

  #noteObstacle({ without }: ProtocolVariant, reason: string, names: readonly string[]): void {
    if (without.length > 0) this.attempt.observations.obstacles.note('looserModel', reason, names)
  }
}

/** A report has the implied `noUnhandledError` only if that is violated. */
const hasError = ({ names, turns: { report } }: StartedVariant): boolean =>
  Object.keys(report?.properties ?? {}).some((name) => !names.includes(name))

const isMessageBounded = ({ property, source }: Evidence): boolean =>
  source.report.assumed?.some((each) => each.kind === 'messageBound' && each.properties.includes(property)) ?? false

function whyVariantGaveNoVerdict(variant: StartedVariant, name: string): string {
  const { without, turns } = variant
  if (turns.report!.properties[name].verdict === 'violated') return `it is violated ${withoutText(without)}`
  return hasError(variant) ? `a node may fail ${withoutText(without)}` : unfinished
}
