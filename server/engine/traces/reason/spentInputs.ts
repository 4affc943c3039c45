/** Names a fair input that a counterexample of liveness lacks only because the input has used up its `max`. */
import { truthOf } from '../../../../protocols/model/results.js'
import { eventText } from '../../../common/wording/values.js'
import { fairnessFor, type KnownProperty } from '../../properties/index.js'
import { FairLabels } from '../../search/index.js'
import { isAboutPaths } from '../explain/forbiddenAmong.js'
import type { Story } from './story.js'
import { code } from './words.js'

/** A sentence; `undefined` if no `max` keeps a fair input out of the loop. @param start the loop's first state */
export function spentInputText(
  { replayed, states }: Story,
  property: KnownProperty,
  start: number,
): string | undefined {
  if (!isAboutPaths(property)) return undefined
  const { model } = replayed
  const { inputs, nodes, localStates, environment, conditions } = model
  const labels = new FairLabels(model, fairnessFor(model.protocol, property))
  const loop = [...states.keys()].slice(start)
  for (const [input, { event, role, budget, declared }] of inputs.entries()) {
    const levels = [labels.inputLevels[input], labels.declaredFor('inputs', event.type)]
    const isSpent = environment.at(replayed.states[start].locals[nodes.length], budget) === 0
    if (!isSpent || levels.every((level) => level === 'none')) continue
    const isPossible = (node: number, state: number) =>
      localStates.onInput(replayed.states[state].locals[node], input) !== undefined &&
      truthOf(conditions.of(input, node)?.predicate(states[state] as never) ?? true)
    const owed = nodes.find(
      (each, node) =>
        each.role === role && loop[levels.includes('strong') ? 'some' : 'every']((state) => isPossible(node, state)),
    )
    if (owed)
      return `${owed.id} would get the fair input ${code(eventText(event))}, but that input has used up its ${code(`max: ${declared.max}`)}.`
  }
  return undefined
}
