import { getOrMake, groupBy } from '../../../common/wire/collections.js'
import type { ValuePattern } from '../../../common/wire/proof.js'
import { toJson } from '../../../common/wire/text/json.js'
import { valueText } from '../../../common/wire/text/values.js'
import type { Model } from '../../../engine/semantics/index.js'
import type { LocalClass } from '../goals/classes.js'
import type { Goal } from '../goals/goal.js'
import type { Work } from '../work.js'

type LocalState = Model['localStates']['all'][number]
type Read = (state: LocalState) => unknown

/**
 * Describes each class by the values in which its local states agree. A key counts only if they do so in all classes of
 * the role. So a pattern fits a local state exactly if it fits its class.
 */
export function* valuesOfClasses(model: Model, { ends }: Goal): Work<Map<LocalClass, ValuePattern>> {
  const { all } = model.localStates
  const values = new Map(ends.flat().map(({ state }) => [state, {} as Record<string, string>]))
  const texts = new Map<unknown, string>()
  const textOf = (value: unknown) => getOrMake(texts, value, () => valueText(toJson(value)))
  for (const classes of groupBy(values.keys(), ({ node }) => model.nodes[node].role).values()) {
    for (const [key, read] of readsOf(classes.map(({ locals }) => all[locals[0]]))) {
      const firsts = classes.map(({ locals }) => read(all[locals[0]]))
      const agree = classes.every(({ locals }, at) => locals.every((local) => Object.is(read(all[local]), firsts[at])))
      // Different values can look the same, as functions do.
      if (agree && new Set(firsts.map(textOf)).size === new Set(firsts).size)
        for (const [index, each] of classes.entries()) values.get(each)![key] = textOf(firsts[index])
      yield
    }
  }
  return values
}

/** What can be said of these states, the most telling first. */
function readsOf(states: readonly LocalState[]): Map<string, Read> {
  const reads = new Map<string, Read>()
  const active = new Set(states.flatMap(({ chart }) => chart?._nodes ?? []))
  for (const { id, path, tags } of [...active].sort((one, other) => one.path.length - other.path.length)) {
    if (path.length > 0)
      reads.set(`matches.${path.join('.')}`, ({ chart }) => chart?._nodes.some((node) => node.id === id) ?? false)
    for (const tag of tags) reads.set(`hasTag.${tag}`, ({ chart }) => chart?.hasTag(tag) ?? false)
  }
  for (const key of new Set(states.flatMap(({ context }) => Object.keys(context ?? {}))))
    reads.set(`context.${key}`, ({ context }) => (context as Record<string, unknown> | undefined)?.[key])
  reads.set('is.up', ({ up }) => up)
  reads.set('is.present', ({ isAbsent }) => !isAbsent)
  reads.set('is.done', ({ chart }) => chart?.status === 'done')
  reads.set('is.stopped by an error', ({ chart }) => chart?.status === 'error')
  return reads
}
