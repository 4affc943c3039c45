/**
 * The gate between the searches of a check and its report. A search only proposes. The gate takes each run again in the
 * declared protocol, knows which searches were complete, and writes the overall verdict. See docs/internals/search.md.
 */
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { getOrMake } from '../../../common/util/collections.js'
import { workDone } from '../../../common/util/workDone.js'
import { unlessInterrupted } from '../../confinement/index.js'
import type { SearchOptions } from '../../search/index.js'
import { type Draft, type DraftVerdict, reportFrom } from './draft.js'
import { ProofLedger } from './ledger.js'
import type { Ruling } from './ruling.js'
import { hasStepsOf } from './sameModel.js'

/** The states to visit behind a trap. A search of the declared steps has visited them all, so a sample suffices. */
const maxTrappedStates = { ofDeclaredSteps: 200, ofOtherSteps: 20_000 }

/** The attempt that hands something to the gate. */
interface Proposer {
  readonly protocol: Protocol
  readonly options: SearchOptions
  /** Only such an attempt speaks of the declared protocol. The runs of any other are judged once they reach it. */
  readonly isMain?: boolean | undefined
}

interface KnownRun {
  /** The protocol of the search that has found the run. */
  readonly origin: Protocol
  /** By the claim that a trace makes of the run. */
  readonly faults: Map<string, string | undefined>
}

export class Gate {
  readonly ledger = new ProofLedger()
  /** By the steps of a trace, which keep their identity while its texts are revised. */
  readonly #runs = new WeakMap<Trace['steps'], KnownRun>()

  constructor(
    readonly declared: Protocol,
    readonly signal: AbortSignal | undefined,
  ) {}

  /** Turns a draft into a report. A property whose run is no evidence becomes `unknown`. */
  async pass(draft: Draft, proposer: Proposer): Promise<CheckReport> {
    const properties = { ...draft.properties }
    for (const [name, found] of Object.entries(properties))
      if (found.trace) properties[name] = await this.#withRealRuns(found, proposer)
    return reportFrom({ ...draft, properties }, proposer.options.expect)
  }

  /**
   * Why a run is no evidence about the declared protocol, as a clause.
   *
   * @param searched the protocol in which the run was found
   * @param isSuspicion true if the run only seems stuck, so that it merely has to be possible
   * @returns `undefined` if it is evidence
   */
  async faultOf(trace: Trace, searched: Protocol, isSuspicion = false): Promise<string | undefined> {
    const { origin, faults } = this.#known(trace, searched)
    const claim = JSON.stringify([trace.property, trace.loop, trace.trap, trace.raised, isSuspicion])
    if (!faults.has(claim)) {
      workDone.judgedRuns++
      faults.set(claim, await this.#judge(trace, origin, isSuspicion))
      if (faults.get(claim)) workDone.rejectedRuns++
    }
    return faults.get(claim)
  }

  #known({ steps }: Trace, origin: Protocol): KnownRun {
    return getOrMake(this.#runs, steps, () => ({ origin, faults: new Map() }))
  }

  async #withRealRuns(found: DraftVerdict, { protocol, isMain }: Proposer): Promise<DraftVerdict> {
    const { kind, trace, otherTraces = [] } = found
    for (const each of [trace!, ...otherTraces]) this.#known(each, protocol)
    if (!isMain) return found
    const fault = await this.faultOf(trace!, protocol)
    const bug = 'Protocol Notebook has a bug, or a machine has hidden state. Please report this with your protocol.'
    if (fault) return { kind, verdict: 'unknown', text: `A search has proposed a run, but ${fault}. ${bug}` }
    const real: Trace[] = []
    for (const each of otherTraces) if (!(await this.faultOf(each, protocol))) real.push(each)
    return real.length < otherTraces.length ? { ...found, otherTraces: real } : found
  }

  async #judge(trace: Trace, origin: Protocol, isSuspicion: boolean): Promise<string | undefined> {
    const hasDeclaredSteps = hasStepsOf(origin, this.declared)
    const maxStates = maxTrappedStates[hasDeclaredSteps ? 'ofDeclaredSteps' : 'ofOtherSteps']
    let ruling: Ruling = 'possible'
    try {
      const { judgeRun } = await import('./judgeRun.js')
      const work = judgeRun(this.declared, { trace, origin, isSuspicion, maxTrappedStates: maxStates })
      // After an interruption, a long run is shown only in part, or there is no time to take it again.
      if (!trace.part) ruling = (await unlessInterrupted(this.signal, work)) ?? ruling
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      ruling = `it fails when it is taken again (${error.message.split('\n')[0]})`
    }
    if (ruling === 'possible') return hasDeclaredSteps ? undefined : 'it was confirmed only in another model'
    return ruling === 'confirmed' ? undefined : ruling
  }
}
