/**
 * A trace as a picture of characters: time goes down, each node has a lane, and messages are arrows at their delivery.
 * Runs of a handler that overlap have a lane each.
 */

import { actionKinds } from '../report/actionKinds.js'
import { actionName, actsOn, messagesOf } from '../report/trace/actions.js'
import { lastProgressOf } from '../report/trace/shownSteps.js'
import type { Trace, TraceMessage, TraceStep } from '../report/trace/trace.js'
import { awaitLine, awaitsOf, failedCallText } from '../wording/trace/awaits.js'
import type { ShownStep } from '../wording/trace/mergedTicks.js'
import { stuckTexts } from '../wording/trace/stuck.js'
import { loopTexts, progressText, refusalText } from '../wording/trace/traceTexts.js'
import { eventText, nodeText } from '../wording/values.js'
import { columnsOf } from './columns.js'
import { type Arrow, arrowColumns, LaneRows, type LaneText } from './laneRows.js'
import { changesNote, enteredText, latenessTexts, messageLabels, outputNotes, sentTexts } from './laneTexts.js'
import { rowHeads, rulesBefore, type TraceRow } from './traceRows.js'

/** Lanes are only narrower than `usual` if there is no room. */
const laneColumns = { least: 10, usual: 14, forTexts: 28, forArrows: 40 }
/** Room to the right of the last lane, for the line of an `await` or the step in which a message was sent. */
const remarkColumns = 20
/** Maximum number of steps, because a longer picture is harder to read than the list of steps. */
export const maxDrawnSteps = 60

/** How an action is drawn: in its node's lane, across all lanes, or from lane to lane. */
type Shape = { readonly mark: LaneText } | { readonly across: string } | Arrow

/**
 * @param all steps of the trace, in which consecutive ticks are merged
 * @returns the picture; `undefined` if it would not be legible
 */
export function laneLines(trace: Trace, all: readonly TraceRow[], maxColumns: number): string[] | undefined {
  if (all.length === 0 || all.length > maxDrawnSteps) return undefined
  const lanes = new Lanes(trace)
  const states = { ...trace.initial.nodes }
  const steps = all.map((shown) => {
    const { step, last } = shown
    const losses = (step.lost ?? []).map((message) => ({ action: { type: 'lose', message } }) as const)
    const notes = shown.folded ? [] : lanes.notesOf(shown, states)
    Object.assign(states, step.nodes)
    const shapes: Shape[] = shown.folded
      ? [{ across: shown.folded }]
      : [step, ...losses].map((each) => lanes.shapeOf(each, last - 1))
    return { ...shown, notes, shapes }
  })
  const starts = trace.nodes.flatMap(({ id }): LaneText[] =>
    lanes.of(id).length > 1 ? [] : [[lanes.of(id)[0], nodeText(trace.initial.nodes[id])]],
  )
  const heads = rowHeads(trace, all)
  const margin = heads[0].length + 2
  const texts = [...starts, ...steps.flatMap(({ notes }) => notes)]
  const stuck = lanes.stuckArrows()
  const width = widthOf(lanes.names, texts, [...steps.flatMap(({ shapes }) => shapes), ...stuck], maxColumns - margin)
  if (width === undefined) return undefined

  const rows = new LaneRows(lanes.names.length, width, margin, maxColumns)
  rows.texts([...lanes.names.entries()])
  rows.texts(starts)
  const loop = loopTexts(trace)
  for (const [index, row] of steps.entries()) {
    const { step, shapes, notes } = row
    for (const rule of rulesBefore(trace, row)) rows.across(rule)
    rows.beginStep(heads[index])
    for (const shape of shapes) {
      if ('mark' in shape) rows.texts([shape.mark])
      else if ('across' in shape) rows.across(shape.across)
      else rows.arrow(shape)
    }
    for (const [id, { up }] of Object.entries(step.nodes))
      for (const lane of lanes.of(id)) rows.down[up ? 'delete' : 'add'](lane)
    rows.texts(notes)
  }
  for (const arrow of stuck) rows.arrow(arrow)
  if (loop) rows.across(loop.ends)
  return rows.lines
}

/** Width of a lane; `undefined` if the lanes do not fit into `columns`. */
function widthOf(names: readonly string[], texts: readonly LaneText[], shapes: readonly Shape[], columns: number) {
  const least = Math.max(laneColumns.least, ...names.map((name) => columnsOf(name) + 2))
  const room = Math.floor(columns / names.length)
  if (least > room) return undefined
  const marks = shapes.flatMap((shape) => ('mark' in shape ? [shape.mark] : []))
  const arrows = shapes.flatMap((shape) => ('labels' in shape ? shape : []))
  const wanted = Math.max(
    laneColumns.usual,
    ...[...texts, ...marks].map(([, text]) => Math.min(laneColumns.forTexts, columnsOf(text) + arrowColumns)),
    ...arrows.map(({ from, to, labels }) =>
      Math.min(laneColumns.forArrows, Math.ceil((columnsOf(labels[0]) + arrowColumns) / (Math.abs(from - to) || 1))),
    ),
  )
  return Math.max(least, Math.min(wanted, room, Math.floor((columns - remarkColumns) / (names.length - 1))))
}

type Acting = Pick<TraceStep, 'action' | 'awaits' | 'awaited' | 'failedCalls'>

/** The lanes of a trace, and what its steps put into them. */
class Lanes {
  readonly names: readonly string[]
  readonly #all: readonly { readonly id: string; readonly run: number }[]

  constructor(readonly trace: Trace) {
    const awaits = [trace.initial, ...trace.steps].flatMap(awaitsOf)
    this.#all = trace.nodes.flatMap(({ id }) => {
      const length = Math.max(1, ...awaits.map(({ node, run }) => (node === id ? run : 1)))
      return Array.from({ length }, (_, index) => ({ id, run: index + 1 }))
    })
    this.names = this.#all.map(({ id, run }) => (this.of(id).length > 1 ? `${id} #${run}` : id))
  }

  of(node: string): number[] {
    return this.#all.flatMap(({ id }, lane) => (id === node ? lane : []))
  }

  /** @param before states of the nodes before the step */
  notesOf({ step, last }: ShownStep, before: Trace['initial']['nodes']): LaneText[] {
    const actor = actsOn(step.action)
    return this.trace.nodes.flatMap(({ id }): LaneText[] => {
      const after = step.nodes[id]
      // The lane of a run shows by itself when that is under way.
      const showsState = after && (this.of(id).length === 1 || after.up !== before[id].up)
      const notes = [
        showsState ? enteredText(before[id], after) : '',
        id === actor && step.refusal ? refusalText(step) : '',
        changesNote(this.trace, last, id),
        ...(id === actor ? outputNotes(this.trace, step, last, id) : []),
      ].filter(Boolean)
      const mark = id === actor && last === lastProgressOf(this.trace) ? ` ← ${progressText()}` : ''
      const text = `${notes.join(', ')}${mark}`.trim()
      return text ? [[this.#laneIn(step, id), text]] : []
    })
  }

  /** @param index of the step in the trace */
  shapeOf(step: Acting, index: number): Shape {
    const { action, failedCalls } = step
    const arrow = (id: string, remark: string, end: string): Shape => {
      const message = messagesOf(this.trace).get(id)
      return message ? this.#arrow(step, index, message, remark, end) : { across: id + remark }
    }
    const mark = (node: string, label: string): Shape => ({ mark: [this.#laneIn(step, node), label] })
    switch (action.type) {
      case 'deliver': {
        const late = messagesOf(this.trace).get(action.message)?.lateFor && 'late'
        const remarks = [late, action.connection && `${action.connection} connection`, !action.handled && 'ignored']
        const remark = remarks.filter(Boolean).join(', ')
        return arrow(action.message, remark && ` (${remark})`, action.handled ? '●' : '○')
      }
      case 'duplicate':
        return arrow(action.message, action.handled ? ' (copy)' : ' (copy, ignored)', action.handled ? '●' : '○')
      case 'lose':
        return arrow(action.message, 'node' in action ? ' turned away' : ' lost', '✗')
      case 'timer':
        if (failedCalls) return mark(action.node, `✗ ${failedCalls.map(failedCallText).join('; ')}`)
        return mark(action.node, `${action.isOutcome ? '▷' : '◷'} ${action.label ?? action.timer}`)
      case 'input':
        return mark(action.node, `▷ ${eventText(action.event)}`)
      case 'partition':
        return { across: `partition: ${action.blocked.map(([from, to]) => `${from} ⇥ ${to}`).join(', ')}` }
      case 'disconnect':
        return { across: `the connection ${action.between.join(' ↔ ')} breaks` }
      case 'heal':
        return { across: 'the partition heals' }
      case 'tick':
        return { across: `${action.milliseconds} ms pass` }
      case 'stabilise':
        return { across: 'the network stabilises' }
      case 'byzantine':
        return mark(action.node, `☠ to ${action.to}`)
      case 'event':
        return mark(action.node, action.label ? `• ${action.label}` : '•')
      default:
        return mark(action.node, actionKinds[actionName(action)].words.mark)
    }
  }

  /** The messages that never arrive, or that the property sees in flight. They are drawn after the last step. */
  stuckArrows(): Arrow[] {
    const { trace } = this
    return [...messagesOf(trace).values()].flatMap((message) => {
      if (!message.stuck && !message.judged) return []
      const cause = message.stuck ? stuckTexts(message.stuck, [message.to])[1] : 'in flight'
      return {
        ...this.#arrow({}, trace.steps.length, message, `, ${cause}`, message.stuck ? '✗' : '○'),
        remarks: sentTexts(trace, message),
      }
    })
  }

  #arrow(
    step: Pick<Acting, 'awaits' | 'awaited'>,
    index: number,
    message: TraceMessage,
    remark: string,
    end: string,
  ): Arrow {
    const { trace } = this
    const { from, to, awaited } = message
    const sending = [trace.initial, ...trace.steps].find(({ sent }) => sent.includes(message))!
    const line = from === awaited?.node && awaitLine(awaited)
    const late = awaited ? [] : latenessTexts(trace, message, index)
    return {
      from: this.#laneIn(from === awaited?.node ? message : sending, from),
      to: this.#laneIn(to === awaited?.node ? message : step, to),
      labels: messageLabels(trace, message).map((label) => label + remark),
      end,
      remarks: line ? [line, line.replace(/^[^:]*/, '…')] : late,
    }
  }

  /** The lane of the node's run that a step or a message is about; otherwise its first. */
  #laneIn({ awaits = [], awaited }: Pick<TraceStep, 'awaits' | 'awaited'>, id: string): number {
    const run = [awaited, ...awaits].find((each) => each?.node === id)?.run ?? 1
    return this.of(id)[run - 1] ?? 0
  }
}
