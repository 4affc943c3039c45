/** Does a line of an explanation show the mistake of a mutant? */
import { actsOn } from '../../../server/common/report/trace/actions.js'
import type { Trace, TraceRule } from '../../../server/common/report/trace/trace.js'
import type { Mutant } from '../../../server/features/doubt/mutants/mutant.js'

/** A mutant, with all the roles that run its machine. */
export type Mistake = Mutant & { readonly roles: readonly string[] }

/**
 * It does if it quotes the changed comparison, or the key that is no longer durable. For a guard or an action, its step
 * has to take that transition, or enter that state.
 */
export function showsMistake({ step, text }: Pick<TraceRule, 'step' | 'text'>, mutant: Mistake, trace: Trace): boolean {
  const { action, taken = [], changes } = trace.steps[step - 1]
  const node = actsOn(action)!
  // Nothing but a mutant's comparison is wrapped like this.
  if (mutant.kind === 'comparison') return text.includes('Boolean(')
  if (!trace.nodes.some(({ id, role }) => id === node && mutant.roles.includes(role))) return false
  if (mutant.kind === 'durable') return new RegExp(`\\b${mutant.key}\\b`).test(text)
  if (!('path' in mutant)) return false
  const { transition, path } = mutant
  if (transition)
    return taken.some((id) => (['state', 'on', 'order'] as const).every((key) => id[key] === transition[key]))
  const state = path.filter((_, index) => path[index - 1] === 'states').at(-1)
  const side = path.includes('exit') ? 'before' : 'after'
  const targets = [taken.map(({ target }) => target), changes[node]?.find((each) => each.path === 'value')?.[side]]
  return state !== undefined && new RegExp(`\\b${state}\\b`).test(JSON.stringify(targets))
}
