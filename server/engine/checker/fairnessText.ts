import { otherNames } from '../../../protocols/model/fairness.js'
import type { Fairness, FairnessLevel, Protocol } from '../../../protocols/model/index.js'
import type { Assumption } from '../../common/report/assumptions.js'
import { listed, number, plural } from '../../common/util/amounts.js'
import { assumptionText } from '../../common/wording/assumptions.js'
import { eventText, valueText } from '../../common/wording/values.js'
import { kindOf } from '../code/nodeKind.js'
import { pure } from '../confinement/index.js'
import { propertiesOf } from '../properties/index.js'
import { defaultFairness, type FairKind, type FairViolation, hasRandomDelays, type Search } from '../search/index.js'
import { anyTime, findStep, firstRange, type Model, shownOption } from '../semantics/index.js'

/**
 * The fairness assumptions behind liveness verdicts. Empty if there is no liveness property.
 *
 * @param fairness default: the protocol's
 */
export function fairnessAssumptions(protocol: Protocol, fairness = protocol.fairness): Assumption[] {
  if (!propertiesOf(protocol).some(([, { demand }]) => demand && demand !== 'possible')) return []
  const byLevel = actionKindsByFairness(protocol, fairness)
  const levels = (['weak', 'strong', 'none'] as const).filter((level) => byLevel[level].length > 0)
  return [
    ...levels.map((level): Assumption => ({ kind: 'fairness', level, actions: byLevel[level] })),
    ...rejectionAssumptions(protocol, fairness),
    ...(fairness.chance === 'fair' ? [{ kind: 'fairChance' } as const] : []),
  ]
}

/**
 * Clause about all fair runs: `deliveries and timers that stay possible are not put off forever`.
 * Empty if nothing needs to be fair.
 */
export function fairRunsText(protocol: Protocol, fairness: Fairness): string {
  const { weak, strong } = actionKindsByFairness(protocol, fairness)
  const fair = [
    ...(strong.length ? [`${listed(strong)} that are possible again and again`] : []),
    ...(weak.length ? [`${listed(weak)} that stay possible`] : []),
  ]
  const served = fair.length > 0 ? [`${fair.join(', and ')}${fair.length > 1 ? ',' : ''} are not put off forever`] : []
  return [...served, ...rejectionAssumptions(protocol, fairness).map(assumptionText)].join(', and ')
}

const rejectionAssumptions = ({ capacity }: Protocol, { rejections }: Fairness): Assumption[] =>
  capacity && rejections === 'finite' ? [{ kind: 'finiteRejections' }] : []

/** Groups the protocol's kinds of action, such as `deliveries` or `inputs of press`, by their fairness level. */
function actionKindsByFairness(
  { faults, inputs, network, timing }: Protocol,
  fairness: Fairness,
): Record<FairnessLevel, string[]> {
  const byLevel: Record<FairnessLevel, string[]> = { weak: [], strong: [], none: [] }
  const declaredInputs = Object.values(inputs).flat()
  const fairInputs = declaredInputs.filter((input) => input.fairness)
  for (const [type, all] of Map.groupBy(declaredInputs, ({ event }) => event.type)) {
    const areAlike = all.length > 1 && all.every((input) => input.fairness === all[0].fairness)
    for (const { event, fairness: level } of areAlike ? [all[0]] : all)
      if (level) byLevel[level].push(areAlike ? `inputs of ${type} with each payload` : `inputs of ${eventText(event)}`)
  }
  const exists: Record<FairKind, boolean> = {
    deliveries: true,
    timers: true,
    inputs: declaredInputs.length > (fairness.inputs ? 0 : fairInputs.length),
    restarts: !!faults.crash?.max && faults.crash.restart !== false,
    heals: !!faults.partition?.max,
  }
  /** The effective fairness. Timers are at most weakly fair, and a timed model forces due timers and deliveries. */
  const inEffect = (kind: FairKind, level: FairnessLevel): FairnessLevel => {
    const isForced = timing.kind !== 'asynchronous' && (kind === 'timers' || kind === 'deliveries')
    return (level === 'strong' && kind === 'timers') || (level === 'none' && isForced) ? 'weak' : level
  }
  for (const [kind, usual] of Object.entries(defaultFairness) as [FairKind, FairnessLevel][]) {
    if (!exists[kind]) continue
    const declared = fairness[kind] ?? usual
    const { [otherNames]: others = usual, ...levels } =
      typeof declared === 'string' ? { [otherNames]: declared } : declared
    const named = Object.entries(levels)
    for (const [name, level] of named) byLevel[inEffect(kind, level ?? others)].push(`${kind} of ${name}`)
    const hasOthers = named.length > 0 || (kind === 'inputs' && others === 'none' && fairInputs.length > 0)
    byLevel[inEffect(kind, others)].push(hasOthers ? `other ${kind}` : kind)
  }
  // Duplicates need never be delivered: a trace may show them in flight forever.
  if (network.duplication === 'unbounded') byLevel.none.push('duplicates')
  return byLevel
}

// The option that makes random choices fair, as quoted in messages.

const fairChanceOption = "`fairness: { chance: 'fair' }`"

/**
 * Explains the role of randomness in a lasso. Each sentence starts with a space; empty if randomness plays no part.
 *
 * @param isComplete true if all runs were checked
 */
export function luckText(search: Search, { chance }: Fairness, violation: FairViolation, isComplete: boolean): string {
  const { luck, loop } = violation
  if (luck?.kind === 'bad') {
    const lead = ' This loop needs bad luck each time'
    if (!luck.isOnlyCause) return `${lead}; ${fairChanceOption} shows a run that does not.`
    return isComplete
      ? `${lead}; with ${fairChanceOption}, the property holds with probability 1.`
      : `${lead}; with ${fairChanceOption}, the states that were searched have no violation.`
  }
  if (loop.length === 0) return ''
  const choices = pure(() => choicesInLoop(search, violation))
  const neglect = neverChosenText(choices)
  if (chance !== 'fair') return neglect && `${neglect} For a random pick, use \`randomInt\` or \`toss\`.`
  const choice = choices.length > 0 ? neglect + chooseText : ''
  if (choice && !luck) return `${choice}${randomDelaysText(search.model, false)}`
  const lead = luck
    ? ` No luck helps: whatever is drawn, the run can be kept in a set of ${plural(luck.states, 'state')}.`
    : ' No luck helps: chance decides nothing in this loop.'
  return `${lead}${choice}${randomDelaysText(search.model, luck !== undefined)}`
}

const chooseText =
  ' The scheduler decides each `choose` in this loop, and need not be fair. For chance, use `toss` or `randomInt`.'

/** The calls of `choose` in the loop that had more than one outcome. */
function choicesInLoop(search: Search, { loop, run }: FairViolation) {
  const states = run ?? search
  const { nodes, localStates } = states.successors.model
  return loop.flatMap(({ from, action }) => {
    states.load(from)
    const step = findStep(states.successors, action, (step) => ({ step }))?.step
    const choices = step?.choices?.filter(({ isChance, options }) => !isChance && options.length > 1) ?? []
    return choices.map((choice) => ({ ...choice, node: nodes[localStates.all[step!.next].node] }))
  })
}

/** Names an outcome of `choose` that is possible in the counterexample's loop, but that a node never gets. */
function neverChosenText(choices: ReturnType<typeof choicesInLoop>): string {
  // Skip the choices in the generated machines of handlers and services, which the author has not written.
  const written = choices.filter(({ node }) => !kindOf(node.stepper.machine).isGenerated)
  for (const [id, own] of Map.groupBy(written, ({ node }) => node.id)) {
    const taken = new Set(own.map((choice) => valueText(shownOption(choice))))
    const neglected = own
      .flatMap(({ options }) => options.map((_, index) => valueText(shownOption({ options, index }))))
      .find((text) => !taken.has(text))
    if (neglected) return ` In this loop, \`choose\` never gives ${id} the outcome ${neglected}.`
  }
  return ''
}

/** Warns if the model ignores or coarsens the randomness of a delay. */
function randomDelaysText(model: Model, hasDraws: boolean): string {
  const { clock, localStates } = model
  const isRandom = (delay: number) => delay >= firstRange && delay !== anyTime
  const random = localStates.all.filter(({ timers }) =>
    timers.some(({ delay, outcome }) => !outcome && isRandom(delay)),
  )
  if (random.length === 0) return ''
  if (!clock) return ' Random delays count only with a `timing`.'
  if (random.some(({ node }) => !hasRandomDelays(model, node)))
    return ' With drift, random delays count only with a `skew`.'
  if (random.some(({ timers }) => timers.some(({ left, outcome }) => !outcome && left?.latest === anyTime)))
    return ' Random delays count only with an upper bound, as in `uniform`.'
  return hasDraws ? ` Delays are drawn in ticks of ${number(clock.tick)} ms, and are known in their last tick.` : ''
}
