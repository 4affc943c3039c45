/** Compares the programs of a run with the machines of their nodes, and reports the first message that differs. */

import type { EventObject } from 'xstate'
import { asynchronous, isProgramOnly, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { countIn } from '../../common/util/collections.js'
import { assuming } from '../../common/wording/assumptions.js'
import { clockStart } from '../../common/wording/times.js'
import { eventText } from '../../common/wording/values.js'
import { clockReads, pause, pure, substitutionsOf } from '../../engine/confinement/index.js'
import { Model, withIds, withMidStep } from '../../engine/semantics/index.js'
import type { Happening, Run } from '../../tools/simulator/index.js'
import { awaited, compared, type NodeEvent } from './modelNode.js'
import { withReceivers } from './visible.js'

/** The first message that the machine would not have sent. */
export interface Difference {
  /** Index among the recorded events of the run. */
  readonly event: number
  readonly text: string
}

export class Comparison {
  readonly #model: Model
  /** Reason why some run could not be compared to its end. */
  reason: string | undefined

  /** @param isProgram is a role played by programs? */
  constructor(
    readonly protocol: Protocol,
    readonly isProgram: (role: string) => boolean,
  ) {
    // The comparison is untimed, because it is unknown when a program acts. It allows for missing messages anyway.
    const timeless = {
      ...withMidStep(protocol, { nodes: [] }),
      timing: asynchronous,
      within: undefined,
      properties: {},
    }
    const modelled = withReceivers(timeless, (role) => isProgramOnly(protocol.nodes[role].machine))
    this.#model = pure(() => new Model(withIds(modelled, 'reused')))
    this.#model.localStates.clocks = () => clockStart
  }

  /** Says so if the comparisons so far have reused ids, which the run itself never does. */
  get warnings(): string[] {
    const reuses = substitutionsOf(this.#model).filter(({ kind }) => kind === 'reusedIds')
    return assuming(reuses).assumptions.map((text) => `The comparison with the machines assumes that ${text}.`)
  }

  /** The first difference in a run; `undefined` if there is none, or if it is not known. */
  async differenceIn(run: Run): Promise<Difference | undefined> {
    const { log } = run
    const differences: Difference[] = []
    const { nodes } = this.#model
    const blackBoxes = new Set(
      nodes.flatMap(({ role }, node) => (isProgramOnly(this.protocol.nodes[role].machine) ? [node] : [])),
    )
    const ids = nodes.map(({ id }) => id)
    const wrong = wrongAnswer(blackBoxes, log.recorded ?? [], ids, (node) => this.isProgram(nodes[node].role))
    if (wrong) differences.push(wrong)
    for (const [node, { id, role }] of nodes.entries()) {
      if (!this.isProgram(role) || blackBoxes.has(node)) continue
      const happened = (log.recorded ?? []).flatMap((event, index) => {
        const seen = eventAt(node, event)
        return seen ? [{ index, seen }] : []
      })
      const events = happened.map(({ seen }) => seen)
      const reads = clockReads()
      await pause()
      const result = pure(() => compared(this.#model, node, events))
      if (clockReads() !== reads) {
        this.reason = `Not judged: the machine of ${id} reads its clock, and the clock of a program cannot be observed.`
      } else if (result.outcome === 'unknown') {
        this.reason = `Not judged to the end: too many runs of the machine of ${id} produce the same messages.`
      } else if (result.outcome === 'impossible') {
        differences.push({
          event: happened[result.at].index,
          text: this.#text(id, events[result.at], result.instead),
        })
      } else {
        const silence = pure(() => awaited(this.#model, node, events))
        const event = silence && happened[silence.at]
        const isKnown = clockReads() === reads
        if (event && isKnown && isTooLong(run, (log.recorded ?? [])[event.index].at) && !wasSlowed(run, id))
          differences.push({ event: event.index, text: this.#silence(id, events[silence.at], silence.instead) })
      }
    }
    return differences.sort((one, other) => one.event - other.event)[0]
  }

  #silence(id: string, event: NodeEvent, instead: readonly string[]): string {
    const [from, message] = event.type === 'received' ? [event.from, event.message] : []
    const sender = from === undefined ? '' : ` from ${this.#model.nodes[from].id}`
    const what = message ? eventText(message) : 'its start'
    return `${id} does not answer ${what}${sender}, and sends nothing after it. Its machine would send ${instead.join(' or ')}.`
  }

  #text(id: string, event: NodeEvent, instead: readonly string[]): string {
    if (event.type !== 'sent') throw new ProtocolError(`${id}: only a message that is sent can differ from the model.`)
    const what = `${id} sends ${eventText(event.message)} to ${this.#model.nodes[event.to].id}. Its machine would not.`
    return instead.length > 0 ? `${what} It could send: ${instead.join('; ')}.` : `${what} It would send nothing.`
  }
}

/** Time without any message after which a program counts as silent, in microseconds. At most half the run. */
const silenceTimeoutMicros = 5_000_000

/** Did the run continue long enough after time `at` that a program should have reacted? */
const isTooLong = (run: Run, at: number): boolean =>
  run.ended === 'duration' && run.now - at >= Math.min(silenceTimeoutMicros, run.now / 2)

const wasSlowed = ({ timeline }: Run, id: string): boolean =>
  timeline.some((fault) => fault.fault === 'slow' && fault.node === id)

/** The event as the program at a node notices it; `undefined` if it does not. */
function eventAt(node: number, event: Happening): NodeEvent | undefined {
  switch (event.type) {
    case 'deliver':
    case 'duplicate':
      return event.to === node ? { type: 'received', from: event.from, message: event.message } : undefined
    case 'input':
      return event.node === node ? { type: 'received', from: undefined, message: event.event } : undefined
    case 'lie':
      return event.node === node ? { type: 'sent', to: event.to, message: event.message } : undefined
    case 'crash':
    case 'leave':
      return event.node === node ? { type: 'crashed' } : undefined
    case 'restart':
    case 'join':
      return event.node === node ? { type: 'restarted' } : undefined
  }
  return undefined
}

interface Numbered extends EventObject {
  readonly msg_id?: unknown
  readonly in_reply_to?: unknown
}

/**
 * Rules for programs without a model: they answer requests, each of them once. Any program may give the answer, because
 * a request can be passed on. Only what they send to clients and other machines is judged, because programs may talk to
 * each other as they like.
 * The first invalid reply of these programs: its index in `events`, and a description.
 *
 * @param judged indices of the programs without a model
 * @param isProgram is the node a program?
 */
function wrongAnswer(
  judged: ReadonlySet<number>,
  events: readonly Happening[],
  ids: readonly string[],
  isProgram: (node: number) => boolean,
): Difference | undefined {
  /** Count of unanswered deliveries of each request, by sender and `msg_id`. */
  const open = new Map<string, number>()
  const senders = new Set<number>()
  for (const [index, event] of events.entries()) {
    if ((event.type === 'deliver' || event.type === 'duplicate') && judged.has(event.to)) {
      const { msg_id } = event.message as Numbered
      if (msg_id === undefined) continue
      senders.add(event.from)
      countIn(open, `${event.from} ${msg_id}`)
    } else if (event.type === 'lie' && judged.has(event.node) && !isProgram(event.to) && senders.has(event.to)) {
      const { in_reply_to } = event.message as Numbered
      const key = `${event.to} ${in_reply_to}`
      const count = open.get(key)
      if (count) {
        open.set(key, count - 1)
        continue
      }
      const what = `${ids[event.node]} sends ${eventText(event.message)} to ${ids[event.to]}`
      if (in_reply_to === undefined) return { event: index, text: `${what} without "in_reply_to".` }
      const why = count === undefined ? 'There was no such request.' : 'It had answered this request before.'
      return { event: index, text: `${what}. ${why}` }
    }
  }
  return undefined
}
