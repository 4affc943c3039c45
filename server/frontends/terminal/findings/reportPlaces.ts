/** Finds the lines of a notebook that a report is about: the same that the editor marks. */

import type { Trace } from '../../../common/report/trace/trace.js'
import { unlessThrown } from '../../../common/util/errors.js'
import type { MachineIndex } from '../../../runtime/language/machines/machineIndex.js'
import type { Place } from '../../../runtime/language/machines/reading/place.js'
import { placesOfStep, reportedProtocol } from '../../../runtime/language/machines/stepPlaces.js'
import { fileRangeOf, machineIndexOf } from '../machineIndexOf.js'
import type { FileCell } from '../notebookFile.js'
import type { FileRange, FindingStep } from './finding.js'

/** Places of a property and of the steps of its trace. */
export interface PropertyPlaces {
  readonly property: FileRange
  readonly steps: readonly FindingStep[]
}

/** The property to look for. `line` is the first line of the cell with the report, from 1. */
export interface ReportedProperty {
  readonly line: number
  readonly protocol: string
  /** `undefined` if the protocol has no properties. */
  readonly property?: string
  readonly trace?: Trace
}

export class ReportPlaces {
  #index: MachineIndex | undefined

  /** @param parts folder with the sources of the library's machines */
  constructor(
    readonly file: string,
    readonly cells: readonly FileCell[],
    readonly parts: string,
  ) {}

  /**
   * Locates a property and the steps of its trace. Falls back to the report's cell for what the source does not show.
   */
  of(reported: ReportedProperty): PropertyPlaces {
    // Too deeply nested code cannot be indexed. Still report the verdict, located at its cell.
    const found = unlessThrown(() => this.#inSource(reported), RangeError)
    if (found) return found
    const place = { file: this.file, line: reported.line }
    const steps = reported.trace?.steps ?? []
    return { property: place, steps: steps.map(({ text, inCone }) => ({ text, place, matters: inCone !== false })) }
  }

  #inSource({ line, protocol: name, property, trace }: ReportedProperty): PropertyPlaces {
    const cell = this.cells.findLast((each) => each.line < line)?.id ?? ''
    this.#index ??= machineIndexOf(this.cells, this.parts)
    const protocol = reportedProtocol(this.#index, cell, name, property)
    const declared = protocol?.properties.find((each) => each.name.name === property)
    const { checks, replays, experiments } = this.#index
    const call = [...checks, ...replays, ...experiments].find(
      (each) => each.source === cell && each.protocol === protocol,
    )
    // If a file declares the property, the place is that of the protocol in the notebook, or of the call that runs it.
    const place = [declared?.name, protocol?.title, protocol, call].find((each) =>
      this.cells.some(({ id }) => id === each?.source),
    )
    const found = this.#rangeOf(place) ?? { file: this.file, line }
    const placeOf = (index: number) =>
      this.#rangeOf(protocol && placesOfStep(protocol, trace!, index)[0]?.place) ?? found
    const steps = (trace?.steps ?? []).map(({ text, inCone }, index) => ({
      text,
      // Most reporters show the places of few steps, or of none.
      get place() {
        return placeOf(index)
      },
      matters: inCone !== false,
    }))
    return { property: found, steps }
  }

  #rangeOf(place: Place | undefined): FileRange | undefined {
    return place && this.#index && fileRangeOf(this.#index, place, this.file, this.cells)
  }
}
