import { sumOf } from '../../../common/wire/collections.js'
import type { Growing } from '../../../common/wire/estimate.js'
import type { CheckProgress } from '../../../common/wire/report.js'
import { now } from '../../../engine/confinement/index.js'
import { Growth } from '../../../engine/search/growth/growth.js'
import { estimateOf } from '../../../engine/search/index.js'
import type { Model } from '../../../engine/semantics/index.js'
import type { Levels } from './levels.js'
import type { TaskProgress } from './tasks.js'

/** Progress of a check on many computers: that of the completed levels, and of the tasks that are under way. */
export class ClusterProgress {
  /** Progress of the current level's tasks, by partition. */
  readonly tasks = new Map<number, TaskProgress>()
  /** Value that seems to grow without end. */
  growing: Growing | undefined
  readonly #growth: Growth
  readonly #startedAt = now()
  /** Number of states restored from the checkpoint. */
  readonly #given: number

  /** @param model has all local states and mailboxes of the completed levels */
  constructor(
    readonly model: Model,
    readonly levels: Levels,
  ) {
    this.#growth = new Growth(model)
    this.#given = levels.ends.at(-1) ?? 0
  }

  /** To be called a few times a second. */
  measure(): CheckProgress {
    const { levels, model } = this
    this.#growth.measure()
    const growing = this.#growth.found
    this.growing = growing
    const sum = (name: keyof TaskProgress) => sumOf([...this.tasks.values()], (task) => task[name])
    const { counts, bytes, levelEnds } = levels.totals({ decidedIn: undefined }, 0)
    const distinct = Math.max(counts.distinct, (levels.ends.at(-1) ?? 0) + sum('distinct'))
    // New states come in bursts, at the start of each level. So the speed is the mean of the whole check.
    const statesPerSecond = Math.round(((distinct - this.#given) / (now() - this.#startedAt)) * 1000)
    const estimate = growing ? undefined : estimateOf([0, ...levelEnds], distinct, statesPerSecond)
    return {
      protocol: model.protocol.name,
      distinct,
      statesPerSecond,
      memoryBytes: bytes,
      generated: counts.generated + sum('generated'),
      depth: levels.count + 1,
      queue: sum('distinct') - sum('expanded'),
      ...(estimate && { estimate }),
      ...(growing && { growing }),
    }
  }
}
