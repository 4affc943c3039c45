/**
 * The latest states of a run, for the protocol's `picture`. Most of them are never shown, so a state is drawn only when
 * a scene with it is kept. A node that owns its data leaves no past states. Its scenes get their pictures from a
 * repetition of the run, which knows when to draw.
 */
import { Packing } from '../../../common/report/simulation/parts.js'
import type { Scene } from '../../../common/report/simulation/scene.js'
import type { Span } from '../../../common/report/simulation/spans.js'
import { areEqual } from '../../../engine/interning/index.js'
import { Pictures } from '../../../engine/traces/writer.js'
import { RunViews, type StepCache } from '../run/memory.js'
import { toMillis } from '../run/time.js'
import type { World } from '../run/world.js'

/** Number of states kept. It exceeds the messages in a scene, because timers and inputs also change the state. */
const maxPastStates = 2048
/** Limit on the drawn elements (cells, items, arrows) in all pictures of one playback excerpt. */
const maxParts = 50_000

type Picture = ReturnType<Pictures['next']>['picture']

interface StoredState {
  readonly memory: StepCache
  readonly locals: Int32Array
  readonly messages: number[]
  readonly clocks: readonly number[]
}

interface PastState {
  /** Number of events before the state. */
  readonly events: number
  /** Time of the event that led to the state, in microseconds. */
  readonly since: number
  readonly content: StoredState | { readonly picture: Picture }
}

export class PastStates {
  /** A ring buffer. */
  readonly #states: PastState[] = []
  #count = 0
  /** Time of the latest state that could not be kept, in milliseconds. */
  #lostAt = Number.NEGATIVE_INFINITY

  /** @param pictured the times in which live states are drawn at once */
  constructor(
    readonly run: World & { readonly log: { readonly count: number }; readonly view: object },
    readonly pictured: readonly Span[],
  ) {}

  /** Keeps the current state. Of several states at the same time, only the last one is kept. */
  add(): void {
    const { now, log, steps } = this.run
    const time = toMillis(now)
    if (steps.hasLiveStates && !this.pictured.some(({ from, to }) => from <= time && time <= to)) {
      this.#lostAt = time
      return
    }
    const last = this.#states[(this.#count - 1) % maxPastStates]
    if (last?.events === log.count) return
    if (last?.since !== now) this.#count++
    const content = steps.hasLiveStates ? { picture: this.#pictureOf({ of: () => this.run.view }) } : this.#stored()
    this.#states[(this.#count - 1) % maxPastStates] = { events: log.count, since: now, content }
  }

  /**
   * Adds the pictures to a scene that ends now, unless it has lost states. If not all of its states are kept, or if the
   * pictures would be too large, the scene begins later.
   */
  drawnFor(scene: Scene): Scene {
    this.add()
    if (this.#lostAt >= scene.from) return scene
    const packing = new Packing()
    const shown: [since: number, picture: number][] = []
    let views: RunViews | undefined
    let drawn: StoredState | undefined
    const show = (picture: Picture) => {
      const index = packing.add(picture)
      if (shown.at(-1)?.[1] !== index) shown.push([0, index])
    }
    for (let number = this.#count - 1; number >= Math.max(0, this.#count - maxPastStates); number--) {
      const { since, content } = this.#states[number % maxPastStates]
      if ('picture' in content) show(content.picture)
      // Redraw only if needed: a picture that read no messages or clocks is unchanged while the local states are.
      else if (drawn?.memory !== content.memory || views?.networkRead || !areEqual(drawn.locals, content.locals)) {
        if (drawn?.memory !== content.memory) views = new RunViews(content.memory.model)
        drawn = content
        views!.forget()
        views!.flights = { messages: content.messages }
        views!.clocks = content.clocks
        show(this.#pictureOf(views!, content.locals))
      }
      shown.at(-1)![0] = toMillis(since)
      if (toMillis(since) <= scene.from || packing.parts.length > maxParts) break
    }
    shown.reverse()
    const from = Math.max(scene.from, shown[0][0])
    return { ...scene, from, pictures: { parts: packing.parts, shown } }
  }

  #stored(): StoredState {
    const { memory, state } = this.run
    const { nodes, localStates } = memory.model
    const clocks = nodes.map((_, node) => localStates.timeOf(state[node]) as number)
    return { memory, locals: state.slice(), messages: memory.views.flights!.messages, clocks }
  }

  #pictureOf(views: Pick<RunViews, 'of'>, locals = this.run.state): Picture {
    return new Pictures(this.run.setting.protocol).next(views, { locals, network: nothing }).picture
  }
}

const nothing = new Int32Array(0)
