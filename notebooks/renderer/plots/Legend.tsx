/** Legend of a plot. A click on an entry hides or shows it. */

import { type Plot, violatedPrefix } from '../../../server/common/report/simulation/plot.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { laneMarksOf, statesOf } from './charts/laneChart.js'
import { faultMark, marksOf } from './charts/markStyles.js'

interface Props {
  readonly plot: Plot
  readonly patterns: string
  readonly hidden: ReadonlySet<string>
  readonly onToggle: (name: string, alone: boolean) => void
  readonly onPoint: (name: string | undefined) => void
}

export function Legend({ plot, patterns, hidden, onToggle, onPoint }: Props) {
  const { entries, faults } = legendOf(plot, patterns)
  const interval = plot.kind === 'curves' && plot.curves.find((curve) => curve.interval)?.interval
  if (entries.length + faults.length === 0 && !interval) return null
  return (
    <div class="pn-legend">
      {entries.map(({ name, swatch }) => (
        <button
          type="button"
          aria-pressed={!hidden.has(name)}
          title={l10n.t(
            hidden.has(name) ? 'Show {0} (Alt+click: show only this one)' : 'Hide {0} (Alt+click: show only this one)',
            name,
          )}
          onClick={({ altKey }) => onToggle(name, altKey)}
          onPointerEnter={() => onPoint(name)}
          onPointerLeave={() => onPoint(undefined)}
          onFocus={() => onPoint(name)}
          onBlur={() => onPoint(undefined)}
        >
          {swatch}
          <span>{name}</span>
        </button>
      ))}
      {faults.map(({ name, swatch }) => (
        <span class="pn-fault">
          {swatch}
          {name}
        </span>
      ))}
      {interval && <span class="pn-fault">{l10n.t('Ranges: {0}', interval)}</span>}
    </div>
  )
}

/** The curves or states that need a legend, and the kinds of faults. */
export function legendOf(plot: Plot, patterns: string) {
  // A plot with one row per curve labels its rows, so it needs no legend entries.
  const entries = plot.kind === 'curves' && plot.rows ? [] : entriesOf(plot)
  // A single curve needs no legend, unless it counts violations, which a custom title may not say.
  const isListed = entries.length > 1 || entries[0]?.name.startsWith(violatedPrefix)
  const faults = [...new Set(plot.bands.map(({ fault }) => fault))].map((fault) => {
    const { name, colour } = faultMark(fault)
    const isInstant = plot.bands.every((band) => band.fault !== fault || band.from === band.to)
    const swatch = (
      <svg width="22" height="12" aria-hidden="true">
        {isInstant ? (
          <path d="M7 2h8l-4 8z" fill={colour} />
        ) : (
          <rect x="0.5" y="0.5" width="21" height="11" fill={`url(#${patterns}-${fault})`} stroke={colour} />
        )}
      </svg>
    )
    return { name, swatch }
  })
  return { entries: isListed ? entries : [], faults }
}

/** Entries of a plot's legend. */
export function entriesOf(plot: Plot) {
  if (plot.kind === 'heat') return []
  if (plot.kind === 'lanes') {
    const markOf = laneMarksOf(plot)
    return statesOf(plot).map((name) => {
      const { look, share } = markOf(name)
      const swatch = (
        <svg width="22" height="12" aria-hidden="true">
          <rect x={1} y={6 - 5 * share} width={20} height={10 * share} class={`pn-span ${look}`} />
        </svg>
      )
      return { name, swatch }
    })
  }
  const marks = marksOf(plot.curves)
  return plot.curves.map((curve, index) => {
    const { colour, dash, marker } = marks[index]
    const swatch = (
      <svg width="28" height="12" aria-hidden="true">
        {curve.drawn === 'bars' && (
          <rect
            {...{ x: 1, y: 0.5, width: 26, height: 11, class: 'pn-column' }}
            style={{ fill: colour, stroke: colour }}
            stroke-dasharray={dash || undefined}
          />
        )}
        {(curve.drawn === 'line' || curve.drawn === 'steps') && (
          <path d="M1 6H27" class="pn-line" style={{ stroke: colour }} stroke-dasharray={dash || undefined} />
        )}
        {marker && <path d={marker} transform="translate(14 6)" style={{ fill: colour }} class="pn-marker" />}
      </svg>
    )
    return { name: curve.name, swatch }
  })
}
