/**
 * Reads facts from the English of reports that earlier releases stored. Today's reports have them as data, so these
 * patterns never change with our wording.
 */

import type { Trace, TraceOperation } from '../report/trace/trace.js'
import { capital } from '../util/amounts.js'

interface Report {
  readonly assumptions: readonly string[]
  readonly properties: Readonly<Record<string, { readonly text: string }>>
}

const absentFault = /^no (losses|duplicates|crashes|partitions)$/
const impossibleFault = / is declared but can never happen /
const fault = /^(at most|any number of|byzantine)|^nodes .*leave at most|fast or slow/
const tick = /(?:in t|T)icks of ([\d.]+) ms/g
/** Assumptions to omit from the summary: they restrict no run, or are implied by the finest tick, which is shown. */
const needless = /^messages may overtake|^need not happen|^also searched in ticks|^states also differ/

/** Order of the short phrases. What restricts the runs most comes first, because the end of the line may be cut. */
const order: readonly RegExp[] = [
  /^only states within/,
  / not run$|^undeclared delay|^restricted /,
  /^(≤|any|byzantine:) /,
  /^no (other )?faults/,
  /^(weak|strong) fairness/,
  /^ticks of/,
  /^inputs? .*: (once|up to)/,
  /^(FIFO|delays|asynchronous until)/,
  // Any other phrase, except `asynchronous`, which restricts nothing and so comes last.
  /^(?!asynchronous$)/,
  /^/,
]

/** The assumptions in short: the nodes, then bounds, faults, timing and fairness, then all others. */
export function storedBriefTexts({ assumptions: [nodes, ...others], properties }: Report): string[] {
  if (nodes === undefined) return []
  const absent = others.filter((phrase) => absentFault.test(phrase)).length
  const texts = [...others, ...Object.values(properties).map(({ text }) => text)]
  const ticks = texts.flatMap((text) => [...text.matchAll(tick)].map(([, ms]) => Number(ms)))
  const kept = others.filter((phrase) => ![absentFault, impossibleFault, needless].some((kind) => kind.test(phrase)))
  const phrases = [
    ...new Set(kept.map(short)),
    ...(absent > 0 ? [kept.some((phrase) => fault.test(phrase)) ? 'no other faults' : 'no faults'] : []),
    ...(ticks.length > 0 ? [`ticks of ${Math.min(...ticks)} ms`] : []),
  ]
  const rankOf = (phrase: string) => order.findIndex((kind) => kind.test(phrase))
  return [counted(nodes), ...phrases.sort((one, other) => rankOf(one) - rankOf(other))]
}

/** Returns `4 nodes` for `1 service, 2 servers, 1 client`. One or two roles keep their names. */
function counted(nodes: string): string {
  const counts = nodes.split(', ').map((role) => Number.parseInt(role, 10))
  return counts.length > 2 && counts.every(Number.isInteger)
    ? `${counts.reduce((sum, count) => sum + count)} nodes`
    : nodes
}

const short = (phrase: string): string =>
  phrase
    .replace(/^only initial states that .*/, 'restricted initial states')
    .replace(/^messages pass only over the links .*|^no links, .*/s, 'restricted links')
    .replace(/^the action (".*") of .* recorded and not run$/s, '$1 not run')
    .replace(/^the actions .* recorded and not run$/s, 'actions not run')
    .replace(/^the delay (".*") of .* is not declared, .*/s, 'undeclared delay $1')
    .replace(/^a crash comes between steps: .*/, 'crashes only between steps')
    .replace(/^(weak|strong)ly fair: .*/, '$1 fairness')
    .replace(/^at most /, '≤ ')
    .replace(/^any number of /, 'any ')
    .replace(/^asynchronous: .*/, 'asynchronous')
    .replace(/, clocks exact| \(in ticks of .*/g, '')
    .replace(/^synchronous: messages within/, 'delays ≤')
    .replace(/^messages between two nodes stay in order/, 'FIFO')

/** Warnings about impossible faults and rounded times. */
export function storedWarnings({ assumptions, properties }: Report): string[] {
  const rounded = Object.values(properties).flatMap(
    ({ text }) => /With a smaller `tick` .*? may disappear\./.exec(text)?.[0] ?? [],
  )
  const impossible = assumptions.filter((phrase) => impossibleFault.test(phrase))
  return [...impossible.map((phrase) => `${capital(phrase)}.`), ...new Set(rounded)]
}

/** Today's wording of a note, which is the key of its translations. */
export const storedNote = (phrase: string): string =>
  phrase === 'if larger counters act alike'
    ? 'assuming counter size does not matter'
    : phrase.replace('for ever', 'forever')

/** The sentences of a verdict about the length of its trace. */
export const storedDistanceText = (text: string): string =>
  / It takes [^.]*\.( There is no shorter way[^.]*\.)?/.exec(text)?.[0] ?? ''

/** The nodes that a band of a cut marks: only `server1` for "server1 is cut off". */
export const storedCutOff = (text: string, nodes: readonly string[]): readonly string[] =>
  text.endsWith('cut off') ? [text.split(' ')[0]] : nodes

/** The parts of "dead of broker", or of "broker" for its messages. */
export function storedGrowthSite(of: string): { role: string; path: string } {
  const [, path = '', role = of] = /^(.*) of (.*)$/s.exec(of) ?? []
  return { role, path }
}

/** The parts of "follower on requestVote [upToDate] → candidate". The site is the state with the trigger. */
export function storedTransition(words: string): { site: string; guard?: string; target: string[] } {
  const [, site, guard, target] = /^(.*?)(?: \[(.*)\])?(?: → (.*))?$/s.exec(words)!
  return { site, guard, target: target?.split(', ') ?? [] }
}

/** The place of an unhandled error, which follows its message in brackets. The file's name may have brackets, too. */
export const storedErrorPlace = (text: string): string | undefined =>
  /^.* \(((?:[^()]|\([^()]*\))+:\d+)\)\./s.exec(text)?.[1]

/** The names of a cycle's transactions, found by their descriptions. Those that cannot be told apart get none. */
export function storedTransactionNames({ cycle, operations = [] }: Trace): Map<TraceOperation, string> {
  const names = new Map<TraceOperation, string>()
  cycle?.edges.forEach(({ name, transaction }, index) => {
    const [first, second] = operations.filter(
      (each) => each.conflicting && !names.has(each) && `${each.process}'s ${each.text}` === transaction,
    )
    // A cycle starts at the transaction that was invoked first.
    if (first && (index === 0 || !second)) names.set(first, name)
  })
  return names
}
