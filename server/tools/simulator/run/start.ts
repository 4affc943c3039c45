/** The initial state of a run. If the protocol has several, the seed chooses one. */
import { choicesOf, nodesOf, type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { number } from '../../../common/util/amounts.js'
import { type Step, Successors } from '../../../engine/semantics/index.js'
import type { Choices } from '../chance/choices.js'
import { Clocks, type DrawnClocks, drawnClocks } from './clocks.js'
import type { World } from './world.js'

/** First step of each node, the index of the input with which it starts, and the clocks. */
export interface Start {
  readonly steps: readonly Step[]
  readonly inputs: readonly number[]
  readonly clocks: DrawnClocks
}

/** After this many rejected draws, the valid initial states are evidently rare, and are enumerated instead. */
const maxDraws = 1000

/**
 * Limit on rejected draws if nodes make choices at their start. These cannot be enumerated, so the simulation fails.
 */
const maxWithChoices = 100_000

/** Draws an initial state. All combinations of inputs are equally probable. @param given the one to take */
export function drawnStart(run: World & { readonly choices: Choices }, given?: readonly number[]): Start {
  const { setting } = run
  const { model } = run.memory
  const { starts } = model
  starts.pickerOf = (node) => run.choices.ofStart(node)
  const ofClocks = run.random('clocks')
  const drawClocks = (attempt: number): DrawnClocks => {
    const drawn = drawnClocks(setting, model.nodes, ofClocks, attempt)
    new Clocks(drawn).showIn(run)
    return drawn
  }
  let clocks = drawClocks(0)
  const startWith = (inputs: readonly number[]): Start => ({ steps: starts.steps(inputs), inputs, clocks })
  if (given) return startWith(given)
  const mayRejectClocks = Boolean(setting.skew && model.protocol.initially)
  if (!starts.areSeveral && !model.protocol.initially) return startWith(starts.inputs(0))
  const numbers = run.random('start')
  const successors = new Successors(model)
  let chooses = false
  for (let draw = 0; draw < (chooses ? maxWithChoices : maxDraws); draw++) {
    const start = startWith(starts.choices.map((count) => numbers.below(count)))
    chooses ||= start.steps.some(({ choices }) => choices !== undefined)
    const isOnly = !starts.areSeveral && !mayRejectClocks && !chooses
    if (isOnly || successors.mayStartWith(start.steps)) return start
    if (mayRejectClocks) clocks = drawClocks(draw + 1)
  }
  if (chooses) {
    throw new ProtocolError(
      `"${model.protocol.name}": \`initially\` is false in all ${number(maxWithChoices)} initial states that were drawn. ` +
        'Change `initially`, or what the nodes choose at their start.',
    )
  }
  const { starts: all } = successors
  return startWith(starts.inputs(all[numbers.below(all.length)]))
}

/** The protocol with only one initial state. @param inputs index of each node's input */
export function startingWith(protocol: Protocol, inputs: readonly number[]): Protocol {
  const ids = nodesOf(protocol).map(({ id }) => id)
  const nodes = Object.entries(protocol.nodes).map(([role, declared]) => {
    const { input } = declared
    const chosen: typeof input =
      input && ((id, peers, all) => choicesOf(input(id, peers, all))[inputs[ids.indexOf(id)]])
    return [role, { ...declared, ...(chosen && { input: chosen }) }]
  })
  return { ...protocol, initially: undefined, nodes: Object.fromEntries(nodes) }
}
