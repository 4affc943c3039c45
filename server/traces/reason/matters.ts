/**
 * Finds the context keys that a verdict depends on. Starting from the keys that the property read, it walks back
 * through the causal cone and replays each step with different values for the node's remaining keys. A key matters if
 * varying it changes the transitions, the messages, or a key that already matters. This finds a condition wherever it
 * is written: in a guard, in `enqueueActions`, or in a helper.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import { actorOf, firstOutcome, localEventOf, Model } from '../../semantics/index.js'
import type { Trace } from '../../wire/trace/trace.js'
import { type Fact, keyOf } from './facts.js'
import type { Story } from './story.js'
import { apart, attempt, withTimeout } from './trial.js'

/** Work limits: steps examined at the end of the cone, values tried per key, and replayed steps in total. */
const mostSteps = 60
const mostValues = 3
const mostTrials = 300

type Context = Readonly<Record<string, unknown>>

/** @param facts facts that decide the property @returns `undefined` if no key matters */
export function mattersOf(story: Story, facts: readonly Fact[]): Trace['matters'] {
  const { trace } = story
  const read = new Map(trace.nodes.map(({ id }) => [id, new Set<string>()]))
  for (const { kind, node, name } of facts) if (kind === 'context') read.get(node!.id)!.add(name.split(/[.[]/)[0])
  const all = new Map([...read].map(([id, keys]) => [id, new Set(keys)]))
  apart(() => addDeciding(story, all))
  const isLost = (id: string, key: string) =>
    trace.steps.some(
      ({ action, changes }) =>
        action.type === 'crash' && changes[id]?.some(({ path }) => path.split(/[.[]/)[1] === key),
    )
  const entries = [...all].flatMap(([id, keys]) => {
    const ordered = new Set([...read.get(id)!, ...[...keys].filter((key) => isLost(id, key)), ...keys])
    return ordered.size > 0 ? [[id, [...ordered]] as const] : []
  })
  return entries.length > 0 ? Object.fromEntries(entries) : undefined
}

/** Scratch models for hypothetical steps. Using the check's own model would distort its coverage. */
const scratchModels = new WeakMap<Protocol, Model>()

function addDeciding({ trace, replayed }: Story, matters: ReadonlyMap<string, Set<string>>): void {
  const { model, states, coded } = replayed
  const { all } = model.localStates
  const cone = [...coded.keys()].filter((step) => trace.steps[step].inCone !== false)
  const valuesOf = valuesIn(model, states.slice(-mostSteps * 2))
  let trials = 0
  for (const step of cone.slice(-mostSteps).reverse()) {
    const event = localEventOf(model, coded[step], states[step].locals)?.event
    if (!event) continue
    const node = actorOf(model, coded[step].kind, coded[step].a)
    const local = states[step].locals[node]
    const { chart, context } = all[local]
    if (chart?.status !== 'active') continue
    const keys = matters.get(model.nodes[node].id)!
    const known = [...keys]
    const outcomeWith = (change: Context): string | undefined => {
      trials++
      if (!scratchModels.has(model.protocol)) scratchModels.set(model.protocol, new Model(model.protocol))
      const { stepper } = scratchModels.get(model.protocol)!.nodes[node]
      stepper.time = model.localStates.timeOf(local)
      const run = () => {
        const before = stepper.machine.resolveState({ value: chart.value, context: { ...context, ...change } })
        const { snapshot, sent, observed, transitions } = stepper.step(before, event, [])
        const taken = transitions.map(({ source, eventType }) => `${source.id} ${eventType}`)
        const messages = sent.map(({ to, event }) => [to, event])
        const after = known.map((key) => snapshot.context[key])
        return snapshot.status === 'error' ? undefined : keyOf([snapshot.value, taken, messages, observed, after])
      }
      return firstOutcome(() => withTimeout(() => attempt(run)))
    }
    let actual: string | undefined
    for (const [key, value] of Object.entries(context)) {
      if (keys.has(key) || trials > mostTrials) continue
      const turns = (other: unknown) => {
        actual ??= outcomeWith({})
        const outcome = actual && outcomeWith({ [key]: other })
        return outcome !== undefined && outcome !== actual
      }
      const others = valuesOf(node, key).filter((other) => keyOf(other) !== keyOf(value))
      if (others.slice(0, mostValues).some(turns)) keys.add(key)
    }
  }
}

/**
 * Returns a function that lists the values of a context key during a run: the node's own, latest first, then its
 * peers'. The list is empty for a key that no node of the role ever changes, such as `peers`.
 */
function valuesIn({ nodes, localStates }: Model, states: Story['replayed']['states']) {
  const known = new Map<string, readonly unknown[]>()
  const own = (node: number, key: string): readonly unknown[] => {
    const name = `${node} ${key}`
    if (!known.has(name)) {
      const values = new Set(states.map(({ locals }) => (localStates.all[locals[node]].context as Context)[key]))
      known.set(name, [...values].reverse())
    }
    return known.get(name)!
  }
  return (node: number, key: string): unknown[] => {
    const peers = [...nodes.keys()].filter((other) => nodes[other].role === nodes[node].role)
    const changing = [node, ...peers].map((each) => own(each, key)).filter(({ length }) => length > 1)
    return [...new Map(changing.flat().map((value) => [keyOf(value), value])).values()]
  }
}
