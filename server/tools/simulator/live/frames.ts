/** Reads the frames of the stage from a run. Reading changes nothing in the run. */

import type { CastNode, Frame, FrameMessage, FrameNode } from '../../../common/report/simulation/frame.js'
import { number, shortened } from '../../../common/util/amounts.js'
import { countIn } from '../../../common/util/collections.js'
import { toJson } from '../../../common/util/json.js'
import { eventText, itemText, stateText, valueText } from '../../../common/wording/values.js'
import { hasTransition } from '../../../engine/semantics/index.js'
import { Pictures } from '../../../engine/traces/writer.js'
import type { Run } from '../run/run.js'
import { toMillis } from '../run/time.js'
import { lastEventOf } from './events.js'

/** With more nodes in all, each role that has more than a few is one group. */
const maxNodes = { inAll: 50, ofRole: 8 }
const maxMessages = { travelling: 200, waitingOnLink: 3 }
const maxChars = { value: 60, message: 300 }
/** Number of the last items of a list that its text has, and of the last entries of a log in a picture. */
const maxItems = { text: 3, picture: 8 }
const maxInputs = 12

export class Frames {
  readonly nodes: readonly CastNode[]
  /** By the index in {@link nodes}: the nodes of the run that it stands for. */
  readonly #members: readonly (readonly number[])[]
  /** The inverse. */
  readonly #places: number[] = []

  constructor(all: readonly { readonly id: string; readonly role: string }[]) {
    const roles = [...Map.groupBy([...all.keys()], (node) => all[node].role).values()]
    const isGroup = (nodes: readonly number[]) => all.length > maxNodes.inAll && nodes.length > maxNodes.ofRole
    this.#members = roles.flatMap((nodes) => (isGroup(nodes) ? [nodes] : nodes.map((node) => [node])))
    this.nodes = this.#members.map((members, place) => {
      for (const node of members) this.#places[node] = place
      const { id, role } = all[members[0]]
      return members.length > 1 ? { id: role, role, count: members.length } : { id, role }
    })
  }

  of(run: Run): Frame {
    const pictures = new Pictures(run.setting.protocol, undefined, maxItems.picture)
    const now = toMillis(run.now)
    const cuts = run.traffic.links.blocked().map(([from, to]) => [this.#places[from], this.#places[to]] as const)
    return {
      since: now,
      next: run.ended ? undefined : toMillis(run.next),
      acted: toMillis(run.log.lastTime),
      nodes: this.#members.map((members) => (members.length > 1 ? groupOf(run, members) : nodeOf(run, members[0]))),
      messages: this.#messagesOf(run),
      cuts: [...new Map(cuts.map((link) => [String(link), link])).values()],
      faults: run.faults.inForce,
      event: lastEventOf(run),
      ...pictures.next({ of: () => run.view }, { locals: run.state, network: nothing }),
      violations: run.violations.map(({ property, at, text }) => ({ property, at: toMillis(at), text })),
      hash: run.log.hash,
    }
  }

  #messagesOf({ traffic, memory, now }: Run): FrameMessage[] {
    const { flights } = traffic
    const { nodes, envelopes } = memory.model
    const queued = new Set(traffic.queued)
    const [ofName, waiting] = [new Map<string, number>(), new Map<string, number>()]
    let travelling = 0
    return traffic.oldestFirst.flatMap((slot): FrameMessage[] => {
      const { from, to, sent, isNotice } = envelopes.all[flights.envelope[slot]]
      const ends = { from: this.#places[from], to: this.#places[to] }
      const index = countIn(ofName, `${from} ${to} ${sent.type}`) - 1
      const travels = flights.due[slot] > now
      const isShown = travels
        ? ++travelling <= maxMessages.travelling
        : countIn(waiting, `${ends.from} ${ends.to}`) <= maxMessages.waitingOnLink
      if (!isShown) return []
      const name = { from: nodes[from].id, to: nodes[to].id, type: sent.type, ...(index > 0 && { index }) }
      const message = {
        id: `${slot} ${flights.since[slot]}`,
        ...ends,
        type: sent.type,
        text: shortened(eventText(sent), maxChars.message),
        sent: toMillis(flights.since[slot]),
        due: travels ? toMillis(flights.due[slot]) : undefined,
      }
      return [isNotice || queued.has(slot) ? message : { ...message, name }]
    })
  }
}

const nothing = new Int32Array(0)

function stateOf({ memory, state }: Run, node: number): Pick<FrameNode, 'state' | 'condition'> {
  const { chart, isAbsent } = memory.model.localStates.all[state[node]]
  if (chart) return { state: chart.status === 'error' ? 'error' : stateText(chart.value) }
  const condition = isAbsent ? 'absent' : 'down'
  return { state: condition, condition }
}

function nodeOf(run: Run, node: number): FrameNode {
  const { localStates, inputs, nodes, conditions } = run.memory.model
  const local = run.state[node]
  const { context, chart, timers } = localStates.all[local]
  const spans = run.timers.spansOf(node)
  // Guards are not asked: one that reads a clock would change when the run retries its own inputs.
  const possible = inputs.filter(
    ({ role, event }, input) =>
      role === nodes[node].role &&
      localStates.accepts(local, event) &&
      chart!._nodes.some((state) => hasTransition(state, event)) &&
      run.meets(conditions.of(input, node)),
  )
  const entries = Object.entries(context ?? {}).filter(([key]) => !key.startsWith('$'))
  return {
    ...stateOf(run, node),
    values: Object.fromEntries(entries.map(([key, value]) => [key, endOf(value)])),
    timers: timers.map(({ name }, place) => ({ name, ...(spans[place] && { span: spans[place] }) })),
    inputs: possible.slice(0, maxInputs).map(({ event }) => toJson(event)),
  }
}

/** The text of a value. A long list is a log, whose end matters. */
function endOf(value: unknown): string {
  if (!Array.isArray(value) || value.length === 0) return shortened(valueText(value), maxChars.value)
  const items = value.slice(-maxItems.text).map(itemText)
  while (items.length > 1 && items.join().length > maxChars.value / 3) items.shift()
  const text = shortened(items.join(', '), maxChars.value)
  return items.length < value.length ? `(${value.length}) […, ${text}]` : `[${text}]`
}

function groupOf(run: Run, members: readonly number[]): FrameNode {
  const byState = [...Map.groupBy(members, (node) => stateOf(run, node).state || 'up')]
  byState.sort(([, one], [, other]) => other.length - one.length)
  const idOf = (node: number | undefined) => run.memory.model.nodes[node ?? -1]?.id
  return {
    ...stateOf(run, byState[0][1][0]),
    values: Object.fromEntries(byState.map(([state, nodes]) => [state, number(nodes.length)])),
    timers: [],
    members: {
      up: idOf(members.find((node) => run.isUp(node))),
      down: idOf(members.find((node) => stateOf(run, node).condition === 'down')),
    },
  }
}
