/**
 * Host of outputs in VS Code: turns calls of the views into messages to the extension, and its answers into results.
 */

import type { ResultAge } from '../../server/common/editor/resultAge.js'
import { momentOf, type ViewerCommand, type ViewerMessage } from '../../server/common/editor/viewer.js'
import type { Chart } from '../../server/common/report/chart/chart.js'
import type { LaidGraph } from '../../server/common/report/chart/graph.js'
import type { WalkAnswer } from '../../server/common/report/exploring/exploring.js'
import type { LiveAnswer } from '../../server/common/report/simulation/playback.js'
import { OpenRequests } from '../../server/common/util/openRequests.js'
import type { Host } from './host.js'

type PostMessage = (message: ViewerMessage) => void
type Listener = (command: ViewerCommand) => void

/** A view is not notified if its request is lost, for example when the extension host restarts. */
const liveTimeoutMs = 30_000

export class ExtensionHost {
  readonly #listeners = new Set<Listener>()
  readonly #charts = new OpenRequests<Chart | undefined>()
  readonly #graphs = new OpenRequests<LaidGraph | undefined>()
  readonly #walks = new OpenRequests<WalkAnswer>()
  readonly #liveRuns = new OpenRequests<LiveAnswer>()
  /** Ages of the outputs by their cells. */
  #ages: Extract<ViewerCommand, { type: 'ages' }>['ages'] = {}

  /** Handles a message of the extension. */
  receive(command: ViewerCommand): void {
    if (command.type === 'ages') this.#ages = command.ages
    for (const listen of this.#listeners) listen(command)
    if (command.type === 'chart') this.#charts.answer(command.id, command.chart ?? undefined)
    if (command.type === 'graph') this.#graphs.answer(command.id, command.graph ?? undefined)
    if (command.type === 'walked') this.#walks.answer(command.id, command.answer)
    if (command.type === 'steered') this.#liveRuns.answer(command.id, command.answer)
  }

  /** @param origin origin of the output, which the extension gets back with the messages about it */
  hostOf(postMessage: PostMessage, origin: unknown): Host {
    // A restored output carries its age in its metadata, which applies until an `ages` message updates it.
    const { cell, age } = (origin ?? {}) as { readonly cell?: string; readonly age?: ResultAge }
    return {
      age: () => this.#ages[cell ?? ''] ?? age,
      onAge: (listen) => this.#listen((command) => command.type === 'ages' && listen()),
      stepSelected: (moment) => postMessage({ type: 'stepSelected', moment, origin }),
      runShown: (moment, trace, isByHand) => postMessage({ type: 'runShown', moment, trace, isByHand, origin }),
      onEdit: (listen) => this.#listen((command) => command.type === 'edited' && listen()),
      fillWindow: () => postMessage({ type: 'fillWindow' }),
      traceClosed: ({ protocol, property }) => postMessage({ type: 'traceClosed', protocol, property, origin }),
      openBeside: (protocol, trace, step) =>
        postMessage({ type: 'openBeside', moment: momentOf(protocol, trace, step), origin }),
      exportTrace: (protocol, trace) =>
        postMessage({ type: 'exportTrace', moment: momentOf(protocol, trace, 0), origin }),
      debugTrace: (protocol, trace) => postMessage({ type: 'debugTrace', protocol, trace, origin }),
      openSource: (position) => postMessage({ type: 'openSource', position, origin }),
      openPart: (of, part) => postMessage({ type: 'openPart', of, part, origin }),
      onMarkParts: (mark) =>
        this.#listen((command) => command.type === 'markParts' && mark(command.roles, command.parts)),
      onMachine: (show) => this.#listen((command) => command.type === 'machine' && show(command.machine)),
      nodeChosen: (node) => postMessage({ type: 'nodeChosen', ...(node !== undefined && { node }) }),
      walk: (asked) => this.#walks.ask((id) => postMessage({ type: 'walkAsked', id, asked, origin })),
      exploreFrom: (protocol, trace, steps) => postMessage({ type: 'exploreFrom', protocol, trace, steps, origin }),
      followAdvice: ({ protocol, statistics: { seconds } }, code) =>
        postMessage({ type: 'followAdvice', code, protocol, seconds, origin }),
      dropExpect: ({ protocol, statistics: { seconds } }, names) =>
        postMessage({ type: 'dropExpect', names, protocol, seconds, origin }),
      stopCheck: () => postMessage({ type: 'stopCheck' }),
      steer: (asked) =>
        this.#liveRuns.askWithin(liveTimeoutMs, { gone: true }, (id) => postMessage({ type: 'steerAsked', id, asked })),
      keepRun: (session, { options }) => postMessage({ type: 'keepRun', session, options, origin }),
      runAgain: () => postMessage({ type: 'runAgain', origin }),
      keepWalk: (exploration, how) => postMessage({ type: 'keepWalk', exploration, how }),
      onProgress: (cell, listen) =>
        this.#listen((command) => command.type === 'progress' && command.cell === cell && listen(command.progress)),
      onStatus: (cell, listen) =>
        this.#listen((command) => command.type === 'status' && command.cell === cell && listen(command)),
      layoutGraph: (request) => this.#graphs.ask((id) => postMessage({ type: 'graphWanted', id, request })),
      layoutChart: (request) => this.#charts.ask((id) => postMessage({ type: 'chartWanted', id, request, origin })),
    }
  }

  #listen(listener: Listener): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }
}
