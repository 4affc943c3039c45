/** Reports of the last checks and doubts in open notebooks, by the cells that made them. */
import { Emitter } from 'vscode-languageserver/node'
import { checksOf } from '../../common/report/checkTable.js'
import type { DoubtReport } from '../../common/report/doubt.js'
import type { CheckReport } from '../../common/report/report.js'
import { getOrMake } from '../../common/util/collections.js'
import type { CellStanding } from '../../runtime/execution/lookAhead.js'
import type { SessionListener } from '../../runtime/execution/session.js'
import type { OpenNotebooks } from './notebooks.js'

export interface LastReport<Report = CheckReport> {
  readonly cell: string
  readonly report: Report
  /** True if the cell, or anything that it depends on, has changed since, or if the cell is gone. */
  readonly stale: boolean
}

export class LastReports {
  readonly #reports = new Map<string, Map<string, (CheckReport | DoubtReport)[]>>()
  readonly #stale = new Map<string, ReadonlySet<string>>()
  readonly #changed = new Emitter<string>()

  constructor(readonly notebooks: OpenNotebooks) {}

  /** Fires with the URI of a notebook when its reports change or become stale. */
  readonly onChange = this.#changed.event

  of(notebook: string): LastReport[] {
    return this.#all(notebook).filter((each): each is LastReport => each.report.type === 'check')
  }

  doubtsOf(notebook: string): LastReport<DoubtReport>[] {
    return this.#all(notebook).filter((each): each is LastReport<DoubtReport> => each.report.type === 'doubt')
  }

  #all(notebook: string): LastReport<CheckReport | DoubtReport>[] {
    const stale = this.#stale.get(notebook)
    return [...(this.#reports.get(notebook) ?? [])].flatMap(([cell, reports]) =>
      reports.map((report) => ({ cell, report, stale: stale?.has(cell) === true || !this.notebooks.findCell(cell) })),
    )
  }

  forget(notebook: string): void {
    this.#reports.delete(notebook)
    this.#stale.delete(notebook)
  }

  /** A listener that records the reports of a notebook's session, and passes all events on to `then`. */
  listening(notebook: string, then: SessionListener): SessionListener {
    const reports = getOrMake(this.#reports, notebook, () => new Map<string, (CheckReport | DoubtReport)[]>())
    return {
      ...then,
      started: (cell, order, key) => {
        if (reports.delete(cell)) this.#changed.fire(notebook)
        then.started(cell, order, key)
      },
      output: (cell, output) => {
        const added = output.type === 'doubt' ? [output.report] : 'report' in output ? checksOf(output.report) : []
        if (added.length > 0) {
          reports.set(cell, [...(reports.get(cell) ?? []), ...added])
          this.#changed.fire(notebook)
        }
        then.output(cell, output)
      },
      stale: (cells) => {
        this.#stale.set(notebook, new Set(cells))
        if (reports.size > 0) this.#changed.fire(notebook)
        then.stale(cells)
      },
    }
  }
}

/** Results of check-as-you-type for the current text of the open notebooks. */
export class TypedReports {
  readonly #standings = new Map<string, readonly CellStanding[]>()
  readonly #changed = new Emitter<void>()
  readonly onChange = this.#changed.event

  of(notebook: string): readonly CellStanding[] {
    return this.#standings.get(notebook) ?? []
  }

  set(notebook: string, standings: readonly CellStanding[]): void {
    const before = this.of(notebook)
    if (standings.length > 0) this.#standings.set(notebook, standings)
    else this.#standings.delete(notebook)
    if (before.length !== standings.length || standings.some((each, at) => !isSame(each, before[at])))
      this.#changed.fire()
  }
}

const isSame = (one: CellStanding, other: CellStanding): boolean =>
  one.cell === other.cell && one.state === other.state && one.reports[0] === other.reports[0]
