/**
 * Probes try only some values of a counter. If a condition on it, such as `token === 1 << 10`, always had one result, a
 * value that they missed may give the other. To find such conditions, the search's steps are repeated with breakpoints.
 */
import { unlessThrown } from '../../common/util/errors.js'
import type { Condition } from '../../engine/code/conditions.js'
import { nodesIn, sourceOf } from '../../engine/code/functions.js'
import { Breakpoints } from '../../engine/code/inspector.js'
import { rangeIn } from '../../engine/code/scripts.js'
import { type AnyNode, writtenText } from '../../engine/code/syntax.js'
import { Slices } from '../../engine/confinement/index.js'
import { conditionsIn, functionsIn } from '../../engine/search/growth/limits.js'
import type { Search } from '../../engine/search/search.js'
import { pairOf } from '../../engine/search/vectorPairs.js'
import { DisplacedSteps, Views } from '../../engine/semantics/index.js'
import { ProbeSites } from './probeSites.js'

/** @param search a complete search with `growing` @returns a clause such as "`token === limit` was never true" */
export async function untakenBranchIn(search: Search): Promise<string | undefined> {
  const { protocol } = search.model
  const ofMachines = functionsIn([protocol.nodes])
  const breakpoints = new Breakpoints()
  try {
    const watched = conditionsIn(protocol, protocol.growing!.keys).flatMap((condition) => {
      const { owner, isPlain, isRelative } = condition
      const isOfMachine = ofMachines.includes(owner)
      // A property that always finds two counters in order simply holds, so that is not suspicious.
      if (!isOfMachine && (isPlain || isRelative)) return []
      const text = conditionSource(condition)
      const watch = (test: string) => breakpoints.add(...rangeIn(owner, enclosingBreakLocation(condition)), test)[0]
      const arrival = isOfMachine ? watch('true') : ''
      const results = isPlain ? [true] : [true, false]
      return results.map((result) => ({ text, result, arrival, id: watch(`!!(${text}) === ${result}`) }))
    })
    await new Slices().run(rerunUnderBreakpoints(search, breakpoints))
    const { waiting } = breakpoints
    // Ignore a condition that is never evaluated: some other condition guards it.
    const untaken = watched.find(({ id, arrival }) => waiting.has(id) && !waiting.has(arrival))
    return untaken && `\`${writtenText(untaken, { start: 0, end: untaken.text.length })}\` was never ${untaken.result}`
  } finally {
    breakpoints.close()
  }
}

function* rerunUnderBreakpoints(search: Search, breakpoints: Breakpoints): Generator<void, void> {
  const { model, states } = search
  const [sites, views] = [new ProbeSites(model), new Views(model)]
  const steps = new DisplacedSteps(model, model.relative!.parts.numbers)
  for (let state = 0; state < states.size && breakpoints.waiting.size > 0; state++) {
    const pair = pairOf(search, state)
    sites.forEachNewStep(pair, (local, cause) => steps.take(local, cause))
    const view = views.of(pair.configuration, pair.network) as never
    for (const [, read] of sites.stateFunctions) unlessThrown(() => read(view))
    yield breakpoints.removeHit()
  }
}

function conditionSource({ owner, parts }: Condition): string {
  const source = sourceOf(owner)
  const offset = nodesIn(owner)[0].end - source.length
  const texts = parts.map(({ start, end }) => source.slice(start - offset, end - offset))
  return texts.length > 1 ? `(${texts.join(') === (')})` : texts[0]
}

/** The innermost code around a condition at whose beginning a debugger can stop. */
function enclosingBreakLocation({ owner, parts: [part] }: Condition): AnyNode {
  const stops = nodesIn(owner).flatMap((node) => {
    if (node.type === 'ArrowFunctionExpression') return node.body
    if (/^(For|While|DoWhile)Statement$/.test(node.type)) return Object(node).test ?? []
    return /Statement$|^VariableDeclarator$/.test(node.type) ? node : []
  })
  return stops.findLast(({ start, end }) => start <= part.start && part.end <= end) ?? part
}
