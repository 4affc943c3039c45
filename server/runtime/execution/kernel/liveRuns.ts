/** The runs that the outputs of a kernel's cells can steer. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { LiveAnswer, LiveRequest } from '../../../common/report/simulation/playback.js'
import { errorMessage } from '../../../common/util/errors.js'
import { inTask } from '../../../engine/confinement/index.js'
import { type LiveRun, playbackOf } from '../../../tools/simulator/index.js'

/** The oldest are forgotten first. Only the latest few keep their tables. */
const maxRuns = { known: 200, awake: 4 }

export class LiveRuns {
  /** The one that was used last comes last. */
  readonly #all = new Map<string, LiveRun>()
  /** Distinguishes the ids of this kernel from those in a stored output. */
  readonly #kernel = `${process.pid.toString(36)}${Date.now().toString(36)}`
  #count = 0

  /** @param remember lets walks begin in a protocol */
  constructor(readonly remember: (protocol: Protocol) => void) {}

  /** @returns the id by which requests refer to it */
  add(live: LiveRun, session = `${this.#kernel}-${++this.#count}`): string {
    this.#all.delete(session)
    this.#all.set(session, live)
    const older = [...this.#all].slice(0, -maxRuns.awake)
    for (const [, each] of older) each.rest()
    if (this.#all.size > maxRuns.known) this.#all.delete(older[0][0])
    return session
  }

  async answer(request: LiveRequest): Promise<LiveAnswer> {
    const { session, view } = request
    const key = view === undefined ? session : `${session} ${view}`
    const live = this.#all.get(key) ?? this.#all.get(session)?.copy()
    if (!live) return { gone: true }
    this.add(live, key)
    try {
      return await inTask(() => perform(live, request, this.remember))
    } catch (error) {
      return { fault: errorMessage(error) }
    }
  }
}

async function perform(live: LiveRun, request: LiveRequest, remember: LiveRuns['remember']): Promise<LiveAnswer> {
  switch (request.do) {
    case 'open':
      return { playback: playbackOf(live, request.session) }
    case 'show':
      return { frame: live.show(request) }
    case 'intervene':
      return live.intervene(request)
    case 'keep':
      return { options: live.keep(request) }
    case 'trace': {
      const { protocol, trace } = await live.trace(request)
      remember(protocol)
      return { protocol: protocol.name, trace }
    }
    case 'explain':
      return { trace: await live.explain(request) }
  }
}
