/** What the handlers and services of a check have done in real runs: their results, and the code that never ran. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import { keysReadBy } from '../../../audits/vacuity/keys.js'
import type { CheckReport, FunctionReport, UnrunLines } from '../../../common/report/report.js'
import type { Untested } from '../../../common/report/untested.js'
import { numberIn } from '../../../common/util/collections.js'
import { valueText } from '../../../common/wording/values.js'
import { namesDecidedWithoutTrace, noteUntested } from '../../../engine/checker/attempts/reports.js'
import { nodesIn } from '../../../engine/code/functions.js'
import { stackAt } from '../../../engine/code/scripts.js'
import { type AnyNode, type CallExpression, operandsOf, textOf } from '../../../engine/code/syntax.js'
import { propertyOf } from '../../../engine/properties/index.js'
import type { AsyncStep, Model, Step } from '../../../engine/semantics/index.js'
import { placeOf } from '../../../engine/traces/index.js'
import { catchesIn, idleRetriesIn, isInside } from './errorHandling.js'
import { isLoopUpdate, mentions, type Statement, statementsOf } from './statements.js'
import { writesIn } from './writes.js'

const maxResults = 8

interface Taken extends AsyncStep {
  readonly role: string
  /** False for a service, whose context is the user's state, and may have a key `runs` of its own. */
  readonly isHandler: boolean
  readonly after: Model['localStates']['all'][number]
}

export class FunctionRuns {
  readonly #steps: Taken[] = []
  #model: Model | undefined
  #isComplete = false
  /** By role: the steps of a complete search in which one of its calls fails, although the protocol declares none. */
  readonly #failing = new Map<string, readonly Taken[]>()

  /** @param model that of a search which takes only steps of real runs */
  add(model: Model, isComplete: boolean): void {
    if (model.localStates.asyncSteps.length === 0) return
    this.#model = model
    this.#isComplete ||= isComplete
    for (const step of takenIn(model)) this.#steps.push(step)
  }

  addFailing(role: string, model: Model, isComplete: boolean): void {
    if (isComplete) this.#failing.set(role, [...takenIn(model)])
  }

  /** @param protocol has all properties of the report, unlike the model of a search for some of them */
  async noteIn(report: CheckReport, protocol: Protocol): Promise<CheckReport> {
    const model = this.#model
    const holding = namesDecidedWithoutTrace(report).filter((name) => report.properties[name].verdict === 'holds')
    if (!model || holding.length === 0) return report
    const { code, writes, repeatsWrite } = writesIn(model.protocol)
    const steps = [this.#steps, ...this.#failing.values()].flat()
    const statements = await statementsOf(new Set([...code.values()].flat()), distinctRepeats(steps))
    const handlers = Object.values(protocol.nodes).map(({ machine }) => asyncTraitsOf(machine)?.handler?.run)
    // Nobody needs every method, and a helper that is never called shows where it would be.
    const called = new Set([...handlers, ...statements.flatMap(({ unit, hasRun }) => (hasRun ? unit : []))])
    const gaps = gapsIn(statements.filter((each) => called.has(each.unit) && !isLoopUpdate(each)))
    // Without failures, a `catch` gets only errors that no retry would fix.
    const failing = report.assumed?.flatMap((each) => (each.kind === 'failedCalls' && each.max ? each.role : [])) ?? []
    const retrying = new Set([...failing, ...this.#failing.keys()].flatMap((role) => code.get(role) ?? []))
    const retries = [...retrying].flatMap((owner) => idleRetriesIn(owner, statements))
    const gapsOf = (role: string) => gaps.filter(([{ owner }]) => code.get(role)!.includes(owner))
    const functions = [...code.keys()].map((role): FunctionReport => {
      const neverRan = gapsOf(role).map((gap) => ({
        ...linesOf(gap),
        ...(sharesLine(gap, statements) && { isPartial: true as const }),
      }))
      return { role, returned: this.#results(role, 'returned'), threw: this.#results(role, 'threw'), neverRan }
    })
    const ofHandlers = functions.flatMap((each) => this.#ofHandler(each, protocol))
    const idle = ofHandlers.filter(({ kind }) => kind === 'idleHandler')
    const areAllIdle = idle.length > 0 && idle.length === Object.values(protocol.nodes).filter(hasServices).length
    const found = holding.map((name): [string, Untested[]] => {
      if (areAllIdle) return [name, idle]
      const property = propertyOf(protocol, name)
      const { keys = [], alarms } = property ? keysReadBy(property, model) : {}
      const isAbout = (test: typeof writes) => (each: Statement) =>
        keys.some((key) => test(each, key, property!) && !alarms?.has(key))
      const [isWrite, isRetry] = [isAbout(writes), isAbout(repeatsWrite)]
      // That code never runs is a fact only after a complete search.
      const notes = (this.#isComplete ? functions : []).flatMap(({ role, returned, threw }): Untested[] => {
        const isConstant = returned.length === 1 && returned[0] !== 'undefined' && threw.length === 0
        const unrun = gapsOf(role).filter((gap) =>
          gap.some((each) => isWrite(each) && !isVariantOfRunCall(each, statements)),
        )
        const cause = idle.filter((each) => 'roles' in each && each.roles.includes(role))
        if (unrun.length > 0 && cause.length > 0) return cause
        return unrun.map((gap) => ({
          kind: 'unrunCode',
          place: linesOf(gap).place,
          ...(isConstant && { returned: returned[0] }),
        }))
      })
      const unusedRetries = [
        ...gaps.filter((gap) => retrying.has(gap[0].owner) && gap.some(isRetry)),
        // A helper that retries gets the work from its callers.
        ...retries
          .filter((retry) => [retry, ...statements.filter((each) => mentions(each, retry.owner.name))].some(isWrite))
          .map((retry) => [retry]),
      ]
      for (const retry of unusedRetries) notes.push({ kind: 'idleRetry', place: linesOf(retry).place })
      return [name, [...notes, ...ofHandlers.filter((each) => !idle.includes(each))]]
    })
    const shown = functions.filter(({ returned, threw, neverRan }) => returned[0] || threw[0] || neverRan[0])
    return noteUntested({ ...report, ...(shown.length > 0 && { functions: shown }) }, found)
  }

  #results(role: string, type: 'returned' | 'threw'): string[] {
    const ends = new Set(this.#steps.flatMap((each) => (each.role === role ? each.step.observed : [])))
    const texts = [...ends].flatMap((end) => (end.type === type ? resultText(end) : []))
    const sorted = [...new Set(texts)].sort()
    return sorted.length > maxResults ? [...sorted.slice(0, maxResults), '…'] : sorted
  }

  #ofHandler({ role, returned, threw }: FunctionReport, { nodes }: Protocol): Untested[] {
    const { machine } = nodes[role]
    if (!hasServices(nodes[role])) return []
    if (!this.#steps.some((each) => nodes[each.role].machine === machine && runsIn(each.after).length > 0)) {
      const ends = [...returned.map((text) => `returned \`${text}\``), ...threw.map((text) => `threw \`${text}\``)]
      return [{ kind: 'idleHandler', roles: [role], ...(ends.length > 0 && { text: ends.join(' or ') }) }]
    }
    return threw.length > 0 && returned.length === 0 ? [{ kind: 'throwingHandler', role }] : []
  }
}

/** A handler without services may stand for a system that always fails. */
const hasServices = ({ machine }: Protocol['nodes'][string]): boolean =>
  Object.keys(asyncTraitsOf(machine)?.handler?.services ?? {}).length > 0

function* takenIn({ nodes, protocol, localStates: { asyncSteps, all } }: Model): Iterable<Taken> {
  for (const each of asyncSteps) {
    const { role } = nodes[each.node]
    const isHandler = asyncTraitsOf(protocol.nodes[role].machine)?.handler !== undefined
    for (const step of each.step.outcomes?.steps ?? [each.step])
      if (step.taken) yield { ...each, step, role, isHandler, after: all[step.next] }
  }
}

const runsIn = (local: AsyncStep['before']): readonly object[] => Object(local?.context).runs ?? []

/** A local state of a handler combines all its runs, so many steps advance one run in the same way. */
function* distinctRepeats(steps: readonly Taken[]): Iterable<() => void> {
  const [numbers, seen] = [new Map<unknown, number>(), new Set<string>()]
  for (const { node, isHandler, before, after, cause, step, repeat } of steps) {
    const [was, is] = [before, after].map((local) => (isHandler ? runsIn(local) : []))
    const changed = [...was, ...is].filter((run) => was.includes(run) !== is.includes(run))
    const parts = [node, cause, ...step.observed, ...(changed.length > 0 ? changed : [before, step])]
    const key = parts.map((part) => numberIn(numbers, part)).join()
    if (!seen.has(key)) yield () => repeat(step)
    seen.add(key)
  }
}

function resultText({ value, error }: Step['observed'][number] & { value?: unknown; error?: unknown }): string {
  const result = error ?? value
  if (result instanceof Error) return `${result.name}: ${result.message}`
  return typeof result === 'string' ? `'${result}'` : valueText(result)
}

/** The stretches of statements that never ran. */
function gapsIn(statements: readonly Statement[]): Statement[][] {
  const gaps: Statement[][] = []
  for (const [at, statement] of statements.entries()) {
    if (statement.hasRun) continue
    const previous = statements[at - 1]
    if (previous?.hasRun === false && previous.unit === statement.unit) gaps.at(-1)!.push(statement)
    else gaps.push([statement])
  }
  return gaps
}

const lineOf = ({ start }: Statement) => placeOf(stackAt(start))?.text.replace(/(:\d+):\d+$/, '$1')

/** Has other code run on a line of the gap? */
function sharesLine(gap: readonly Statement[], all: readonly Statement[]): boolean {
  const lines = new Set(gap.flatMap((each) => lineOf(each) ?? []))
  return all.some((each) => each.hasRun && each.start.script === gap[0].start.script && lines.has(lineOf(each) ?? ''))
}

function linesOf(gap: readonly Statement[]): UnrunLines {
  const places = gap.flatMap(({ start }) => placeOf(stackAt(start)) ?? [])
  const lines = places
    .map(({ text }) => /^(.*?):(\d+)(?::\d+)?$/.exec(text) ?? [text, text, ''])
    .map(([, ...parts]) => parts)
  const numbers = lines.map(([, line]) => Number(line))
  const [first, last] = [Math.min(...numbers), Math.max(...numbers)]
  return {
    place: `${lines[0]?.[0] ?? gap[0].owner.name}${first ? `:${first}` : ''}${last > first ? `–${last}` : ''}`,
    starts: places.flatMap(({ at }, index) => (at && numbers.indexOf(numbers[index]) === index ? at : [])),
  }
}

// A wrapper of a client spells one command in several ways, by its options. No caller needs them all.

const variablesOf = (node: AnyNode): string[] =>
  node.type === 'Identifier' ? [node.name] : operandsOf(node).flatMap(variablesOf)

function returnedCall(node: AnyNode): CallExpression | undefined {
  const value = node.type === 'ReturnStatement' ? node.argument : undefined
  const call = value?.type === 'AwaitExpression' ? value.argument : value
  return call?.type === 'CallExpression' ? call : undefined
}

/**
 * Has its function returned the same command for the same parameter, such as `client.set(key, ...)`, on another branch?
 * Only the parameters may decide between the branches, and no result of a call or error.
 */
function isVariantOfRunCall({ owner, node }: Statement, all: readonly Statement[]): boolean {
  if (!returnedCall(node) || catchesIn(owner).some(({ handler }) => isInside(node, handler))) return false
  const around = nodesIn(owner).findLast((each) => 'params' in each && isInside(node, each))
  const patterns = around && 'params' in around ? around.params : []
  const parameters = patterns.map((each) => textOf(each.type === 'AssignmentPattern' ? each.left : each))
  const commandOf = (statement: AnyNode) => {
    const call = around && isInside(statement, around) ? returnedCall(statement) : undefined
    const key = call?.arguments[0]
    return call && key?.type === 'Identifier' && parameters.includes(key.name) && `${textOf(call.callee)} ${key.name}`
  }
  const command = commandOf(node)
  if (!command || !around) return false
  const conditions = nodesIn(owner).flatMap((each): AnyNode[] => {
    if (!isInside(each, around)) return []
    return each.type === 'SwitchStatement' ? [each.discriminant] : 'test' in each && each.test ? [each.test] : []
  })
  return (
    conditions.flatMap(variablesOf).every((name) => name === 'undefined' || parameters.includes(name)) &&
    all.some((each) => each.owner === owner && each.hasRun && commandOf(each.node) === command)
  )
}
