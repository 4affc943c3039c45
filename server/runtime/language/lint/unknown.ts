/** Findings about unknown names, with suggestions of the names that were probably meant. */

import ts from 'typescript'
import { isMisspelt, nearest } from '../../../../protocols/model/validation/nearest.js'
import { listed } from '../../../common/util/amounts.js'
import type { ImplementationKind, Machine } from '../machines/machine.js'
import type { MachineIndex } from '../machines/machineIndex.js'
import { implementationOf, usesOf } from '../machines/messages.js'
import { written } from '../machines/names/occurrences.js'
import type { Name } from '../machines/reading/place.js'
import { nodeAt } from '../syntax.js'
import { importing, replacing } from '../textChanges.js'
import { type Finding, type Fix, fixIn } from './rule.js'

/**
 * A finding at an unknown name. Its fix replaces the name by the suggestion.
 * @param message description of the problem, in a sentence
 * @param suggestion suggested name. Default: the candidate with the most similar spelling.
 */
export function unknownName(
  { files }: MachineIndex,
  name: Name,
  message: string,
  candidates: readonly string[],
  suggestion = nearest(name.name, candidates),
): Finding {
  const { source, start, end } = name
  const text = files.get(source)?.text
  if (suggestion === undefined || text === undefined || name.form === 'other')
    return { source, start, end, message: `${message} Add it${alternatives(candidates)}.` }
  const edits = [{ source, start, end, text: written(name, suggestion, text) }]
  const fix = { title: `Change to "${suggestion}"`, edits }
  return { source, start, end, message: `${message} Did you mean "${suggestion}"?`, fix }
}

const maxListedNames = 6

function alternatives(candidates: readonly string[]): string {
  const names = [...new Set(candidates)].map((each) => `"${each}"`)
  if (names.length === 0 || names.length > maxListedNames) return ''
  return `, or use ${listed(names, 'or')}`
}

/** Advice for a name that is meant as an expression. */
function rewritingOf(kind: ImplementationKind, name: string): string | undefined {
  if (kind === 'delay' && /^\d/.test(name)) return 'Write a number of milliseconds, such as `5000`.'
  if (kind !== 'guard') return undefined
  if (/^!\w+$/.test(name)) return `Write \`not('${name.slice(1)}')\`, with \`not\` from 'xstate'.`
  return /[<>=&|]/.test(name)
    ? 'Write a function, `({ context, event }) => ...`, or join names with `and([...])` or `or([...])`.'
    : undefined
}

/** The fix for a guard such as `'!fresh'`. */
function negating({ files }: MachineIndex, name: Name): { fix?: Fix } {
  const node = nodeAt(files.get(name.source)!, name.start)
  const code = `not('${name.name.slice(1)}')`
  const isNegation = /^!\w+$/.test(name.name) && ts.isStringLiteralLike(node)
  return isNegation ? fixIn(name, `Write \`${code}\``, importing(node, 'not', 'xstate'), replacing(node, code)) : {}
}

/**
 * The known message type that `type` probably misspells. Short types must match more closely, because they are often
 * similar on purpose: `ping`, `pong`.
 */
export const meantType = (type: string, known: readonly string[]): string | undefined =>
  nearest(type, known, Math.max(1, Math.floor(type.length / 4)))

/**
 * Findings for guards, actions, delays or actors that a machine names and nothing implements. `setup` has to contain
 * all implementations. Without `setup` they may be added until a node runs the machine, so only machines of nodes are
 * examined. Nothing is reported if some implementations cannot be read.
 */
export function* unknownImplementations(index: MachineIndex, kind: ImplementationKind): Iterable<Finding> {
  const running = new Set(index.protocols.flatMap(({ roles }) => roles.flatMap(({ machine }) => machine ?? [])))
  for (const machine of [...index.machines, ...index.parts]) {
    const { setup, implementations, allImplementations } = machine
    if (!(setup ? setup.complete : allImplementations && running.has(machine))) continue
    const where = setup ? ' in `setup`' : ' in the second argument of `createMachine` or in `.provide(...)`'
    for (const { kind: used, name } of usesOf(machine)) {
      if (used !== kind || name.name === '') continue
      const isImplemented = setup
        ? mayBeProvided(index, machine, kind, name.name)
        : implementationOf(machine, kind, name.name)
      if (isImplemented) continue
      const known = implementations.filter((each) => each.kind === kind).map((each) => each.name.name)
      // Without `setup`, the app may provide actions and actors later. A check only records an unimplemented action,
      // and treats an unimplemented actor as a promise or a callback.
      if (!setup && (kind === 'action' || kind === 'actor') && !isMisspelt(name.name, known)) continue
      const problem = `There is no ${kind} "${name.name}"${where}.`
      const rewriting = rewritingOf(kind, name.name)
      yield rewriting
        ? { ...name, message: `${problem} ${rewriting}`, ...negating(index, name) }
        : unknownName(index, name, problem, known)
    }
  }
}

/** True if any machine with the same origin implements the name, because `.provide(...)` may add the implementation. */
const mayBeProvided = (index: MachineIndex, { origin }: Machine, kind: ImplementationKind, name: string): boolean =>
  index.variantsOf(origin).some((each) => implementationOf(each, kind, name))

/** Words of which the names of messages are usually made. */
const usualWords = new Set(
  `abort accept ack acquire add answer append ask begin book busy buy call cancel charge check close commit confirm
  connect data decide delete deliver denied deny done elect election entries error fail fetch finish get grant heartbeat
  hello invalidate job join leader lease leave lock message nack notify open order paid pay ping pong prepare promise
  propose publish put query read ready receive refuse reject release renew replicate reply request reserve reset response
  result retry rollback send set start stop store submit subscribe success sync task tick timeout token transfer unlock
  update value vote withdraw work write yes`
    .split(/\s+/)
    .flatMap((word) => [word, `${word.replace(/e$/, '')}ed`]),
)

const isUsual = (name: string): boolean =>
  name.split(/(?<=[a-z])(?=[A-Z])|[_.-]/).every((word) => usualWords.has(word.toLowerCase()))

/** True if `name` is more likely to be right than `other`: it is a usual word, or else the notebook has it more often. */
export function isBetterSpelt({ files }: MachineIndex, name: string, other: string): boolean {
  if (isUsual(name) !== isUsual(other)) return isUsual(name)
  const words = [...files.values()].flatMap(({ text }) => text.split(/\W+/))
  const countOf = (word: string) => words.filter((each) => each === word).length
  return countOf(name) > countOf(other)
}

const lettersOf = (name: string): string => [...new Set(name.toLowerCase().match(/\p{L}|\d+/gu))].sort().join()

/** True if names differ only in case, or by swapped or doubled letters. `ack` and `nack` differ on purpose. */
export const haveSameLetters = (name: string, other: string): boolean => lettersOf(name) === lettersOf(other)
