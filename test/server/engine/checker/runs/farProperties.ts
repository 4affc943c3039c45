import type { Protocol } from '../../../../../protocols/model/index.js'
import { now, pure } from '../../../../../server/engine/confinement/index.js'
import { directSearch } from '../../../../../server/engine/search/assemble.js'
import type { Limits } from '../../../../../server/engine/search/limits.js'
import { Model, Views } from '../../../../../server/engine/semantics/index.js'
import type { AnyView } from '../../../../oracles/reference/view.js'

/**
 * Adds properties that only late states decide, because the first levels decide most random ones. They read one role,
 * all nodes, or the network, too.
 *
 * @param limits must end the search
 */
export function withFarProperties(protocol: Protocol, limits: Limits): Protocol {
  const roles = Object.keys(protocol.nodes)
  const ofRole = (view: AnyView, role: string) =>
    view[role]!.map(({ up, value, context }) => `${up} ${JSON.stringify(value)} ${context.n} ${context.last}`).join()
  const ofFirst = (view: AnyView) => ofRole(view, roles[0]!)
  const ofAll = (view: AnyView) => roles.map((role) => ofRole(view, role)).join()
  const withNetwork = (view: AnyView) => `${ofAll(view)} ${view.messages.map(({ to }) => to).sort()}`
  const [first, all, whole] = latestValues(protocol, limits, [ofFirst, ofAll, withNetwork])
  const { properties } = protocol.with({
    properties: ({ always, reachable, step }): Protocol['properties'] => ({
      role: always((view) => ofFirst(view as AnyView) !== first),
      network: reachable((view) => withNetwork(view as AnyView) === whole),
      last: step((_, after, { type }) => type === 'lose' || ofAll(after as AnyView) !== all),
    }),
  })
  return { ...protocol, properties: { ...protocol.properties, ...properties } }
}

/** For each function of a view, the value that a search meets last. */
function latestValues(protocol: Protocol, limits: Limits, functions: readonly ((view: AnyView) => string)[]): string[] {
  return pure(() => {
    const model = new Model({ ...protocol, properties: {} })
    const search = directSearch(model, { ...limits, complete: true })
    search.run(now, Number.POSITIVE_INFINITY)
    const views = new Views(model)
    const values = functions.map(() => new Set<string>())
    for (let state = 0; state < search.states.size; state++) {
      search.load(state)
      const view = views.of(search.successors.configuration, search.successors.network) as AnyView
      for (const [at, textOf] of functions.entries()) values[at]!.add(textOf(view))
    }
    return values.map((all) => [...all].at(-1)!)
  })
}
