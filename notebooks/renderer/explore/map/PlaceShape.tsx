/** A place of a map. Marks show the current place, violations, and states beyond the map. */
import { l10n } from '../../../../server/common/util/l10n.js'
import type { Place } from './mapGraph.js'
import type { Spot } from './mapLayout.js'

interface Props {
  readonly spot: Spot
  readonly words: boolean
  readonly here: boolean
  readonly walked: boolean
  /** Does the place have the focus, or get it when the map is focused? */
  readonly active: boolean
  readonly onFocus: () => void
  readonly onGo: () => void
  readonly onCollapse: () => void
}

export function PlaceShape({ spot, words, here, walked, active, onFocus, onGo, onCollapse }: Props) {
  const { place, x, y, width, height } = spot
  const { lines, states, hides, leads } = place
  const wrong = violated(place).length > 0
  const beyond = states.some(({ more }) => more > 0)
  const marks = [
    ...(here ? [l10n.t('you are here')] : []),
    ...(walked && !here ? [l10n.t('on the path')] : []),
    ...(beyond ? [l10n.t('has next states outside the map')] : []),
    ...(hides === undefined ? [] : [l10n.t('collapsed, {0} hidden', hides)]),
  ]
  const label = `${[lines.join('; '), ...marks].join(', ')}${violationText(place)}`
  return (
    // biome-ignore lint/a11y/useSemanticElements: HTML's button does not exist in SVG
    <g
      class={`pn-place ${here ? 'pn-here' : ''} ${walked ? 'pn-walked' : ''} ${violating(place).length === states.length ? 'pn-iswrong' : ''} ${beyond ? 'pn-beyond' : ''} ${hides === undefined ? '' : 'pn-iscollapsed'}`}
      role="button"
      tabIndex={active ? 0 : -1}
      aria-label={label}
      aria-current={here}
      onFocus={onFocus}
      onClick={onGo}
    >
      <title>{label}</title>
      <rect x={x} y={y} width={width} height={height} rx={words ? 4 : 9} />
      {words &&
        lines.map((line, row) => (
          <text x={x + 8} y={y + 16 + 15 * row}>
            {line}
          </text>
        ))}
      {here && (
        <text class="pn-heremark" x={x + width / 2} y={y - 4}>
          ▼
        </text>
      )}
      {wrong && (
        <text class="pn-wrongmark" x={x + width - 7} y={y + (words ? 12 : 13)}>
          ✕
        </text>
      )}
      {states.length > 1 && (
        <text class="pn-count" x={x + width - 4} y={y + height - 4}>
          ×{states.length}
        </text>
      )}
      {(leads || hides !== undefined) && (
        // biome-ignore lint/a11y/noStaticElementInteractions: the map has a key for it, and a button below
        <g
          class="pn-fold"
          onClick={(event) => {
            event.stopPropagation()
            onCollapse()
          }}
        >
          <title>{l10n.t(hides === undefined ? 'Collapse the states behind this one' : 'Expand')}</title>
          <circle cx={x + width / 2} cy={y + height} r={7} />
          <text x={x + width / 2} y={y + height + 3.5}>
            {hides === undefined ? '−' : '+'}
          </text>
          {hides !== undefined && (
            <text class="pn-hides" x={x + width / 2 + 10} y={y + height + 11}>
              {l10n.t('{0} hidden', hides)}
            </text>
          )}
        </g>
      )}
    </g>
  )
}

const violating = ({ states }: Place) => states.filter(({ violates }) => violates.length > 0)

const violated = ({ states }: Place): string[] => [...new Set(states.flatMap(({ violates }) => violates))]

/** Text about violations at a place, to be added to a sentence. */
export const violationText = (place: Place): string => {
  const names = violated(place).map((name) => `“${name}”`)
  if (names.length === 0) return ''
  const { length } = violating(place)
  if (length === place.states.length) return l10n.t(', violates {0}', names.join(', '))
  return l10n.t(
    length === 1 ? ', 1 of them violates {1}' : ', {0} of them violate {1}',
    length,
    names.join(l10n.t(' or ')),
  )
}
