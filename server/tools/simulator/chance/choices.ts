/** Decides the calls of `choose()` and `toss()` in a run. Each node draws from its own stream of random numbers. */
import { drawnIndex } from '../../../../protocols/model/actions/choice.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import type { JsonValue } from '../../../common/util/json.js'
import type { Random } from '../../../engine/search/index.js'
import {
  anyNumber,
  isShownNumber,
  type Picker,
  PickingAtOnce,
  type Step,
  shownOption,
} from '../../../engine/semantics/index.js'
import type { World } from '../run/world.js'
import { same } from '../shrinking/same.js'

export class Choices {
  /**
   * The choices that the next step must make if the run follows a trace. If one is not on offer, a random one is taken.
   */
  wanted: readonly JsonValue[] | undefined
  /** Each node's random stream, created lazily because most machines never choose. */
  readonly #streams: Random[] = []
  readonly #atOnce = new PickingAtOnce((...choice) => this.#picker(this.#node, this.wanted)(...choice))
  /** The node whose step is being drawn at once. */
  #node = 0

  /** @param atStart as {@link wanted}, for the first step of each node */
  constructor(
    readonly run: World,
    readonly atStart: Trace['initial']['chosen'],
  ) {}

  /** Draws one outcome if the step makes choices; otherwise returns the step itself. */
  drawn(node: number, step: Step): Step {
    return step.outcomes === undefined ? step : step.outcomes.picked(this.#picker(node, this.wanted))
  }

  /** For a step that cannot be tried first: draws its choices as they come. */
  atOnce(node: number): PickingAtOnce {
    this.#node = node
    return this.#atOnce
  }

  /** Draws the choices of a node's first step. */
  ofStart(node: number): Picker {
    return this.#picker(node, this.atStart?.[this.run.memory.model.nodes[node].id])
  }

  #picker(node: number, wanted: readonly JsonValue[] | undefined): Picker {
    const { run } = this
    const stream = (this.#streams[node] ??= run.random(`choices ${run.memory.model.nodes[node].id}`))
    return (options, probability, place) => {
      if (options === anyNumber) {
        const given = wanted?.[place]
        return isShownNumber(given) ? given.random : fineUnit(stream)
      }
      const found = wanted ? options.findIndex((_, index) => same(shownOption({ options, index }), wanted[place])) : -1
      return found >= 0 ? found : drawnIndex(stream.unit(), options.length, probability)
    }
  }
}

/** Has 52 random bits, so that ids which are made of it do not collide. */
const fineUnit = (stream: Random): number => (stream.below(2 ** 26) * 2 ** 26 + stream.below(2 ** 26)) / 2 ** 52
