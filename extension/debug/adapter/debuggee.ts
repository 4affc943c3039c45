/**
 * Connects the debugger to the language server, which knows the places in the source and passes questions
 * on to the notebook's kernel.
 */
import type { BreakpointPlace } from '../../../server/common/editor/breakpointPlaces.js'
import { inspect, placesForBreakpoints, placesOfTrace, type RequestOf } from '../../../server/common/editor/messages.js'
import type { AnswerTo, Inquiry } from '../../../server/common/report/exploring/inspection.js'
import type { TraceInCell, TracePlaces } from '../../../server/common/report/places.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'

/** Services of the editor that runs the debugger. */
export interface DebuggingEditor {
  /** Finds the trace that a launch configuration names. @throws an error that says what to do */
  find(configuration: object): Promise<TraceInCell>
  request<Params, Result>(request: RequestOf<Params, Result>, params: Params): Promise<Result>
  /**
   * URI by which the server knows a document.
   * @param path path of a file, or a URI, in the form that the editor uses in breakpoints
   */
  uriOf(path: string): string
  /** Path or URI by which the editor knows a document, with a name to show. */
  sourceOf(uri: string): { readonly path: string; readonly name: string }
}

export class Debuggee {
  constructor(
    readonly editor: DebuggingEditor,
    readonly debugged: TraceInCell,
  ) {}

  /** Places of a run's steps in the source; `undefined` if they are not known. */
  async placesOf(trace: Trace): Promise<TracePlaces | undefined> {
    const { notebook, cell, protocol, trace: own } = this.debugged
    // A branch decides no property by itself, so the request names the property of the trace.
    const asked = { notebook, cell, protocol, trace: { ...trace, property: own.property } }
    return (await this.editor.request(placesOfTrace, asked)) ?? undefined
  }

  /** Places where breakpoints can be set. */
  breakpointPlaces(): Promise<readonly BreakpointPlace[]> {
    const { notebook, cell, protocol, trace } = this.debugged
    return this.editor.request(placesForBreakpoints, { notebook, cell, protocol, property: trace.property })
  }

  /** Sends an inquiry to the kernel. @throws an error that says why the kernel cannot answer */
  async inspect<I extends Inquiry>(inquiry: I): Promise<AnswerTo<I>> {
    const { notebook, cell } = this.debugged
    return (await this.editor.request(inspect, { notebook, cell, inquiry })) as AnswerTo<I>
  }
}
