/** The trace that programs are to follow, and the answer: does the program have the bug that the trace shows? */
import { nodesOf, type Protocol } from '../../../protocols/model/index.js'
import type { Fail, Shape } from '../../../protocols/model/validation/shape.js'
import type { Judgement } from '../../common/report/simulation/simulation.js'
import { isRepeatable, type Trace } from '../../common/report/trace/trace.js'
import { plural } from '../../common/util/amounts.js'
import { clockStart } from '../../common/wording/times.js'
import { pure } from '../../engine/confinement/index.js'
import { Model, nodeStateOf, outcomesOf } from '../../engine/semantics/index.js'
import { type Run, startingWith } from '../../tools/simulator/index.js'
import { wordOf } from './bodies.js'
import type { Difference } from './comparison.js'
import type { Following } from './pace/following.js'

/** Name of the verdict on programs that follow a counterexample. */
export const withoutBug = 'the program does not have this bug'

/** Options that can be combined with `follow`. The trace determines everything else. */
export const beside: readonly string[] = ['program', 'follow', 'expect', 'duration', 'signal']

/**
 * Validates that the value is a counterexample from a check of this protocol.
 * @param others names of the other options
 */
export const counterexampleOf =
  (protocol: Protocol, others: readonly string[]): Shape<Trace> =>
  (value, path, fail) => {
    const trace = traceIn(value, path, fail)
    const other = others.find((name) => !beside.includes(name))
    if (other) fail(`${other} cannot be combined with ${path}, because the trace says what happens.`)
    const ids = nodesOf(protocol).map(({ id }) => id)
    const foreign =
      trace.nodes.find(({ id }) => !ids.includes(id)) ?? ids.find((id) => !trace.nodes.some((node) => node.id === id))
    if (foreign) {
      const nodes = trace.nodes.map(({ id }) => id).join(', ')
      fail(`${path} is a trace of other nodes (${nodes}) than those of this protocol (${ids.join(', ')}).`)
    }
    if (!Object.hasOwn(protocol.properties, trace.property))
      fail(`${path} is about "${trace.property}", which is not a property of this protocol.`)
  }

function traceIn(value: unknown, path: string, fail: Fail): Trace {
  const how = `as in report.properties['...'].trace`
  if (value === undefined) fail(`${path} is missing. A check has a trace only for a violated property.`)
  const trace = Object(value) as Partial<Trace>
  if (!Array.isArray(trace.steps) || !Array.isArray(trace.nodes) || !trace.initial)
    fail(`${path} must be the trace of a violated property, ${how}.`)
  if (trace.purpose !== 'violation' || !isRepeatable(trace as Trace))
    fail(`${path} must be the trace of a violated property, ${how}. This one shows no violation of the model.`)
  if (trace.loop !== undefined)
    fail(`${path} is a trace that repeats its last steps forever. Programs can only follow a trace that ends.`)
  if (trace.part) fail(`${path} is only a part of a run. Programs need the run from its start.`)
  return trace as Trace
}

/** The protocol with the initial state in which the trace begins. */
export function startingLike(protocol: Protocol, { initial }: Trace): Protocol {
  return pure(() => {
    const model = new Model({ ...protocol, properties: {} })
    if (!model.starts.areSeveral) return protocol
    const { localStates } = model
    localStates.clocks = () => clockStart
    const inputs = model.nodes.map(({ id }, node) => {
      const wanted = wordOf(initial.nodes[id])
      const isWanted = (_: unknown, input: number) =>
        outcomesOf(localStates.initial(node, input)).some(
          ({ next }) => wordOf(nodeStateOf(localStates.all[next])) === wanted,
        )
      return Math.max(0, localStates.nodes[node].inputs.findIndex(isWanted))
    })
    return startingWith(protocol, inputs)
  })
}

/** Does the program have the bug? */
export interface Answer {
  readonly judgement: Judgement
  readonly text: string
  /** The wrong message that shows the bug; `undefined` if there is no bug, or if the property itself shows it. */
  readonly difference?: Difference
}

/** How the programs of a run compare with their machines. */
interface Compared {
  /** Does the trace's property read the state of a program, which cannot be observed? */
  readonly isHidden: boolean
  /** The first message that the machines would not have sent. */
  readonly difference: Difference | undefined
  /** Why the comparison was inconclusive, if it was. */
  readonly reason: string | undefined
}

/** Advice if the answer depends on the protocol. */
const correctFirst = 'If the protocol has the bug, correct it first.'

export function answerOf(
  run: Run,
  { trace, departure }: Following,
  { isHidden, difference, reason }: Compared,
): Answer {
  const { property, steps } = trace
  const has = 'The program has this bug, too:'
  const unjudged = (text: string): Answer => ({ judgement: 'not judged', text })
  if (run.violations.some((violation) => violation.property === property))
    return { judgement: 'violated', text: `${has} “${property}” is violated.` }
  if (departure) {
    if (!departure.isDecisive) return unjudged(departure.text)
    if (reason) return unjudged(`${reason} ${departure.text}`)
    if (difference)
      return unjudged(
        `Not judged: this protocol does not allow what the program sends. ${correctFirst} ${departure.text}`,
      )
    return { judgement: 'not violated', text: departure.text }
  }
  if (run.ended !== 'nothing left') return unjudged('Not judged: the run ended before the trace.')
  const whole = `The program follows the whole trace (${plural(steps.length, 'step')})`
  if (!isHidden) return { judgement: 'not violated', text: `${whole}, but “${property}” is not violated.` }
  if (difference) return { judgement: 'violated', text: `${has} ${difference.text}`, difference }
  const allowed = reason ?? `This protocol allows all messages of the program. ${correctFirst}`
  return unjudged(`${whole}, but its state cannot be observed, which “${property}” needs. ${allowed}`)
}

/** Description of a run that follows a trace. */
export const wayOf = ({ property, steps }: Trace): string =>
  `the counterexample of “${property}” (${plural(steps.length, 'step')})`
