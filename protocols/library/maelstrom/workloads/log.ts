import { type Body, type Exchange, refusedBy, textOf } from '../exercise.js'
import { protocolOf } from '../protocolOf.js'

type Entry = readonly [offset: number, message: unknown]
type Offsets = { readonly [key: string]: number }

interface Known {
  /** The next offset to poll, by key. */
  readonly next: Offsets
  /** The highest offset that was confirmed or polled, by key. */
  readonly highest: Offsets
}

/** Numbers in strings, as in Maelstrom. Solutions assign them to nodes by a remainder. */
const keys = ['1', '2', '3']

/** Consumers begin at 0, so they would never see an entry below it. */
const isOffset = (offset: unknown): boolean => Number.isInteger(offset) && (offset as number) >= 0

const isMap = (value: unknown): boolean => typeof value === 'object' && value !== null && !Array.isArray(value)

const isEntry = (entry: unknown): boolean => Array.isArray(entry) && entry.length === 2 && isOffset(entry[0])

const hasEntries = ({ msgs }: Body): boolean =>
  isMap(msgs) && keys.every((key) => Array.isArray(msgs[key] ?? []) && (msgs[key] ?? []).every(isEntry))

const pollFrom = ({ next }: Known): Body => ({
  type: 'poll',
  offsets: Object.fromEntries(keys.map((key) => [key, next[key] ?? 0])),
})

/** Entries of a key that an answer shows. */
function entriesIn(request: Body, answer: Body, key: string): readonly Entry[] {
  if (answer.type === 'send_ok') return request.key === key ? [[answer.offset, request.msg]] : []
  return answer.type === 'poll_ok' ? (answer.msgs?.[key] ?? []) : []
}

/** Kafka-style log workload: a consumer that polls by offset must never miss an entry. */
export const log = protocolOf({
  name: 'Log',
  count: 2,
  known: { next: {}, highest: {} } as Known,
  request({ draw, unique, known }) {
    switch (draw(5)) {
      case 0:
      case 1:
        return { type: 'send', key: keys[draw(keys.length, 1)], msg: unique }
      case 2:
      case 3:
        return pollFrom(known)
      default: {
        const read = Object.entries(known.next).map(([key, next]) => [key, next - 1])
        return read.length > 0 && draw(2, 1) === 0
          ? { type: 'commit_offsets', offsets: Object.fromEntries(read) }
          : { type: 'list_committed_offsets', keys }
      }
    }
  },
  learn(known, request, answer) {
    if (answer.type === 'poll_ok' && !hasEntries(answer)) return known
    const [next, highest] = [{ ...known.next }, { ...known.highest }]
    for (const key of keys) {
      const [offset] = entriesIn(request, answer, key).at(-1) ?? []
      if (offset === undefined) continue
      highest[key] = Math.max(highest[key] ?? 0, Number(offset))
      if (answer.type === 'poll_ok') next[key] = offset + 1
    }
    return { next, highest }
  },
  last: {
    // Each node is polled from the start until it shows nothing more.
    request: pollFrom,
    isSettled: (exchanges, known) =>
      keys.every((key) => {
        const ends = exchanges.map(({ request }) => request.offsets[key])
        const needed = Math.max(...ends, ...known.map(({ highest }) => (highest[key] ?? -1) + 1))
        return ends.every((end) => end === needed)
      }),
  },
  promise: 'no entry is lost',
  fault(exchange, earlier, requests) {
    const { node, request, answer } = exchange
    if (answer.type === 'send_ok' && !isOffset(answer.offset))
      return `${node} answers a send with ${textOf(answer.offset)} in "offset". It must be an integer from 0 to 2^53.`
    if (answer.type === 'poll_ok' && !hasEntries(answer))
      return `${node} answers a poll without lists of [offset, message] in "msgs".`
    if (answer.type === 'list_committed_offsets_ok') return inventedCommit(exchange, requests)
    for (const key of keys) {
      const shown = entriesIn(request, answer, key)
      if (shown.length === 0 && !exchange.isLast) continue
      const known = new Map(earlier.flatMap((one) => entriesIn(one.request, one.answer, key)))
      const moved = shown.find(([offset, message]) => known.has(offset) && known.get(offset) !== message)
      if (moved) {
        const [offset, message] = moved
        return `${node} has ${textOf(message)} at offset ${offset} of key ${key}, where ${known.get(offset)} was before.`
      }
      const offsets = new Map([...known, ...shown].toReversed().map(([offset, message]) => [message, offset]))
      const sent = new Set(requests.flatMap((one) => (one.key === key ? [one.msg] : [])))
      const refused = refusedBy('msg', earlier)
      for (const [offset, message] of shown) {
        const what = `${node} has ${textOf(message)} at offset ${offset} of key ${key}`
        if (!sent.has(message)) return `${what}, but nobody has sent it there.`
        if (refused.has(message)) return `${what}, but ${refused.get(message)?.node} has refused it.`
        if (offsets.get(message) !== offset) return `${what}, and also at offset ${offsets.get(message)}.`
      }
      const text = answer.type === 'poll_ok' ? skipped(exchange, key, known) : tooLate(exchange, key, earlier)
      if (text) return text
    }
    return undefined
  },
})

/** Does a poll leave out an entry that exists? */
function skipped(
  { node, client, request, answer, isLast }: Exchange,
  key: string,
  known: ReadonlyMap<number, unknown>,
) {
  const begin = request.offsets[key]
  const offsets = entriesIn(request, answer, key).map(([offset]) => offset)
  const unsorted = offsets.find((offset, at) => offset < begin || offset <= offsets[at - 1])
  if (unsorted !== undefined) return `${node} shows ${client} offset ${unsorted} of key ${key} out of order.`
  // A poll may end anywhere. But the last one shows something, if there is something.
  const end = offsets.at(-1) ?? (isLast ? Number.POSITIVE_INFINITY : -1)
  const lost = [...known.keys()].find((offset) => offset >= begin && offset <= end && !offsets.includes(offset))
  if (lost === undefined) return undefined
  return `${node} does not show ${client} offset ${lost} of key ${key}, which has ${known.get(lost)}.`
}

/** Does a new entry come before entries that somebody has read? */
function tooLate({ node, request, answer }: Exchange, key: string, earlier: readonly Exchange[]) {
  const { offset } = answer
  const missing = earlier.find((one) => {
    if (one.answer.type !== 'poll_ok' || one.request.offsets[key] > offset) return false
    const read = entriesIn(one.request, one.answer, key).map(([each]) => each)
    return (read.at(-1) ?? -1) > offset && !read.includes(offset)
  })
  return (
    missing &&
    `${node} puts ${request.msg} at offset ${offset} of key ${key}, but ${missing.client} had already read on.`
  )
}

function inventedCommit({ node, answer }: Exchange, requests: readonly Body[]) {
  if (!isMap(answer.offsets)) return `${node} answers list_committed_offsets without an object in "offsets".`
  const committed = requests.filter(({ type }) => type === 'commit_offsets')
  const wrong = Object.entries(answer.offsets).find(([key, offset]) =>
    // Nothing is lost if a consumer resumes at a committed offset or right after it. -1 stands for no commit.
    [-1, ...committed.flatMap(({ offsets }) => offsets[key] ?? [])].every(
      (done) => offset !== done && offset !== done + 1,
    ),
  )
  return wrong && `${node} says that offset ${wrong[1]} of key ${wrong[0]} was committed. Nobody has committed it.`
}
