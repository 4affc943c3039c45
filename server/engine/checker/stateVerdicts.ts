/** Verdicts on non-temporal properties: `noDeadEnd`, `noUnreachableState`, and those that one state or step decides. */
import type { DeadEndOptions, StateOptions } from '../../../protocols/model/index.js'
import { isListed, stateEntry } from '../../../protocols/model/roles/stateEntries.js'
import type { PropertyReport } from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import type { Untested } from '../../common/report/untested.js'
import { listed, number, plural } from '../../common/util/amounts.js'
import { invariant } from '../../common/util/invariant.js'
import { assumptionText } from '../../common/wording/assumptions.js'
import { untestedFields } from '../../common/wording/caveats.js'
import { distanceText } from '../../common/wording/trace/reason.js'
import {
  type AnyStateNode,
  type AnyTransition,
  type Hurriable,
  stateNodes,
  transitionsOf,
} from '../confinement/index.js'
import type { KnownProperty } from '../properties/index.js'
import type { DeadEnd, Finding, Liveness, Search, ShownRun, StateOfNode } from '../search/index.js'
import { actorsOf, exitsOf, isWithin, type Model, statesPassed, transitionText } from '../semantics/index.js'
import { isMinimal, traceWriter } from '../traces/index.js'
import { timerAssumptions } from './declared/assumptions.js'
import { exhaustedTimer } from './pathVerdict.js'
import {
  allVisitedText,
  noneSatisfiesText,
  provedFromText,
  roundingText,
  sentenceOf,
  stepCountAfterPrefix,
  stoppedAtText,
  trappedText,
} from './sentences.js'

type StateVerdict = Pick<
  PropertyReport,
  'verdict' | 'text' | 'trace' | 'otherTraces' | 'exceptions' | 'untested' | 'notes'
>

const maxDeadEndTraces = 10
const maxNamedTransitions = 3

const pathOf = ({ path }: AnyStateNode): string => path.join('.')
const codeList = (texts: readonly string[]): string => listed(texts.map((text) => `\`${text}\``))
const isTruncatedByBound = (search: Search): boolean => search.outside > 0 || exhaustedTimer(search) !== undefined

const exceptEntriesOf = ({ nodes, protocol }: Model, states: readonly StateOfNode[]): string[] => [
  ...new Set(states.map(({ node, state }) => stateEntry(protocol.nodes, nodes[node].role, pathOf(state)))),
]

/** A `holds` for `noDeadEnd` or `noUnreachableState`, with a caveat that child machines are not inspected. */
function holdsVerdict({ localStates }: Model, text: string, own: readonly Untested[] = []): StateVerdict {
  const children = localStates.all.flatMap(({ chart }) => actorsOf(chart)).filter(({ chart }) => chart)
  const names = [...new Set(children.map(({ name }) => name))].sort()
  const untested: Untested[] = names.length > 0 ? [...own, { kind: 'childStates', names }] : [...own]
  return { verdict: 'holds', text, ...(untested.length > 0 && untestedFields(untested)) }
}

/** @param unknown the text to report if no violation was found; `undefined` if all states were explored */
export function* deadEndVerdict(
  { search, deadEnds }: Liveness,
  name: string,
  { finishes }: DeadEndOptions,
  unknown: string | undefined,
): Hurriable<StateVerdict> {
  const ends = deadEnds.get(name)
  if (ends?.found.length) {
    const shown = ends.found.toSorted((a, b) => a.run.stem.length - b.run.stem.length).slice(0, maxDeadEndTraces)
    const isShortest = search.shortest && unknown === undefined && !isTruncatedByBound(search)
    const traces: Trace[] = []
    for (const end of shown)
      traces.push(yield* traceWriter().trapTraceOf(search, name, end.run, deadEndText(search, end), isShortest))
    const [trace, ...otherTraces] = traces
    const exceptions = exceptEntriesOf(search.model, shown)
    return { verdict: 'violated', text: trace.text, trace, ...(otherTraces.length > 0 && { otherTraces }), exceptions }
  }
  if (unknown !== undefined) return { verdict: 'unknown', text: unknown }
  invariant(ends !== undefined, 'dead ends were sought before a verdict says that there are none')
  if (ends.undecided.length === 0) {
    const promise = `Every state can be left${finishes ? ', and a final one stays within reach' : ''}`
    return holdsVerdict(search.model, `${promise}, without the help of a fault. ${allVisitedText(search)}.`)
  }
  const exceptions = exceptEntriesOf(
    search.model,
    ends.undecided.filter(({ state }) => state.parent),
  )
  const way = exceptions.length > 0 ? `out of ${codeList(exceptions)}` : 'to a final state'
  const text = `No dead end was found, but in some states the way ${way} may lie beyond the bound. Make the bound larger.`
  return { verdict: 'unknown', text, ...(exceptions.length > 0 && { exceptions }) }
}

function deadEndText(search: Search, { node, state, cannotFinish, run }: DeadEnd): string {
  const { id } = search.model.nodes[node]
  const when = trappedText(search, run)
  if (cannotFinish) return `${when}, ${id} is in \`${pathOf(state)}\` and can never reach a final state.`
  const exits = exitsOf(state)
  const why =
    exits.length === 0 ? 'No transition leads out of it.' : `From there, no run takes ${transitionsText(exits)}.`
  return `${when}, ${id} can never leave \`${pathOf(state)}\`. ${why}`
}

function transitionsText(transitions: readonly AnyTransition[]): string {
  const texts = transitions.slice(0, maxNamedTransitions).map((each) => `\`${transitionText(each)}\``)
  return listed([...texts, ...(transitions.length > texts.length ? [`${transitions.length - texts.length} more`] : [])])
}

/** @param unknown the text to report if no violation was found; `undefined` if all states were explored */
export function unreachableVerdict(
  search: Search,
  { except = [] }: StateOptions,
  unknown: string | undefined,
): StateVerdict {
  const { model } = search
  const gaps = model.nodes.flatMap(({ role, kind, stepper: { machine } }, node) => {
    if (kind.isGenerated || model.nodes.findIndex((each) => each.role === role) < node) return []
    const unentered = unenteredStatePaths(model, machine.root)
    const isAsked = ({ state }: { state: AnyStateNode }) => !isListed(except, role, pathOf(state))
    const bypassed = bypassedIn(machine.root, unentered).map((state) => ({ node, state }))
    return { node, role, all: gapsIn(machine.root, unentered).filter(isAsked), bypassed: bypassed.filter(isAsked) }
  })
  const found = gaps.flatMap(({ node, role, all }) => {
    // In an incomplete search, a state is certainly unreachable only if no transition leads to it.
    const certain = all.filter(({ incoming }) => unknown === undefined || incoming.length === 0)
    if (certain.length === 0) return []
    const states = certain.map(({ state }) => state)
    const incoming = [...new Set(certain.flatMap((gap) => gap.incoming))]
    const inside = incoming.length > 0 && isTruncatedByBound(search) ? ' inside the bound' : ''
    const why = incoming.length > 0 ? `No run takes ${transitionsText(incoming)}.` : 'No transition leads there.'
    const text = `${role} never enters ${codeList(states.map(pathOf))}${inside}. ${why}`
    return {
      entries: exceptEntriesOf(
        model,
        states.map((state) => ({ node, state })),
      ),
      text,
    }
  })
  const exceptions = found.flatMap(({ entries }) => entries)
  if (found.length > 0) return { verdict: 'violated', text: found.map(({ text }) => text).join(' '), exceptions }
  if (unknown) return { verdict: 'unknown', text: unknown }
  const states = exceptEntriesOf(
    model,
    gaps.flatMap(({ bypassed }) => bypassed),
  )
  const but = states.length > 0 ? `, except perhaps the initial ${codeList(states)}` : ''
  const own: Untested[] = states.length > 0 ? [{ kind: 'bypassedInitial', states }] : []
  return holdsVerdict(model, `Every state is entered${but}. ${allVisitedText(search)}.`, own)
}

/** The initial states that were never entered, although one of their siblings was. */
const bypassedIn = (root: AnyStateNode, unentered: readonly string[]): AnyStateNode[] =>
  stateNodes(root).flatMap(({ type, states, config }) => {
    const children =
      type === 'compound' ? Object.values<AnyStateNode>(states).filter((each) => each.type !== 'history') : []
    const unseen = children.filter((each) => unentered.includes(pathOf(each)))
    return unseen.length < children.length ? unseen.filter(({ key }) => key === config.initial) : []
  })

/** The paths of the machine states never entered. Coverage alone would count transitions that XState discarded. */
function unenteredStatePaths({ coverage, localStates }: Model, root: AnyStateNode): string[] {
  const all = stateNodes(root)
  const seen = new Set(all.filter((state) => transitionsOf(state).some((each) => coverage.hasTaken(each))))
  for (const { chart } of localStates.all) for (const state of chart?._nodes ?? []) seen.add(state)
  for (const { taken, transitions } of localStates.remembered())
    if (taken && transitions.length > 1) for (const state of statesPassed(transitions)) seen.add(state)
  const unseen = all.filter((state) => !stateNodes(state).some((each) => seen.has(each)))
  return [...coverage.unentered(root.machine), ...unseen.map(pathOf)]
}

/** An outermost state that was never entered, and the transitions of entered states that might lead to it. */
interface UnenteredState {
  readonly state: AnyStateNode
  readonly incoming: readonly AnyTransition[]
}

function gapsIn(root: AnyStateNode, unentered: readonly string[]): UnenteredState[] {
  // XState requires an initial state even if every transition bypasses it.
  const comesWithParent = ({ type, key, parent }: AnyStateNode) =>
    type === 'history' || parent!.type === 'parallel' || parent!.config.initial === key
  const isEntered = (state: AnyStateNode): boolean =>
    state === root || (comesWithParent(state) ? isEntered(state.parent!) : !unentered.includes(pathOf(state)))
  const all = stateNodes(root)
  const missed = all.filter((state) => !isEntered(state))
  const outermost = missed.filter(({ parent }) => isEntered(parent!))
  const opened = (transition: AnyTransition) =>
    outermost.filter((state) => possibleTargetsOf(transition).some((target) => isWithin(target, state)))
  const ways = all
    .filter(isEntered)
    .flatMap(transitionsOf)
    .map((transition) => {
      const behind = new Set(opened(transition))
      for (const state of behind)
        for (const next of stateNodes(state).flatMap(transitionsOf).flatMap(opened)) behind.add(next)
      return { transition, behind }
    })
  return outermost.map((state) => ({
    state,
    incoming: ways.flatMap(({ transition, behind }) => (behind.has(state) ? transition : [])),
  }))
}

/** The states that a transition may enter. A history state's default target may be any descendant of its parent. */
const possibleTargetsOf = ({ target = [] }: AnyTransition): AnyStateNode[] =>
  target.flatMap((state) => (state.type === 'history' && state.config.target ? stateNodes(state.parent!) : state))

/**
 * @param unknown the text to report if there is no finding; `undefined` if all states are covered
 * @param facts the number of lemmas, if a proof covers the states
 */
export function* findingVerdict(
  search: Search,
  { isGoal }: KnownProperty,
  finding: Finding | undefined,
  unknown: string | undefined,
  chosen: ShownRun | undefined,
  facts: number | undefined,
): Hurriable<Pick<PropertyReport, 'verdict' | 'text' | 'trace'>> {
  if (finding) {
    const shown = chosen ?? search.runTo(finding)
    const text = sentenceOf(shown.run, shown.finding, isMinimal(shown) ? shown : undefined)
    const trace = yield* traceWriter().traceOf(search, finding, isGoal ? 'witness' : 'violation', text, shown)
    const steps = `${plural(stepCountAfterPrefix(trace), 'step')}${trace.given ? ` after the ${number(trace.given)} of \`from\`` : ''}`
    const shortest = trace.shortest ? ' There is no shorter way to get there.' : ''
    const length = trace.steps.length > 0 ? distanceText(trace) : ''
    return isGoal
      ? {
          verdict: 'holds',
          text:
            stepCountAfterPrefix(trace) > 0
              ? `A state that satisfies it is reached in ${steps}.${shortest}${roundingText(search, 'this run')}`
              : `The ${trace.given ? 'state after `from`' : 'initial state'} satisfies it.`,
          trace,
        }
      : { verdict: 'violated', text: `${trace.text}${length}${roundingText(search)}`, trace }
  }
  if (unknown !== undefined) return { verdict: 'unknown', text: unknown }
  const { outside } = search.result.counts
  if (isGoal) {
    const timers = listed(timerAssumptions(search.model.protocol).map(assumptionText))
    const unreached =
      facts === undefined ? noneSatisfiesText(search) : `No state satisfies it, ${provedFromText(facts)}`
    const none = `${unreached}${timers && `, as long as ${timers}`}`
    if (outside === 0) return { verdict: 'violated', text: `${none}.` }
    return {
      verdict: 'unknown',
      text: `${none}, but ${stoppedAtText(search)}, and a state outside of the bound may satisfy it.`,
    }
  }
  const covered = facts === undefined ? allVisitedText(search) : `It holds ${provedFromText(facts)}`
  return { verdict: 'holds', text: `${covered}${outside > 0 ? `; ${stoppedAtText(search)}` : ''}.` }
}
