/** Answers the calls of assistants, whatever client they come from. */

import { shortened } from '../../common/util/amounts.js'
import { checkProtocol } from './answers/check.js'
import { doubtProtocol } from './answers/doubt.js'
import { explainTrace } from './answers/explain.js'
import { followRun } from './answers/follow.js'
import { lookUp } from './answers/manual.js'
import { outlineProtocol } from './answers/outline.js'
import { simulateProtocol } from './answers/simulate.js'
import type { AssistantOptions, Call, CallContext } from './call.js'
import { maxAnswerCharacters, Pages } from './pages.js'
import type { ToolInputs, ToolName } from './tools.js'
import { Traces } from './traces.js'

type Answering = { readonly [Name in ToolName]: (input: ToolInputs[Name], call: Call) => object | Promise<object> }

const answering: Answering = {
  outline_protocol: outlineProtocol,
  check_protocol: checkProtocol,
  doubt_protocol: doubtProtocol,
  explain_protocol_trace: explainTrace,
  follow_protocol_run: followRun,
  simulate_protocol: simulateProtocol,
  look_up_protocol_manual: (input, { options }) => lookUp(input, options.root),
  continue_protocol_answer: ({ answer, page }, { pages }) => pages.get(answer, page),
}

export class Assistant {
  readonly #traces = new Traces()
  readonly #pages = new Pages()

  constructor(readonly options: AssistantOptions) {}

  /**
   * Answers with plain JSON of at most {@link maxAnswerCharacters}.
   * @throws Error with a message for the assistant if there is no answer
   */
  async answer<Name extends ToolName>(tool: Name, input: ToolInputs[Name], context: CallContext): Promise<object> {
    const call = { ...context, options: this.options, traces: this.#traces, pages: this.#pages }
    try {
      return this.#pages.first(await answering[tool](input, call))
    } catch (error) {
      // Truncate long error messages: they may quote the input, or list all protocols of a notebook.
      if (error instanceof Error && error.message.length > maxAnswerCharacters)
        throw new Error(shortened(error.message, maxAnswerCharacters))
      throw error
    }
  }
}
