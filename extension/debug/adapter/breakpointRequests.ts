/** Handles the requests of the Debug Adapter Protocol that set breakpoints. */

import type { DebugProtocol } from '@vscode/debugprotocol'
import type { BreakpointPlace } from '../../../server/common/editor/breakpointPlaces.js'
import { actionTraits } from '../../../server/common/report/actionKinds.js'
import { traitsOf } from '../../../server/common/report/propertyKinds.js'
import type { JsonValue } from '../../../server/common/util/json.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { happeningText } from '../../../server/common/wording/trace/happening.js'
import { codeText } from '../../../server/common/wording/values.js'
import { truthText } from '../../../server/common/wording/walkReport.js'
import {
  type Breakpoint,
  counted,
  type Evaluate,
  hitsFault,
  type Match,
  type Matches,
  momentOf,
} from './breakpoints.js'
import type { Run } from './run.js'
import { entersState, placeAt, reasonAt } from './sourcePlaces.js'
import { isSame, partAt, type Watched } from './variables.js'

/** Breakpoints without a place in the source. The editor shows them as exception filters. */
export const exceptionFilters = (): DebugProtocol.ExceptionBreakpointsFilter[] => [
  {
    filter: 'violation',
    label: l10n.t('Violation'),
    description: l10n.t('Stops at the step that violates the property of the trace, or that reaches its goal.'),
    default: true,
    supportsCondition: true,
  },
  {
    filter: 'properties',
    label: l10n.t('Any Property Turns False'),
    description: l10n.t('Stops where any property of the protocol turns false.'),
    supportsCondition: true,
  },
  {
    filter: 'faults',
    label: l10n.t('Faults'),
    description: l10n.t('Stops at crashes, losses, duplicates, partitions and messages of Byzantine nodes.'),
    supportsCondition: true,
  },
  {
    filter: 'ignored',
    label: l10n.t('Ignored Messages'),
    description: l10n.t('Stops where a message arrives for which the receiver has no transition.'),
    supportsCondition: true,
  },
]

export class BreakpointRequests {
  #ids = 0
  readonly #bySource = new Map<string, Breakpoint[]>()
  #functions: Breakpoint[] = []
  #data: Breakpoint[] = []
  #exceptions: Breakpoint[] = []

  /** All valid breakpoints. */
  get all(): readonly Breakpoint[] {
    return [...[...this.#bySource.values()].flat(), ...this.#functions, ...this.#data, ...this.#exceptions]
  }

  /** @param uri URI of the document @param places places where breakpoints can be set */
  setSource(
    uri: string,
    asked: readonly DebugProtocol.SourceBreakpoint[],
    places: readonly BreakpointPlace[],
  ): DebugProtocol.Breakpoint[] {
    const set: Breakpoint[] = []
    this.#bySource.set(uri, set)
    return asked.map((one) => {
      const place = placeAt(places, uri, one.line - 1)
      if (!place) {
        const message = l10n.t(
          'No step uses this line. Set the breakpoint on a transition, a state, a fault or a property.',
        )
        return { id: ++this.#ids, verified: false, line: one.line, message }
      }
      const { line, character } = place.range.start
      const answer = this.#add(set, one, 'breakpoint', (run, step) => reasonAt(run, step, place))
      return { ...answer, line: line + 1, column: character + 1, message: answer.message ?? whatOf(place) }
    })
  }

  setFunctions(asked: readonly DebugProtocol.FunctionBreakpoint[], run: Run): DebugProtocol.Breakpoint[] {
    this.#functions = []
    return asked.map((one) => this.#add(this.#functions, one, 'function breakpoint', named(one.name.trim(), run)))
  }

  setData(asked: readonly DebugProtocol.DataBreakpoint[], evaluate: Evaluate): DebugProtocol.Breakpoint[] {
    this.#data = []
    return asked.map((one) => {
      const watched = JSON.parse(one.dataId) as Watched
      return this.#add(this.#data, one, 'data breakpoint', watches(watched, evaluate))
    })
  }

  setExceptions({
    filters,
    filterOptions = [],
  }: DebugProtocol.SetExceptionBreakpointsArguments): DebugProtocol.Breakpoint[] {
    this.#exceptions = []
    const asked: DebugProtocol.ExceptionFilterOptions[] = [
      ...filters.map((filterId) => ({ filterId })),
      ...filterOptions,
    ]
    return asked.map((one) => this.#add(this.#exceptions, one, 'exception', filtered(one.filterId)))
  }

  #add(
    set: Breakpoint[],
    asked: { readonly condition?: string; readonly hitCondition?: string; readonly logMessage?: string },
    reason: Breakpoint['reason'],
    matches: Matches | undefined,
  ): DebugProtocol.Breakpoint {
    const id = ++this.#ids
    const { condition, hitCondition, logMessage } = asked
    if (!matches) {
      const message = l10n.t('No property, node, message, timer or state has this name.')
      return { id, verified: false, message }
    }
    if (hitCondition?.trim() && !counted(hitCondition)) return { id, verified: false, message: hitsFault(hitCondition) }
    set.push({
      id,
      reason,
      matches,
      ...(condition?.trim() && { condition }),
      ...(hitCondition?.trim() && { hits: hitCondition }),
      ...(logMessage?.trim() && { log: logMessage }),
    })
    return { id, verified: true }
  }
}

function whatOf({ kind, name, roles }: BreakpointPlace): string {
  switch (kind) {
    case 'transition':
      return l10n.t('Stops where this transition is taken: {0}.', name)
    case 'state':
      return l10n.t('Stops where a node enters {0}.', `${name}${roles?.length ? ` (${roles.join(', ')})` : ''}`)
    case 'property':
      return l10n.t('Stops where “{0}” turns false.', name)
    default:
      return l10n.t('Stops at steps that are caused by {0}.', name)
  }
}

/** Breakpoint on a name: that of a property, node, message, timer or state. `undefined` if the text is not a name. */
function named(name: string, { inspected, trace }: Run): Match | undefined {
  if (inspected?.properties.some((property) => property.name === name)) {
    return (run, step) => {
      const property = run.propertyNamed(name)
      return property && run.turns(property, step) ? l10n.t('“{0}” is {1}', name, property.values[step]) : undefined
    }
  }
  if (trace.nodes.some(({ id }) => id === name)) {
    return (run, step) => (run.actor(step) === name ? l10n.t('{0} takes a step', name) : undefined)
  }
  if (!/^[\w$.-]+$/.test(name)) return undefined
  return (run, step) => {
    const action = run.step(step)?.action
    if (!action) return undefined
    if (eventTypeOf(run, step) === name) return l10n.t('{0} arrives', name)
    if (action.type === 'timer' && action.timer === name) return l10n.t('timer {0} fires', name)
    const node = run.trace.nodes.find(({ id }) => entersState(run, step, id, name))
    return node && l10n.t('{0} enters {1}', node.id, name)
  }
}

function eventTypeOf(run: Run, step: number): JsonValue | undefined {
  const action = run.step(step)?.action
  if (action?.type === 'input') return partAt(action.event, ['type'])
  return run.messageOf(step)?.message.type
}

function watches(watched: Watched, evaluate: Evaluate): Matches {
  switch (watched.kind) {
    case 'property':
      return (run, step) => {
        const values = run.propertyNamed(watched.property)?.values
        if (!values || step === 0 || values[step] === values[step - 1]) return undefined
        return l10n.t('“{0}” turns {1}', watched.property, truthText(values[step]))
      }
    case 'expression':
      return { prepare: (run) => changesOf(watched.expression, run, evaluate) }
    case 'node': {
      const { node, path } = watched
      const at = (run: Run, step: number) => partAt(run.node(step, node) as unknown as JsonValue, path)
      return (run, step) => {
        if (step === 0) return undefined
        const [before, after] = [at(run, step - 1), at(run, step)]
        if (isSame(before, after)) return undefined
        const text = (value: JsonValue | undefined) => (value === undefined ? l10n.t('nothing') : codeText(value))
        return `${node}: ${path.at(-1)} ${text(before)} → ${text(after)}`
      }
    }
  }
}

/** Matches the steps that change the value of an expression. */
async function changesOf(expression: string, run: Run, evaluate: Evaluate): Promise<Match> {
  const moments = Array.from({ length: run.last + 1 }, (_, step) => momentOf(run, step))
  const texts = (await evaluate(run, expression, moments)).map((value) =>
    'error' in value ? value.error : value.value.text,
  )
  return (_, step) =>
    step > 0 && texts[step] !== texts[step - 1] ? `${expression}: ${texts[step - 1]} → ${texts[step]}` : undefined
}

function filtered(filter: string): Match | undefined {
  switch (filter) {
    case 'violation':
      return (run, step) => run.violationAt(step)
    case 'properties':
      return (run, step) => {
        const turned =
          run.inspected?.properties.filter((each) => !traitsOf(each.kind).isGoal && run.turns(each, step)) ?? []
        return turned.length > 0
          ? turned.map(({ name, values }) => l10n.t('“{0}” is {1}', name, values[step])).join('; ')
          : undefined
      }
    case 'faults':
      return (run, step) => {
        const taken = run.step(step)
        return taken && actionTraits(taken.action.type).isFault ? happeningText(run.trace, taken) : undefined
      }
    case 'ignored':
      return (run, step) => {
        const taken = run.step(step)
        return taken && 'handled' in taken.action && !taken.action.handled ? happeningText(run.trace, taken) : undefined
      }
    default:
      return undefined
  }
}
