/** Warnings about the `actors` option: entries that name no actor, have no effect, or are probably missing. */
import type { AnyStateMachine } from 'xstate'
import type { ActorOptions } from '../../../protocols/model/index.js'
import { withDescendants } from '../../../protocols/model/validation/machineNames.js'
import { nearest } from '../../../protocols/model/validation/nearest.js'
import { listed } from '../../common/util/amounts.js'
import { keyText } from '../../common/wording/source.js'
import { knownActors } from '../../engine/checker/actors/knownActors.js'
import { isFunction, syntaxOf } from '../../engine/code/functions.js'
import { type AnyNode, nameOf } from '../../engine/code/syntax.js'
import { stateNodes } from '../../engine/confinement/index.js'
import { knows, type Logic, type Model } from '../../engine/semantics/index.js'

/** @param unsent types of the events that machines handle and that nothing sends, as far as that is certain */
export function actorWarnings(
  { protocol, nodes }: Pick<Model, 'protocol' | 'nodes'>,
  unsent: readonly string[],
): string[] {
  return knownActors(protocol, nodes).flatMap(({ role, logics }) => {
    const { machine, actors = {} } = protocol.nodes[role]
    const byName = Map.groupBy(logics, ({ name }) => name)
    return [
      ...unusedEntries(actors, logics).map((name) => unusedText(role, name, [...byName.keys()])),
      ...[...byName].flatMap(([name, named]) => unfitText(role, name, named)),
      ...silenceText(role, machine, logics, unsent),
      ...undeclaredTwins(logics).map(
        ({ name }) =>
          `"${name}" of ${role} calls no node, unlike the same logic elsewhere. A child's actor needs an entry of its own: \`actors: { ${keyText(name)}: { calls: ... } }\`.`,
      ),
      ...renamedCallTexts(role, nodes),
    ]
  })
}

/** The names in `actors` that no actor has. */
export const unusedEntries = (actors: object, logics: readonly Logic[]): string[] =>
  Object.keys(actors).filter((entry) => !logics.some(({ name, callName }) => name === entry || callName === entry))

/** @param logics all logics that have the name */
function unfitText(role: string, name: string, logics: readonly Logic[]): string[] {
  const warning = (options: readonly (keyof ActorOptions)[], why: string) =>
    options
      .filter((option) => logics[0].options?.[option])
      .map((option) => `\`${option}\` of "${name}" (${role}) has no effect, because ${why}`)
  if (logics.every(({ runs }) => runs)) {
    const advice = `Declare it for the actors inside, as in '${name}.NAME', or add \`resolves\` to treat it as a promise.`
    return warning(['hangs', 'takes'], `this actor really runs. ${advice}`)
  }
  if (logics[0].options?.calls && !logics[0].options.rejects && logics[0].options.takes)
    return warning(['takes'], 'the network decides how long a call takes. Use the `delta` of the timing.')
  return logics.every(({ kind }) => kind === 'promise')
    ? warning(['sends'], 'a promise sends no events. List its outputs in `resolves`.')
    : []
}

/** An input may name the message on purpose, so a warning takes two signs of an accident. */
function renamedCallTexts(role: string, nodes: Model['nodes']): string[] {
  const logics = nodes.find((node) => node.role === role)?.stepper.logics
  if (!logics) return []
  const texts = [...logics.renamedCalls.values()].flatMap(({ name, type, to }) => {
    const receiver = nodes.find(({ id }) => id === to)?.stepper.machine
    if (!receiver) return []
    const [isOfReply, isIgnored] = [logics.replyTypes.has(type), !knows(receiver, String(type))]
    if ([isOfReply, isIgnored, knows(receiver, name)].filter(Boolean).length < 2) return []
    return (
      `The call "${name}" of ${role} is sent as "${type}"${isIgnored ? `, which ${to} ignores` : ''}, because its input has ` +
      `${isOfReply ? 'the `type` of a reply' : 'a field `type`'}. Add \`type: '${name}'\` to the input, or put the value into a field.`
    )
  })
  return [...new Set(texts)].sort()
}

function unusedText(role: string, name: string, names: readonly string[]): string {
  const meant = nearest(name, names) ?? names.find((other) => other.endsWith(`.${name}`))
  const others =
    names.length > 0 ? `Its actors are ${listed(names.map((other) => `"${other}"`))}.` : 'It has no actors.'
  const hint = meant ? `Did you mean "${meant}"?` : others
  return `\`actors\` of ${role} has options for "${name}", but no actor of this name was found, so they have no effect. ${hint}`
}

/** Actors of children without an entry, whose logic calls a node in another place. */
export const undeclaredTwins = (logics: readonly Logic[]): Logic[] =>
  logics.filter(
    ({ name, options, source }) =>
      !options && name.includes('.') && logics.some((other) => other.source === source && other.options?.calls),
  )

/** The actors of a machine that never send in a check, and the events that it waits for in vain. */
export function silenceIn(
  machine: AnyStateMachine,
  logics: readonly Logic[],
  unsent: readonly string[],
): { silent: readonly Logic[]; awaited: readonly string[] } {
  const silent = logics.filter((logic) => !logic.options?.sends && !logic.options?.listens && maySend(logic))
  const states = withDescendants(machine).flatMap(({ root }) => stateNodes(root))
  const awaited = unsent.filter((type) => states.some(({ transitions }) => transitions.has(type)))
  return { silent: awaited.length > 0 ? silent : [], awaited }
}

/** A callback that takes only its `input` or `receive` cannot send. */
function maySend({ kind, source: { config } }: Logic): boolean {
  if (kind !== 'callback') return kind === 'event observable'
  const syntax = isFunction(config) && syntaxOf(config)
  if (!syntax || !('params' in syntax)) return true
  const isMute = (part: AnyNode) => /^(input|receive)$/.test(nameOf(part))
  return syntax.params.some((param) => param.type !== 'ObjectPattern' || !param.properties.every(isMute))
}

function silenceText(
  role: string,
  machine: AnyStateMachine,
  logics: readonly Logic[],
  unsent: readonly string[],
): string[] {
  const { silent, awaited } = silenceIn(machine, logics, unsent)
  if (silent.length === 0) return []
  const names = listed([...new Set(silent.map(({ name }) => `"${name}"`))])
  const option = `actors: { ${keyText(silent[0].name)}: { sends: [{ type: '${awaited[0]}' }] } }`
  return [
    `${role} waits for ${listed(awaited.map((type) => `"${type}"`))}, which nothing sends, and ${names} never ${silent.length > 1 ? 'send' : 'sends'} anything in a check. If that is where the events come from, declare them: \`${option}\`.`,
  ]
}

/** Warns of budgets that name a child's timer without the child. Validation cannot know the names of children. */
export function timerWarnings({ timerBudgets: { slots }, localStates }: Model): string[] {
  if (slots.size === 0) return []
  const names = new Set<string>()
  for (const { timers } of localStates.all) for (const { name } of timers) names.add(name)
  return [...slots.keys()].flatMap((name) => {
    const meant = [...names].filter((other) => other.endsWith(`: ${name}`) && !slots.has(other))
    if (names.has(name) || meant.length === 0) return []
    return `The budget of timer ${name} does not apply to child actors. In \`timers\`, write ${listed(meant.sort().map(keyText))}.`
  })
}
