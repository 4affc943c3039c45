/** Placeholders for plots and scenes in an output. The code that draws them is loaded when the first one is needed. */

import { useEffect, useRef, useState } from 'preact/hooks'
import type { LiveOutput } from '../../../server/wire/progress.js'
import type { PlotGroup } from '../../../server/wire/simulation/plot.js'
import type { SimulationReport, SweepReport } from '../../../server/wire/simulation/simulation.js'
import { l10n } from '../../../server/wire/text/l10n.js'
import { useHost } from '../host.js'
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
  const [fault, setFault] = useState<string>()
  useEffect(() => {
    let end: (() => void) | undefined
    let isRemoved = false
    import('./entry.js').then(
      ({ drawing }) => {
        // The lazily loaded bundle has its own copy of `l10n`, so pass it the translations.
        drawing.translate(l10n.bundle)
        if (!isRemoved && place.current) end = draw(drawing, place.current)
      },
      (error: unknown) => setFault(String(error)),
    )
    return () => {
      isRemoved = true
      end?.()
    }
  }, [])
  return (
    <>
      <div class="pn-drawing" ref={place} />
      {fault && (
        <p>{l10n.t('The plots could not be loaded: {0}. Reload the window, and run the cell again.', fault)}</p>
      )}
    </>
  )
}
