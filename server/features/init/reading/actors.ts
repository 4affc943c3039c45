/** Proposes the option `actors`: what the promises, callbacks and observables of a machine and of its children do. */
import ts from 'typescript'
import { getOrMake } from '../../../common/util/collections.js'
import { argumentOf, type Value } from '../../../runtime/language/machines/reading/follow.js'
import type { Pause } from '../draft.js'
import type { AnalysedMachine, MachineAnalysis } from './analysis.js'
import { canFail } from './canFail.js'
import { eventSamples, eventsOfType, eventsWrittenIn, sentEvents, takenEvents } from './events.js'
import { machineCalls } from './machineParts.js'
import { partOf, rootOf } from './paths.js'
import { pauseOf } from './pauses.js'
import { cast, isUnknown, plainError } from './samples.js'

/** The options of one actor. Each is a list of source texts. */
export type Outcomes = { readonly [option in 'resolves' | 'rejects' | 'sends']?: readonly string[] }

export interface ProposedActors {
  /** The proposed options of each actor, by its path, such as `job.step`. */
  readonly outcomes: ReadonlyMap<string, Outcomes>
  /** The `id`s of each actor's `invoke`s, which the option `actors` accepts in place of its name. */
  readonly ids: ReadonlyMap<string, readonly string[]>
  /** Types of the events that the actors send. */
  readonly sent: readonly string[]
  /** The actors that only wait for timers, by their paths. */
  readonly pauses: ReadonlyMap<string, PausingActor>
}

export interface PausingActor {
  readonly pause: Pause
  /** The configurations of `invoke`. */
  readonly invokes: readonly Value[]
  readonly isSpawned: boolean
}

/** An actor that a machine starts, in one place or several. */
interface Started {
  readonly logic: Value | undefined
  /** The configurations of `invoke`. */
  readonly invokes: Value[]
  readonly inputs: (Value | undefined)[]
}

/** @param around the calls that create this machine's ancestors; ends the recursion if a machine starts itself */
export function proposedActors(
  analysis: MachineAnalysis,
  machine: AnalysedMachine,
  around: readonly ts.Node[] = [],
): ProposedActors {
  const { code, checker } = analysis
  const outcomes = new Map<string, Outcomes>()
  const ids = new Map<string, readonly string[]>()
  const sent: string[] = []
  const pauses = new Map<string, PausingActor>()
  for (const [name, started] of startedBy(analysis, machine)) {
    const { logic } = started
    const path = machine.path + name
    const given = started.invokes.flatMap((invoke) => code.text(code.field(invoke, 'id')) ?? [])
    ids.set(
      path,
      given.map((id) => machine.path + id),
    )
    const declared = analysis.fieldOf(analysis.memberWith(machine.types.actors, 'src', name), 'logic')
    const type = [declared, logic && checker.getTypeAtLocation(logic.node)].find(
      (each) => !isUnknown(snapshotOf(analysis, each)),
    )
    const calls = logic && machineCalls(code, logic)
    if (calls) {
      const created = calls.created?.node ?? logic.node
      if (around.includes(created)) continue
      const child = analysis.machine(calls, `${path}.`, type)
      for (const input of started.inputs)
        analysis.clues.pass(input, rootOf({ machine: child.path }, 'input'), { machine: machine.path })
      const inner = proposedActors(analysis, child, [...around, created])
      for (const entry of inner.outcomes) outcomes.set(...entry)
      for (const entry of inner.ids) ids.set(...entry)
      for (const entry of inner.pauses) pauses.set(...entry)
      sent.push(...sentEvents(code, child.parts.syntax).toOthers)
      continue
    }
    const call = logic && code.follower.follow(logic)
    const pause = call && pauseOf(analysis, call, started.inputs)
    const { invokes, inputs } = started
    if (pause) pauses.set(path, { pause, invokes, isSpawned: invokes.length === 0 || inputs.length > invokes.length })
    if (call && pause?.takes) analysis.clues.delays.set(call.node, pause.takes)
    const snapshot = snapshotOf(analysis, type)
    const kind = kindOf(analysis, call, type)
    if (kind === 'fromPromise') outcomes.set(path, settlements(analysis, machine, name, started, snapshot))
    else if (kind === 'fromObservable') {
      const scope = { machine: machine.path, event: `snapshot ${name}` }
      const transitions = started.invokes.flatMap((invoke) => code.field(invoke, 'onSnapshot') ?? [])
      analysis.clues.analysis(machine.parts.syntaxOf(transitions), scope)
      const wanted = { path: partOf(partOf(rootOf(scope, 'event'), 'snapshot'), 'context'), word: name }
      const values = analysis.samples.of(analysis.fieldOf(snapshot, 'context'), wanted)
      outcomes.set(path, { sends: values.filter((value) => value !== 'undefined') })
    } else if (kind) {
      const events = eventsOf(analysis, machine, call, analysis.fieldOf(snapshot, 'context'))
      outcomes.set(path, { sends: [...events].flatMap(([each, type]) => eventSamples(analysis, machine, each, type)) })
      sent.push(...events.keys())
    }
    // A callback fails only if it is told to, and all other actors unless they are told not to.
    if (kind === 'fromCallback' && hasOnError(analysis, started))
      outcomes.set(path, { ...outcomes.get(path), rejects: [plainError] })
    else if (kind && kind !== 'fromCallback' && !mayReject(analysis, machine, started))
      outcomes.set(path, { ...outcomes.get(path), rejects: [] })
  }
  return { outcomes, ids, sent, pauses }
}

/** The actors that a machine invokes or spawns, keyed by their names in the option `actors`. */
function startedBy({ code }: MachineAnalysis, { parts }: AnalysedMachine): Map<string, Started> {
  const found = new Map<string, Started>()
  const add = (source: Value | undefined, otherwise: string): Started | undefined => {
    if (!source) return undefined
    const named = code.text(source)
    const logic = named === undefined ? source : parts.actors.get(named)
    return getOrMake(found, named ?? otherwise, () => ({ logic, invokes: [], inputs: [] }))
  }
  for (const { key, fields } of parts.states)
    for (const invoke of code.items(fields.get('invoke'))) {
      const id = code.text(code.field(invoke, 'id')) ?? (key || code.text(fields.get('id')) || '(machine)')
      const started = add(code.field(invoke, 'src'), id)
      started?.invokes.push(invoke)
      started?.inputs.push(code.field(invoke, 'input'))
    }
  for (const call of parts.syntax.filter((each) => /^spawn(Child)?$/.test(code.callee(each) ?? ''))) {
    const options = code.entries(argumentOf(call, 1))
    add(argumentOf(call, 0), code.text(options.get('id')) ?? 'anonymous')?.inputs.push(options.get('input'))
  }
  if (!parts.isComplete)
    for (const [name, logic] of parts.actors) if (!found.has(name)) found.set(name, { logic, invokes: [], inputs: [] })
  return found
}

const snapshotOf = (analysis: MachineAnalysis, logic: ts.Type | undefined): ts.Type | undefined =>
  analysis.fieldOf(logic, 'getInitialSnapshot')?.getCallSignatures()[0]?.getReturnType()

/**
 * The XState function that created the logic, such as `fromPromise`; `undefined` if the logic really runs and needs no
 * options.
 */
function kindOf(analysis: MachineAnalysis, call: Value | undefined, type: ts.Type | undefined): string | undefined {
  const name = (call && analysis.code.callee(call)) ?? ''
  if (/^from(Promise|Callback|Observable|EventObservable)$/.test(name)) return name
  const snapshot = snapshotOf(analysis, type)
  if (analysis.fieldOf(snapshot, '_subscription'))
    return eventsOfType(analysis.checker, nonNull(analysis, analysis.fieldOf(snapshot, 'context'))).size > 0
      ? 'fromEventObservable'
      : 'fromObservable'
  if (name === 'fromTransition' || analysis.fieldOf(snapshot, 'context')) return undefined
  return snapshot?.aliasSymbol?.name === 'CallbackSnapshot' ? 'fromCallback' : 'fromPromise'
}

const nonNull = ({ checker }: MachineAnalysis, type: ts.Type | undefined) => type && checker.getNonNullableType(type)

function settlements(
  analysis: MachineAnalysis,
  { parts, path }: AnalysedMachine,
  word: string,
  { invokes }: Started,
  snapshot: ts.Type | undefined,
): Outcomes {
  const { code, clues, samples } = analysis
  const scope = { machine: path, event: `end of ${word}` }
  const event = rootOf(scope, 'event')
  const transitions = invokes.flatMap((invoke) => ['onDone', 'onError'].flatMap((key) => code.field(invoke, key) ?? []))
  clues.analysis(parts.syntaxOf(invokes.length > 0 ? transitions : doneTransitions(parts)), scope)
  const output = analysis.fieldOf(analysis.memberWith(snapshot, 'status', 'done'), 'output')
  const rejects = samples.errors({ path: partOf(event, 'error'), word })
  const wanted = { path: partOf(event, 'output'), word }
  const isRead = clues.usesOf(event).fields.has('output')
  // A body that only throws, or returns nothing, is a placeholder. The real one has what the machine reads.
  const isPlaceholder = isRead && output !== undefined && hasNoValue(analysis, output)
  const outputs = isPlaceholder ? samples.of(undefined, wanted).map(cast) : samples.of(output, wanted)
  return {
    resolves: isRead || !isUnknown(output) ? outputs : ['undefined'],
    // Whatever the machine reads of an error, the real one may lack it.
    ...(rejects[0] !== plainError && { rejects: [...rejects, plainError] }),
  }
}

const hasNoValue = ({ checker }: MachineAnalysis, type: ts.Type): boolean =>
  (checker.getNonNullableType(type).flags & (ts.TypeFlags.Never | ts.TypeFlags.Void)) !== 0 ||
  checker.typeToString(type) === '{}'

const hasOnError = ({ code }: MachineAnalysis, { invokes }: Started): boolean =>
  invokes.some((invoke) => code.field(invoke, 'onError'))

/** With an `onError`, the author expects a failure, whatever the body is today. */
function mayReject(analysis: MachineAnalysis, { parts }: AnalysedMachine, started: Started): boolean {
  const { invokes, logic } = started
  return (
    hasOnError(analysis, started) ||
    parts.states.some(({ on }) => [...on.keys()].some((key) => key.startsWith('xstate.error'))) ||
    (invokes.length === 0 && !parts.isComplete) ||
    !logic ||
    canFail(analysis, logic)
  )
}

/** The transitions that handle the completion of a spawned actor. */
const doneTransitions = ({ states }: AnalysedMachine['parts']): Value[] =>
  states.flatMap(({ on }) =>
    [...on].flatMap(([key, value]) => (/^xstate\.(done|error)\.actor/.test(key) ? [value] : [])),
  )

/** The events that a callback or observable sends and the machine handles, each with its type at the sending site. */
function eventsOf(
  analysis: MachineAnalysis,
  machine: AnalysedMachine,
  call: Value | undefined,
  emitted: ts.Type | undefined,
): Map<string, ts.Type | undefined> {
  const { code, checker } = analysis
  const body = call ? code.reached([argumentOf(call, 0) ?? call]) : []
  const passed = body.flatMap((each) => (code.callee(each) === 'sendBack' && argumentOf(each, 0)) || [])
  const types = [nonNull(analysis, emitted), ...passed.map(({ node }) => checker.getTypeAtLocation(node))]
  const found = new Map<string, ts.Type | undefined>()
  for (const [type, node] of eventsWrittenIn(code, body)) found.set(type, checker.getTypeAtLocation(node))
  for (const [type, [member]] of types.flatMap((each) => [...eventsOfType(checker, each)])) found.set(type, member)
  const taken = takenEvents(analysis, machine)
  const isTaken = (type: string) => taken.includes(type) || machine.parts.transitionsOn(type).length > 0
  return new Map([...found].filter(([type]) => isTaken(type)))
}
