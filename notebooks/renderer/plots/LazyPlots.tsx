/** Placeholders for plots and scenes in an output. The code that draws them is loaded when the first one is needed. */

import { useLayoutEffect, useRef } from 'preact/hooks'
import type { LiveOutput } from '../../../server/common/wire/progress.js'
import type { PlotGroup } from '../../../server/common/wire/simulation/plot.js'
import type { SimulationReport, SweepReport } from '../../../server/common/wire/simulation/simulation.js'
import { useHost } from '../host.js'
import { useLoaded } from '../useLoaded.js'
import type { Drawing } from './entry.js'

export function LazyPlots({ value }: { value: PlotGroup | SimulationReport | SweepReport }) {
  return <LazyDrawing draw={({ drawPlots }, place) => drawPlots(place, value)} />
}

export function LazyCoverage({ report }: { report: SimulationReport }) {
  return <LazyDrawing draw={({ drawCoverage }, place) => drawCoverage(place, report)} />
}

export function LazyLivePlots({ value: { cell, progress } }: { value: LiveOutput }) {
  const host = useHost()
  return (
    <LazyDrawing
      draw={({ drawLive }, place) =>
        drawLive(place, progress, (listen) => host.onProgress?.(cell, listen) ?? (() => {}))
      }
    />
  )
}

/** @param draw draws into a place after the code is loaded; returns a function that removes the drawing */
function LazyDrawing({ draw }: { draw: (code: Drawing, place: HTMLElement) => () => void }) {
  const place = useRef<HTMLDivElement>(null)
  const { drawing, fault } = useLoaded(() => import('./entry.js'))
  useLayoutEffect(() => drawing && draw(drawing, place.current!), [drawing])
  return (
    <>
      <div class="pn-drawing" ref={place} />
      {fault && <p>{fault}</p>}
    </>
  )
}
