/** States facts in words: "server1 and server3 are both `leader`, with `term` 1". Every word is read from the states. */
import { listed, plural } from '../../../common/util/amounts.js'
import { eventText, stateText, valueText } from '../../../common/wording/values.js'
import {
  type Fact,
  isSameIn,
  keyOf,
  messagesIn,
  messageText,
  type NodePlace,
  nodeIn,
  placesIn,
  type StateView,
} from './facts.js'
import {
  besides,
  code,
  differingIn,
  down,
  few,
  groupsOf,
  isLong,
  maxNames,
  placeKey,
  placeText,
  shortValue,
  sizeText,
} from './words.js'

/** The states that facts are about. */
export interface Scene {
  /** `now`: one state. `step`: the states before and after a step. `forever`: states in all of which the facts hold. */
  readonly tense: 'now' | 'step' | 'for ever'
  readonly states: readonly StateView[]
  /** For a fact with a wrong value: the value that would satisfy the property, if there is exactly one. */
  readonly wanted?: ReadonlyMap<Fact, number>
}

/** A verb phrase about nodes: the singular verb, the plural verb, and the words that follow. */
type Phrase = readonly [one: string, many: string, rest: string]

/** What is said of a node itself, and of its keys. */
interface Said {
  readonly phrases: readonly Phrase[]
  readonly values: readonly (readonly [key: string, verb: string, value: string])[]
}

/** Maximum number of clauses about nodes in a sentence. Further nodes are summarised as a count. */
const maxClauses = 3

/** The facts as the body of a sentence. Empty if there is nothing to say. */
export function clausesOf(facts: readonly Fact[], scene: Scene): string {
  const last = scene.states.at(-1)!
  const ofNodes = facts.filter(({ node }) => node)
  const byNode = groupsOf(ofNodes, ({ node }) => node!.id)
  const told = byNode.map((own) => ({ node: own[0].node!, own, ...saidOf(own, facts, scene) }))
  const nobody = groupsOf(told, ({ node }) => node.role).flatMap((group) => {
    const lacked = group.map(({ own }) => lackedStates(own, scene))
    const isAll = group.length > 1 && group.length === last[group[0].node.role].length
    return isAll && lacked[0] && lacked.every((each) => each === lacked[0]) ? [{ ...group[0].node, lacked }] : []
  })
  const groups = groupsOf(
    told.filter(
      ({ node, phrases, values }) =>
        phrases.length + values.length > 0 && !nobody.some(({ role }) => role === node.role),
    ),
    // Group by the actual values too: phrases may be abbreviated, and "both" must not join nodes that differ.
    ({ node, own, phrases, values }) =>
      keyOf([
        phrases,
        values,
        own
          .filter(isValue)
          .map((fact) => `${fact.name} ${keyOf(shownValue(fact, last))}`)
          .sort(),
        own.some((fact) => isAboutPlace(fact) || isUnfinished(fact, scene)) &&
          phrases.join().includes('…`') &&
          placeKey(nodeIn(last, node)),
      ]),
  )
  // To count one more group is no shorter than to name it.
  const named = groups.length === maxClauses + 1 ? groups.length : maxClauses
  const clauses = [
    ...groups.slice(0, named).map(clauseOf),
    ...nobody.map(({ role, lacked }) => `no ${role} ${scene.tense === 'for ever' ? 'is ever' : 'is'} ${lacked[0]}`),
    ...networkClauses(facts, scene),
  ]
  const others = groups.slice(named).flat().length
  if (others > 0) clauses.push(`${plural(others, 'more node plays', 'more nodes play')} a part`)
  return clauses.join(clauses.length === 2 ? ', while ' : '; ')
}

function clauseOf(group: readonly (Said & { readonly node: NodePlace })[]): string {
  const [{ phrases, values }] = group
  const ids = group.map(({ node }) => node.id)
  const all = ids.length === 2 ? 'both' : 'all'
  const texts = phrases.map(([one, many, rest], index) => {
    const verb = ids.length === 1 ? one : index > 0 ? many : many === 'are' ? `are ${all}` : `${all} ${many}`
    return `${verb} ${rest}`.trim()
  })
  const stated = few(values.map((words) => words.join(' '))) + (values.length > maxNames ? ' keys matter' : '')
  if (texts.length === 0) return ids.length === 1 ? `${ids[0]}'s ${stated}` : `${stated} at ${few(ids)}`
  const lead = `${few(ids)} ${listed(texts)}`
  if (values.length === 0) return lead
  const [[key, , value]] = values
  // A number that nodes share reads as a name: "term 1".
  const isName = ids.length > 1 && values.length === 1 && /^`\w+` \d+$/.test(`${key} ${value}`)
  return isName ? `${lead}, with ${key} ${value}` : `${lead} and ${ids.length === 1 ? 'its' : 'their'} ${stated}`
}

/** If a node's facts only say which states it is not in, lists those states; otherwise `undefined`. */
function lackedStates(own: readonly Fact[], { tense, states }: Scene): string | undefined {
  const isLack = (fact: Fact) => fact.kind === 'matches' && !fact.valueIn(states[0])
  const names = own.map(({ name }) => code(name))
  return tense !== 'step' && own.every(isLack) ? few(names, 'or') : undefined
}

const isAboutPlace = ({ kind, name }: Fact): boolean =>
  kind === 'matches' || kind === 'hasTag' || (kind === 'field' && ['up', 'present', 'value'].includes(name))

const isValue = (fact: Fact): boolean => !isAboutPlace(fact) && fact.kind !== 'can'

/** True if the fact only says that a machine is still active. Naming its current state is more informative. */
const isUnfinished = ({ kind, name, node }: Fact, { tense, states }: Scene): boolean =>
  tense === 'now' && kind === 'field' && name === 'status' && nodeIn(states[0], node!).status === 'active'

/** @param own facts about one node @param all facts about all nodes */
function saidOf(own: readonly Fact[], all: readonly Fact[], scene: Scene): Said {
  const { tense, states, wanted } = scene
  const [first, last] = [states[0], states.at(-1)!]
  const node = own[0].node!
  const ids = placesIn(last).map(({ id }) => id)
  const once = groupsOf(own, ({ kind, name }) => `${kind} ${name}`).map(([fact]) => fact)
  const changed = once.filter((fact) => tense === 'step' && !isSameIn(fact, first, last))
  const hasMoved = changed.some(isAboutPlace)
  const changes = changed.filter(isValue).map((fact) => {
    const both = [first, last].map((state) => shownValue(fact, state))
    const [was, is] = both.map((value) => contrasted({ name: fact.name, value }, both))
    return `${code(is.name)} from ${shortValue(was.value, ids)} to ${shortValue(is.value, ids)}`
  })
  const namesakes = new Map(groupsOf(all.filter(isValue), ({ name }) => name).map((group) => [group[0].name, group]))
  const compared = ({ name }: Fact) => namesakes.get(name)!.map((other) => shownValue(other, last))
  const isOwnId = (fact: Fact) => fact.name === 'id' && fact.valueIn(last) === node.id
  const kept = once.filter(
    (fact) => isValue(fact) && !changed.includes(fact) && !isUnfinished(fact, scene) && !isOwnId(fact),
  )
  // If there are too many values to list, prefer those that differ between nodes.
  const differing = kept.length > maxNames ? kept.filter((fact) => new Set(compared(fact).map(keyOf)).size > 1) : []
  const parts = (differing.length > 0 ? differing : kept)
    .sort((one, other) => Number(wanted?.has(one) ?? 0) - Number(wanted?.has(other) ?? 0))
    .map((fact) => {
      const { name, value } = contrasted({ name: fact.name, value: shownValue(fact, last) }, compared(fact))
      const size = rowCountText({ name, value }, nodeIn(last, node).context) ?? sizeText(name, value)
      const instead = wanted?.has(fact) ? ` instead of ${shortValue(wanted.get(fact), ids)}` : ''
      const words = [code(name), tense === 'for ever' ? 'stays' : 'is', shortValue(value, ids) + instead] as const
      return size ? size + instead : words
    })
  const place = hasMoved ? [movePhrase(node, first, last)] : placePhrases(once.filter(isAboutPlace), all, scene)
  if (once.some((fact) => isUnfinished(fact, scene))) {
    const state = placeText(nodeIn(last, node))
    if (place.length === 0 && state !== 'up') place.push(['is', 'are', state])
    place.push(['has', 'have', 'not finished'])
  }
  const phrases: Phrase[] = [
    // That a node with values is up goes without saying.
    ...place.filter(([, , rest]) => rest !== 'up' || parts.length === 0),
    ...(changes.length > 0 ? [['changes', 'change', few(changes)] as const] : []),
    ...once
      .filter(({ kind }) => kind === 'can')
      .map((fact): Phrase => {
        const verb = fact.valueIn(last) ? 'can' : 'cannot'
        return [verb, verb, `take ${code(fact.name)}`]
      }),
  ]
  const sizes = few(parts.filter((part) => typeof part === 'string'))
  if (sizes) phrases.push(tense === 'for ever' ? ['always has', 'always have', sizes] : ['has', 'have', sizes])
  return { phrases, values: parts.filter((part) => typeof part !== 'string') }
}

/** Such as "2 rows in `orders`", if the part is the length of a table of a database. */
function rowCountText({ name, value }: NamedValue, context: unknown): string | undefined {
  const table = /^tables\.(.+)\.length$/.exec(name)?.[1]
  if (!table || !('sessions' in Object(context))) return undefined
  return `${value === 0 ? 'no rows' : plural(Number(value), 'row')} in ${code(table)}`
}

/** The value of a fact for display. Child actors are reduced to their states. */
function shownValue(fact: Fact, state: StateView): unknown {
  if (fact.kind !== 'field' || fact.name !== 'children') return fact.valueIn(state)
  const children = Object.entries(nodeIn(state, fact.node!).children)
  return Object.fromEntries(children.map(([id, child]) => [id, stateText(child?.value ?? {}) || child?.status]))
}

function movePhrase(node: NodePlace, before: StateView, after: StateView): Phrase {
  const both = [before, after].map((state) => nodeIn(state, node))
  const [was, is] = both.map((each) => placeText(each, differingIn(both)))
  return ['goes', 'go', `from ${was} to ${is}`]
}

function placePhrases(facts: readonly Fact[], all: readonly Fact[], { tense, states }: Scene): Phrase[] {
  if (facts.length === 0) return []
  const last = states.at(-1)!
  const node = nodeIn(last, facts[0].node!)
  const be = (rest: string): Phrase => (tense === 'for ever' ? ['stays', 'stay', rest] : ['is', 'are', rest])
  const nameOf = ({ kind, name }: Fact) => (kind === 'hasTag' ? `tagged ${code(name)}` : code(name))
  const asked = facts.filter(({ kind }) => kind !== 'field')
  const held = asked.filter((fact) => fact.valueIn(last))
  const lacked = asked.filter((fact) => !fact.valueIn(last))
  const isSteady = states.every((state) => placeKey(nodeIn(state, facts[0].node!)) === placeKey(node))
  const peers = all.flatMap((other) => (other.node?.role === facts[0].node!.role ? nodeIn(last, other.node) : []))
  const missed = lacked.flatMap(({ kind, name }) => (kind === 'matches' ? name : []))
  const place = placeText(node, missed.length > 0 ? besides(missed) : differingIn(peers))
  const isDown = states.every((state) => !nodeIn(state, facts[0].node!).up)
  if (isDown && (isSteady || lacked.length === 0)) return [be(isSteady ? place : down)]
  if (held.length > 0 && lacked.length === 0) return [be(few(held.map(nameOf)))]
  if (lacked.length === 0) return [be(facts.some(({ name }) => name === 'value') ? place : facts[0].name)]
  const not = few(lacked.map(nameOf), 'or')
  if (tense === 'for ever') return [...(isSteady ? [be(place)] : []), ['is never', 'are never', not]]
  if (!isSteady) return [be(`not ${not}`)]
  // Omit "not X" if the sentence already says that another node is in X.
  const isNamed = ({ name }: Fact) => all.some((other) => other.name === name && other.valueIn(last) === true)
  return [be(lacked.every(isNamed) ? place : `${place}, not ${not}`)]
}

function networkClauses(facts: readonly Fact[], { tense, states }: Scene): string[] {
  const stateOf = ({ argument }: Fact) => states[tense === 'step' ? argument : 0]
  const when = ({ argument }: Fact) => (tense === 'step' ? [' before it', ' after it'][argument] : '')
  return facts.flatMap((fact) => {
    const value = fact.node ? undefined : fact.valueIn(stateOf(fact))
    if (fact.kind === 'stabilised') return `the network is ${value ? '' : 'not '}stable${when(fact)}`
    if (fact.kind !== 'network') return []
    if (!value) return `no message is in flight${when(fact)}`
    const names = facts.flatMap(({ kind, argument, name }) =>
      kind === 'message' && argument === fact.argument ? name : [],
    )
    if (names.length === 0 && facts.length > 1) return []
    const named = messagesIn(stateOf(fact)).filter((message) => names.includes(messageText(message)))
    if (named.length === 0 || named.length > 2 || named.length > names.length) {
      const counts = (tense === 'for ever' ? states : [stateOf(fact)]).map((state) => messagesIn(state).length)
      const least = counts.reduce((one, other) => Math.min(one, other))
      const number = plural(least, 'message is', 'messages are')
      // No particular message decides the predicate, so a missing one must: list the types that are in flight.
      if (named.length === 0 && tense !== 'for ever') {
        const types = new Set(messagesIn(stateOf(fact)).map(({ message }) => code(message.type)))
        return `only ${number} in flight${when(fact)} (${few([...types])})`
      }
      return `${counts.every((count) => count === least) ? '' : 'at least '}${number} in flight${when(fact)}`
    }
    const texts = named.map(({ from, to, message }) => `${code(eventText(message))} from ${from} to ${to}`)
    return `${listed(texts)} ${texts.length > 1 ? 'are' : 'is'} in flight${when(fact)}`
  })
}

/** A value, or a part of one, with its name: `log[2].command`. */
export interface NamedValue {
  readonly name: string
  readonly value: unknown
}

/** Number of characters that are shown before the first difference of two texts. */
const contextChars = 12

/**
 * Finds where values differ. Two long logs look alike if only their beginnings are shown.
 * The part of a value that distinguishes it from the others; the whole value if all are short or all are equal.
 *
 * @param all the compared values, including this one.
 */
function contrasted(part: NamedValue, all: readonly unknown[]): NamedValue {
  const { name, value } = part
  const [one] = all
  const at = all.findIndex((each) => keyOf(each) !== keyOf(one))
  if (at < 0 || !all.some(isLong)) return part
  if (all.every((each) => typeof each === 'string')) {
    const start = all[0].split('').findIndex((letter, index) => letter !== all[at][index])
    const from = (start < 0 ? all[0].length : start) - contextChars
    return from > 0 && all.every(({ length }) => length > from)
      ? { name, value: `…${String(value).slice(from)}` }
      : part
  }
  const members = all.map(membersOf)
  if (!members.every((each) => each !== undefined)) return part
  const paths = [...members[0].keys(), ...members[at].keys()]
  const path = paths.find((each) => keyOf(members[0].get(each)) !== keyOf(members[at].get(each)))
  if (path === undefined) return part
  const memberOf = (whole: unknown) =>
    whole instanceof Set ? membersOf(whole)!.has(path) : membersOf(whole)!.get(path)
  const alike = all.filter((each) => keyOf(memberOf(each)) === keyOf(memberOf(value)))
  // Among three values, this member may be the same in two that differ elsewhere.
  if (alike.some((each) => keyOf(each) !== keyOf(value))) return contrasted(part, alike)
  return contrasted({ name: name + path, value: memberOf(value) }, all.map(memberOf))
}

/** Members of a collection or plain object, keyed by their accessor: `[2]`, `.get(a)`, `.term`. */
function membersOf(value: unknown): Map<string, unknown> | undefined {
  if (Array.isArray(value)) return new Map(Array.from(value, (item, index) => [`[${index}]`, item]))
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [`.get(${valueText(key)})`, item]))
  if (value instanceof Set) return new Map([...value].map((item) => [`.has(${valueText(item)})`, true]))
  const isPlain = typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
  return isPlain ? new Map(Object.entries(value).map(([key, item]) => [`.${key}`, item])) : undefined
}
