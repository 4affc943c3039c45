/**
 * A safety property that holds alone, or in a model with more runs, holds in this check, too. Such a variant may allow
 * searches that other properties, `fifo` or a timing rule out. So its check takes turns with a search that is long.
 */
import { subjectOf } from '../../../../protocols/model/errorSubject.js'
import { ProtocolError } from '../../../../protocols/model/index.js'
import { awaitedNames } from '../../../properties/index.js'
import {
  defaultMemory,
  incidentsOf,
  networkGrows,
  prepared,
  type Search,
  type SearchOptions,
  unprepared,
  workOf,
} from '../../../search/index.js'
import { pure, TimedOut, ViewDiffers } from '../../../semantics/index.js'
import type { CheckReport } from '../../../wire/report.js'
import { withoutText } from '../../sentences.js'
import { type Attempt, type FollowUp, only, type Proposal, type Proposals, type Rule } from '../attempt.js'
import { noEvidence } from '../evidence.js'
import { unfinished } from '../obstacles.js'
import { optionForAllStates } from '../setScope.js'
import { Share } from '../share.js'
import { portion } from '../turns.js'
import { loosened, mayHaveVariants, type Variant, variantsOf } from '../variants.js'
import { type Checked, inPlaceOfSearch, isFinal, verdictsOf, withVerdictsOf } from '../variantVerdicts.js'

/** Work that all variants get together: `min`, plus `share` times that of the search of all states. */
const budgets = {
  /** The search may well end by itself. If it is short, the variants do not begin. */
  usual: { min: -100_000, share: 0.05 },
  /** The states are many, or half of the time is over. */
  large: { min: 0, share: 0.25 },
  growing: { min: 0, share: 1 },
  /** The search has ended without a verdict, but there is time left. */
  cut: { min: 200_000, share: 2 },
}
/** Numbers of states. `first`: the search first pauses. */
const sizes = { first: 10_000, large: 5_000_000 }

export const tryEasierVariants: Rule = (attempt, secondsLeft) => {
  const { protocol, options, share } = attempt
  const { order = 'breadth-first', complete, untilViolation, depth, inFlight } = options
  // A limit on the depth or on messages asks about the runs of this very model.
  const isLimited = depth !== undefined || inFlight !== undefined
  const wantsThisSearch = optionForAllStates(options) || order !== 'breadth-first' || complete || untilViolation
  // The searches with and without reused ids confirm each other's verdicts.
  const isAboutIds = incidentsOf(protocol).some((incident) => incident === 'manyIds' || incident === 'freshIds')
  if (share || isLimited || wantsThisSearch || isAboutIds || !mayHaveVariants(unprepared(protocol))) return undefined
  return new EasierVariants(attempt, secondsLeft)
}

/** The check of a variant, once it has begun. */
interface Running extends Variant {
  readonly proposal: Proposal & { readonly share: Share }
}

class EasierVariants implements FollowUp {
  /** Number of states at the next turn, by the options of the search: a retry with other reductions counts anew. */
  readonly #nextTurn = new Map<SearchOptions, number>()
  /** Variants that have not begun; `undefined` before the first turn. */
  #planned: Variant[] | undefined
  readonly #running = new Set<Running>()
  readonly #checked: Checked[] = []
  #work = 0
  #isGrowing = false

  constructor(
    readonly attempt: Attempt,
    readonly secondsLeft: () => number | undefined,
  ) {}

  pauseAbove({ options }: Attempt): number {
    return this.#nextTurn.get(options) ?? sizes.first
  }

  *onPause(search: Search, searched: Attempt): Proposals<boolean> {
    const { size } = search.states
    if (size <= this.pauseAbove(searched)) return false
    this.#nextTurn.set(searched.options, size * 1.25)
    const { hunted = [], decidedBySets = [], decidedByMacroSteps = [] } = searched.evidence
    const known = [
      ...search.findings.map(({ property }) => property),
      ...hunted,
      ...decidedBySets,
      ...decidedByMacroSteps,
    ]
    const isOpen = (name: string) => !known.includes(name) && !this.#checked.some((each) => isFinal(each, name))
    this.#planned ??= variantsOf(search.model)
    if (this.#planned.length + this.#running.size > 0)
      yield* this.#takeTurns(this.#budgetFor(search), workOf(search.countsNow()), isOpen)
    const awaited = awaitedNames(searched.protocol)
    return awaited.some((name) => !known.includes(name)) && !awaited.some(isOpen)
  }

  *onError(error: unknown): Proposals {
    yield* this.#stop(() => true)
    throw error
  }

  *onReport(report: CheckReport): Proposals {
    const { borders } = this.attempt.evidence
    const { properties, statistics, limits } = report
    // A complete search is in doubt about a violation that it has met just beyond the bound.
    const isUnknown = (name: string) =>
      (properties[name]?.verdict ?? 'unknown') === 'unknown' && !(statistics.complete && borders.has('violated', name))
    const isOpen = (name: string) => isUnknown(name) && !this.#checked.some((each) => verdictsOf(each)[name])
    const isOver = limits.some(({ limit }) => limit === 'seconds' || limit === 'cancelled')
    if (!isOver && borders.model && awaitedNames(this.attempt.protocol).some(isOpen)) {
      this.#planned ??= variantsOf(borders.model)
      yield* this.#takeTurns('cut', workOf(statistics), isOpen)
    }
    yield* this.#stop(() => true)
    const merged = withVerdictsOf(report, this.#checked, isUnknown)
    const isDecided = awaitedNames(this.attempt.protocol).every((name) => merged.properties[name].verdict !== 'unknown')
    return merged !== report && isDecided ? inPlaceOfSearch(merged, this.#checked) : merged
  }

  #budgetFor(search: Search): keyof typeof budgets {
    // `within` may end the growth if it reads the messages. A set cannot grow for ever.
    const mayGrow = search.store.isIndexed && !search.border.facts.read && search.model.mailboxes.discipline !== 'set'
    this.#isGrowing = mayGrow && (this.#isGrowing || pure(() => networkGrows(search)))
    if (this.#isGrowing) return 'growing'
    const { seconds } = this.attempt.options
    const isLate = seconds !== undefined && this.secondsLeft()! < seconds / 2
    return isLate || search.states.size > sizes.large ? 'large' : 'usual'
  }

  /** The variant that has done the least work is next, because any of them may be endless where another is not. */
  *#takeTurns(budget: keyof typeof budgets, work: number, isOpen: (name: string) => boolean): Proposals<void> {
    const { min, share } = budgets[budget]
    const mayGoOn = () => this.secondsLeft() !== 0 && !this.attempt.options.signal?.aborted
    while (this.#work < min + share * work && mayGoOn()) {
      yield* this.#stop(({ names }) => !names.some(isOpen))
      const [least] = [...this.#running].sort((one, other) => one.proposal.share.work - other.proposal.share.work)
      const next = this.#begin(isOpen) ?? least
      if (!next) return
      next.proposal.share.allowedWork = next.proposal.share.work + portion
      yield* this.#run(next)
    }
  }

  #begin(isOpen: (name: string) => boolean): Running | undefined {
    const { protocol: asked, declared, options } = this.attempt
    const count = this.#planned!.length + this.#running.size
    const planned = this.#planned!.shift()
    if (!planned) return undefined
    const { without } = planned
    const names = planned.names.filter(isOpen)
    if (names.length === 0) return this.#begin(isOpen)
    const protocol = prepared(loosened(only(unprepared(asked), names), without), declared, [])
    const share = new Share(options.signal)
    const own = {
      signal: share.signal,
      memory: (options.memory ?? defaultMemory) / 2 / count,
      storage: 'exact',
    } as const
    const proposal = { purpose: 'variant', protocol, options: own, evidence: noEvidence(protocol), share } as const
    const running = { without, names, proposal }
    this.#running.add(running)
    return running
  }

  *#run(running: Running): Proposals<void> {
    const { without, names, proposal } = running
    const before = proposal.share.work
    try {
      const report = yield proposal
      if (!report) return
      const checked = { without, names, report }
      this.#checked.push(checked)
      for (const name of names) this.#note(running, whyUndecided(checked, name), [name])
    } catch (error) {
      // The variant may fail in a state that the check does not have, or does not need.
      if (!(error instanceof ProtocolError)) throw error
      this.#goOnAfter(error, running)
    } finally {
      this.#work += proposal.share.work - before
    }
    this.#running.delete(running)
  }

  /** If one property has failed, the others get another check. */
  #goOnAfter(error: ProtocolError, variant: Variant): void {
    const { property } = subjectOf(error)
    const { without, names } = variant
    const others = names.filter((name) => name !== property)
    const isOwn = others.length < names.length
    const { cause } = error
    const reason =
      cause instanceof ViewDiffers
        ? `${isOwn ? 'it' : 'a condition'} reads \`${cause.part}\``
        : `${withoutText(without)}, ${error instanceof TimedOut ? '' : 'the check fails: '}${error.message.split('\n')[0]}`
    this.#note(variant, reason, isOwn ? [property!] : names)
    if (isOwn) this.#planned!.push({ without, names: others })
  }

  #note({ without }: Variant, reason: string, names: readonly string[]): void {
    if (without.length > 0) this.attempt.evidence.obstacles.note('looserModel', reason, names)
  }

  *#stop(isSpare: (variant: Variant) => boolean): Proposals<void> {
    for (const running of [...this.#running].filter(isSpare)) {
      running.proposal.share.stop()
      yield* this.#run(running)
    }
  }
}

function whyUndecided({ without, report }: Checked, name: string): string {
  if (report.properties[name].verdict === 'violated') return `it is violated ${withoutText(without)}`
  const hasError = Object.values(report.properties).some(({ kind, trace }) => kind === 'noUnhandledError' && trace)
  return hasError ? `a node may fail ${withoutText(without)}` : unfinished
}
