/** Finds the part of the source that a line belongs to, and the steps that belong to that part. */

import type { BreakpointPlace } from '../../../server/common/editor/breakpointPlaces.js'
import type { SourceOffset, SourceRange } from '../../../server/common/report/places.js'
import type { NodeId } from '../../../server/common/report/trace/trace.js'
import { awaitPlaces } from '../../../server/common/wording/trace/awaits.js'
import { stateText } from '../../../server/common/wording/values.js'
import type { Run } from './run.js'

/** The innermost place that contains a line of a document. @param line line number, from 0 */
export function placeAt(places: readonly BreakpointPlace[], uri: string, line: number): BreakpointPlace | undefined {
  const around = places.filter(
    ({ uri: other, range: { start, end } }) => other === uri && start.line <= line && line <= end.line,
  )
  return around.reduce<BreakpointPlace | undefined>(
    (best, each) => (best && isWithin(best, each) ? best : each),
    undefined,
  )
}

/** Reason why a step belongs to a place, in words; `undefined` if it does not. */
export function reasonAt(run: Run, step: number, place: BreakpointPlace): string | undefined {
  switch (place.kind) {
    case 'property': {
      const property = run.propertyNamed(place.name)
      if (!property || !run.turns(property, step)) return undefined
      return `“${place.name}” is ${property.values[step]}`
    }
    case 'state': {
      const node = run.trace.nodes.find(
        ({ id, role }) => place.roles?.includes(role) && entersState(run, step, id, place.name),
      )
      return node && `${node.id} enters ${place.name}`
    }
    case 'await':
      return run
        .placesOf(step)
        .find(
          ({ kind, uri, range }) =>
            kind === 'await' && uri === place.uri && range.start.line === place.range.start.line,
        )?.words
    default:
      return run.placesOf(step).some((taken) => isWithin(taken, place)) ? place.name : undefined
  }
}

/** The lines at which the handlers of some runs wait, each once. */
export function awaitsIn(runs: readonly Run[]): BreakpointPlace[] {
  const all = runs.flatMap(({ trace }) => [trace.initial, ...trace.steps]).flatMap(awaitPlaces)
  const byLine = new Map(all.map((place) => [`${place.uri} ${place.range.start.line}`, place]))
  return [...byLine.values()].map(({ uri, range, words = '' }) => ({ kind: 'await', name: words, uri, range }))
}

/** Place of the state in which a node starts, or of its first `await`. */
export function startOf(places: readonly BreakpointPlace[], run: Run, node: NodeId): SourceRange | undefined {
  const [waiting] = awaitPlaces({ awaits: run.trace.initial.awaits?.filter((each) => each.node === node) })
  if (waiting) return waiting
  const role = run.trace.nodes.find(({ id }) => id === node)?.role
  const [first] = stateText(run.node(0, node).value).split(' | ')
  return places.find(({ kind, name, roles }) => kind === 'state' && name === first && roles?.includes(role ?? ''))
}

/** Does a node enter a state in a step? @param path path of the state, such as `a.b` */
export function entersState(run: Run, step: number, node: NodeId, path: string): boolean {
  const isIn = (at: number) =>
    stateText(run.node(at, node).value)
      .split(' | ')
      .some((state) => state === path || state.startsWith(`${path}.`))
  return step > 0 && isIn(step) && !isIn(step - 1)
}

const isWithin = (inner: SourceRange, outer: SourceRange): boolean =>
  inner.uri === outer.uri &&
  isBefore(outer.range.start, inner.range.start) &&
  isBefore(inner.range.end, outer.range.end)

const isBefore = (one: SourceOffset, other: SourceOffset): boolean =>
  one.line < other.line || (one.line === other.line && one.character <= other.character)
