/** Answers questions about traces that the cells of this kernel have shown. */

import { isProtocol, type Protocol } from '../../../../protocols/model/index.js'
import type { Answers, Inquiry } from '../../../common/report/exploring/inspection.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { Inspection, type Scope } from '../../../tools/explorer/index.js'

/** A compiled expression of the user, as a function of a state. */
export type Expression = (scope: Scope) => unknown

export class Inspections {
  /** Arguments of `check` and similar functions in the last run of each cell. */
  readonly #protocols = new Map<string, readonly unknown[]>()
  readonly #open = new Map<number, Inspection>()
  /**
   * Id of the latest inspection. Ids start at the current time, so that an id from an earlier kernel is rejected
   * instead of matching another inspection.
   */
  #count = Date.now()

  /** @param given arguments of the functions that make reports. The list may still grow. */
  ran(cell: string, given: readonly unknown[]): void {
    this.#protocols.set(cell, given)
  }

  /** @throws Error with advice for the user if the question cannot be answered */
  async answer(cell: string, inquiry: Inquiry, expression: () => Promise<Expression>): Promise<Answers[keyof Answers]> {
    switch (inquiry.type) {
      case 'open':
        return this.#add(Inspection.of(this.#protocolOf(cell, inquiry.protocol, inquiry.trace), inquiry.trace))
      case 'evaluate': {
        const inspection = this.#get(inquiry.inspection)
        return inspection.evaluate(await expression(), inquiry.moments)
      }
      case 'explain':
        return this.#get(inquiry.inspection).explain(inquiry.property)
      case 'possible':
        return this.#get(inquiry.inspection).possible(inquiry.state)
      case 'choose': {
        const branch = this.#get(inquiry.inspection).choose(inquiry.state, inquiry.action)
        return { trace: branch.trace, inspected: this.#add(branch) }
      }
      case 'close':
        for (const inspection of inquiry.inspections) this.#open.delete(inspection)
        return null
    }
  }

  #add(inspection: Inspection) {
    const inspected = inspection.inspected(++this.#count)
    this.#open.set(inspected.inspection, inspection)
    return inspected
  }

  #get(number: number): Inspection {
    const inspection = this.#open.get(number)
    if (!inspection) throw new Error('the kernel was restarted. Run the cell, and debug the trace again.')
    return inspection
  }

  #protocolOf(cell: string, name: string, { property }: Trace): Protocol {
    const all = (this.#protocols.get(cell) ?? []).filter(isProtocol).filter((protocol) => protocol.name === name)
    const found = all.find(({ properties }) => property in properties) ?? all[0]
    if (!found) throw new Error(`the cell has not checked “${name}” in this kernel. Run the cell again.`)
    return found
  }
}
